// SPDX-License-Identifier: GPL-3.0-or-later
// How much a type may ask for, and whether a payment that was made is the one that somebody asks for again. Pure functions.
#pragma once
#include <cstdint>
#include <optional>

#include "payments/types/follow_ups.h"
#include "payments/types/type.h"

namespace indoubt::types {

// What a follow-up of this type may take. One that returns any payment takes back only what the payee got: fees stay where they are.
std::int64_t left_for(const Type& type, const Remainder& left);

// Whether `made` came of asking for this amount; its own is what its debits take, and may be more. The type may have changed since.
// `then`: of a follow-up, what was left before it.
bool was_asked_with(const Type& type, events::Amount amount, const events::Payment& made, const std::optional<Remainder>& then);

}  // namespace indoubt::types
