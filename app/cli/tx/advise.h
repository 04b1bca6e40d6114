// SPDX-License-Identifier: GPL-3.0-or-later
// tx advise: what is safe to do about a payment, why, and on what that rests.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "cli/common/context.h"

namespace indoubt::cli {

void advise(Context& context, const base::Xid& xid);
// What the customer was told: these words, or without any the wording of `tx advise`. Returns nothing after reporting an error.
std::optional<std::vector<Text>> informed_words(Context& context, const std::string& reference, const std::string& words, const std::string& key);

}  // namespace indoubt::cli
