// SPDX-License-Identifier: GPL-3.0-or-later
// What is left of a payment: its follow-ups (a capture, refunds, a return) together never take more than it was.
//
// They are numbered, and the number is part of the idempotency key: "INV-2050/after/2". Of two clerks who continue a payment at once, both
// as its second follow-up, one gets the other's answer or is refused, and no lock is needed. Pure functions.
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
    events::Outcome outcome = events::Outcome::none;  // none: not decided yet, and what it takes is taken
};

std::string follow_up_key(const std::string& continued, std::uint32_t number);
std::string follow_up_beginning(const std::string& continued);  // how the keys of all its follow-ups begin
// Nothing: the key is none of a follow-up of that payment.
std::optional<std::uint32_t> follow_up_number(std::string_view key, const std::string& continued);

// What a follow-up takes of the payment that it continues: what it is about, and what it moves back at once between the bank's own
// accounts.
std::int64_t taken_by(const events::Payment& follow_up, base::Currency currency);

struct Remainder {
    events::PaymentPtr payment;  // that is continued
    std::int64_t left_minor = 0;
    std::uint32_t next = 1;  // number of the next follow-up
    std::string next_key() const { return follow_up_key(payment->idempotency_key, next); }
};
// Among `follow_ups` those of other payments do not count.
Remainder remainder_of(events::PaymentPtr payment, std::span<const FollowUp> follow_ups);

}  // namespace indoubt::types
