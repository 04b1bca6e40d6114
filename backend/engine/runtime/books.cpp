// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/books.h"

#include <algorithm>
#include <map>
#include <span>

#include "base/text.h"
#include "engine/ledger/wording.h"
#include "events/compensation.h"

namespace indoubt::runtime {

using events::RecordKind;

namespace {

constexpr std::size_t lines_of_a_record = 500;

void write_accounts(const ledger::AccountTable::Snapshot& accounts, const std::vector<events::RecordPtr>& posted_again,
                    const ports::Snapshot::Take& take) {
    std::multimap<std::string, std::pair<const events::Record*, const events::Leg*>> posted;
    for (const auto& prepared : posted_again)
        for (const auto& leg : prepared->payment->legs) posted.emplace(leg.name(), std::pair(prepared.get(), &leg));
    const auto entries = accounts.by_name();
    for (std::size_t first = 0; first < entries.size(); first += lines_of_a_record) {
        auto record = std::make_shared<events::Record>();
        record->kind = RecordKind::account;
        record->accounts.reserve(std::min(lines_of_a_record, entries.size() - first));
        for (const auto* entry : std::span(entries).subspan(first, std::min(lines_of_a_record, entries.size() - first))) {
            events::AccountLine& line = record->accounts.emplace_back(ledger::opening_line(*entry));
            for (auto [at, end] = posted.equal_range(entry->first); at != end; ++at) {
                const auto [prepared, leg] = at->second;
                line.posted_minor -= leg->signed_minor();
                if (events::takes(leg->kind) && !prepared->text.empty() && prepared->text == line.spent_day)
                    line.spent_minor -= leg->amount.minor;
            }
        }
        take(std::move(record));
    }
    for (const auto* entry : entries) {
        const auto& [name, account] = *entry;
        if (account.bank.empty() || ledger::names_bank(name, account)) continue;
        auto record = std::make_shared<events::Record>();
        record->kind = RecordKind::account_set;
        record->text = base::verbatim(name);
        record->accounts = {ledger::line_of(name, account)};
        take(std::move(record));
    }
}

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
    const ledger::Account before = *m_ledger.find(line.name());
    if (base::add_minor(opened.posted_minor, before.posted_minor)) m_ledger.restore_accounts({opened});
    if (opened.bank == before.bank) return;
    opened.bank = before.bank;  // It was assigned after the opening.
    Granted nobody;
    m_ledger.set(line.name(), opened, nobody);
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

void Books::post(const Xid& xid, const events::PaymentPtr& legs, Granted& granted, events::Day day) {
    if (external()) return;
    m_ledger.restore(xid, legs, day);
    m_ledger.apply(xid, granted);
}

ports::Snapshot Books::snapshot(std::vector<events::RecordPtr> posted_again) const {
    return ports::Snapshot([accounts = m_ledger.accounts().snapshot(), posted_again = std::move(posted_again)](const auto& take) {
        write_accounts(accounts, posted_again, take);
    });
}

}  // namespace indoubt::runtime
