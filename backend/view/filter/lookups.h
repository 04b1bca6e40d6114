// SPDX-License-Identifier: GPL-3.0-or-later
// Filters that the service builds from values. No character of a value has a special meaning, as it would in a typed filter.
// They ignore differences of spelling, so a caller that needs the exact bytes checks each match again.
#pragma once
#include <set>
#include <string>

#include "view/filter/filter.h"

namespace indoubt::view {

// Payments whose whole idempotency key or reference is `text`.
Filter with_reference(const std::string& text);
// Payments that continue a payment with one of these idempotency keys.
Filter following(const std::set<std::string>& keys);
// Payments with an account whose name contains `part`; all payments, if accounts cannot be searched for that text.
Filter with_account(const std::string& part);

// Whether the filter asks for an XID. It then finds that attempt even if another row stands for its payment.
bool names_attempt(const Filter& filter);
// Whether the filter requires state:was-rejected. It then finds a rejected request even if another row stands for its payment.
bool names_past_rejections(const Filter& filter);

}  // namespace indoubt::view
