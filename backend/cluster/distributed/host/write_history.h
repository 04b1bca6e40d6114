// SPDX-License-Identifier: GPL-3.0-or-later
// The latest durable write of each node to its log, of each host to etcd, and to the settings. Hosts pass these on with their probes and
// keep them on disk, so any other host can reveal that a disk or etcd has gone back in time. Any thread.
#pragma once
#include <filesystem>
#include <mutex>

#include "cluster/distributed/messages/messages.h"

namespace indoubt::cluster {

class WriteHistory {
  public:
    // A file that is damaged or belongs to another cluster is ignored, because the other hosts supply its content again.
    WriteHistory(const std::filesystem::path& directory, std::uint64_t identity);

    void merge(const KnownWrites& heard);
    KnownWrites latest() const;
    void save();  // One thread at a time. If it fails, the next call tries again.

  private:
    std::string checksum(const std::string& bytes) const;

    const std::filesystem::path m_file;
    const std::uint64_t m_identity;
    std::string m_saved;
    mutable std::mutex m_mutex;
    KnownWrites m_latest;
};

}  // namespace indoubt::cluster
