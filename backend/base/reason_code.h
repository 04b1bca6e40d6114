// SPDX-License-Identifier: GPL-3.0-or-later
// Reason codes: why a call failed, for programs. Code branches on Error::reason and never on Error::message.
#pragma once
#include <string_view>

#include "base/result.h"

namespace indoubt::base {

// The names in reason_code.cpp are part of the API (gRPC error details, JSON): add to them, and never rename one. Hosts exchange the
// numbers, so add at the end.
enum class ReasonCode : unsigned char {
    general,  // nothing more specific than Error::code

    // Four-eyes approval.
    approval_pending,          // the request is recorded and waits for an approver
    request_superseded,        // another request has replaced this one
    request_expired,           // the facts that the request rests on have changed
    request_withdrawn,         // by the user who made it
    request_declined,          // by an approver
    approved_not_carried_out,  // the request was approved, but the action then failed

    // An outcome was forced under the idempotency key.
    forced_outcome_pending,  // an operator has yet to close the case
    key_spent,               // the case was closed without paying, and the key cannot pay again
    recovery_pending,        // something that the call needs is unproved after a loss or a restore
    // A standby gateway cannot forward a call.
    no_primary,    // the call was not forwarded, so it had no effect
    primary_lost,  // the primary did not respond, so the call may have taken effect

    // Starting a cluster, or connecting to one.
    data_too_new,       // a newer version has written the data
    data_in_use,        // another process has locked the data
    port_in_use,        // another process listens on the TCP port
    token_unavailable,  // the client has no usable token

    // A cause: the documented reason of this error is the general one, so the name is sent beside that.
    key_reused,  // the idempotency key belongs to a different request

    held_for_review,  // the original payment of a follow-up waits for a reviewer

    // Applications.
    outside_grant,           // its role or its accounts do not permit the payment
    payment_limit_exceeded,  // the amount is above its limit for one payment
    daily_total_exceeded,    // the payment would take it above its daily total
    rate_limited,            // it has made too many calls, and this one had no effect
    key_reserved,            // the idempotency key is in the namespace of an application
    adoption_required,       // earlier payments have the prefix of the new application

    bank_unavailable,  // a cause, like key_reused: the payment needs a bank that is absent or draining, and was not started

    api_level_differs,  // the client and the daemon cannot work together, so the client has not sent the call

    weaker_rules,  // the risk rules would lift a control, and the request does not allow that

    payment_cancelled,  // an operator has cancelled the payment with this idempotency key
    choice_required,    // a rollback does not say whether the schedule may try the payment again
};

// gRPC's name for a status code, such as "NOT_FOUND".
std::string_view status_name(ErrorCode code);
// The name of the error's reason, such as "APPROVAL_PENDING". A general reason is named after the status code.
std::string_view reason_name(const Error& error);
// A name such as "KEY_REUSED", or empty if the error has no cause.
std::string_view cause_name(const Error& error);
// A name that this version does not know is a general reason.
ReasonCode reason_named(std::string_view name);

}  // namespace indoubt::base
