// SPDX-License-Identifier: GPL-3.0-or-later
// Validates a change to an account before the node logs it. Replay applies logged changes without validating them again.
#pragma once
#include "engine/runtime/core.h"

namespace indoubt::runtime {

// Errors: FAILED_PRECONDITION, stating what prevents closing the account.
base::Result<> can_set(const Core& core, const std::string& account, const events::AccountLine& after);

}  // namespace indoubt::runtime
