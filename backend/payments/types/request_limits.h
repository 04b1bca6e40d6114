// SPDX-License-Identifier: GPL-3.0-or-later
// The maximum amount of a follow-up, and whether a request repeats an existing payment. Pure functions.
#pragma once
#include <cstdint>
#include <optional>

#include "payments/types/follow_ups.h"
#include "payments/types/type.h"

namespace indoubt::types {

// The maximum for a follow-up of this type. A type that returns any payment can take only what the payee received; fees are not returned.
std::int64_t left_for(const Type& type, const Remainder& left);

// Whether `made` resulted from a request for this amount. Its own amount is the sum of its debits, which may be higher. The type may have
// changed since. For a follow-up, `then` is the remainder before it.
bool was_asked_with(const Type& type, events::Amount amount, const events::Payment& made, const std::optional<Remainder>& then);

}  // namespace indoubt::types
