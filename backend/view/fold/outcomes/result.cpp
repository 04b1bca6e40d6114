// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/outcomes/result.h"

#include <array>
#include <cstddef>

#include "view/fold/outcomes/booked_result.h"

namespace indoubt::view {

namespace {

template <PaymentResult... wanted>
bool has_result(const Transaction& tx) {
    const auto result = static_cast<int>(result_of(tx));
    return ((result == static_cast<int>(wanted)) || ...);
}

}  // namespace

std::string_view word(PaymentResult result) {
    static constexpr std::array<std::string_view, 5> words{"undecided", "paid", "unpaid", "pending", "dismissed"};
    return words.at(static_cast<std::size_t>(result));
}

PaymentResult result_of(const Transaction& tx) {
    using enum PaymentResult;
    if (tx.stored) {
        if (tx.stored->end == events::ParkedEnd::started) return paid;
        if (tx.whole && tx.whole->status == PaymentStatus::cancelled) return unpaid;
        const bool waits = tx.stored->end == events::ParkedEnd::none && tx.stored->reason != events::ParkingReason::risk;
        return waits ? undecided : unpaid;
    }
    switch (booked_result(tx)) {
        case BookedResult::pending:
            return pending;
        case BookedResult::dismissed:
            return dismissed;
        case BookedResult::kept_commit:
            return paid;
        case BookedResult::kept_rollback:
            return unpaid;
        case BookedResult::as_decided:
            break;
    }
    if (tx.state == PaymentState::aborting || tx.state == PaymentState::aborted) return unpaid;
    if (tx.state == PaymentState::committing || tx.state == PaymentState::committed) return paid;
    if (!tx.decision_durable || tx.decision == Outcome::none) return undecided;  // A crash may still undo the decision.
    return tx.decision == Outcome::commit ? paid : unpaid;
}

bool is_paid(const Transaction& tx) { return has_result<PaymentResult::paid>(tx); }
bool may_have_paid(const Transaction& tx) { return !has_result<PaymentResult::unpaid>(tx); }
bool is_unresolved(const Transaction& tx) { return has_result<PaymentResult::undecided, PaymentResult::pending>(tx); }
bool is_pending(const Transaction& tx) { return has_result<PaymentResult::pending>(tx); }
bool is_dismissed(const Transaction& tx) { return has_result<PaymentResult::dismissed>(tx); }

bool was_kept(const Transaction& tx) {
    const BookedResult result = booked_result(tx);
    return result == BookedResult::kept_commit || result == BookedResult::kept_rollback;
}

Outcome as_outcome(PaymentResult result) {
    switch (result) {
        case PaymentResult::paid:
            return Outcome::commit;
        case PaymentResult::unpaid:
            return Outcome::abort;
        case PaymentResult::undecided:
        case PaymentResult::pending:
        case PaymentResult::dismissed:
            break;
    }
    return Outcome::none;
}

}  // namespace indoubt::view
