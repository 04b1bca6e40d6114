// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/gateway/remote_host.h"

#include "service/host/act_parts.h"
#include "view/fold/causes/reachability.h"
#include "wire/codec.h"

namespace indoubt::cluster {

using namespace std::chrono_literals;

RemoteHost::RemoteHost(LinkContext& context, const hosts::HostEntry& entry, const Mirrors& mirrors, Observers observers,
                       std::int64_t watermark, std::int64_t earlier_contact_ns)
    : m_context(context),
      m_entry(entry),
      m_mirrors(mirrors),
      m_observers(std::move(observers)),
      m_source(m_observers.hub ? &m_observers.hub->add_source() : nullptr),
      m_watermark(watermark),
      m_heard_ns(std::max(watermark, earlier_contact_ns)),
      m_link(context, entry, *this) {
    for (const base::NodeId node : entry.nodes) {
        const events::Event& last = mirrors.at(node)->last_recovered();
        m_followers.emplace(node, last);
        m_logs[node].appended_lsn = last.lsn;
        m_heard_ns = std::max(m_heard_ns, last.hlc);
    }
    if (m_heard_ns == 0) m_heard_ns = context.clock.now_ns();
    if (!m_source) return;
    m_source->advance(m_watermark = m_heard_ns + 1);
    if (watermark == 0) mark_unreachable();
    for (auto& [node, follower] : m_followers) follower.contact_ended(context.clock.host_ns());
}

FollowRequest RemoteHost::request() {
    FollowRequest request{.epoch = m_epoch, .cursor = m_cursor};
    for (const auto& [node, mirror] : m_mirrors) request.nodes.push_back(node.name());
    if (m_observers.rejections) request.rejected_hlc = std::max(m_rejected_hlc, m_observers.rejections->earlier_run_hlc());
    for (const auto& [node, follower] : m_followers) request.mirrors.push_back(follower.end());
    if (std::ranges::any_of(m_entry.nodes, [this](base::NodeId node) { return !log_of(node).unreadable.empty(); }))
        request.epoch = 0;  // The host tries to read that log again.
    return request;
}

base::Result<> RemoteHost::received(HostMessage& message) {
    m_epoch = 0;  // after a failure, the next stream starts from the logs
    if (auto followed = follow(message); !followed) return followed;
    m_epoch = message.epoch;
    m_cursor = message.cursor;
    if (message.status) {
        constexpr std::size_t samples = 20;
        std::erase_if(message.status->nodes,
                      [this](const NodeStatus& node) { return !m_mirrors.contains(node.facts.node); });  // It is new.
        const std::lock_guard lock(m_mutex);
        m_clock_offsets.push_back(message.status->wall_ns - m_context.clock.now_ns());
        if (m_clock_offsets.size() > samples) m_clock_offsets.pop_front();
        m_status = std::make_shared<const HostStatus>(std::move(*message.status));
    }
    for (const base::Xid& xid : message.traced) m_observers.traced(xid);
    for (const Rejection& rejection : message.rejections) {
        m_rejected_hlc = std::max(m_rejected_hlc, rejection.hlc);
        if (rejection.payment && m_observers.rejections) m_observers.rejections->count(rejection);
    }
    for (const operators::ScreeningRequest& due : message.screening)
        if (due.payment && m_observers.screening && m_observers.screening->has_listener())
            m_observers.screening->add(due.payment, [this, number = due.number](const runtime::Screening& result) {
                m_link.call({}, operators::ScreeningAnswer{number, result});
            });
    if (m_returned_hlc == 0) wait_for_consumers();
    if (message.watermark != 0) advance(message.watermark);
    return base::Ok{};
}

base::Result<> RemoteHost::follow(HostMessage& message) {
    auto records = wire::decode_events(message.records, wire::Origin::own), live = wire::decode_events(message.events, wire::Origin::own);
    if (!records || !live) return (records ? live : records).error();
    std::map<base::NodeId, LogFollower::Output> outputs;
    bool continuous = true;
    const auto pass = [&](auto& items, auto take) {
        for (auto& item : items) {
            const auto follower = m_followers.find(item.node);
            continuous = continuous && follower != m_followers.end() && (follower->second.*take)(std::move(item), outputs[follower->first]);
        }
    };
    pass(*records, &LogFollower::stored);
    for (auto& [node, output] : outputs) m_followers.at(node).end_page(output);
    for (const NodePosition& position : message.positions) {
        const std::lock_guard lock(m_mutex);
        m_logs[position.node].diverged = position.diverged;
        m_logs[position.node].unreadable = position.unreadable;
        m_logs[position.node].summary = position.summary ? std::make_shared<const LogSummary>(*position.summary) : nullptr;
    }
    pass(message.positions, &LogFollower::resume);
    pass(*live, &LogFollower::live);

    std::vector<events::Event> all;  // one push, so that the hub sorts late events of different nodes together
    for (auto& [node, output] : outputs) {
        if (auto appended = m_mirrors.at(node)->append(output.mirror); !appended) return appended;
        m_observers.mirrored(output.mirror);
        if (all.empty()) all.swap(output.view);
        std::ranges::move(output.view, std::back_inserter(all));
        const std::lock_guard lock(m_mutex);
        m_logs[node].appended_lsn = m_followers.at(node).appended_lsn();
    }
    if (m_source) m_source->push(std::move(all));
    if (!continuous) return base::unavailable(msg("some of its records were missed, and are being read from its logs"));
    return base::Ok{};
}

// Bounds the memory that a long catch-up takes.
void RemoteHost::wait_for_consumers() const {
    constexpr std::uint64_t backlog_max = 20'000;
    for (const auto& [node, follower] : m_followers) {
        const Mirror& mirror = *m_mirrors.at(node);
        mirror.wait_for(mirror.log().stats().appended_lsn, 5s);
    }
    for (int waits = 0; m_marked && m_observers.hub->backlog() > backlog_max && waits < 100; ++waits) std::this_thread::sleep_for(10ms);
}

void RemoteHost::advance(std::int64_t watermark) {
    const bool returns = m_returned_hlc == 0;
    if (returns && m_source) {
        m_observers.returned();
        // The hub folds the mark only when this host's watermark has passed it, and so after every event that was missed.
        if (m_marked) m_source->busy();
        const std::int64_t now = m_context.clock.host_ns();
        if (m_marked) watermark = now;
        for (const base::NodeId node : m_entry.nodes) {
            if (const Text unreadable = log_of(node).unreadable; !unreadable.empty()) {
                const std::int64_t last_hlc = m_mirrors.at(node)->last_recovered().hlc;
                mark_node(node, last_hlc != 0 ? last_hlc : now, now);
                m_observers.log(Remark::trouble, "node " + node.name() + " is unreachable: " + unreadable.english());
                continue;
            }
            m_marked_nodes.erase(node);
            m_source->push({view::reachable_event(node, m_entry.name, now)});
        }
        if (std::exchange(m_marked, false)) m_observers.log(Remark::progress, "host " + m_entry.name + " is reachable");
        m_returned_hlc = now;
    }
    m_watermark = std::max<std::int64_t>(m_watermark, watermark);
    if (m_source) m_source->advance(m_watermark);
    m_tried = true;
    const std::lock_guard lock(m_mutex);
    m_heard_ns = m_context.clock.now_ns();
    m_problem.clear();
}

void RemoteHost::mark_unreachable() {
    const std::int64_t hlc = std::max<std::int64_t>(m_watermark, m_returned_hlc.exchange(0) + 1);
    m_tried = true;
    if (!m_source || std::exchange(m_marked, true)) return;
    for (const base::NodeId node : m_entry.nodes) mark_node(node, m_heard_ns, hlc);
    m_source->idle();
    for (auto& [node, follower] : m_followers) follower.contact_ended(hlc);
}

void RemoteHost::mark_node(base::NodeId node, std::int64_t since_ns, std::int64_t hlc) {
    if (!m_marked_nodes.insert(node).second) return;
    m_source->push({view::unreachable_event(node, m_entry.name, since_ns, hlc)});
    const std::lock_guard lock(m_mutex);
    m_logs[node].unreachable_since_ns = since_ns;
}

void RemoteHost::lost(const Text& why) {
    mark_unreachable();
    const std::lock_guard lock(m_mutex);
    if (why.empty() || std::exchange(m_problem, why) == why) return;
    m_observers.log(Remark::trouble, "host " + m_entry.name + " is unreachable: " + why.english());
}

bool RemoteHost::reachable() const {
    const std::int64_t returned = m_returned_hlc;
    return returned != 0 && m_observers.hub->watermark() > returned;
}

base::Error RemoteHost::unreachable_error(base::NodeId node) const {
    return base::unavailable(msg("node %1 is on host %2, which is unreachable", node.name(), m_entry.name));
}

base::Result<> RemoteHost::ask(base::NodeId node, HostCall::Body body, std::chrono::milliseconds most) {
    auto answer = operators::first_answer();
    if (!m_link.call(node, std::move(body),
                     [callback = answer.callback](const HostReply::Body& reply) { callback(std::get<runtime::OutAnswer>(reply)); }))
        return unreachable_error(node);
    return operators::await_answer(answer.future, node, most);
}

RemoteHost::NodeLog RemoteHost::log_of(base::NodeId node) const {
    const std::lock_guard lock(m_mutex);
    return m_logs.at(node);
}

std::shared_ptr<const HostStatus> RemoteHost::status() const {
    const std::lock_guard lock(m_mutex);
    return m_status;
}

view::HostFacts RemoteHost::facts() const {
    const std::lock_guard lock(m_mutex);
    const bool in_contact = reachable();
    view::HostFacts facts = in_contact ? m_status->facts : view::HostFacts{.unreachable_since_ns = m_heard_ns, .problem = m_problem};
    facts.name = m_entry.name;
    facts.address = m_entry.gateway_address();
    facts.gateway = m_entry.gateway;
    facts.reachable = in_contact;
    facts.machine = m_status->facts.machine;
    if (!in_contact) return facts;
    facts.clock_offset_ns = std::ranges::max(m_clock_offsets);  // the sample that was delayed least
    for (const NodeStatus& node : m_status->nodes)
        facts.mirror_lag_records +=
            node.facts.synced_lsn - std::min(node.facts.synced_lsn, m_mirrors.at(node.facts.node)->log().stats().synced_lsn);
    return facts;
}

}  // namespace indoubt::cluster
