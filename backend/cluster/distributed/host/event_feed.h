// SPDX-License-Identifier: GPL-3.0-or-later
// The recent events of this host's nodes, encoded once for all gateways. A slow gateway never holds up a node: it loses its place, and
// reads the logs instead. Any thread.
#pragma once
#include <deque>
#include <map>
#include <mutex>

#include "cluster/distributed/messages/messages.h"

namespace indoubt::cluster {

class EventFeed {
  public:
    EventFeed(std::function<std::int64_t()> host_ns, std::uint64_t epoch, std::size_t bytes_max)
        : m_host_ns(std::move(host_ns)), m_epoch(epoch), m_bytes_max(bytes_max) {}

    operators::HubSource& add_source(base::NodeId node);     // before any other call
    void opened(base::NodeId node, std::uint64_t last_lsn);  // before the node starts, and before any reader
    void push(std::vector<events::Event>&& events);          // of one node
    void trace(const base::Xid& xid);
    void share(Rejection rejection);

    bool can_resume(std::uint64_t epoch, std::uint64_t cursor) const;
    // Where each node stands at the end of the feed, which is returned in `cursor`.
    std::vector<NodePosition> positions(std::uint64_t& cursor) const;
    std::vector<Rejection> rejections(std::int64_t after_hlc, std::uint64_t before_cursor) const;  // as far as they are kept
    // Fills in the events after `cursor`, the new cursor and the times. False: those events are no longer kept.
    bool read(std::uint64_t cursor, HostMessage& message);

  private:
    struct Entry {
        std::string events;
        base::Xid traced;
        std::shared_ptr<const Rejection> rejection = {};
        std::size_t rejection_bytes = 0;
    };
    struct NodeState {
        std::unique_ptr<operators::HubSource> source;
        std::uint64_t synced_lsn = 0;
        bool started = false;
        std::deque<events::Event> unsynced;
        std::map<std::pair<events::EventKind, events::NoteTopic>, events::Event> changes;  // the last of each kind in this incarnation
        void take(events::Event&& event);
    };
    void append(Entry entry);  // m_mutex

    const std::function<std::int64_t()> m_host_ns;
    const std::uint64_t m_epoch;
    const std::size_t m_bytes_max;
    mutable std::mutex m_mutex;
    std::map<base::NodeId, NodeState> m_nodes;
    std::deque<Entry> m_entries;
    std::uint64_t m_first = 0;  // the cursor of the first entry
    std::size_t m_bytes = 0;
};

}  // namespace indoubt::cluster
