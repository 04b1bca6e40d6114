// SPDX-License-Identifier: GPL-3.0-or-later
// What resolving one transaction and resolving many have in common.
#pragma once
#include <optional>
#include <vector>

#include "cli/xa/branches.h"
#include "xa/recovery/recovery.h"

namespace indoubt::cli {

// The request that the options stand for, still without transactions and actor. INVALID_ARGUMENT: the outcome or the reason is missing.
base::Result<recovery::Request> request_for(const BranchOptions& options);
// A branch that was only just prepared cannot be resolved, because its manager may be about to finish it. This waits out that time.
void wait_for_managers(const Context& context, const std::vector<const recovery::Transaction*>& transactions);
client::Action action_for(std::optional<databases::Resolution> resolution);
bool is_resolved(const recovery::Outcome& outcome, const recovery::Request& request);  // at all servers that the request is for

}  // namespace indoubt::cli
