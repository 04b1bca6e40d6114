// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/hand_over.h"

#include <tuple>
#include <utility>

#include "events/named_reason.h"
#include "events/order.h"
#include "events/withdrawal.h"

namespace indoubt::events {

namespace {

constexpr std::string_view released_by = "released by ", taken_from = "taken over from ";

bool is_release(const OperatorNote& note) { return note.actor.empty() && note.action == word(OrderKind::claim); }

}  // namespace

OperatorNote release_as_written(OperatorNote given) {
    given.reason = named_reason(released_by, given.actor, given.reason);
    given.actor.clear();
    given.action = word(OrderKind::claim);
    return given;
}

OperatorNote as_given(const OperatorNote& written) {
    OperatorNote given = written;
    if (is_withdrawal(written)) given.action = withdraws_request;
    if (!is_release(written)) return given;
    given.action = word(OrderKind::release_claim);
    if (auto parts = parts_of_reason(released_by, written.reason)) std::tie(given.actor, given.reason) = std::move(*parts);
    return given;
}

std::shared_ptr<const OperatorNote> as_given(const std::shared_ptr<const OperatorNote>& written) {
    return written && (is_release(*written) || is_withdrawal(*written)) ? std::make_shared<const OperatorNote>(as_given(*written))
                                                                        : written;
}

std::string text(const TakeOver& take_over) {
    return take_over.from.empty() ? take_over.why : named_reason(taken_from, take_over.from, take_over.why);
}

TakeOver take_over_of(std::string_view reason) {
    auto parts = parts_of_reason(taken_from, reason);
    return parts ? TakeOver{std::move(parts->first), std::move(parts->second)} : TakeOver{{}, std::string(reason)};
}

}  // namespace indoubt::events
