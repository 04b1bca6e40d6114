// SPDX-License-Identifier: GPL-3.0-or-later
// A host's use of etcd: the registry of live hosts, the election of the primary gateway, and the shared settings. Thread-safe.
#pragma once
#include <map>
#include <memory>

#include "base/result.h"
#include "net/etcd/settings.h"

namespace indoubt::etcd {

class Keyspace;

struct Member {
    std::string host = {}, address = {};
    bool gateway = false;
    // Whether this gateway cannot work as the primary now. One that can then takes over. It is called on a thread of Coordination.
    std::function<bool()> unfit = {};
};

// While etcd is not available, the other fields keep their last values, also across a restart.
struct State {
    bool available = false;
    Text problem = {};
    std::map<std::string, std::string> hosts = {};  // the addresses of the hosts with a live lease, by name
    std::string primary = {};                       // the host that holds `term`; empty if it is not known
    std::uint64_t term = 0;
    std::string cluster_file = {};  // the setting published_cluster_file; empty while etcd is not available
};
inline constexpr const char* published_cluster_file = "published-cluster.json";

class Coordination {
  public:
    // Does not wait for etcd. `each_second` runs on a thread of this object, possibly before the constructor has returned. It may call
    // the methods below. The lease is renewed by another thread, so a slow callback does not endanger it.
    Coordination(Settings settings, Member member, std::function<void(const State&)> each_second);
    // Revokes the lease, so that another gateway takes over without waiting for it to expire.
    ~Coordination();

    State state() const;
    Position last_write() const;
    // Reports a term that was heard of elsewhere. It deposes the primary of a lower term, and later terms exceed it.
    void observe_term(std::uint64_t term);

    // Stores up to 1 MiB, and blocks for a few seconds at most. The error is failed_precondition if this host is not the primary. After
    // any other error the value may still be stored, but it never replaces that of a later successful call.
    base::Result<> put_setting(const std::string& name, const std::string& bytes);
    // A linearizable read that blocks, and transfers only the values that have changed. A missing name is unknown, not deleted: an empty
    // etcd starts a new term, whose primary should store its own files again. No file is read before the one named `first`.
    base::Result<std::map<std::string, std::string>> settings(const std::string& first = {});

    Keyspace& keyspace();

  private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace indoubt::etcd
