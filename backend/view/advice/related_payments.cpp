// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/advice/related_payments.h"

#include <algorithm>
#include <cstdlib>

#include "view/queries/payment_status.h"
#include "view/queries/same_payer.h"

namespace indoubt::advice {
namespace {

enum class Charge : std::uint8_t { none, unresolved, made, returned };

Charge charge_of(const view::Transaction& row) {
    using enum view::PaymentStatus;
    switch (view::status_of(row, 0)) {
        case rejected:
        case cancelled:
        case expired:
        case failed:
        case released:
            return Charge::none;
        case paid:
        case partly_refunded:
        case authorised:
        case captured:
            return Charge::made;
        case refunded:
            return Charge::returned;
        default:
            return Charge::unresolved;
    }
}

// The keys of the payments that repeat this one and have that result. Their distance in time tells a likely mistake from a monthly rent.
Text repeating_keys(const view::Transaction& own, const OtherAttempts& others, Charge result, bool only_close) {
    constexpr std::int64_t close_ns = 6 * view::same_within_ns;
    std::vector<Text> keys;
    for (const view::TransactionPtr& other : others.rows) {
        if (!other->payment || !other->payment->follows.empty() || other->payment->idempotency_key == own.payment->idempotency_key)
            continue;
        if (charge_of(*other) != result || (only_close && std::abs(other->begun_hlc - own.begun_hlc) > close_ns)) continue;
        if (charge_of(own) == Charge::none ? view::may_replace(own, *other) : view::is_similar(own, *other))
            keys.push_back(base::verbatim(other->payment->idempotency_key));
    }
    return keys.empty() ? Text() : base::join_and(keys);
}

void add_duplicates(const view::Transaction& own, const OtherAttempts& others, std::vector<Finding>& findings) {
    const Charge charge = charge_of(own);
    if (charge == Charge::returned) return;
    const std::string amount = base::text(own.payment->amount);
    const Text made = repeating_keys(own, others, Charge::made, false), close = repeating_keys(own, others, Charge::made, true);
    // The state of an authorisation does not show the refunds of its captures.
    if (!made.empty() && own.payment->type == "card-authorise")
        findings.push_back(
            {msg("The same amount was also authorised for this merchant under the key %1. Check the captures and refunds of each.", made),
             {}});
    else if (!close.empty() && charge == Charge::made)
        findings.push_back(
            {msg("Possible duplicate: the accounts, amount and reference are the same under the key %1. If the customer meant "
                 "to pay once, have the extra payment paid back.",
                 close),
             msg("More than one payment of %1 was made to this payee. Please let us know if you meant to pay only once.", amount)});
    else if (!made.empty())
        findings.push_back(
            {msg("The payer has paid the same amount to this payee under the key %1.", made),
             charge == Charge::unresolved && !close.empty()
                 ? msg("You have already made another payment of %1 to this payee. Please let us know if you meant to pay only once.",
                       amount)
                 : Text()});
    if (charge != Charge::made) return;
    if (const Text returned = repeating_keys(own, others, Charge::returned, true); !returned.empty())
        findings.push_back({msg("A similar payment under the key %1 was paid back in full.", returned),
                            msg("Another payment of %1 to this payee was returned in full.", amount)});
    if (const Text unresolved = repeating_keys(own, others, Charge::unresolved, false); !unresolved.empty())
        findings.push_back({msg("A similar payment under the key %1 is not resolved yet, and may become a duplicate.", unresolved),
                            msg("Another payment of %1 to this payee is still outstanding.", amount)});
}

// The sum of the refunds of the same payment that began after that time, and have that result.
std::int64_t refunds_minor(const view::Transaction& refund, const OtherAttempts& others, Charge result, std::int64_t after_hlc) {
    std::int64_t sum = 0;
    for (const view::TransactionPtr& other : others.rows)
        if (other->payment && is_refund(*other->payment) && other->payment->follows == refund.payment->follows &&
            other->xid != refund.xid && other->begun_hlc > after_hlc && charge_of(*other) == result)
            sum += other->payment->amount.minor;
    return sum;
}

Finding of_failed_refund(const view::Transaction& refund, const OtherAttempts& others) {
    const base::Amount amount = refund.payment->amount;
    if (refunds_minor(refund, others, Charge::unresolved, 0) > 0)
        return {msg("Another refund is not resolved yet. Do not repeat it."), msg("Another refund is pending.")};
    if (const std::int64_t paid = refunds_minor(refund, others, Charge::made, 0); paid > 0) {
        const std::string sum = base::text({paid, amount.currency});
        return {msg("Other refunds have paid back %1. Check what is still owed before you repeat this one.", sum),
                msg("An amount of %1 was returned separately.", sum)};
    }
    if (others.unknown) return {{}, msg("We cannot yet tell whether it was returned later.")};
    return {msg("The refund of %1 under the key %2 was not paid. If the money is still owed, remove the cause and submit it again.",
                base::text(amount), refund.payment->idempotency_key),
            {}};
}

// Of several failed refunds, only the newest is named, because the earlier ones are usually tries of the same.
void add_unpaid_refunds(const view::Transaction& own, const OtherAttempts& others, std::vector<Finding>& findings) {
    const view::Transaction* failed = nullptr;
    for (const view::TransactionPtr& row : others.rows) {
        if (!row->payment || !is_refund(*row->payment) || row->payment->creditor.account != own.payment->debtor.account) continue;
        const base::Amount amount = row->payment->amount;
        if (charge_of(*row) == Charge::unresolved)
            findings.push_back(
                {msg("The refund of %1 under the key %2 is not resolved yet.", base::text(amount), row->payment->idempotency_key),
                 msg("A refund of %1 is pending.", base::text(amount))});
        if (charge_of(*row) != Charge::none || (failed && failed->begun_hlc > row->begun_hlc)) continue;
        if (refunds_minor(*row, others, Charge::made, row->begun_hlc) + refunds_minor(*row, others, Charge::unresolved, row->begun_hlc) <
            amount.minor)
            failed = row.get();
    }
    if (!failed) return;
    const std::string amount = base::text(failed->payment->amount);
    findings.push_back(
        {msg("The refund of %1 under the key %2 was not paid. Open it to see why.", amount, failed->payment->idempotency_key),
         msg("A refund of %1 was not carried out.", amount)});
}

}  // namespace

std::vector<Finding> related_findings(const view::Transaction& row, const OtherAttempts& others) {
    if (!row.payment) return {};
    // Only the story's copy of a finished row knows the effect of its follow-ups.
    const auto copy =
        std::ranges::find_if(others.rows, [&](const auto& one) { return one->xid == row.xid && one->payment && !one->open(); });
    const view::Transaction& own = copy != others.rows.end() && (*copy)->whole ? **copy : row;
    std::vector<Finding> findings;
    if (own.payment->follows.empty()) add_duplicates(own, others, findings);
    if (charge_of(own) == Charge::made) add_unpaid_refunds(own, others, findings);
    if (charge_of(own) == Charge::none && is_refund(*own.payment)) findings.push_back(of_failed_refund(own, others));
    if (others.unknown && charge_of(own) != Charge::unresolved)
        findings.push_back({msg("Duplicates and refunds have not all been checked."), {}});
    return findings;
}

}  // namespace indoubt::advice
