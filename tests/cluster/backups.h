// SPDX-License-Identifier: GPL-3.0-or-later
// Helpers that back up a live cluster and describe the problems of logs.
#pragma once
#include <algorithm>

#include "client/api/cut.h"
#include "storage/backup/backup.h"
#include "support/live_cluster.h"

namespace indoubt::tests {

inline base::Result<backup::Manifest> save(LiveCluster& live, const std::string& directory) {
    auto cut = client::cut_logs({{live.cluster().address(), live.cluster().token_file().string()}});
    if (!cut) return cut.error();
    backup::Source source{cut->data_directory, {}, cut->hlc, cut->shape.identity, cut->shape.name};
    for (const auto& log : cut->logs) source.logs.push_back({log.node, log.database});
    return backup::back_up(source, directory, {});
}

// Whether the cluster is idle and every record is on disk, so that no companion file is ahead of its log.
inline bool stands_still(LiveCluster& live) {
    const auto info = live.client().info();
    return info && std::all_of(info->nodes.begin(), info->nodes.end(),
                               [](const auto& node) { return node.instances == 0 && node.synced_lsn == node.last_lsn; });
}

inline std::string wrong_with(const backup::Verdict& verdict) {
    std::string all;
    for (const auto& node : verdict.nodes)
        for (const auto& problem : node.problems) all += node.node.name() + ": " + problem + "\n";
    for (const auto& problem : verdict.problems) all += problem + "\n";
    for (const auto& sum : verdict.sums)
        if (!sum.agrees()) all += sum.currency.code() + " does not agree\n";
    return all;
}

}  // namespace indoubt::tests
