// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/securities/margin_run.h"

#include <fmt/format.h>

#include <array>
#include <ranges>

#include "base/check.h"
#include "base/limits.h"
#include "client/api/named_account.h"
#include "client/api/operator_client.h"
#include "client/securities/stored_payments.h"
#include "payments/files/text.h"
#include "view/fold/accounts/account_identity.h"
#include "view/fold/outcomes/result.h"
#include "view/queries/margin_history.h"

namespace indoubt::securities {
namespace {

using view::margin_filter;
using view::MarginHistory;
using view::MarginPayment;
using Standing = MarginPayment::Standing;

view::AccountId id_of(const view::AccountRow& row) { return {row.node, row.account}; }

std::string margin_key(const MarginDay& day, const MarginLine& line) {
    return view::margin_key_prefix(day.date, id_of(day.house), id_of(line.member)) + std::to_string(line.next_number);
}

// It depends only on the amounts, so the same files in another order or format have the same digest.
std::string figures_digest(const MarginDay& day) {
    base::Hasher hasher;
    for (const auto& [member, due_minor] : day.calls)
        if (due_minor != 0) hasher.add(member.node.packed()).add(member.account).add(static_cast<std::uint64_t>(due_minor));
    return fmt::format("{:016x}", hasher.value());
}

// The schedule is read first, so that a payment that starts in between is seen at least once.
Result<MarginHistory> read_margin_history(client::OperatorClient& client, const MarginDay& day) {
    const auto schedule = read_schedule(client, margin_filter);
    if (!schedule) return schedule.error();
    if (day.date > schedule->today) return base::invalid_argument(msg("the prices are dated %1, which is in the future", day.date));
    MarginHistory history(id_of(day.house));
    for (const auto& [key, row] : schedule->by_key) {
        const bool ended = row.state != "waiting" && row.state != "started";
        const Text detail = ended ? row.reason : row.why == "review" ? msg("held for review") : msg("it is accepted, but has not finished");
        const bool keeps_key = row.state == "withdrawn" || (row.why == "review" && row.state != "expired");  // A user has ended it.
        history.add(*row.payment, {!ended ? Standing::pending : keeps_key ? Standing::spent : Standing::failed, detail, row.parked_ns});
    }
    const auto read = client.export_payments({.filter = margin_filter}, [&](const auto& rows) {
        for (const view::TransactionPtr& row : rows) history.add(*row);
        return true;
    });
    if (!read) return read.error();
    if (!read->complete_until.exact())
        return base::unavailable(
            msg("it is unknown what has been paid, because %1; repeat the run later", view::cause_text(read->complete_until)));
    return history;
}

// The numbers can have gaps, because the schedule forgets a spent key after some weeks.
Result<> apply_history(const MarginDay& day, const MarginHistory& history, MarginLine& line) {
    const std::string prefix = view::margin_key_prefix(day.date, id_of(day.house), id_of(line.member));
    std::map<std::uint32_t, const MarginPayment*> numbered;
    const auto& payments = history.by_key();
    for (auto found = payments.lower_bound(prefix); found != payments.end() && found->first.starts_with(prefix); ++found)
        numbered[static_cast<std::uint32_t>(std::strtoul(found->first.c_str() + prefix.size(), nullptr, 10))] = &found->second;
    for (const auto& [number, payment] : numbered) {
        const bool is_outdated = payment->is_unpaid() && payment->minor != line.open_minor();
        line.detail = is_outdated ? Text() : payment->detail;
        if (payment->standing == Standing::pending) line.pending_minor = payment->minor;
        if (payment->standing == Standing::paid && !base::add_minor(line.settled_minor, payment->minor))
            return base::invalid_argument(msg("the amount is too large"));
        line.next_number = payment->standing >= Standing::spent ? number + 1 : number;
    }
    return base::Ok{};
}

void withhold_from_defaulters(const MarginHistory& history, MarginRun& run) {
    const auto debts = history.debts();
    for (MarginLine& line : run.lines) {
        const auto owed = debts.find(id_of(line.member));
        if (owed == debts.end() || owed->second.front()->date >= run.day.date || line.pending_minor || line.open_minor() <= 0) continue;
        line.is_withheld = true;
        line.detail = msg("it still owes margin for %1; repeat that run first", owed->second.front()->date);
    }
}

// The date of the run before this one, if it had the same amounts or the same prices.
std::string repeated_date(const MarginHistory& history, const MarginDay& day) {
    const auto last = history.last_by_date();
    const auto later = last.lower_bound(day.date);
    if (later == last.begin()) return {};
    const auto& [date, payment] = *std::prev(later);
    return payment->figures == figures_digest(day) || (!day.prices.empty() && payment->prices == day.prices) ? date : std::string();
}

// An overdraft is not the house's own money, and neither is what it owes for other days.
Result<> check_cover(client::OperatorClient& client, const MarginHistory& history, MarginRun& run) {
    for (const auto& [date, minor] : history.owed_by_date()) run.reserved_minor += date == run.day.date ? 0 : minor;
    base::WideSum payouts = 0;
    for (const MarginLine& line : run.lines) payouts += std::max({line.open_minor(), line.pending_minor.value_or(0), std::int64_t{0}});
    const auto house = client::one_account(client, run.day.house.account, run.day.house.node);
    if (!house) return house.error();
    const base::WideSum funds = std::min(house->available_minor(), house->posted_minor - house->held_minor) - run.reserved_minor;
    run.lacking_minor = payouts == 0 ? 0 : std::max<base::WideSum>(payouts - funds, 0);
    return base::Ok{};
}

// The balance that covers the payouts is provisional while a payment of the clearing house is pending.
Result<> withhold_during_cases(client::OperatorClient& client, MarginRun& run) {
    const auto is_on_house = [&](const events::Leg& leg) { return view::identity_of(leg) == id_of(run.day.house); };
    view::TransactionPtr pending;
    const auto read = client.export_payments({.filter = "is:heuristic"}, [&](const auto& rows) {
        for (const view::TransactionPtr& row : rows)
            if (row->payment && view::is_pending(*row) && std::ranges::any_of(row->payment->legs, is_on_house)) pending = row;
        return true;
    });
    if (!read) return read.error();
    for (MarginLine& line : run.lines) {
        if (!pending || line.pending_minor || line.open_minor() <= 0) continue;
        line.is_withheld = true;
        line.detail = msg("an outcome of payment %1 was forced; close that case first", pending->xid.short_text());
    }
    return base::Ok{};
}

// Only a payment records a day's new figures. A correction that needs none would leave an unpaid collection of the old ones as a debt.
Result<> plan_release(client::OperatorClient& client, const MarginHistory& history, MarginRun& run) {
    if (!run.is_settled()) return base::Ok{};
    for (const auto& [member, debts] : history.debts()) {
        const auto debt = std::ranges::find(debts, run.day.date, &MarginPayment::date);
        if (debt == debts.end()) continue;
        const auto account = client::one_account(client, member.name, member.node);
        if (!account) return account.error();
        run.corrects = true;
        run.release = {*account, view::margin_release_prefix + view::margin_key_prefix(run.day.date, id_of(run.day.house), member) +
                                     std::to_string((*debt)->at_ns)};
        break;
    }
    return base::Ok{};
}

Result<MarginRun> read_run(client::OperatorClient& client, const MarginDay& day) {
    const auto history = read_margin_history(client, day);
    if (!history) return history.error();
    std::map<view::AccountId, MarginLine> lines;
    for (const MarginCall& call : day.calls) lines.emplace(id_of(call.member), MarginLine{call});
    MarginRun run{day};
    const std::string figures = figures_digest(day);
    const MarginPayment* last = nullptr;
    for (const auto& [key, payment] : history->by_key()) {
        if (payment.date > day.date && run.next_date.empty()) run.next_date = payment.date;
        if (payment.date != day.date || payment.is_unpaid()) continue;
        if (!last || payment.at_ns > last->at_ns) last = &payment;
        run.has_other_figures = run.has_other_figures || payment.figures != figures;
        run.has_these_figures = run.has_these_figures || payment.figures == figures;
        if (lines.contains(payment.member)) continue;
        const auto dropped = client::one_account(client, payment.member.name, payment.member.node);  // A correction no longer lists it.
        if (!dropped) return dropped.error();
        lines.emplace(payment.member, MarginLine{{*dropped}});
    }
    for (auto& [id, line] : lines) {
        if (const auto applied = apply_history(day, *history, line); !applied) return applied.error();
        run.lines.push_back(std::move(line));
    }
    withhold_from_defaulters(*history, run);
    run.repeated_date = repeated_date(*history, day);
    run.corrects = last && last->figures != figures && !run.is_settled();
    if (const auto planned = plan_release(client, *history, run); !planned) return planned.error();
    if (const auto checked = check_cover(client, *history, run); !checked) return checked.error();
    if (const auto checked = withhold_during_cases(client, run); !checked) return checked.error();
    return run;
}

events::Payment margin_payment(const MarginDay& day, const MarginLine& line, const std::string& figures, const std::string& actor) {
    INDOUBT_CHECK(!line.pending_minor, "a member has at most one margin payment under way");
    const bool collects = line.open_minor() <= 0;
    const view::AccountRow &payer = collects ? line.member : day.house, &payee = collects ? day.house : line.member;
    events::Payment payment;
    payment.idempotency_key = margin_key(day, line);
    payment.type = events::margin_type;
    payment.refs.reference = fmt::format("Margin {} {}", day.date, line.member.holder.empty() ? line.member.account : line.member.holder);
    payment.debtor = view::party_of(payer);
    payment.creditor = view::party_of(payee);
    payment.amount = {std::abs(line.open_minor()), day.house.currency};
    payment.legs = {view::leg_on(payer, events::LegKind::debit, payment.amount.minor),
                    view::leg_on(payee, events::LegKind::credit, payment.amount.minor)};
    payment.metadata = {{view::margin_date_entry, day.date}, {view::margin_figures_entry, figures}};
    if (!day.prices.empty()) payment.metadata.push_back({view::margin_prices_entry, day.prices});
    if (day.remainder_minor != 0) payment.metadata.emplace_back(view::margin_remainder_entry, std::to_string(day.remainder_minor));
    payment.by = workload::fitted(actor, base::limits::text_bytes_max);
    return payment;
}

Result<std::size_t> count_unfinished(client::OperatorClient& client, const MarginDay& day) {
    const std::string of_day = fmt::format("{} ref:\"Margin {}\" ", margin_filter, day.date);
    const auto stored = client.scheduled(of_day + "state:scheduled", 1);
    if (!stored) return stored.error();
    const auto open = client.list(of_day + "is:open", 1);
    if (!open) return open.error();
    return static_cast<std::size_t>(stored->matched + open->matched.value_or(0));
}

// Submits the collections or the payouts. `errors` receives the answers that leave no trace in the history, by key.
Result<MarginRun> run_phase(client::OperatorClient& client, const MarginRun& run, bool collects, const std::string& actor,
                            std::map<std::string, Text>& errors) {
    INDOUBT_CHECK(collects || run.lacking_minor == 0, "payouts start only if all of them are covered");
    const std::string figures = figures_digest(run.day);
    if (run.release && collects) {
        events::Payment nothing = margin_payment(run.day, {{run.release->member}}, figures, actor);
        nothing.idempotency_key = run.release->key;
        for (events::Leg& leg : nothing.legs) leg.kind = events::LegKind::fee;  // Only a fee can be zero.
        const auto reply = client.submit(nothing, std::nullopt, client::Wait::applied);
        if (!reply) return reply.error();
    }
    std::vector<events::Payment> payments;
    for (const MarginLine& line : run.lines)
        if (!line.pending_minor && !line.is_withheld && line.open_minor() != 0 && (line.open_minor() < 0) == collects)
            payments.push_back(margin_payment(run.day, line, figures, actor));
    const auto replies = submit_all(client, payments);
    for (const auto& [payment, reply] : std::views::zip(payments, replies))
        if (!reply || reply->outcome == events::Outcome::abort)
            errors[payment.idempotency_key] = reply ? reply->text : reply.error().message;
    if (const auto waited = await_progress([&] { return count_unfinished(client, run.day); }); !waited) return waited.error();
    return read_run(client, run.day);
}

}  // namespace

std::string_view word(MarginState state) {
    static constexpr std::array words{translatable("settled"), translatable("to collect"), translatable("to pay"),
                                      translatable("pending"), translatable("failed"),     translatable("withheld")};
    return words.at(static_cast<std::size_t>(state));
}

MarginState MarginLine::state() const {
    if (pending_minor) return MarginState::pending;
    if (open_minor() == 0) return MarginState::settled;
    if (is_withheld) return MarginState::withheld;
    if (!detail.empty()) return MarginState::failed;
    return open_minor() < 0 ? MarginState::to_collect : MarginState::to_pay;
}

bool MarginRun::is_settled() const {
    return !release && std::ranges::all_of(lines, [](const MarginLine& line) { return line.state() == MarginState::settled; });
}

Text MarginRun::summary() const {
    Text text = amounts_summary();
    if (const std::string remainder = base::text({std::abs(day.remainder_minor), day.house.currency}, true); day.remainder_minor != 0)
        text = day.remainder_minor > 0 ? msg("%1 The clearing house keeps %2 from rounding.", text, remainder)
                                       : msg("%1 The clearing house pays %2 for rounding.", text, remainder);
    if (!has_other_figures || next_date.empty()) return text;
    return msg("%1 If the run of %2 began from the wrong prices, correct it too.", text, next_date);
}

Text MarginRun::amounts_summary() const {
    if (is_settled()) return msg("The margin of %1 is settled.", day.date);
    base::WideSum to_collect = 0, to_pay = 0, expected = 0;
    for (const MarginLine& line : lines)
        if (line.state() == MarginState::to_collect) expected -= line.open_minor();
    for (const MarginLine& line : lines) (line.open_minor() < 0 ? to_collect : to_pay) += std::abs(line.open_minor());
    const auto money = [this](base::WideSum minor) { return base::wide_sum_text(minor, day.house.currency); };
    Text text = msg("Margin of %1: %2 to collect, %3 to pay out.", day.date, money(to_collect), money(to_pay));
    if (lacking_minor > expected)
        text = expected == 0 ? msg("%1 Payouts wait until the clearing house has %2 more.", text, money(lacking_minor))
                             : msg("%1 Even after the collections, the clearing house lacks %2 for the payouts.", text,
                                   money(lacking_minor - expected));
    if (lacking_minor > expected && reserved_minor > 0)
        text = msg("%1 Of its balance, %2 is owed for other days.", text, money(reserved_minor));
    return corrects ? msg("%1 This day was run with other figures, so this is a correction that pays only the differences.", text) : text;
}

Result<MarginRun> plan_margin(client::OperatorClient& client, const std::string& house, workload::TableFile& positions,
                              workload::TableFile& prices, base::Rounding rounding) {
    const auto day = calculate_margin(house, positions, prices, rounding, account_finder(client));
    auto run = day ? read_run(client, *day) : day.error();
    if (!run || run->has_these_figures || run->is_settled()) return run;
    if (!run->repeated_date.empty())
        run->day.doubts.push_back(
            {base::DoubtKind::repeated_prices,
             msg("the prices or all amounts equal those of %1; check that the prices are not an old file with a new date",
                 run->repeated_date)});
    for (const base::Doubt& doubt : run->day.doubts)
        if (auto answered = prices.raise(doubt); !answered) return answered.error();
    run->day.notes.append_range(std::exchange(prices.notes, {}));
    return run;
}

Result<MarginRun> run_margin(client::OperatorClient& client, const MarginDay& day, bool correct, const std::string& actor) {
    std::map<std::string, Text> errors;
    auto run = read_run(client, day);
    for (const bool collects : {true, false}) {
        if (!run) return run;
        if (run->corrects && !correct)
            return base::failed_precondition(
                msg("%1 was already run with other figures; to pay the differences, confirm it as a correction (--correct)", day.date));
        if (collects || run->lacking_minor == 0) run = run_phase(client, *run, collects, actor, errors);
    }
    if (!run) return run;
    for (MarginLine& line : run->lines)
        if (const auto error = errors.find(margin_key(day, line)); error != errors.end() && !line.pending_minor)
            line.detail = error->second;
    return run;
}

}  // namespace indoubt::securities
