// SPDX-License-Identifier: GPL-3.0-or-later
// The remainder of a payment. Its follow-ups (captures, refunds, a return) together never exceed its amount.
//
// A follow-up has an idempotency key of the caller's own, or a numbered one such as "INV-2050/after/2". Two operators who both submit the
// second follow-up use the same numbered key, so one of them gets the other's answer or is rejected. Pure functions.
#pragma once
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "events/message.h"
#include "events/payment.h"

namespace indoubt::types {

struct FollowUp {
    base::Xid xid;
    events::PaymentPtr payment;
    events::Outcome outcome = events::Outcome::none;  // none: undecided, and its amount counts as taken
};

std::string follow_up_key(const std::string& continued, std::uint32_t number);
std::string follow_up_beginning(const std::string& continued);  // the prefix of its numbered follow-up keys
// Returns nothing if the key is not that of a numbered follow-up of this payment.
std::optional<std::uint32_t> follow_up_number(std::string_view key, const std::string& continued);

// Whether the key has the form of a numbered follow-up of any payment.
bool is_numbered_key(std::string_view key);

// Whether the follow-up takes money back from the payee of the payment that it continues, as a refund does and a capture does not.
bool reverses(const events::Payment& follow_up, const events::Payment& continued);

// How much a follow-up takes of the original payment: its amount, plus what it releases at once from the bank's own accounts.
std::int64_t taken_by(const events::Payment& follow_up, base::Currency currency);

struct Remainder {
    events::PaymentPtr payment;  // the original payment
    std::int64_t left_minor = 0;
    std::uint32_t next = 1;  // number of the next follow-up
    std::string next_key() const { return follow_up_key(payment->idempotency_key, next); }
};
// Follow-ups of other payments are ignored, except that a committed return of a refund restores the refunded amount.
Remainder remainder_of(events::PaymentPtr payment, std::span<const FollowUp> follow_ups);

}  // namespace indoubt::types
