// SPDX-License-Identifier: GPL-3.0-or-later
// The state of a payment as its customer would understand it, from the row that leads it. Pure; any thread.
#pragma once
#include <cstdint>
#include <string_view>

#include "base/text.h"
#include "view/fold/rows.h"

namespace indoubt::view {

std::string_view word(PaymentStatus status);  // in filters and JSON: "partly-refunded"
Text label(PaymentStatus status);             // for people: "partly refunded"

// `now_hlc` only tells a stuck payment from one in progress.
PaymentStatus status_of(const Transaction& row, std::int64_t now_hlc);
PaymentStatus status_of_committed(const events::Payment& payment);  // before any follow-up
// It has ended without moving money.
constexpr bool is_unpaid(PaymentStatus status) {
    return status == PaymentStatus::failed || (status >= PaymentStatus::rejected && status <= PaymentStatus::expired);
}
// It has no attempt under way, and will get one.
constexpr bool is_waiting(PaymentStatus status) { return status == PaymentStatus::scheduled || status == PaymentStatus::held; }
// Its money has reached the payee. A later refund is a payment of its own.
constexpr bool is_paid(PaymentStatus status) { return status >= PaymentStatus::paid && status <= PaymentStatus::refunded; }

// The row of a request has an id in place of an XID, so that lists can sort and select it. No coordinator can have this name.
inline constexpr NodeId request_issuer = NodeId::of("-request");
inline bool is_request(const Xid& id) { return id.coordinator == request_issuer; }
inline bool is_superseded(const Transaction& row) { return row.whole && row.whole->superseded; }
inline bool is_listed(const Transaction& row, Scope scope) {
    return scope == Scope::rows || (scope == Scope::attempts ? !is_request(row.xid) : !is_superseded(row));
}
inline CancelState cancel_state_of(const Transaction& row) { return row.whole ? row.whole->cancel_state : CancelState::none; }
std::string_view word(CancelState state);  // in JSON: "too-late"
std::uint32_t attempts_of(const Transaction& row);
std::int64_t submitted_hlc(const Transaction& row);
// What free text in a filter matches: the state of an attempt, or the status of a request.
std::string_view state_word(const Transaction& row);

}  // namespace indoubt::view
