// SPDX-License-Identifier: GPL-3.0-or-later
// What a gateway knows of one host. It feeds the mirrors and the hub from the stream, and marks the nodes unreachable when that ends.
// Any thread.
#pragma once
#include <map>
#include <set>

#include "cluster/distributed/gateway/host_link.h"
#include "cluster/distributed/gateway/log_follower.h"
#include "cluster/distributed/gateway/mirror.h"

namespace indoubt::cluster {

using Mirrors = std::map<base::NodeId, std::shared_ptr<Mirror>>;

class RemoteHost final : private HostLink::Listener {
  public:
    // The functions run on the link's thread.
    struct Observers {
        operators::Hub* hub = nullptr;  // null: only the mirrors are filled
        ProgramLog log = [](Remark, const std::string&) {};
        std::function<void(const std::vector<ports::AppendPtr>&)> mirrored = [](const auto&) {};
        std::function<void(const base::Xid&)> traced = [](const auto&) {};
        std::function<void()> returned = [] {};
        operators::ScreeningQueue* screening = nullptr;
        Rejections* rejections = nullptr;  // null for the gateway's own host
    };
    // Before the hub starts. `watermark`: the mirrors were up to date at this time, a moment ago; 0 if the host did not answer.
    RemoteHost(LinkContext& context, const hosts::HostEntry& entry, const Mirrors& mirrors, Observers observers, std::int64_t watermark,
               std::int64_t earlier_contact_ns = 0);

    const hosts::HostEntry& entry() const { return m_entry; }
    HostLink& link() { return m_link; }
    bool was_tried() const { return m_tried; }  // it has caught up or failed at least once
    std::int64_t watermark() const { return m_watermark; }
    bool reachable() const;  // true only once the view has folded its return
    bool reaches(base::NodeId node) const { return reachable() && log_of(node).unreadable.empty(); }
    base::Error unreachable_error(base::NodeId node) const;
    // Sends a call and waits for its answer.
    base::Result<> ask(base::NodeId node, HostCall::Body body, std::chrono::milliseconds most);

    struct NodeLog {
        std::uint64_t appended_lsn = 0;
        bool diverged = false;
        std::shared_ptr<const LogSummary> summary = nullptr;
        Text unreadable = {};  // Its mirror is then stale, so this node alone is unreachable.
        std::int64_t unreachable_since_ns = 0;
    };
    NodeLog log_of(base::NodeId node) const;
    std::shared_ptr<const HostStatus> status() const;  // the last one received; it lists no nodes before the first
    view::HostFacts facts() const;

  private:
    FollowRequest request() override;
    base::Result<> received(HostMessage& message) override;
    void lost(const Text& why) override;
    base::Result<> follow(HostMessage& message);
    void wait_for_consumers() const;
    void advance(std::int64_t watermark);
    void mark_unreachable();
    void mark_node(base::NodeId node, std::int64_t since_ns, std::int64_t hlc);

    LinkContext& m_context;
    const hosts::HostEntry& m_entry;
    const Mirrors& m_mirrors;
    const Observers m_observers;
    operators::HubSource* const m_source;
    std::map<base::NodeId, LogFollower> m_followers;  // the link's thread, as are the next three lines
    std::uint64_t m_epoch = 0, m_cursor = 0;
    std::int64_t m_rejected_hlc = 0;  // of the last rejection received
    bool m_marked = false;            // as unreachable
    std::set<base::NodeId> m_marked_nodes;
    std::atomic<bool> m_tried = false;
    std::atomic<std::int64_t> m_watermark, m_returned_hlc = 0;  // the latter is 0 while there is no contact

    mutable std::mutex m_mutex;
    std::map<base::NodeId, NodeLog> m_logs;
    std::shared_ptr<const HostStatus> m_status = std::make_shared<const HostStatus>();
    std::int64_t m_heard_ns = 0;  // when the mirrors were last up to date
    std::deque<std::int64_t> m_clock_offsets;
    Text m_problem;
    HostLink m_link;
};

}  // namespace indoubt::cluster
