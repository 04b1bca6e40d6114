// SPDX-License-Identifier: GPL-3.0-or-later
// Copies, removes and exchanges the files of a node while the cluster is stopped.
#pragma once
#include <filesystem>

#include "support/live_cluster.h"

namespace indoubt::tests {

inline const std::string mara_account = "DE37900000010000471108", shop_account = "LU289990000000471200",
                         fees_account = "NL36KSTL0000471300";
inline constexpr const char* node_file_tails[] = {".db", ".db-wal", ".db-shm", ".db.lock"};

// What `cp A.db* elsewhere/` does.
inline void copy_node_files(const std::string& from, const std::string& to, const std::string& node) {
    std::filesystem::create_directories(to);
    for (const char* tail : node_file_tails)
        if (std::filesystem::exists(from + "/" + node + tail))
            std::filesystem::copy_file(from + "/" + node + tail, to + "/" + node + tail, std::filesystem::copy_options::overwrite_existing);
}

inline void remove_node_files(const std::string& directory, const std::string& node) {
    for (const char* tail : node_file_tails) std::filesystem::remove(directory + "/" + node + tail);
}

inline client::NodeStatus node_status(LiveCluster& live, const char* name) {
    const auto info = live.client().info();
    if (info)
        for (const auto& node : info->nodes)
            if (node.node == base::NodeId::of(name)) return node;
    return {};
}

}  // namespace indoubt::tests
