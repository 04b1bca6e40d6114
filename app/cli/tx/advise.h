// SPDX-License-Identifier: GPL-3.0-or-later
// tx advise: what is safe to do about a payment, why, and on what that rests.
#pragma once
#include <optional>
#include <string>

#include "cli/common/context.h"

namespace indoubt::cli {

void advise(Context& context, const base::Xid& xid);
// The reason of a note that says what the customer was told: these words, or without any those that `tx advise` has for them. Nothing: the
// context was told why.
std::optional<std::string> informed_reason(Context& context, const std::string& reference, const std::string& words, const std::string& key);

}  // namespace indoubt::cli
