// SPDX-License-Identifier: GPL-3.0-or-later
// The settings files that the gateways share, with one key for each file. Thread-safe.
#pragma once
#include <mutex>

#include "net/etcd/keyspace.h"

namespace indoubt::etcd {

class SharedSettings {
  public:
    static constexpr std::size_t value_bytes_max = std::size_t{1} << 20;

    explicit SharedSettings(Keyspace& keyspace) : m_keyspace(keyspace) {}

    // Writes only while `fence`, a condition on a value, holds. Returns false if it does not.
    base::Result<bool> write(const std::string& name, const std::string& bytes, const Condition& fence);
    base::Result<std::map<std::string, std::string>> read(const std::string& first);  // as Coordination::settings()

  private:
    Keyspace& m_keyspace;
    std::mutex m_cache_mutex;
    std::string m_cache_epoch;  // revisions are comparable only within an epoch
    std::map<std::string, Entry> m_cache;
};

}  // namespace indoubt::etcd
