// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/types/follow_ups.h"

#include <algorithm>
#include <charconv>
#include <set>

#include "base/encoding.h"
#include "base/hash.h"
#include "base/limits.h"
#include "events/application_key.h"
#include "events/clearing_leg.h"
#include "payments/types/type.h"

namespace indoubt::types {

namespace {

constexpr std::string_view behind = "/after/";
constexpr std::size_t number_bytes_max = 10;

}  // namespace

// A key that is too long for the suffix is replaced by its hash. An application's prefix stays, because it shows the owner.
std::string follow_up_beginning(const std::string& continued) {
    if (continued.size() + behind.size() + number_bytes_max <= base::limits::text_bytes_max) return continued + std::string(behind);
    const std::uint64_t one = base::Hasher().add(continued).value(), other = base::Hasher().add("more").add(continued).value();
    const std::string text = base::hex_number(one) + base::hex_number(other);
    const std::string_view application = events::application_of_key(continued);
    return (application.empty() ? std::string() : events::application_prefix(application)) + text + std::string(behind);
}

std::string follow_up_key(const std::string& continued, std::uint32_t number) {
    return follow_up_beginning(continued) + std::to_string(number);
}

std::optional<std::uint32_t> follow_up_number(std::string_view key, const std::string& continued) {
    const std::string beginning = follow_up_beginning(continued);
    if (!key.starts_with(beginning)) return std::nullopt;
    key.remove_prefix(beginning.size());
    std::uint32_t number = 0;
    const auto [end, error] = std::from_chars(key.data(), key.data() + key.size(), number);
    if (error != std::errc() || end != key.data() + key.size() || number == 0 || key.front() == '0') return std::nullopt;
    return number;
}

bool is_numbered_key(std::string_view key) {
    const std::size_t digits = key.find_last_not_of("0123456789") + 1;
    return digits < key.size() && key.substr(0, digits).ends_with(behind);
}

bool reverses(const events::Payment& follow_up, const events::Payment& continued) {
    return std::ranges::any_of(follow_up.legs, [&](const events::Leg& leg) {
        return leg.kind == events::LegKind::debit && leg.account == continued.creditor.account;
    });
}

std::int64_t taken_by(const events::Payment& follow_up, base::Currency currency) {
    std::int64_t taken = follow_up.amount.currency == currency ? follow_up.amount.minor : 0;
    for (const events::Leg& leg : follow_up.legs)
        if (leg.kind == events::LegKind::own_out && leg.amount.currency == currency && !events::keeps_position(leg))
            taken += leg.amount.minor;
    return taken;
}

// An aborted follow-up takes nothing but keeps its number, so that a caller who has not seen the next one yet does not reuse its key.
Remainder remainder_of(events::PaymentPtr payment, std::span<const FollowUp> follow_ups) {
    Remainder left{{}, payment->amount.minor, 1};
    std::set<std::string_view> refunds;
    for (const FollowUp& one : follow_ups) {
        if (!one.payment || one.payment->follows != payment->idempotency_key) continue;
        left.next = std::max(left.next, follow_up_number(one.payment->idempotency_key, payment->idempotency_key).value_or(0) + 1);
        if (one.outcome == events::Outcome::abort) continue;
        left.left_minor -= taken_by(*one.payment, payment->amount.currency);
        if (reverses(*one.payment, *payment)) refunds.insert(one.payment->idempotency_key);
    }
    for (const FollowUp& one : follow_ups)
        if (one.payment && one.outcome == events::Outcome::commit && one.payment->type == return_type &&
            refunds.contains(one.payment->follows))
            left.left_minor += taken_by(*one.payment, payment->amount.currency);
    left.payment = std::move(payment);
    return left;
}

}  // namespace indoubt::types
