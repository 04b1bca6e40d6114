// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/accounts/opening_review.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "engine/ledger/opening_check.h"
#include "events/account_settings.h"
#include "events/clearing_leg.h"
#include "service/history/past.h"
#include "service/host/safeguard_logs.h"
#include "view/fold/accounts/account_line.h"

namespace indoubt::operators {
namespace {

using events::AccountLine;

std::optional<events::Safeguard> openings_safeguard(const Host& host, NodeId bank) {
    const auto table = host.safeguards(bank);
    const events::Safeguard* found = table ? table->find(events::Safeguard::Kind::openings) : nullptr;
    return found ? std::optional(*found) : std::nullopt;
}

Result<> write_openings_safeguard(Host& host, NodeId bank, events::Safeguard::State state, Text evidence) {
    const std::int64_t at_ns = std::max(host.now_ns(), openings_safeguard(host, bank).value_or(events::Safeguard{}).at_ns + 1);
    return write_safeguards(
        host, {bank}, {{.kind = events::Safeguard::Kind::openings, .at_ns = at_ns, .state = state, .evidence = std::move(evidence)}}, 1);
}

// The accounts as they will be. A line supplies settings only where no other log had a copy, so the more lenient ones count.
std::vector<AccountLine> lost_opening_lines(const view::View& view, NodeId bank, const std::vector<AccountLine>& lines,
                                            bool restores_zero) {
    std::vector<AccountLine> lost;
    for (const AccountLine& given : lines) {
        const auto row = view.account(bank, given.name());
        if (!row || !row->unopened || (given.posted_minor == 0 && !restores_zero)) continue;
        AccountLine& line = lost.emplace_back(view::line_of(*row));
        line.posted_minor = given.posted_minor;
        if (given.floor_minor < 0) line.floor_minor = std::min(line.floor_minor, given.floor_minor);
        if (!events::has_floor(given.kind)) line.kind = given.kind;
    }
    return lost;
}

bool await_log_repair(Host& host, NodeId bank) {
    base::Clock& clock = host.clock();
    for (const auto until = clock.now() + std::chrono::seconds(3);; clock.sleep_for(std::chrono::milliseconds(20))) {
        host.hub().refresh();
        if (!host.hub().with_view([bank](const view::View& view) { return view.is_repairing(bank); })) return true;
        if (clock.now() >= until) return false;
    }
}

// Returns false unless the check has heard all the account's postings.
bool read_opening_postings(Host& host, NodeId bank, const std::string& account, const GivenUp& too_late, ledger::OpeningCheck& check) {
    constexpr std::size_t page_payments = 2000;
    std::set<Xid> heard;  // A page has all records of its payments, and the next one may repeat some.
    for (std::uint64_t below = 0; !too_late();) {
        const Host::Past past = host.past_account(bank, account, page_payments, below);
        if (!past.missing.empty() || past.indexed_hlc != 0) return false;
        for (const events::Event& event : past.events)
            if (!heard.contains(event.xid)) check.hear(event);
        for (const events::Event& event : past.events) heard.insert(event.xid);
        const auto oldest = std::ranges::find(past.events, past.older_hlc, &events::Event::hlc);
        if (oldest == past.events.end()) return true;
        below = oldest->lsn;
    }
    return false;
}

// The debit that lacked the funds, unless the payment has others that could have. A clearing account has no lower limit.
const events::Leg* only_checked_debit(const events::Payment& payment) {
    const events::Leg* found = nullptr;
    for (const events::Leg& leg : payment.legs) {
        if (leg.signed_minor() >= 0 || leg.account == events::clearing_account(leg.node, leg.amount.currency)) continue;
        if (found) return nullptr;
        found = &leg;
    }
    return found;
}

using OpeningRejections = std::map<std::string, std::vector<ledger::OpeningCheck::Rejection>>;  // by account

// Only rejections before the loss count, because later ones may be due to the missing balance.
bool read_opening_rejections(Host& host, NodeId bank, const GivenUp& too_late, OpeningRejections& rejections) {
    const auto table = host.safeguards(bank);
    const events::Safeguard* loss = table ? table->find(events::Safeguard::Kind::loss) : nullptr;
    if (!loss || rejections.empty()) return true;
    const auto take = [&](const view::TransactionPtr& one) {
        const events::Leg* debit = one->payment && one->whole_payment ? only_checked_debit(*one->payment) : nullptr;
        if (!debit || debit->node != bank || one->decided_hlc == 0 || one->decided_hlc >= loss->found_ns) return true;
        if (const auto known = rejections.find(debit->name()); known != rejections.end())
            known->second.push_back({one->begun_hlc, one->decided_hlc, debit->amount.minor});
        return true;
    };
    static const view::Filter lacked_funds = view::Filter::parse("refusal:\"insufficient funds\"").value();
    return search_history(host, lacked_funds, too_late, take).ok();
}

}  // namespace

// Each step has a time limit, so that the accounts are opened before the caller gives up.
std::vector<OpeningWarning> check_lost_openings(Host& host, NodeId bank, const std::vector<AccountLine>& lines, bool restores_zero) {
    const std::vector<AccountLine> lost = lost_opening_lines(host.hub().snapshot(), bank, lines, restores_zero);
    if (lost.empty()) return {};
    const bool repaired = await_log_repair(host, bank);
    const auto within = [&clock = host.clock()](std::chrono::seconds time) -> GivenUp {
        return [&clock, until = clock.now() + time] { return clock.now() >= until; };
    };
    OpeningRejections rejections;
    for (const AccountLine& line : lost)
        if (line.kind != events::AccountKind::loan) rejections.try_emplace(line.name());  // A loan's account withholds its funds.
    const bool has_rejections = repaired && read_opening_rejections(host, bank, within(std::chrono::seconds(3)), rejections);

    const GivenUp too_late = within(std::chrono::seconds(6));
    std::vector<OpeningWarning> warnings;
    for (const AccountLine& line : lost) {
        ledger::OpeningCheck check;
        check.track(line.name());
        for (const auto& rejection : rejections[line.name()]) check.add_rejection(line.name(), rejection);
        const bool has_postings = repaired && read_opening_postings(host, bank, line.name(), too_late, check);
        if (Text why = has_postings ? check.contradiction(line) : Text(); !why.empty())
            warnings.push_back({OpeningWarning::Kind::contradicted, line.name(), {"posted_minor"}, std::move(why)});
        else if (!has_postings || !has_rejections)
            warnings.push_back(
                {OpeningWarning::Kind::unchecked,
                 line.name(),
                 {"posted_minor"},
                 msg("the opening balance could not be compared with all surviving records yet; run `indoubtctl log verify` later")});
    }
    return warnings;
}

Result<> open_openings_item(Host& host, NodeId bank, const std::vector<OpeningWarning>& warnings) {
    constexpr auto contradicted = OpeningWarning::Kind::contradicted;
    const auto first = std::ranges::find(warnings, contradicted, &OpeningWarning::kind);
    if (first == warnings.end()) return base::Ok{};
    const bool has_others = has_open_openings_item(host, bank) || std::ranges::count(warnings, contradicted, &OpeningWarning::kind) > 1;
    const Text evidence = has_others ? msg("%1; other accounts are contradicted too", first->text) : first->text;
    if (write_openings_safeguard(host, bank, events::Safeguard::State::open, evidence)) return base::Ok{};
    return base::unavailable(msg("the accounts are open, but node %1 has not logged that %2", bank.name(), evidence));
}

Result<> accept_openings_item(Host& host, NodeId bank) {
    return write_openings_safeguard(host, bank, events::Safeguard::State::settled, {});
}

bool has_open_openings_item(const Host& host, NodeId bank) {
    const auto safeguard = openings_safeguard(host, bank);
    return safeguard && safeguard->state == events::Safeguard::State::open;
}

rpcs::RecoveryItem openings_item(const Host& host, NodeId bank) {
    return {ledger::openings_item_id(bank), rpcs::RecoveryItem::Kind::openings,
            openings_safeguard(host, bank).value_or(events::Safeguard{}).evidence, msg("nothing"),
            msg("correct a wrong opening balance with a payment, or enter the payments that are missing")};
}

}  // namespace indoubt::operators
