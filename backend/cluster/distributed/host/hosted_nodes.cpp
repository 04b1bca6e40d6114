// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/host/hosted_nodes.h"

#include <random>

#include "cluster/config/memory.h"
#include "cluster/control/drain.h"
#include "cluster/control/fault_control.h"
#include "cluster/distributed/host/clock_guard.h"
#include "storage/disk/directory_files.h"
#include "view/fold/history_gaps.h"

namespace indoubt::cluster {
namespace {

constexpr std::size_t feed_bytes = 32U << 20;
constexpr std::int64_t verdict_wait_ns = 30'000'000'000;

Text with_remedy(base::NodeId node, const Text& missing) {
    return msg(
        "%1. Restart its host with the current files, or replace them with the newest mirror of a gateway and add --accept-loss %2 "
        "--reason TEXT",
        missing, node.name());
}

Text refusal_of(base::NodeId node, const StartGate& gate) {
    if (!gate.is_from_earlier_backup()) return with_remedy(node, gate.loss().what);
    return msg("its log was restored from an earlier backup than another host. Stop all hosts, and restore the same backup on each");
}

Text mirror_is_ahead(base::NodeId node, const std::string& gateway) {
    return msg(
        "the loss was not accepted, because the mirror on gateway %1 has records that its log lacks. Stop both hosts, replace the node's "
        "files with gateway/%2.db* from the data directory of %1, and start with the same --accept-loss options again",
        gateway, node.name());
}

Text another_is_refused(base::NodeId other) {
    return msg(
        "the loss was not accepted, because node %1 cannot start. Keep this node's files, correct those of %1, and start with the same "
        "--accept-loss options again",
        other.name());
}

std::uint64_t new_epoch() {
    std::random_device random;
    return std::uniform_int_distribution<std::uint64_t>(1)(random);
}

}  // namespace

HostedNodes::HostedNodes(const ClusterOptions& options, const hosts::ClusterFile& file, std::shared_ptr<const events::ClusterShape> shape,
                         RemotePeers remote)
    : m_options(options),
      m_file(file),
      m_log(options.log_line),
      m_remote(std::move(remote)),
      m_clock(options.wall_ns),
      m_feed([this] { return m_clock.host_ns(); }, new_epoch(), feed_bytes) {
    m_members.take_shape(std::move(shape));
    m_remote.tls = file.host_tls();
    for (const auto& member : m_members.shape().members) {
        m_remote.host_names[member.node] = file.host_name(file.host_of(member.node)->name);
    }
    m_remote.fenced = [this](base::NodeId id) {
        m_log(Remark::trouble, "node " + id.name() + " can no longer write to its incarnation in etcd, and starts a new one");
        m_worker.run([this, id] { m_control.replace(*m_members.find(id)); });
    };
}

base::Result<> HostedNodes::open(const hosts::HostEntry& host, const DataDirectory& directory) {
    const events::ClusterShape& shape = m_members.shape();
    m_positions.emplace(m_members, directory.path(), m_log);
    const auto announce = [this](const base::Xid& xid) {
        m_control.announce(xid);
        m_feed.trace(xid);
    };
    for (const auto& member : shape.members) {
        const base::NodeId id = member.node;
        if (m_file.host_of(id) != &host) {
            m_remote.addresses[id] = m_file.node_address(id);
            continue;
        }
        LifeSettings settings = m_control.settings_for(id, m_options, m_clock, m_faults);
        settings.database = directory.database(id);
        settings.listen = m_file.node_address(id);
        settings.remote = &m_remote;
        settings.screening = &m_screening;
        settings.moved = !storage::first_line(directory.path() / storage::moved_file).empty();
        m_members.add(std::make_unique<Node>(
            member, settings,
            Sampler(m_feed.add_source(id), m_options.trace, announce, share_out(m_options.memory_mb, shape.members.size()).trace_events)));
        Node& node = *m_members.find(id);
        const bool accepts_loss = std::ranges::count(m_options.accept_loss, id) > 0;
        const auto opened = node.open(accepts_loss, {}, accepts_loss);
        if (opened) {
            if (node.opening().identity().value_or(shape.identity) != shape.identity) return of_another_cluster(settings.database);
            if (auto fits = node.opening().log_shape().fits(shape, settings.database, settings.moved); !fits) return fits;
        }
        auto gate = opened ? StartGate::of(node.opening().found(), settings.core, accepts_loss) : opened.error();
        if (gate) {
            gate->hear_from_note(m_positions->missing_from(node.opening().found()));
            m_feed.opened(id, gate->summary().last_lsn);
            m_held[id] = gate->waiting_text();
            m_gates.emplace(id, std::move(gate).value());
        } else if (gate.error().code == base::ErrorCode::data_loss) {
            m_held[id] = m_unopened[&node] = with_remedy(id, gate.error().message);
        } else {
            return gate.error();
        }
    }
    m_positions->start();
    return base::Ok{};
}

void HostedNodes::start_due(const StartGate::Hosts& answering, const KnownWrites& known, bool same_file) {
    for (const auto& [node, problem] : std::exchange(m_unopened, {})) refuse(*node, problem);
    if (m_waiting_since_ns == 0) m_waiting_since_ns = uptime_ns();
    StartGate::Hosts all{m_file.hosts.size()};
    for (const auto& host : m_file.hosts)
        if (host.gateway) all.gateways.insert(host.name);
    const bool overdue = uptime_ns() - m_waiting_since_ns > verdict_wait_ns;
    std::unique_lock lock(m_mutex);
    std::map<base::NodeId, StartGate::Decision> decisions;
    for (auto& [id, gate] : m_gates) {
        gate.hear(known);
        decisions[id] = gate.decide(all, answering, overdue);
        if (decisions[id] == StartGate::Decision::start && gate.summary().last_lsn == 0 && !same_file)
            decisions[id] = StartGate::Decision::wait;
    }
    // The loss is accepted for all named nodes or for none. A node that started alone would write records, and the operator's next
    // attempt could replace its log with a mirror that lacks them. A named node without a gate has a log that could not be opened.
    bool undecided = false;
    std::optional<base::NodeId> refused;
    for (const base::NodeId id : m_options.accept_loss) {
        const auto decision = decisions.contains(id) ? decisions.at(id) : StartGate::Decision::refuse;
        if (decision == StartGate::Decision::wait) undecided = true;
        if (decision == StartGate::Decision::refuse) refused = id;
    }
    const auto accepts_loss = [this](base::NodeId id) { return std::ranges::count(m_options.accept_loss, id) > 0; };
    std::map<base::NodeId, StartGate> due;
    for (const auto& [id, decision] : decisions)
        if (accepts_loss(id) ? !undecided : decision != StartGate::Decision::wait) due.insert(m_gates.extract(id));
    lock.unlock();
    for (const auto& node : m_members) {
        const base::NodeId id = node->id();
        if (!due.contains(id)) continue;
        const StartGate& gate = due.at(id);
        if (decisions.at(id) == StartGate::Decision::refuse)
            refuse(*node, accepts_loss(id) ? mirror_is_ahead(id, gate.gateway_ahead()) : refusal_of(id, gate));
        else if (accepts_loss(id) && refused)
            refuse(*node, another_is_refused(*refused));
        else
            start(*node, gate.loss());
    }
}

void HostedNodes::start(Node& node, runtime::Loss loss) {
    const events::ClusterShape& shape = m_members.shape();
    node.opening().begin_after(std::max(loss.last_life, m_positions->last_incarnation(node.id())));
    loss.last_life = node.opening().skip_incarnations_if_copied();
    if (!loss.what.empty()) {
        m_log(Remark::trouble, "node " + node.id().name() + " has lost records: " + loss.what.english());
        loss.others_decide = shape.managers().size() > 1;
        loss.witnesses = m_members.witnesses_of(node.id());
        loss.found_ns = m_clock.host_ns();
        loss.accepted = loss.unattended = true;
        loss.review = m_members.review_after_loss(node.id());
        auto order = std::make_shared<events::OperatorNote>(m_options.accept_note);
        order->action = msg("go on without lost records");
        loss.order = std::move(order);
        node.opening().go_on_without(runtime::record_of(loss, node.opening().recovered()));
    }
    if (!m_control.admit(node)) publish_refusal(node);
    m_positions->save();
    if (!loss.what.empty())
        m_audit.write(msg("start node %1 although records are lost", node.id().name()), m_options.accept_note, node.id());
    auto accounts = node.is_new() ? first_accounts(m_options, node.id()) : std::vector<events::AccountLine>();
    if (!accounts.empty() && m_options.environment == "production") m_options.log_line(Remark::trouble, demo_accounts_warning().english());
    if (const auto life = node.life(); life && !accounts.empty())
        if (const auto opened = life->ask(runtime::OpenAccounts{0, std::move(accounts)})) opened->wait();
    const std::lock_guard lock(m_mutex);
    m_held.erase(node.id());
}

void HostedNodes::refuse(Node& node, const Text& problem) {
    node.put_away(base::data_loss(problem));
    publish_refusal(node);
    const std::lock_guard lock(m_mutex);
    m_held[node.id()] = problem;
}

void HostedNodes::publish_refusal(const Node& node) {
    const Text problem = node.facts().problem;
    m_log(Remark::trouble, "node " + node.id().name() + " stays down: " + problem.english());
    m_feed.push({view::synthetic_event(events::EventKind::crash, node.id(), m_clock.host_ns(), msg("it did not start: %1", problem),
                                       events::NoteTopic::start_failed)});
}

// For a restart within this process, which knows how far the log went.
NodeControl::Checks HostedNodes::checks() {
    const auto opened = [](Node& node, const events::OperatorNote*) -> base::Result<> {
        const std::uint64_t found = node.opening().recovered().last_lsn, written = node.last_figures().log.synced_lsn;
        if (found >= written) return base::Ok{};
        return base::data_loss(with_remedy(node.id(), msg("its log ends at record %1, but it had written record %2", found, written)));
    };
    return {[this](Node& node) { publish_refusal(node); }, opened, [](Node&) {}};
}

void HostedNodes::hear(const std::string& gateway, Node& node, LogVerdict verdict) {
    const std::lock_guard lock(m_mutex);
    if (const auto gate = m_gates.find(node.id()); gate != m_gates.end()) return gate->second.hear(gateway, std::move(verdict));
    // The node has started while this gateway was away.
    if (!verdict.diverged || !node.life() || m_held.contains(node.id())) return;
    m_worker.run([this, &node, problem = m_held[node.id()] = with_remedy(node.id(), verdict.missing)] {
        m_control.replace(node, problem);
        if (!node.life()) node.put_away(base::data_loss(problem));
        publish_refusal(node);
    });
}

void HostedNodes::follow_clock(const Text& problem) {
    for (const auto& node : m_members) {
        const auto life = node->life();
        if (!problem.empty() && life && !life->paused() && life->pause(problem)) m_suspended.insert(node.get());
        if (problem.empty() && m_suspended.erase(node.get()) > 0 && life) life->resume(msg("the host's clock was corrected"));
    }
}

void HostedNodes::drain() { m_control.drain_all(drain_notice_time, std::chrono::steady_clock::now() + drain_before_stop_max); }

bool HostedNodes::are_steady(const KnownWrites& known) const {
    const auto has_started = [&known](const transport::BrokenLink& link) {
        return std::ranges::count(known.logs, link.peer.name(), &KnownWrite::writer) > 0;
    };
    const std::lock_guard lock(m_mutex);
    return std::ranges::all_of(m_members, [&](const auto& node) {
        if (const auto gate = m_gates.find(node->id()); gate != m_gates.end()) return gate->second.summary().last_lsn == 0;
        const auto life = node->life();
        return life && !m_held.contains(node->id()) && node->reach() && node->drain() == view::Drain::none &&
               std::ranges::none_of(life->broken_links(), has_started);
    });
}

void HostedNodes::stop() {
    m_worker.stop();
    m_tracer.stop();
    m_control.stop(msg("its host was stopped"), events::NoteTopic::none);
    if (m_positions) m_positions->stop();
}

void HostedNodes::suspect(base::NodeId node) const {
    for (const auto& other : m_members)
        if (const auto life = other->reach(); life && other->id() != node) (*life)->post(runtime::PeerDown{node});
}

std::optional<LogSummary> HostedNodes::summary(base::NodeId node) const {
    const std::lock_guard lock(m_mutex);
    const auto gate = m_gates.find(node);
    return gate == m_gates.end() ? std::nullopt : std::optional(gate->second.summary());
}

void HostedNodes::describe(HostStatus& status) const {
    const std::lock_guard lock(m_mutex);
    for (const auto& node : m_members) {
        NodeStatus& own = status.nodes.emplace_back(NodeStatus{node->facts(), m_gates.contains(node->id())});
        if (const auto held = m_held.find(node->id()); held != m_held.end()) {
            own.facts.state = "down";
            own.facts.problem = held->second;
        } else if (const auto life = node->life()) {
            own.whole_until = life->whole_until();
            own.unbooked = life->unbooked();
            for (const auto& [peer, incarnation] : life->links()) own.links.push_back({peer, incarnation});
            for (const auto& link : life->broken_links())
                status.facts.broken_links.push_back({node->id(), link.peer, link.since_ns, link.why});
        }
    }
    for (const auto& rule : m_faults.list()) status.faults.push_back(facts_of(rule, m_faults));
    status.last_fault = m_last_fault;
}

}  // namespace indoubt::cluster
