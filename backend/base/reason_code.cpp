// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/reason_code.h"

#include <iterator>
#include <utility>

namespace indoubt::base {
namespace {

constexpr std::pair<ReasonCode, std::string_view> reason_names[] = {
    {ReasonCode::approval_pending, "APPROVAL_PENDING"},
    {ReasonCode::request_superseded, "REQUEST_SUPERSEDED"},
    {ReasonCode::request_expired, "REQUEST_EXPIRED"},
    {ReasonCode::request_withdrawn, "REQUEST_WITHDRAWN"},
    {ReasonCode::request_declined, "REQUEST_DECLINED"},
    {ReasonCode::approved_not_carried_out, "APPROVED_NOT_CARRIED_OUT"},
    {ReasonCode::forced_outcome_pending, "FORCED_OUTCOME_PENDING"},
    {ReasonCode::key_spent, "KEY_SPENT"},
    {ReasonCode::recovery_pending, "RECOVERY_PENDING"},
    {ReasonCode::no_primary, "NO_PRIMARY"},
    {ReasonCode::primary_lost, "PRIMARY_LOST"},
    {ReasonCode::data_too_new, "DATA_TOO_NEW"},
    {ReasonCode::data_in_use, "DATA_IN_USE"},
    {ReasonCode::port_in_use, "PORT_IN_USE"},
    {ReasonCode::token_unavailable, "TOKEN_UNAVAILABLE"},
    {ReasonCode::held_for_review, "HELD_FOR_REVIEW"},
    {ReasonCode::outside_grant, "OUTSIDE_GRANT"},
    {ReasonCode::payment_limit_exceeded, "PAYMENT_LIMIT_EXCEEDED"},
    {ReasonCode::daily_total_exceeded, "DAILY_TOTAL_EXCEEDED"},
    {ReasonCode::rate_limited, "RATE_LIMITED"},
    {ReasonCode::key_reserved, "KEY_RESERVED"},
    {ReasonCode::adoption_required, "ADOPTION_REQUIRED"},
    {ReasonCode::api_level_differs, "API_LEVEL_DIFFERS"},
    {ReasonCode::weaker_rules, "WEAKER_RULES"},
    {ReasonCode::payment_cancelled, "PAYMENT_CANCELLED"},
    {ReasonCode::choice_required, "CHOICE_REQUIRED"},
};
constexpr std::pair<ReasonCode, std::string_view> cause_names[] = {
    {ReasonCode::key_reused, "KEY_REUSED"},
    {ReasonCode::bank_unavailable, "BANK_UNAVAILABLE"},
};

// The names of gRPC's status codes, indexed by their numbers.
// clang-format off
constexpr std::string_view status_names[] = {
    "OK", "CANCELLED", "UNKNOWN", "INVALID_ARGUMENT", "DEADLINE_EXCEEDED", "NOT_FOUND", "ALREADY_EXISTS", "PERMISSION_DENIED",
    "RESOURCE_EXHAUSTED", "FAILED_PRECONDITION", "ABORTED", "OUT_OF_RANGE", "UNIMPLEMENTED", "INTERNAL", "UNAVAILABLE", "DATA_LOSS",
    "UNAUTHENTICATED"};
// clang-format on

}  // namespace

std::string_view status_name(ErrorCode code) {
    const auto number = static_cast<std::size_t>(code);
    return number < std::size(status_names) ? status_names[number] : "INTERNAL";
}

std::string_view reason_name(const Error& error) {
    for (const auto& [reason, name] : reason_names)
        if (reason == error.reason) return name;
    return status_name(error.code);
}

std::string_view cause_name(const Error& error) {
    for (const auto& [reason, name] : cause_names)
        if (reason == error.reason) return name;
    return {};
}

ReasonCode reason_named(std::string_view name) {
    for (const auto& [reason, known] : reason_names)
        if (known == name) return reason;
    for (const auto& [reason, known] : cause_names)
        if (known == name) return reason;
    return ReasonCode::general;
}

}  // namespace indoubt::base
