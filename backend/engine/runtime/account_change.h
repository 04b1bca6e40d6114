// SPDX-License-Identifier: GPL-3.0-or-later
// Whether a node may write down that an account is changed so. What stands in its log is never asked again: replay takes it as it is.
#pragma once
#include "engine/runtime/core.h"

namespace indoubt::runtime {

// Errors: FAILED_PRECONDITION, with what is in the way of closing it.
base::Result<> can_set(const Core& core, const std::string& account, const events::AccountLine& after);

}  // namespace indoubt::runtime
