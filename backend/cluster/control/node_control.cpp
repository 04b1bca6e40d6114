// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/control/node_control.h"

#include <condition_variable>
#include <thread>

namespace indoubt::cluster {

namespace {
using namespace std::chrono_literals;
using operators::NodeAction;
constexpr std::int64_t links_most_ms = 2000;
constexpr std::int64_t relink_most_ms = 1000;
constexpr int silent_most_ms = 100;
constexpr auto promote_most = 100ms;
}  // namespace

NodeControl::NodeControl(Parts parts, const ClusterOptions& options, ProgramLog log)
    : m_members(parts.members),
      m_links(parts.links),
      m_lost_records(parts.lost_records),
      m_history_replay(parts.history_replay),
      m_audit(parts.audit),
      m_options(options),
      m_log(std::move(log)) {}

void NodeControl::launch(Node& node) {
    std::map<base::NodeId, std::string> addresses;
    for (const auto& other : m_members) addresses[other->id()] = other->address();
    node.go(addresses, [this, &node](base::NodeId to) { return m_links.eager(node.id(), to); });
    for (const auto& other : m_members)
        if (auto life = other->life(); life && other.get() != &node) life->network().hurry(node.id());
}

void NodeControl::run() {
    std::lock_guard lock(m_mutex);
    for (auto& node : m_members)
        if (node->life()) launch(*node);  // the others stay down until somebody restarts them
    if (!m_links.wait(links_most_ms, nullptr)) m_log("some nodes are not linked yet", Remark::trouble);
}

base::Result<> NodeControl::bring_up(Node& node, const events::OperatorNote* accepted) {
    if (auto opened = node.open(accepted != nullptr); !opened) {
        m_history_replay.tell_refused(node);
        return base::Error{opened.error().code, "node " + node.id().name() + ": " + node.facts().problem, opened.error().reason};
    }
    m_lost_records.tell(node, accepted);
    if (auto begun = node.begin(m_members.shared_shape()); !begun) return begun;
    tell_searches({&node});
    m_history_replay.tell_books(node);
    launch(node);
    m_links.wait(relink_most_ms, &node);
    m_log("node " + node.id().name() + " is up");
    return base::Ok{};
}

void NodeControl::take_down(Node& node, const std::string& why, bool gently, std::string problem) {
    node.end(why, gently, std::move(problem));
    m_links.gone(node.id());
    report_failure(node.id());
}

// The failure detector: this process hosts every node and knows which of them has ended, so nobody guesses by time-outs, a node that is
// suspended or cut off is never taken for a dead one, and it is told before that node can be back. What it had sent is read first. It is
// not perfect: frames that were on their way when the streams were cut are lost, and a death of the whole process is told to nobody.
void NodeControl::report_failure(base::NodeId id) {
    for (const auto& other : m_members) {
        auto life = other->life();
        if (!life || other->id() == id) continue;
        if (!life->network().wait_silent(id, silent_most_ms))
            m_log("node " + other->id().name() + " still has a stream of node " + id.name() + ", which is down", Remark::trouble);
        life->post(runtime::PeerDown{id});
    }
}

void NodeControl::ended(base::NodeId id, base::Incarnation incarnation, const std::string& why, bool broken) {
    m_worker.run([this, id, incarnation, why, broken] {
        // What the node sent in its last step is on its way: streams that are cut at once would eat it.
        if (!broken) std::this_thread::sleep_for(10ms);
        std::lock_guard lock(m_mutex);
        Node* node = m_members.find(id);
        m_log("node " + id.name() + " went down: " + why, Remark::trouble);
        auto life = node->life();
        if (!life || life->incarnation() != incarnation) return;  // an operator has restarted it meanwhile
        take_down(*node, why, false, broken ? why : std::string());
    });
}

void NodeControl::stop() {
    m_worker.stop();
    std::lock_guard lock(m_mutex);
    std::vector<std::thread> ending;
    for (const auto& node : m_members) ending.emplace_back([&node] { node->end("the cluster stops", true); });
    for (auto& thread : ending) thread.join();
}

base::Result<operators::NodeFacts> NodeControl::control(base::NodeId id, NodeAction action, const events::OperatorNote& note, bool gently,
                                                        std::optional<base::Incarnation> seen) {
    auto known_node = m_members.known(id);
    if (!known_node) return known_node.error();
    Node& node = **known_node;
    std::lock_guard lock(m_mutex);
    auto life = node.life();
    const std::string name = "node " + id.name();
    const std::string by = " by " + note.actor + (note.reason.empty() ? "" : ": " + note.reason);
    bool audited = false;
    const auto must_be_up = [&] {
        return base::failed_precondition(
            name + (action == NodeAction::stop || action == NodeAction::crash ? " is down already" : " is down; start it first"));
    };
    switch (action) {
        case NodeAction::start:
            if (life) return base::failed_precondition(name + " is " + (life->paused() ? "suspended; resume it instead" : "up already"));
            audited = m_audit.write("start " + name, note, id);
            if (auto up = bring_up(node); !up) return up.error();
            if (!audited) m_audit.write("start " + name, note);  // it is the only one
            m_started_by[id] = note.actor;
            break;
        case NodeAction::restart:
        case NodeAction::accept_loss: {
            if (seen && life && life->incarnation() > *seen) {  // whoever asked for this had seen it down, and it is back by now
                const auto who = m_started_by.find(id);
                return base::failed_precondition(name + " has been restarted already" +
                                                 (who == m_started_by.end() ? "" : " by " + who->second));
            }
            const std::string what = "restart " + name + (action == NodeAction::restart ? "" : " although records are lost");
            audited = m_audit.write(what, note, id);
            if (life) take_down(node, (gently ? "stopped" : "crashed") + by, gently);
            life.reset();
            if (auto up = bring_up(node, action == NodeAction::restart ? nullptr : &note); !up) return up.error();
            if (!audited) m_audit.write(what, note);
            m_started_by[id] = note.actor;
            break;
        }
        case NodeAction::stop:
        case NodeAction::crash:
            if (!life) return must_be_up();
            m_audit.write((action == NodeAction::stop ? "stop " : "crash ") + name, note, id);
            take_down(node, (action == NodeAction::stop ? "stopped" : "crashed") + by, action == NodeAction::stop);
            break;
        case NodeAction::pause:
            if (!life) return must_be_up();
            if (life->paused()) return base::failed_precondition(name + " is suspended already");
            m_audit.write("pause " + name, note, id);
            if (!life->pause("suspended" + by)) return base::unavailable(name + " went down before it could be suspended");
            break;
        case NodeAction::resume:
            if (!life) return must_be_up();
            if (!life->paused()) return base::failed_precondition(name + " is not suspended");
            m_audit.write("resume " + name, note, id);
            if (!life->resume("resumed" + by)) return base::unavailable(name + " went down when it was to be resumed");
            break;
    }
    return node.facts();
}

// The node itself too: its driver announces on its next messages what its sampler has a reason to keep.
void NodeControl::announce(const base::Xid& xid) {
    for (const auto& node : m_members)
        if (!node->want_trace(xid)) promote_later(*node, {});
}

void NodeControl::keep_trace(const base::Xid& xid) {
    struct Latch {
        std::mutex mutex;
        std::condition_variable changed;
        int open = 0;
    };
    auto latch = std::make_shared<Latch>();
    const auto done = [latch] {
        std::lock_guard lock(latch->mutex);
        --latch->open;
        latch->changed.notify_all();
    };
    for (const auto& node : m_members) {
        auto life = node->life();
        const bool reported = node->want_trace(xid);
        if (reported && (!life || life->paused())) continue;  // it promotes when it goes on
        {
            std::lock_guard lock(latch->mutex);
            ++latch->open;
        }
        if (!reported)
            promote_later(*node, done);
        else if (!life->after(done))
            done();
    }
    std::unique_lock lock(latch->mutex);
    latch->changed.wait_for(lock, promote_most, [&] { return latch->open == 0; });
}

void NodeControl::promote_later(Node& node, std::function<void()> done) {
    m_worker.run([this, &node, done = std::move(done)] {
        std::lock_guard lock(m_mutex);
        node.promote();
        if (done) done();
    });
}

}  // namespace indoubt::cluster
