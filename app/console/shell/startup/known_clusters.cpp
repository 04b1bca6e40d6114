// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/startup/known_clusters.h"

#include <QDir>
#include <algorithm>

#include "client/api/running.h"
#include "storage/disk/directory_files.h"

namespace indoubt::console::shell {

KnownClusters knownClusters() {
    KnownClusters known;
    const auto contexts = client::read_contexts();
    if (!contexts) known.problem = contexts.error().message;
    for (const client::SavedContext& one : contexts ? contexts->saved : std::vector<client::SavedContext>())
        known.list.push_back({one, true, false, one.data_directory});
    for (const client::Running& running : client::running()) {
        bool listed = false;
        for (KnownCluster& one : known.list) {
            std::error_code error;
            if (one.context.connection.target != running.connection.target &&
                !std::filesystem::equivalent(one.directory, running.data_directory, error))
                continue;
            listed = one.running = true;
            one.directory = running.data_directory;
            one.restoredCopy = running.restored_copy;
        }
        // The registry supplies the token, which changes at every start.
        if (!listed)
            known.list.push_back({{running.name, {running.connection.target, {}}, {}, running.environment},
                                  false,
                                  true,
                                  running.data_directory,
                                  running.restored_copy});
    }
    std::ranges::stable_partition(known.list, &KnownCluster::running);
    std::ranges::stable_partition(known.list, [](const KnownCluster& one) { return !one.restoredCopy; });
    return known;
}

base::Result<> checkHoldsCluster(const QString& directory) {
    const QDir folder(directory);
    if (!folder.exists()) return base::not_found(msg("the data directory %1 no longer exists", directory.toStdString()));
    if (folder.exists(storage::configuration_file) || folder.exists(QStringLiteral("T.db")) || folder.exists(QStringLiteral("A.db")))
        return base::Ok{};
    return base::not_found(msg("the directory %1 holds no cluster", directory.toStdString()));
}

}  // namespace indoubt::console::shell
