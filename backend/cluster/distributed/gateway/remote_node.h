// SPDX-License-Identifier: GPL-3.0-or-later
// A node as a gateway uses it: calls go to its host, and reads go to its mirror. Any thread.
#pragma once

#include "cluster/distributed/gateway/remote_host.h"

namespace indoubt::cluster {

class RemoteNode final : public Member, public Endpoint, public std::enable_shared_from_this<RemoteNode> {
  public:
    RemoteNode(events::ClusterShape::Member member, bool coordinator, RemoteHost& host, std::shared_ptr<Mirror> mirror)
        : m_member(std::move(member)), m_coordinator(coordinator), m_host(host), m_mirror(std::move(mirror)) {}

    RemoteHost& host() const { return m_host; }
    std::shared_ptr<const NodeStatus> status() const;  // as last reported
    base::Error absence() const;                       // why reach() fails
    // The node counts as restarting until this uptime, whatever its host reports. 0 ends that.
    void expect_restart(std::int64_t until_ns) { m_restart_until_ns = until_ns; }
    bool expects_restart() const { return m_restart_until_ns != 0; }
    void mark_as_added() { m_added = true; }  // to a cluster that had been running without it
    bool has_link_to(const RemoteNode& peer) const;

    view::Drain drain() const override;
    base::NodeId id() const override { return m_member.node; }
    operators::NodeFacts facts() const override;
    const PublishedSafeguards& safeguards() const override { return m_mirror->safeguards(); }
    base::Result<std::shared_ptr<Endpoint>> reach() const override;
    std::shared_ptr<Endpoint> endpoint() const override;
    std::shared_ptr<const RecoveredLog> recovered_log() const override { return m_mirror; }
    Mirror* mirror() const override { return m_mirror.get(); }
    base::Result<operators::Host::Records> read_log(std::uint64_t from_lsn, std::size_t most) override;

    base::Result<> submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, operators::ProgressCallback progress,
                          std::optional<ports::Paid> paid) override;
    base::Result<> request(NodeRequest input, operators::AnswerCallback answer) override;
    bool post(runtime::DriverInput input) override;
    base::Incarnation incarnation() const override { return status()->facts.incarnation; }
    const storage::SqliteLog& log() const override { return m_mirror->log(); }
    events::Losses losses() const override { return m_mirror->losses(); }
    std::int64_t whole_until() const override { return status()->whole_until; }
    std::uint64_t unbooked() const override { return status()->unbooked; }

  private:
    const events::ClusterShape::Member m_member;
    const bool m_coordinator;
    RemoteHost& m_host;
    const std::shared_ptr<Mirror> m_mirror;
    std::atomic<std::int64_t> m_restart_until_ns = 0;
    std::atomic<bool> m_added = false;
};

using RemoteNodes = std::vector<std::shared_ptr<RemoteNode>>;

}  // namespace indoubt::cluster
