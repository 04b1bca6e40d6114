// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/gateway/remote_node.h"

#include "cluster/distributed/host/clock_guard.h"

namespace indoubt::cluster {

std::shared_ptr<const NodeStatus> RemoteNode::status() const {
    const auto host = m_host.status();
    for (const NodeStatus& node : host->nodes)
        if (node.facts.node == id()) return {host, &node};
    const auto unknown = std::make_shared<NodeStatus>();
    unknown->facts.state = "down";
    return unknown;
}

view::Drain RemoteNode::drain() const {
    if (m_added && m_mirror->incarnation() == 0) return view::Drain::joining;
    const auto now = status();
    if (now->facts.drain != view::Drain::none && m_host.reachable()) return now->facts.drain;
    const std::int64_t until_ns = m_restart_until_ns;
    return until_ns != 0 && uptime_ns() < until_ns && !now->facts.lacks_records ? view::Drain::restarting : view::Drain::none;
}

bool RemoteNode::has_link_to(const RemoteNode& peer) const {
    const auto now = status();
    return std::ranges::any_of(now->links,
                               [&](const NodeLink& link) { return link.peer == peer.id() && link.incarnation >= peer.incarnation(); });
}

operators::NodeFacts RemoteNode::facts() const {
    const view::HostFacts host = m_host.facts();
    operators::NodeFacts facts = status()->facts;
    facts.node = id();
    facts.title = m_member.title;
    facts.bic = m_member.bic;
    facts.coordinator = m_coordinator;
    facts.host = host.name;
    facts.drain = drain();
    facts.database = log().path();
    facts.synced_lsn = log().stats().synced_lsn;
    const RemoteHost::NodeLog followed = m_host.log_of(id());
    facts.last_lsn = followed.appended_lsn;
    if (!host.reachable) {
        facts.state = "unreachable";
        facts.unreachable_since_ns = host.unreachable_since_ns;
        facts.problem = host.problem;
    } else if (!followed.unreadable.empty()) {
        facts.state = "unreachable";
        facts.unreachable_since_ns = followed.unreachable_since_ns;
        facts.problem = followed.unreadable;
    } else if (facts.state != "down" && (followed.diverged || m_mirror->incarnation() < facts.incarnation)) {
        facts.state = "down";
        facts.problem = followed.diverged ? msg("its log differs from the gateway's mirror") : msg("it is starting");
    } else if (facts.state == "suspended") {
        facts.problem = host.problem;
    }
    facts.incarnation = m_mirror->incarnation();
    return facts;
}

std::shared_ptr<Endpoint> RemoteNode::endpoint() const {
    const auto now = status();
    if (!m_host.reaches(id()) || now->facts.state == "down" || m_mirror->incarnation() < now->facts.incarnation ||
        m_host.log_of(id()).diverged)
        return nullptr;
    return std::const_pointer_cast<RemoteNode>(shared_from_this());
}

base::Result<std::shared_ptr<Endpoint>> RemoteNode::reach() const {
    if (auto running = endpoint(); running && status()->facts.state == "up") return running;
    return absence();
}

base::Error RemoteNode::absence() const {
    if (!m_host.reachable()) return m_host.unreachable_error(id());
    const Text unreadable = m_host.log_of(id()).unreadable;
    return unreadable.empty() ? not_running(facts()) : base::unavailable(msg("node %1 is unreachable: %2", id().name(), unreadable));
}

base::Result<operators::Host::Records> RemoteNode::read_log(std::uint64_t from_lsn, std::size_t most) {
    // Readers take the log of a node that is down for complete.
    if (!endpoint()) m_mirror->wait_for(log().stats().appended_lsn, std::chrono::seconds(5));
    auto events = read(from_lsn, most);
    if (!events) return events.error();
    return operators::Host::Records{std::move(*events), log().stats().synced_lsn};
}

base::Result<> RemoteNode::submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol,
                                  operators::ProgressCallback progress, std::optional<ports::Paid> paid) {
    auto reply = [progress = std::move(progress), xid = base::Xid()](const HostReply::Body& body) mutable {
        if (const auto* step = std::get_if<operators::Progress>(&body)) {
            xid = step->xid;
            return progress(*step);
        }
        const auto& error = std::get<runtime::OutAnswer>(body);
        progress({.stage = operators::Progress::Stage::failed, .xid = xid, .code = error.code, .text = error.text});
    };
    if (m_host.link().call(id(), runtime::Submit{0, std::move(payment), std::move(protocol), paid}, std::move(reply))) return base::Ok{};
    return m_host.unreachable_error(id());
}

base::Result<> RemoteNode::request(NodeRequest input, operators::AnswerCallback answer) {
    if (m_host.link().call(id(), std::move(input),
                           [answer = std::move(answer)](const HostReply::Body& body) { answer(std::get<runtime::OutAnswer>(body)); }))
        return base::Ok{};
    return m_host.unreachable_error(id());
}

bool RemoteNode::post(runtime::DriverInput input) {
    if (const auto* changed = std::get_if<runtime::AccountChanged>(&input)) return m_host.link().call(id(), *changed);
    auto* query = std::get_if<runtime::KeyQuery>(&input);
    INDOUBT_CHECK(query != nullptr, "this input cannot be sent to another host");
    return m_host.link().call(id(), KeyQuestion{query->key}, [answer = std::move(query->answer)](const HostReply::Body& body) {
        if (const auto* use = std::get_if<runtime::KeyUse>(&body)) answer(*use);
    });
}

}  // namespace indoubt::cluster
