// SPDX-License-Identifier: GPL-3.0-or-later
// The `branches` commands and their options. branch_commands.cpp declares them, and each has a file of its own.
#pragma once
#include <cstddef>
#include <string>
#include <vector>

#include "cli/common/context.h"

namespace indoubt::cli {

struct BranchOptions {
    std::string id, server, reason, ticket, filter, copied_at;
    std::string older = "5m", warn;
    std::vector<std::string> decisions;
    bool commit = false, rollback = false, as_advised = false, yes = false, prometheus = false;
    std::size_t limit = 100;
    std::vector<client::Connection> clusters;  // to ask about Indoubt's own branches, beside those that run here
};

void list_branches(Context& context, const BranchOptions& options);
void show_branches(Context& context, const BranchOptions& options);
void resolve_branches(Context& context, const BranchOptions& options);
void resolve_matching_branches(Context& context, const BranchOptions& options);
void dismiss_mixed_outcome(Context& context, const BranchOptions& options);
void show_branch_history(Context& context, const BranchOptions& options);
void check_branches(Context& context, const BranchOptions& options);

// A monitoring system reads exit code 2 as CRITICAL. If the command line is `branches check`, this reports a failure that is not a result
// of the check as UNKNOWN. It returns the exit code to use instead of `code`.
int exit_code_for_monitoring(const Context& context, int code, const std::string& problem);

}  // namespace indoubt::cli
