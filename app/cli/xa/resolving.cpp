// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/xa/resolving.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <thread>

#include "cli/xa/inspection.h"
#include "xa/recovery/tracked.h"

namespace indoubt::cli {

base::Result<recovery::Request> request_for(const BranchOptions& options) {
    if (!options.commit && !options.rollback && !options.as_advised)
        return base::invalid_argument("--commit, --rollback or --as-advised is required");
    if (options.reason.empty()) return base::invalid_argument("reason: required for a forced outcome");
    recovery::Request request;
    if (!options.as_advised) request.resolution = options.commit ? databases::Resolution::commit : databases::Resolution::rollback;
    request.server = options.server;
    request.by = {{}, options.reason, options.ticket};
    return request;
}

void wait_for_managers(const Context& context, const std::vector<const recovery::Transaction*>& transactions) {
    std::int64_t latest_ms = 0;
    for (const auto* transaction : transactions)
        for (const recovery::Branch& branch : transaction->branches) {
            if (!is_prepared(branch)) continue;
            const std::int64_t reported_ms = branch.listed.prepared_ms;  // not prepared_by_ms, which can be the transaction's start
            latest_ms = std::max(latest_ms, reported_ms != 0 ? std::min(reported_ms, branch.first_seen_ms) : branch.first_seen_ms);
        }
    constexpr std::int64_t margin_ms = 100;
    const std::int64_t wait_ms = std::min(latest_ms - now_ns() / 1'000'000, std::int64_t{0}) + recovery::manager_grace_ms + margin_ms;
    if (wait_ms <= 0) return;
    if (is_terminal(stderr)) context.message("Waiting a few seconds, in case the transaction manager is still at work.");
    std::this_thread::sleep_for(std::chrono::milliseconds(wait_ms));
}

client::Action action_for(std::optional<databases::Resolution> resolution) {
    return resolution == databases::Resolution::commit ? client::Action::force_commit : client::Action::force_rollback;
}

bool is_resolved(const recovery::Outcome& outcome, const recovery::Request& request) {
    if (outcome.error) return false;
    return request.server.empty() ? outcome.left.empty() : std::ranges::find(outcome.left, request.server) == outcome.left.end();
}

}  // namespace indoubt::cli
