// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/clearing/uncleared.h"

#include <algorithm>
#include <charconv>
#include <limits>
#include <map>
#include <set>
#include <utility>

#include "base/check.h"
#include "events/clearing_leg.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::clearing {

namespace {

// The metadata of an answer. It covers the uncleared payments that began up to the time in the second entry.
constexpr const char* uncleared_answer_entry = "uncleared.answer";
constexpr const char* uncleared_until_entry = "uncleared.until";

// A booking debits each debt twice: at the creditor's clearing account and at the debtor's suspense account.
constexpr std::int64_t backlog_total_max = std::numeric_limits<std::int64_t>::max() / 2;

bool positions_sum_to_zero(const Positions& positions) {
    std::int64_t sum = 0;
    return std::ranges::all_of(positions, [&](const auto& one) { return base::add_minor(sum, one.second); }) && sum == 0;
}

// An answer counts unless it is known to be unpaid, so that nothing is booked twice.
base::Result<std::map<Currency, std::int64_t>> answered_until(const std::vector<view::TransactionPtr>& corrections) {
    std::map<Currency, std::int64_t> until;
    for (const view::TransactionPtr& tx : corrections) {
        if (!tx->payment || tx->payment->type != events::correction_type || !view::may_have_paid(*tx)) continue;
        for (const auto& [key, value] : tx->payment->metadata) {
            if (key != uncleared_until_entry) continue;
            std::int64_t hlc = 0;
            if (std::from_chars(value.data(), value.data() + value.size(), hlc).ec != std::errc())
                return base::data_loss(msg("the correction %1 does not say which payments it covers", tx->xid.short_text()));
            std::int64_t& latest = until[tx->payment->amount.currency];
            latest = std::max(latest, hlc);
        }
    }
    return until;
}

}  // namespace

std::vector<UnclearedPayment> uncleared_parts(const view::Transaction& tx) {
    const bool may_change = !view::is_final(tx);
    if (!tx.payment || !(may_change || view::is_paid(tx))) return {};
    events::Payment whole;
    std::set<Currency> moved, cleared;
    for (const auto* legs : {&tx.payment->legs, &tx.payment->elsewhere})
        for (const events::Leg& leg : *legs) {
            if (!leg.amount.currency.is_instrument()) (events::keeps_position(leg) ? cleared : moved).insert(leg.amount.currency);
            whole.legs.push_back(leg);
        }
    std::vector<UnclearedPayment> parts;
    for (const Currency currency : moved) {
        if (cleared.contains(currency)) continue;
        Positions positions = positions_of(whole, currency);
        const bool has_all_legs = positions_sum_to_zero(positions);
        if (positions.empty() || !has_all_legs) continue;
        parts.push_back({tx.xid, tx.payment->idempotency_key, events::best_reference(*tx.payment), currency, std::move(positions),
                         tx.begun_hlc, tx.changed_hlc(), may_change});
    }
    return parts;
}

Postings Backlog::booking() const {
    INDOUBT_CHECK(positions_sum_to_zero(positions), "a booking leaves the sum of the positions at zero");
    Postings postings;
    for (const auto& [bank, owes] : positions)
        postings.append_range(with_suspense({{bank, events::clearing_account(bank, currency), {owes, currency}}}));
    return postings;
}

Postings Backlog::memo(NodeId agent) const {
    const std::string account = events::suspense_account(agent, currency);
    return {{agent, account, {-total_minor, currency}}, {agent, account, {total_minor, currency}}};
}

events::Payment Backlog::answer(const Postings& postings, bool settled_elsewhere) const {
    INDOUBT_CHECK(!paid.empty() && unresolved.empty(), "an answer covers exactly the payments that it has summed");
    // The start of a payment can be slightly later in the logs than in the live view, but it is never after its last change.
    const std::int64_t until_hlc = std::ranges::max(paid, {}, &UnclearedPayment::changed_hlc).changed_hlc;
    events::Payment made = repair_payment(events::correction_type, "UNCLEARED " + currency.code(), postings);
    // The second leg of a memo is an internal one, because admission refuses a debit and a credit on the same account.
    const bool is_memo = postings.front().account == postings.back().account;
    if (is_memo) made.legs.back().kind = events::LegKind::own_in;
    made.metadata = {{uncleared_answer_entry, settled_elsewhere ? "settled-elsewhere" : "book"},
                     {uncleared_until_entry, std::to_string(until_hlc)}};
    return made;
}

std::string Backlog::key() const { return std::string(uncleared_key_prefix) + currency.code(); }

base::Result<std::vector<Backlog>> backlogs(std::vector<UnclearedPayment> uncleared, const std::vector<view::TransactionPtr>& corrections) {
    const auto answered = answered_until(corrections);
    if (!answered) return answered.error();
    std::ranges::stable_sort(uncleared, {}, &UnclearedPayment::begun_hlc);
    std::map<Currency, Backlog> by_currency;
    for (UnclearedPayment& payment : uncleared) {
        if (const auto until = answered->find(payment.currency); until != answered->end() && payment.begun_hlc <= until->second) continue;
        Backlog& backlog = by_currency.try_emplace(payment.currency, payment.currency).first->second;
        if (payment.may_change) {
            backlog.unresolved.push_back(payment.xid);
            continue;
        }
        const std::int64_t minor = to_pay(payment.positions);
        if (minor > backlog_total_max - backlog.total_minor)
            return base::failed_precondition(msg("the sum of the uncleared payments in %1 is too large", payment.currency.code()));
        backlog.total_minor += minor;
        add(backlog.positions, payment.positions);
        backlog.paid.push_back(std::move(payment));
    }
    std::vector<Backlog> open;
    for (auto& [currency, backlog] : by_currency)
        if (!backlog.paid.empty()) open.push_back(std::move(backlog));
    return open;
}

}  // namespace indoubt::clearing
