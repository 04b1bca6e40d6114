// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/queries/same_payer.h"

#include <algorithm>
#include <cstdlib>

#include "events/series.h"
#include "view/fold/accounts/account_identity.h"
#include "view/fold/view.h"
#include "view/queries/payment_status.h"

namespace indoubt::view {

namespace {

bool has_leg(const Transaction& tx, const events::Leg& wanted) {
    return std::ranges::any_of(tx.payment->legs,
                               [&](const events::Leg& leg) { return leg.kind == wanted.kind && identity_of(leg) == identity_of(wanted); });
}

// Whether both payments have a leg of that kind on the same account.
bool shares(const Transaction& tx, const Transaction& other, events::LegKind kind) {
    return std::ranges::any_of(tx.payment->legs, [&](const events::Leg& leg) { return leg.kind == kind && has_leg(other, leg); });
}

bool in_same_series(const Transaction& tx, const Transaction& other) {
    return tx.payment->recurrence && events::series_key(tx.payment->idempotency_key) == events::series_key(other.payment->idempotency_key);
}

}  // namespace

std::vector<TransactionPtr> open_of_same_payer(const View& view, const Transaction& tx) {
    std::vector<TransactionPtr> others;
    if (!tx.payment) return others;
    for (const auto& xid : view.open_transactions()) {
        if (xid == tx.xid) continue;
        if (auto other = view.find(xid); other && other->payment && shares(tx, *other, events::LegKind::debit))
            others.push_back(std::move(other));
    }
    return others;
}

bool repeats(const Transaction& tx, const Transaction& other) {
    // The legs of a card payment do not tell merchants or cardholders apart, because they use the bank's account for reserved money.
    if (tx.payment && other.payment && !tx.payment->type.empty() && !other.payment->type.empty() &&
        (tx.payment->debtor.account != other.payment->debtor.account || tx.payment->creditor.account != other.payment->creditor.account))
        return false;
    return tx.payment && other.payment && tx.payment->amount == other.payment->amount && shares(tx, other, events::LegKind::debit) &&
           shares(tx, other, events::LegKind::credit) && events::other_amounts(*tx.payment) == events::other_amounts(*other.payment);
}

const std::string& shared_reference(const events::Payment& payment) {
    return payment.refs.reference.empty() ? payment.refs.end_to_end_id : payment.refs.reference;
}

bool is_similar(const Transaction& tx, const Transaction& other) {
    if (!repeats(tx, other) || shared_reference(*tx.payment) != shared_reference(*other.payment)) return false;
    return !in_same_series(tx, other);
}

bool may_replace(const Transaction& failed, const Transaction& other) {
    if (!repeats(failed, other) || in_same_series(failed, other)) return false;
    return is_similar(failed, other) ||
           (other.begun_hlc > submitted_hlc(failed) && other.begun_hlc <= std::max(failed.begun_hlc, failed.ended_hlc) + same_within_ns);
}

bool may_be_same(const Transaction& tx, const Transaction& similar) {
    return !shared_reference(*tx.payment).empty() || std::abs(tx.begun_hlc - similar.begun_hlc) <= same_within_ns;
}

}  // namespace indoubt::view
