// SPDX-License-Identifier: GPL-3.0-or-later
// The last write that etcd has confirmed to this host. The file is smaller than a disk sector and is overwritten in place, which is
// cheap enough to do before each answer is used. Thread-safe.
#pragma once
#include <filesystem>
#include <mutex>

#include "base/result.h"
#include "net/etcd/settings.h"

namespace indoubt::etcd {

class PositionFile {
  public:
    // `owner` names the cluster and the host. The file of another owner is rejected.
    PositionFile(std::filesystem::path path, std::string owner) : m_path(std::move(path)), m_owner(std::move(owner)) {}
    ~PositionFile();
    PositionFile(const PositionFile&) = delete;
    PositionFile& operator=(const PositionFile&) = delete;

    base::Result<Position> read();
    // Ignores an earlier position. The new one survives a crash of the process at once, and a power failure after sync().
    base::Result<> advance(Position position);
    void sync();

  private:
    std::uint64_t checksum(Position position) const;

    const std::filesystem::path m_path;
    const std::string m_owner;
    std::mutex m_mutex;
    int m_descriptor = -1;
    Position m_position;
};

}  // namespace indoubt::etcd
