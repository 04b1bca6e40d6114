// SPDX-License-Identifier: GPL-3.0-or-later
// The clusters that the user can open: those that run on this machine, and the saved connections.
#pragma once
#include <QString>
#include <vector>

#include "client/api/contexts.h"

namespace indoubt::console::shell {

struct KnownCluster {
    client::SavedContext context;
    bool saved = false, running = false;
    std::string directory = {};  // of its data, if that is known
    bool restoredCopy = false;   // It runs, and its restore is not accepted.
};

struct KnownClusters {
    std::vector<KnownCluster> list;  // the running ones first, then the most recently opened, then the restored copies
    Text problem;                    // why the saved ones cannot be read
};

KnownClusters knownClusters();  // reads small files

base::Result<> checkHoldsCluster(const QString& directory);

}  // namespace indoubt::console::shell
