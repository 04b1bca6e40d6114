// SPDX-License-Identifier: GPL-3.0-or-later
// The composition root: a coordinator and its participants, each a node with its own database and gRPC server, the hub that folds
// their events, and the operator service, in this process. The console and indoubtd start one; everything else connects to it.
//
// Threads: start() and stop() on any thread but a GUI's (they take up to a second); the Host side as service/host/host.h says.
#pragma once
#include <filesystem>
#include <memory>
#include <string>

#include "base/result.h"
#include "cluster/config/options.h"

namespace indoubt::cluster {

class Cluster {
  public:
    // Up, linked and reachable when it returns. Errors (each says what to do): INVALID_ARGUMENT an option; FAILED_PRECONDITION the
    // address or the data directory is in use, or holds another or a newer cluster; PERMISSION_DENIED read-only;
    // RESOURCE_EXHAUSTED disk full; DATA_LOSS a damaged database.
    static base::Result<std::unique_ptr<Cluster>> start(ClusterOptions options);
    ~Cluster();
    Cluster(const Cluster&) = delete;
    Cluster& operator=(const Cluster&) = delete;

    const std::string& address() const;                  // of the operator service
    std::string metrics_address() const;                 // "127.0.0.1:9464"; empty: there is none
    const std::filesystem::path& token_file() const;
    const events::ClusterShape& shape() const;
    // Sets the options with which the next start serves the same clients, and uses the stored configuration.
    void prepare_restart(ClusterOptions& options) const;
    // Lets the payments in progress finish, for three seconds at most. Then everything appended is made durable, and streams end.
    void stop();

  private:
    class Impl;
    explicit Cluster(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> m_impl;
};

// Renames a restored cluster, so that nobody mistakes it for the original. Returns the new name.
base::Result<std::string> name_as_restored(const std::filesystem::path& data_directory);

}  // namespace indoubt::cluster
