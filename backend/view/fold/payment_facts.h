// SPDX-License-Identifier: GPL-3.0-or-later
// A payment is what the customer asked for. It consists of rows: its attempts, which are transactions, and the requests that were stored
// before an attempt or instead of one. One row leads, and stands for the payment in lists (view/queries/payment_rows.h).
#pragma once
#include <cstdint>
#include <memory>
#include <string>

#include "events/record.h"

namespace indoubt::view {

// The numbers are those of v1::PaymentStatus.
enum class PaymentStatus : std::uint8_t {
    none,
    scheduled,
    held,
    rejected,
    cancelled,
    expired,
    in_progress,
    stuck,
    forced,
    damaged,
    failed,
    authorised,
    captured,
    released,
    paid,
    partly_refunded,
    refunded,
    dismissed,
};
inline constexpr int payment_statuses = 17;  // the highest value

// A request that a coordinator has stored, or that was rejected during an outage. Its row has the times and the reason for its end.
struct StoredRequest {
    events::ParkingReason reason = events::ParkingReason::dated;
    events::ParkedEnd end = events::ParkedEnd::none;
    bool outage = false;      // no coordinator was available to accept it
    std::string due = {};     // not before this day, YYYY-MM-DD
    std::int64_t due_ns = 0;  // the start of that day, while it waits for it
    base::NodeId node = {};
    std::uint64_t number = 0, proof_lsn = 0;                            // as in its latest PARKED record
    std::shared_ptr<const events::OperatorNote> released_by = nullptr;  // after a review
    std::int64_t released_hlc = 0;
    std::shared_ptr<const events::OperatorNote> ended_by = nullptr;
};

// The numbers are those of v1::CancelState.
enum class CancelState : std::uint8_t {
    none,
    cancelling,  // No new attempt can commit, but the open one may, or no bank has confirmed the cancellation.
    cancelled,   // Nothing was or will be paid.
    too_late,    // It was paid.
};

// What the other rows of a payment add to one row. A payment with one row and no follow-ups has none.
struct PaymentFacts {
    bool superseded = false;                     // another row leads
    PaymentStatus status = PaymentStatus::none;  // none: the row's own
    std::uint32_t attempts = 0;
    std::int64_t submitted_hlc = 0;
    std::int64_t captured_minor = 0, refunded_minor = 0;
    events::Cancellation cancellation = {};
    CancelState cancel_state = CancelState::none;
    friend bool operator==(const PaymentFacts&, const PaymentFacts&) = default;
};

// What a list or a filter is about. `rows` is only for lists: every attempt and request, whether or not it leads.
// `actions` is only for filters: the operator actions of the audit log.
enum class Scope : std::uint8_t { attempts, payments, rows, actions };

}  // namespace indoubt::view
