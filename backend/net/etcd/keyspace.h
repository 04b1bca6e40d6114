// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster's keys in etcd, guarded against an etcd that has gone back in time. Thread-safe.
//
// Neither etcd's cluster id nor its revision reveals a restored snapshot: the id can stay the same, and the revision grows again. So each
// write of a host also rewrites the host's mark, a key that nothing else writes, and each transaction requires the mark to be as new as
// the host remembers it. After a restore that condition fails, and keeps failing because the mark can no longer be written.
//
// The same is required of the marks that other hosts have reported, so a host need not have written since the snapshot to detect it.
//
// Each transaction also requires the epoch, a number that is created only while the cluster has no keys. A higher epoch means that etcd was
// emptied. That is safe to accept, because no outcome is derived from an incarnation that etcd does not know. A restored etcd is left
// unchanged, unless some host may not have written since the snapshot. That host could be cut off from the others, so the epoch is deleted.
#pragma once
#include <atomic>

#include "net/etcd/client.h"
#include "net/etcd/position_file.h"

namespace indoubt::etcd {

inline const std::string epoch_key = "epoch", marks_folder = "marks/";

// The time makes the epoch higher than earlier ones that the caller has never seen.
std::string epoch_after(std::uint64_t previous);

class Keyspace {
  public:
    Keyspace(const Settings& settings, const std::string& host);

    // As Client::run(), and adds up to two operations to each branch. `otherwise` must only read. A restored etcd gives data_loss.
    base::Result<Reply> run(const Transaction& transaction, const std::stop_token& stop = {});

    Client& client() { return m_client; }
    Position position();
    std::uint64_t epoch() { return position().epoch; }  // 0 before the first contact
    bool is_restored() const { return m_restored; }     // as the last answer has shown
    base::Error restored_error() const;
    void sync() { m_position.sync(); }

  private:
    base::Result<> enter_later_epoch(const Positions& known, const Reply& found, const std::stop_token& stop);
    base::Result<> enter_epoch(std::uint64_t number);
    base::Result<Positions> required_writes();  // of the latest known epoch; always includes this host

    Client m_client;
    const std::string m_host, m_mark_key;
    const std::function<Positions()> m_known_writes;
    const std::function<void(const std::string&)> m_log;
    PositionFile m_position;
    std::atomic<bool> m_restored = false;
};

}  // namespace indoubt::etcd
