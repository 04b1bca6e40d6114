// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/config/found_log.h"

#include <algorithm>
#include <map>

#include "engine/runtime/repair_records.h"
#include "messaging/outbox/logs.h"

namespace indoubt::cluster {

// A restore writes the incarnation to which the node skips into the lock file.
bool FoundLog::is_unstarted_restore() const {
    return recovered().last_lsn != 0 && outbox::begins_copy(runtime::last_life_in(recovered()), last_begun());
}

base::Result<std::optional<std::uint64_t>> common_identity(const FoundLogs& logs) {
    std::map<std::uint64_t, std::vector<const FoundLog*>> reported;
    for (const FoundLog& log : logs)
        if (const auto own = log.identity()) reported[*own].push_back(&log);
    if (reported.empty()) return std::optional<std::uint64_t>();
    const auto most = std::ranges::max_element(reported, {}, [](const auto& entry) { return entry.second.size(); });
    for (const auto& [other, its] : reported) {
        if (other == most->first || its.size() < most->second.size()) continue;
        const base::Error foreign = of_another_cluster(its.front()->database);
        return base::Error{foreign.code, msg("node %1: %2", its.front()->node.name(), foreign.message)};
    }
    return std::optional(most->first);
}

}  // namespace indoubt::cluster
