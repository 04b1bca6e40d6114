// SPDX-License-Identifier: GPL-3.0-or-later
// What each protocol declares about itself (engine/commit/declared.h), as far as the checkers hold it to that. A name without a row is held to
// presumed abort.
#pragma once
#include "engine/commit/declared.h"

namespace indoubt::checks {

using Rules = commit::Declared;
inline const Rules& rules_of(std::string_view protocol) { return commit::declared_of(protocol); }

bool concerns(std::string_view invariant, std::string_view protocol);  // false: this protocol gives the checker of that name nothing to look at

}  // namespace indoubt::checks
