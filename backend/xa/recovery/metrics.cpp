// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/recovery/metrics.h"

#include <algorithm>
#include <cstdint>
#include <map>

#include "base/metrics_page.h"

namespace indoubt::recovery {

std::string prometheus_text(const Snapshot& snapshot) {
    struct AtServer {
        std::uint64_t branches = 0;
        std::int64_t oldest_ms = 0;
    };
    std::map<std::string, AtServer> at;
    std::uint64_t open = 0, mixed = 0;
    for (const Transaction& transaction : snapshot.transactions) {
        open += transaction.open() ? 1 : 0;
        mixed += !transaction.repaired && !transaction.against().empty() ? 1 : 0;
        for (const Branch& branch : transaction.branches) {
            if (branch.state != BranchState::prepared && branch.state != BranchState::hidden) continue;
            AtServer& server = at[branch.server];
            ++server.branches;
            server.oldest_ms = std::max(server.oldest_ms, snapshot.at_ms - transaction.since_ms);
        }
    }
    base::MetricsPage up, branches, oldest, totals;
    up.metric("indoubt_xa_server_up", "gauge", "Whether the prepared transactions of the server are known (1) or not (0).");
    branches.metric("indoubt_xa_prepared_branches", "gauge", "Branches that are prepared at the server.");
    oldest.metric("indoubt_xa_oldest_prepared_age_seconds", "gauge",
                  "Age of the oldest transaction prepared at the server, or a lower bound for it.");
    for (const ServerStatus& server : snapshot.servers) {
        const std::string labels =
            base::metric_label("server", server.attached.name) + "," + base::metric_label("environment", server.attached.environment);
        up.value(labels, server.checked ? "1" : "0");
        if (!server.checked) continue;  // zero would wrongly report that nothing is prepared
        branches.value(labels, at[server.attached.name].branches);
        oldest.value(labels, std::to_string(at[server.attached.name].oldest_ms / 1000));
    }
    totals.gauge("indoubt_xa_open_transactions", "Transactions with a branch that is prepared or whose outcome is unknown.", open);
    totals.gauge("indoubt_xa_mixed_outcomes", "Transactions with a branch that ended against the decision and is not marked as repaired.",
                 mixed);
    return up.take() + branches.take() + oldest.take() + totals.take();
}

}  // namespace indoubt::recovery
