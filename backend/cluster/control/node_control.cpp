// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/control/node_control.h"

#include <future>
#include <thread>

#include "base/text.h"
#include "cluster/config/memory.h"
#include "cluster/control/drain.h"
#include "storage/disk/vfs_shim.h"

namespace indoubt::cluster {

namespace {
using namespace std::chrono_literals;
using operators::NodeAction;
constexpr auto promote_most = 100ms;
}  // namespace

NodeControl::NodeControl(Members& members, LocalNetwork& network, Checks checks, const Audit& audit, ProgramLog log)
    : m_members(members), m_network(network), m_checks(std::move(checks)), m_audit(audit), m_log(std::move(log)) {}

LifeSettings NodeControl::settings_for(base::NodeId id, const ClusterOptions& options, HostClock& clock, runtime::FaultBox& faults) {
    LifeSettings settings{{}, {}, {}, options.disk ? options.disk(id) : nullptr, clock, faults, m_network, {}, {}};
    if (!settings.disk) settings.disk = std::make_shared<storage::VfsShim>();
    settings.core.self = id;
    settings.core.shape = m_members.shared_shape();
    settings.core.prepare_timeout_ms = options.prepare_timeout_ms;
    settings.core.lock_timeout_ms = options.lock_timeout_ms;
    settings.core.inquiry_first_ms = options.inquiry_first_ms;
    settings.core.retry_first_ms = options.retry_first_ms;
    settings.attach_accounts = options.attach_accounts;
    settings.snapshot_records = share_out(options.memory_mb, m_members.shape().members.size()).snapshot_records;
    settings.ended = [this, id](base::Incarnation incarnation, const Text& why, bool broken) { ended(id, incarnation, why, broken); };
    settings.log_line = [this](const std::string& line) { m_log(Remark::trouble, line); };
    return settings;
}

void NodeControl::run() {
    std::lock_guard lock(m_mutex);
    for (auto& node : m_members)
        if (const auto life = node->life()) life->go();  // the others stay down until an operator restarts them
}

base::Result<> NodeControl::bring_up(Node& node, const events::OperatorNote* accepted) {
    if (auto opened = node.open(accepted != nullptr); !opened) {
        m_checks.refused(node);
        return base::Error{opened.error().code, msg("node %1: %2", node.id().name(), node.facts().problem), opened.error().reason};
    }
    if (auto checked = m_checks.opened(node, accepted); !checked) {
        node.put_away(checked.error());
        return checked;
    }
    return begin(node);
}

base::Result<> NodeControl::admit(Node& node) {
    const std::lock_guard lock(m_mutex);
    return begin(node);
}

void NodeControl::replace(Node& node, const Text& problem) {
    const std::lock_guard lock(m_mutex);
    if (!node.life()) return;
    take_down(node, problem, true, problem);
    if (!problem.empty()) return;
    if (const auto up = bring_up(node); !up) m_log(Remark::trouble, up.error().message.english());
}

base::Result<> NodeControl::begin(Node& node) {
    if (auto begun = node.begin(m_members.shared_shape()); !begun) return begun;
    m_checks.begun(node);
    node.life()->go();
    node.life()->wait_until_published();
    m_log(Remark::progress, "node " + node.id().name() + " is up");
    return base::Ok{};
}

void NodeControl::take_down(Node& node, const Text& why, bool gently, Text problem) {
    node.end(why, gently, std::move(problem));
    report_failure(node.id());
}

// The failure detector. This process knows which of its nodes has ended, so no timeouts are needed, a suspended or partitioned node is
// never reported as dead, and the report arrives before the node can restart. It follows the node's last messages in each mailbox. A crash
// of the whole process is never reported.
void NodeControl::report_failure(base::NodeId id) {
    for (const auto& other : m_members)
        if (const auto life = other->life(); life && other->id() != id) life->post(runtime::PeerDown{id});
}

void NodeControl::ended(base::NodeId id, base::Incarnation incarnation, const Text& why, bool broken) {
    m_worker.run([this, id, incarnation, why, broken] {
        // Messages from the node's last step to other hosts are still in flight, and closing the streams at once would lose them.
        if (!broken) std::this_thread::sleep_for(10ms);
        std::lock_guard lock(m_mutex);
        Node* node = m_members.find(id);
        m_log(Remark::trouble, "node " + id.name() + " went down: " + why.english());
        auto life = node->life();
        if (!life || life->incarnation() != incarnation) return;  // an operator has restarted it meanwhile
        take_down(*node, why, false, broken ? why : Text());
    });
}

void NodeControl::stop(const Text& why, events::NoteTopic topic) {
    m_worker.stop();
    std::lock_guard lock(m_mutex);
    std::vector<std::thread> ending;
    for (const auto& node : m_members) ending.emplace_back([&] { node->end(why, true, {}, topic); });
    for (auto& thread : ending) thread.join();
}

void NodeControl::drain_all(std::chrono::milliseconds quiet, std::chrono::steady_clock::time_point deadline) {
    for (const auto& node : m_members)
        if (node->reach()) node->set_restarting(true);
    drain_before_stop(m_members.all(), quiet, deadline);
}

base::Result<> NodeControl::drain(Node& bank, const events::OperatorNote& note) {
    if (!bank.reach()) return base::failed_precondition(not_running(bank.facts()).message);
    m_audit.write(msg("drain node %1", bank.id().name()), note, bank.id());
    if (auto stored = bank.set_drain_requested(true); !stored) return stored;
    return await_drained(bank);
}

base::Result<> NodeControl::end_drain(Node& bank, const events::OperatorNote& note) {
    if (auto usable = await_accounts(bank); !usable) return usable;
    m_audit.write(msg("resume node %1", bank.id().name()), note, bank.id());
    return bank.set_drain_requested(false);
}

base::Result<operators::NodeFacts> NodeControl::control(base::NodeId id, NodeAction action, const events::OperatorNote& note, bool gently,
                                                        std::optional<base::Incarnation> seen) {
    auto known_node = m_members.known(id);
    if (!known_node) return known_node.error();
    Node& node = *m_members.find(id);
    const auto life = node.life();
    const bool ends_drain = action == NodeAction::resume && node.drain() == view::Drain::requested && !(life && life->paused());
    const auto done = action == NodeAction::drain ? drain(node, note)
                      : ends_drain                ? end_drain(node, note)
                                                  : act(node, action, note, gently, seen);
    if (!done) return done.error();
    return node.facts();
}

base::Result<> NodeControl::act(Node& node, NodeAction action, const events::OperatorNote& note, bool gently,
                                std::optional<base::Incarnation> seen) {
    const base::NodeId id = node.id();
    std::lock_guard lock(m_mutex);
    if (const auto last = node.life(); last && last->crashed()) take_down(node, {}, false);  // ended() has not done so yet.
    auto life = node.life();
    const std::string name = id.name();
    if (!life && (action == NodeAction::stop || action == NodeAction::crash))
        return base::failed_precondition(msg("node %1 is already down", name));
    if (!life && (action == NodeAction::pause || action == NodeAction::resume))
        return base::failed_precondition(msg("node %1 is down; start it first", name));
    const auto with_reason = [&](const Text& done) { return note.reason.empty() ? done : msg("%1: %2", done, note.reason); };
    // The node's payments are held until this function returns. A drain that an operator has requested outlasts it.
    std::shared_ptr<Node> draining;
    const auto end = [&](bool stops) {
        if (stops && node.drain() == view::Drain::none) {
            node.set_restarting(true);
            draining.reset(&node, [](Node* drained) { drained->set_restarting(false); });
        }
        const auto quiet = node.has_remote_peers() ? drain_notice_time : 50ms;
        if (stops) drain_before_stop({&node}, quiet, std::chrono::steady_clock::now() + drain_before_stop_max);
        take_down(node, with_reason(stops ? msg("stopped by %1", note.actor) : msg("crashed by %1", note.actor)), stops);
    };
    switch (action) {
        case NodeAction::start:
            if (life)
                return base::failed_precondition(life->paused() ? msg("node %1 is suspended; resume it instead", name)
                                                                : msg("node %1 is already up", name));
            [[fallthrough]];
        case NodeAction::restart:
        case NodeAction::accept_loss: {
            if (seen && life && life->incarnation() > *seen) {  // The operator saw the node down, but it has restarted since.
                const auto who = m_started_by.find(id);
                return base::failed_precondition(who == m_started_by.end()
                                                     ? msg("node %1 has already been restarted", name)
                                                     : msg("node %1 has already been restarted by %2", name, who->second));
            }
            const Text what = action == NodeAction::start     ? msg("start node %1", name)
                              : action == NodeAction::restart ? msg("restart node %1", name)
                                                              : msg("restart node %1 although records are lost", name);
            const bool audited = m_audit.write(what, note, id);
            if (life) end(gently);
            life.reset();
            if (auto up = bring_up(node, action == NodeAction::accept_loss ? &note : nullptr); !up) return up.error();
            if (!audited) m_audit.write(what, note, id);  // No other node was up.
            m_started_by[id] = note.actor;
            break;
        }
        case NodeAction::stop:
        case NodeAction::crash:
            m_audit.write(action == NodeAction::stop ? msg("stop node %1", name) : msg("crash node %1", name), note, id);
            end(action == NodeAction::stop);
            break;
        case NodeAction::pause:
            if (life->paused()) return base::failed_precondition(msg("node %1 is already suspended", name));
            m_audit.write(msg("pause node %1", name), note, id);
            if (!life->pause(with_reason(msg("suspended by %1", note.actor))))
                return base::unavailable(msg("node %1 went down before it could be suspended", name));
            break;
        case NodeAction::resume:
            if (!life->paused()) return base::failed_precondition(msg("node %1 is not suspended", name));
            m_audit.write(msg("resume node %1", name), note, id);
            if (!life->resume(with_reason(msg("resumed by %1", note.actor))))
                return base::unavailable(msg("node %1 went down before it could be resumed", name));
            life->wait_until_published();
            break;
        case NodeAction::drain:  // control() handles it.
            break;
        case NodeAction::kill_host:
            return base::failed_precondition(msg("this cluster runs in one process, so it has no host to kill; crash the node instead"));
    }
    return base::Ok{};
}

// This includes the announcing node, whose driver marks its next messages for the payments that its sampler keeps.
void NodeControl::announce(const base::Xid& xid) {
    for (const auto& node : m_members)
        if (!node->want_trace(xid)) promote_later(*node, {});
}

void NodeControl::keep_trace(const base::Xid& xid) {
    std::vector<std::future<void>> handed_over;
    for (const auto& node : m_members) {
        auto life = node->life();
        const bool reported = node->want_trace(xid);
        if (reported && (!life || life->paused())) continue;  // it promotes the trace when it resumes
        const auto promise = std::make_shared<std::promise<void>>();
        handed_over.push_back(promise->get_future());
        const auto done = [promise] { promise->set_value(); };
        if (!reported)
            promote_later(*node, done);
        else if (!life->after(done))
            done();
    }
    const auto until = std::chrono::steady_clock::now() + promote_most;
    for (const auto& one : handed_over) one.wait_until(until);
}

void NodeControl::promote_later(Node& node, std::function<void()> done) {
    m_worker.run([this, &node, done = std::move(done)] {
        std::lock_guard lock(m_mutex);
        node.promote();
        if (done) done();
    });
}

}  // namespace indoubt::cluster
