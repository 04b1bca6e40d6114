// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/books.h"

#include <algorithm>

#include "base/text.h"
#include "engine/ledger/wording.h"
#include "events/compensation.h"

namespace indoubt::runtime {

using events::RecordKind;

namespace {

constexpr std::size_t lines_of_a_record = 500;

}  // namespace

std::optional<ledger::Verdict> Books::prepare(const Xid& xid, const events::PaymentPtr& branch, std::vector<ledger::Touch>& touched) {
    if (m_voter == Voter::outside) return std::nullopt;
    return m_ledger.prepare(xid, branch, touched);
}

std::string Books::counts_on(const Xid& xid) const {
    const events::Day day = m_ledger.counts_on(xid);
    return day == 0 ? std::string() : events::date_text(day);
}

void Books::hold_again(const events::Record& prepared) {
    if (external()) return;
    m_ledger.restore(prepared.xid, prepared.payment, events::day_of(prepared.text.english()).value_or(0));
}

ledger::Verdict Books::hold(const Xid& xid, const events::PaymentPtr& branch, std::vector<ledger::Touch>& touched) {
    return m_ledger.prepare(xid, branch, touched);
}

ledger::Verdict Books::give_up(const Xid& xid, std::int64_t waited_ms, Granted& granted) {
    ledger::Verdict verdict = m_ledger.waited(xid, waited_ms);
    m_ledger.cancel_wait(xid, granted);
    return verdict;
}

std::vector<ledger::Touch> Books::settle(const Xid& xid, events::Outcome outcome, Granted& granted) {
    return outcome == events::Outcome::commit ? m_ledger.apply(xid, granted) : m_ledger.undo(xid, granted);
}

base::Result<> Books::hold_compensation(const Xid& xid, const std::vector<events::RecordPtr>& records, NodeId self) {
    events::PaymentPtr own;
    auto decision = events::Outcome::none;
    for (const auto& record : records) {
        if (record->payment && (record->kind == RecordKind::prepared || record->kind == RecordKind::heuristic)) own = record->payment;
        if (record->kind == RecordKind::damage) decision = record->outcome;
    }
    if (!own || decision == events::Outcome::none || m_ledger.holds(xid))
        return base::unavailable(msg("the heuristic damage at %1 is still being logged; try again shortly", self.name()));
    const auto owed = std::make_shared<const events::Payment>(events::compensation_of(*own, self, decision));
    const ledger::Verdict verdict = m_ledger.hold_owed(xid, owed);
    if (verdict.vote == events::Vote::no) return base::failed_precondition(msg("nothing was posted at %1: %2", self.name(), verdict.text));
    if (verdict.account.empty()) return base::Ok{};
    const std::string account = ledger::wording::tail(verdict.account), holder = verdict.blockers.front().short_text();
    if (verdict.blocking == 1)
        return base::unavailable(
            msg("account %1 at %2 is locked by payment %3; nothing was posted. Try again once that payment is resolved", account,
                self.name(), holder));
    return base::unavailable(
        msg("account %1 at %2 is locked by payment %3 and %4 more; nothing was posted. Try again once they are resolved", account,
            self.name(), holder, verdict.blocking - 1));
}

void Books::open_again(const events::AccountLine& line) {
    events::AccountLine opened = line;
    if (base::add_minor(opened.posted_minor, m_ledger.find(line.name())->posted_minor)) m_ledger.restore_accounts({opened});
}

const events::Leg* Books::in_other_currency(const events::Payment& payment) const {
    const auto found = std::find_if(payment.legs.begin(), payment.legs.end(), [&](const events::Leg& leg) {
        const auto* account = m_ledger.find(leg.name());
        return account && account->currency != leg.amount.currency;
    });
    return found == payment.legs.end() ? nullptr : &*found;
}

std::string Books::unknown_account(const events::Payment& payment) const {
    if (external()) return {};
    for (const auto& leg : payment.legs)
        if (std::string name = leg.name(); !m_ledger.find(name)) return name;
    return {};
}

void Books::hold_known_part(const Xid& xid, const events::PaymentPtr& branch) {
    if (external()) return;
    const auto unknown = [&](const events::Leg& leg) {
        const auto* account = m_ledger.find(leg.name());
        return !account || account->currency != leg.amount.currency;
    };
    if (std::none_of(branch->legs.begin(), branch->legs.end(), unknown)) return m_ledger.restore(xid, branch);
    auto part = std::make_shared<events::Payment>(*branch);
    std::erase_if(part->legs, unknown);
    m_ledger.restore(xid, part);
}

void Books::post(const Xid& xid, const events::PaymentPtr& legs, Granted& granted) {
    m_ledger.restore(xid, legs);
    m_ledger.apply(xid, granted);
}

std::vector<events::RecordPtr> Books::records(const std::vector<events::RecordPtr>& posted_again) const {
    auto lines = m_ledger.lines();
    for (const auto& prepared : posted_again)
        for (const auto& leg : prepared->payment->legs) {
            const std::string name = leg.name();
            const auto before = [](const auto& line, const std::string& wanted) { return line.name() < wanted; };
            const auto at = std::lower_bound(lines.begin(), lines.end(), name, before);
            if (at == lines.end() || at->name() != name) continue;
            at->posted_minor -= leg.signed_minor();
            if (events::takes(leg.kind) && !prepared->text.empty() && prepared->text == at->spent_day) at->spent_minor -= leg.amount.minor;
        }
    std::vector<events::RecordPtr> list;
    for (std::size_t i = 0; i < lines.size(); i += lines_of_a_record) {
        const auto from = lines.begin() + static_cast<std::ptrdiff_t>(i);
        const auto to = lines.begin() + static_cast<std::ptrdiff_t>(std::min(i + lines_of_a_record, lines.size()));
        auto record = std::make_shared<events::Record>();
        record->kind = RecordKind::account;
        record->accounts.assign(std::make_move_iterator(from), std::make_move_iterator(to));
        list.push_back(std::move(record));
    }
    for (auto& [name, line] : m_ledger.with_bank_set()) {
        auto record = std::make_shared<events::Record>();
        record->kind = RecordKind::account_set;
        record->text = base::verbatim(name);
        record->accounts = {std::move(line)};
        list.push_back(std::move(record));
    }
    return list;
}

}  // namespace indoubt::runtime
