// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/manual_run.h"

#include <algorithm>
#include <limits>
#include <span>
#include <utility>

#include "verify/simulation/labels.h"
#include "verify/simulation/reach.h"
#include "verify/simulation/scheduler.h"

namespace indoubt::simulation {

namespace {

constexpr int idle_firings_max = 40;  // of all timers together

// How often a timer fires without progress before the default moves give up on it. A Raft follower needs three timeouts to become a
// candidate.
int patience_with(commit::TimerKind kind) { return kind == commit::TimerKind::election ? 4 : 2; }

// Two messages are the same for a move if they differ only in display text or in the evidence for operator actions.
events::Message essence_of(events::Message message) {
    message.text.clear();
    message.refusal = events::Refusal::none;
    message.proof_lsn = 0;
    message.repeat = message.presumed = false;
    return message;
}

PlannedMove move_at(PlannedMove::Kind kind, NodeId node = {}, NodeId other = {}) {
    PlannedMove move;
    move.kind = kind;
    move.node = node;
    move.other = other;
    return move;
}

bool moves_message(PlannedMove::Kind kind) {
    return kind == PlannedMove::Kind::deliver || kind == PlannedMove::Kind::drop || kind == PlannedMove::Kind::duplicate;
}

}  // namespace

base::Result<> ManualRun::start() {
    if (auto opened = m_scenario.open(); !opened) return opened;
    m_world.take_over();
    m_world.on_crash = [this](NodeId node, bool, Disk::Landed) { after_crash(node); };
    m_states.emplace(m_plan, m_world);
    m_begin_ns = m_world.now_ns();
    if (m_plan.stepwise) m_extra_payments = extra_payments(m_plan);
    const auto pays = [](const PlannedStep& step) { return std::holds_alternative<events::PaymentPtr>(step.act); };
    m_several_payments = std::ranges::count_if(m_plan.steps, pays) > 1 || m_plan.client;
    if (m_plan.client) {
        m_client = m_plan.client->saga ? make_saga_client(m_plan, m_world) : make_auditor(m_plan, m_world);
        m_scenario.client_state = [this] { return m_client->state(); };
        m_scenario.client_invariants = [this] { return m_client->invariants(is_healthy() && !default_move(true)); };
    }
    while (m_next_step < m_plan.steps.size() && (!m_plan.stepwise || m_plan.steps[m_next_step].at_ns == 0)) {
        m_scenario.take(m_plan.steps[m_next_step++]);
        m_states->update();
        welcome_restarted();
    }
    return settle();
}

// ---- what is pending ----

bool ManualRun::pending(const Work& work) const { return std::ranges::find(m_work, work) != m_work.end(); }

ManualRun::Work ManualRun::delivery_of(std::size_t message) const {
    const events::Message& sent = *envelope(message).message;
    return {Kind::deliver, sent.to, sent.from, sent.xid, message};
}

bool ManualRun::may_vote(NodeId node, const Xid& xid) const {
    const runtime::Core* core = m_world.core(node);
    const commit::Machine* machine = core ? core->instance(xid, false) : nullptr;
    if (!machine || machine->phase() != commit::Phase::active || core->books().holds(xid)) return false;
    // A branch that waits for an earlier attempt to release its idempotency key has not been asked for its vote yet.
    return std::ranges::none_of(m_world.armed_timers(node), [&](const runtime::PendingTimer& timer) {
        return timer.xid == xid && timer.kind == commit::TimerKind::lock && !timer.coordinator;
    });
}

bool ManualRun::forces(NodeId node) const {
    return std::ranges::any_of(m_world.disk(node).queue(), [](const ports::AppendPtr& append) { return append->durable; });
}

std::vector<int> ManualRun::in_flight() const {
    std::vector<int> sends;
    for (const Work& work : m_work)
        if (work.kind == Kind::deliver) sends.push_back(m_messages[work.message].event);
    return sends;
}

// A participant is not blocked while the decision is on its way to it, or to a peer that it can ask.
std::vector<NodeSituation> ManualRun::nodes() const {
    std::vector<NodeSituation> nodes = m_states->nodes();
    for (const Work& work : m_work) {
        if (work.kind != Kind::deliver || !m_world.up(work.node) || !m_world.network().open(work.other, work.node)) continue;
        const events::MessageKind kind = envelope(work.message).message->kind;
        const auto& payments = m_states->payments();
        const auto payment = std::ranges::find(payments, work.xid, &SubmittedPayment::xid);
        if ((kind != events::MessageKind::commit && kind != events::MessageKind::abort) || payment == payments.end()) continue;
        for (NodeSituation& node : nodes)
            if (node.node == work.node || (m_world.protocol().cooperative && m_world.network().open(node.node, work.node)))
                node.payments[static_cast<std::size_t>(payment - payments.begin())].blocked = false;
    }
    return nodes;
}

std::string ManualRun::reference_of(const Xid& xid) const {
    const events::Payment* payment = m_several_payments ? m_states->payment(xid) : nullptr;
    return payment ? payment->refs.reference : std::string();
}

bool ManualRun::belongs(const Xid& xid, const PlannedMove& move) const {
    if (move.reference.empty() || xid.empty()) return true;
    const events::Payment* payment = m_states->payment(xid);
    return payment && payment->refs.reference == move.reference;
}

// The messages that `which` counts. Identical messages are represented by the oldest pending one.
std::vector<std::size_t> ManualRun::messages_for(const PlannedMove& move) const {
    const auto fits = [&](std::size_t message) {
        const events::Message& sent = *envelope(message).message;
        return sent.kind == move.message && sent.from == move.other && sent.to == move.node && belongs(sent.xid, move);
    };
    std::vector<std::size_t> found;
    if (!m_plan.stepwise)
        for (const auto& [essence, first] : m_distinct)
            if (fits(first)) found.push_back(first);
    for (const Work& work : m_work) {
        if (work.kind != Kind::deliver || !fits(work.message)) continue;
        const auto same =
            std::ranges::find(found, m_messages[work.message].first, [&](std::size_t message) { return m_messages[message].first; });
        if (same == found.end())
            found.push_back(work.message);
        else if (!m_plan.stepwise && !pending(delivery_of(*same)))
            *same = work.message;
    }
    return found;
}

PlannedMove ManualRun::move_for(const Work& work) const {
    PlannedMove move = move_at(work.kind, work.node, work.other);
    move.reference = reference_of(work.xid);
    if (work.kind != Kind::deliver) return move;
    move.message = envelope(work.message).message->kind;
    for (const std::size_t message : messages_for(move)) {
        if (m_messages[message].first == m_messages[work.message].first) break;
        ++move.which;
    }
    return move;
}

PlannedMove ManualRun::move_for(NodeId node, const runtime::PendingTimer& timer) const {
    PlannedMove move = move_at(Kind::timer, node);
    move.timer = timer.kind;
    move.coordinator = timer.coordinator;
    move.group = timer.xid.empty();
    move.reference = reference_of(timer.xid);
    return move;
}

std::vector<std::pair<NodeId, runtime::PendingTimer>> ManualRun::timers() const {
    std::vector<std::pair<NodeId, runtime::PendingTimer>> all;
    for (const NodeId node : m_world.nodes())
        for (const runtime::PendingTimer& timer : m_world.armed_timers(node))
            if (timer.kind != commit::TimerKind::scheduled || (m_client && timer.coordinator)) all.emplace_back(node, timer);
    std::ranges::stable_sort(all, {}, [](const auto& entry) { return entry.second.due_ns; });
    return all;
}

// A node cannot tell one that is cut off or paused from one that has crashed. Two-phase commit ignores such reports.
std::vector<PlannedMove> ManualRun::mistaken_reports() const {
    const commit::Protocol& protocol = **commit::find_protocol(m_world.protocol().name);
    if (!protocol.hears_failures && protocol.declared.keepers == commit::Keepers::coordinator) return {};
    const Reach reach(m_world);
    std::vector<PlannedMove> reports;
    for (const NodeId node : m_world.nodes())
        for (const NodeId other : m_world.nodes())
            if (m_world.running(node) && m_world.up(other) && !m_suspicions.contains({node, other}) &&
                !reach.carries(other, node, events::MessageKind::ack, {}))
                reports.push_back(move_at(Kind::report, node, other));
    return reports;
}

// An idle Raft group sends no heartbeats and has no timers. A failure report stands for the timeout that a follower has in the paper.
std::vector<PlannedMove> ManualRun::missed_heartbeats() const {
    std::vector<PlannedMove> reports;
    if (!commit::declared_of(m_world.protocol().name).replicates) return reports;
    const Reach reach(m_world);
    for (const NodeId node : m_world.managers()) {
        const NodeId leader = m_world.running(node) ? m_world.core(node)->leadership().leader : NodeId{};
        if (leader.empty() || std::ranges::contains(m_world.armed_timers(node), commit::TimerKind::election, &runtime::PendingTimer::kind))
            continue;
        if (!reach.carries(leader, node, events::MessageKind::raft_append, {}) || m_world.core(leader)->leadership().leader != leader)
            reports.push_back(move_at(Kind::report, node, leader));
    }
    return reports;
}

// A forced outcome is offered only where waiting cannot help.
std::vector<PlannedMove> ManualRun::operator_actions() const {
    std::vector<PlannedMove> actions;
    for (const NodeId node : m_world.participants())
        for (const SubmittedPayment& payment : m_states->payments())
            for (const auto& [name, order] : order_moves) {
                if (order != commit::OrderKind::compensate && !waits_for_repair(m_world, node, payment.xid)) continue;
                PlannedMove& move = actions.emplace_back(move_at(Kind::order, node));
                move.order = order;
                move.reference = reference_of(payment.xid);
            }
    return actions;
}

bool ManualRun::partitioned() const {
    return std::ranges::any_of(m_world.nodes(), [&](NodeId node) { return !m_world.network().open(m_world.coordinator(), node); });
}

bool ManualRun::may_heal() const {
    const auto in_force = [&](const runtime::FaultRule& rule) { return rule.active() || m_world.faults().held(rule.id) > 0; };
    return partitioned() || std::ranges::any_of(m_world.faults().list(), in_force);
}

bool ManualRun::is_healthy() const {
    return !may_heal() && std::ranges::all_of(m_world.nodes(), [&](NodeId node) { return m_world.running(node); });
}

// ---- which moves are possible ----

std::optional<OfferedMove> ManualRun::client_offer(const std::function<bool(const PlannedMove&)>& fits) const {
    if (!m_client) return {};
    for (OfferedMove& offered : m_client->offered())
        if (fits(offered.move)) return std::move(offered);
    return {};
}

std::vector<OfferedMove> ManualRun::offered() const {
    std::vector<OfferedMove> offers;
    const auto add = [&](const PlannedMove& move) {
        if (std::ranges::find(offers, move, &OfferedMove::move) != offers.end()) return;
        if (const auto target = target_of(move)) offers.push_back(offer(move, *target, facts_of(move, *target)));
    };
    std::vector<PlannedMove> alternatives;
    for (const Work& work : m_work) {
        PlannedMove move = move_for(work);
        add(move);
        if (work.kind == Kind::vote) {
            move.vote = events::Vote::no;
            alternatives.push_back(move);
        }
        if (work.kind != Kind::deliver) continue;
        for (const Kind kind : {Kind::drop, Kind::duplicate}) {
            move.kind = kind;
            alternatives.push_back(move);
        }
    }
    for (const NodeId node : m_world.nodes())
        if (m_world.disk(node).unsynced() > 0) add(move_at(Kind::sync, node));
    for (const PlannedMove& move : missed_heartbeats()) add(move);
    if (m_client) offers.append_range(m_client->offered());
    add(move_at(Kind::step));
    for (const auto& [node, timer] : timers()) add(move_for(node, timer));
    for (const PlannedMove& move : alternatives) add(move);
    for (const PlannedMove& move : mistaken_reports()) add(move);
    for (const NodeId node : m_world.nodes()) add(move_at(m_world.up(node) ? Kind::crash : Kind::restart, node));
    for (const PlannedMove& move : operator_actions()) add(move);
    add(move_at(Kind::heal));
    add(move_at(Kind::pay));
    return offers;
}

std::optional<PlannedMove> ManualRun::default_move(bool suspicion) const {
    for (const Work& work : m_work) {
        if (m_world.suspended(work.node)) continue;
        if (work.kind != Kind::deliver) return move_for(work);
        if (!m_world.network().open(work.other, work.node) || m_messages[work.message].due_ns > 0) continue;
        PlannedMove move = move_for(work);
        if (!m_world.up(work.node)) move.kind = Kind::drop;
        return move;
    }
    for (const NodeId node : m_world.nodes())  // unforced records
        if (m_world.running(node) && m_world.disk(node).unsynced() > 0) return move_at(Kind::sync, node);
    // The other protocols act on their timeouts directly.
    if (suspicion && !m_timed_out.empty() && (*commit::find_protocol(m_world.protocol().name))->hears_failures)
        for (const PlannedMove& report : mistaken_reports())
            if (m_timed_out.contains(report.node)) return report;
    const auto missed = suspicion ? missed_heartbeats() : std::vector<PlannedMove>();
    for (const PlannedMove& report : missed)
        if (!m_world.up(report.other)) return report;
    // Only the student starts an audit.
    if (const auto work =
            client_offer([&](const PlannedMove& move) { return m_plan.client->saga && move.action <= ClientAction::deliver; }))
        return work->move;
    if (auto timed = timed_move()) return timed;
    if (!missed.empty()) return missed.front();  // The leader is cut off, or leads no longer.
    const auto timeout = client_offer([](const PlannedMove& move) { return move.action == ClientAction::timeout; });
    return timeout && is_healthy() && m_idle_client_timeouts < 2 ? std::optional(timeout->move) : std::nullopt;
}

std::optional<PlannedMove> ManualRun::timed_move() const {
    std::optional<PlannedMove> next;
    std::int64_t next_ns = std::numeric_limits<std::int64_t>::max();
    const auto consider = [&](const PlannedMove& move, std::int64_t due_ns) {
        if (due_ns >= next_ns) return;
        next = move;
        next_ns = due_ns;
    };
    if (m_next_step < m_plan.steps.size()) consider(move_at(Kind::step), m_begin_ns + m_plan.steps[m_next_step].at_ns);
    for (const Work& work : m_work) {
        if (work.kind != Kind::deliver || m_world.suspended(work.node) || !m_world.network().open(work.other, work.node)) continue;
        PlannedMove move = move_for(work);
        if (!m_world.up(work.node)) move.kind = Kind::drop;
        consider(move, m_messages[work.message].due_ns);
    }
    const auto firings = [&](const std::pair<NodeId, runtime::PendingTimer>& entry) {
        const auto found = m_idle_firings.find({entry.first, reference_of(entry.second.xid), entry.second.coordinator, entry.second.kind});
        return found == m_idle_firings.end() ? 0 : found->second;
    };
    auto armed = timers();
    // Each attempt of a queued request counts as progress, so they would go on for as long as a failure lasts.
    if (m_client && !is_healthy())
        std::erase_if(armed, [](const auto& entry) { return entry.second.kind == commit::TimerKind::scheduled; });
    const auto promising = [&](const auto& entry) { return firings(entry) < patience_with(entry.second.kind); };
    if (m_idle_total >= idle_firings_max || std::ranges::none_of(armed, promising)) return next;
    if (!m_plan.stepwise) std::ranges::stable_sort(armed, {}, firings);  // the clock does not jump there, so the timers take turns
    consider(move_for(armed.front().first, armed.front().second), armed.front().second.due_ns);
    return next;
}

base::Result<ManualRun::Target> ManualRun::target_of(const PlannedMove& move) const {
    using base::failed_precondition;
    if (move.kind == Kind::client) {
        if (client_offer([&](const PlannedMove& offered) { return offered == move; })) return Target{};
        return failed_precondition(msg("the client cannot make this move now"));
    }
    const bool global = move.kind == Kind::partition || move.kind == Kind::heal || move.kind == Kind::step || move.kind == Kind::pay;
    std::vector<NodeId> named = move.side;
    if (!global) named.push_back(move.node);
    if (moves_message(move.kind) || move.kind == Kind::report) named.push_back(move.other);
    for (const NodeId node : named)
        if (std::ranges::count(m_world.nodes(), node) == 0)
            return failed_precondition(msg("this scenario has no node \"%1\"", node.name()));
    if (!global && move.kind != Kind::restart && move.kind != Kind::drop) {
        if (!m_world.up(move.node)) return failed_precondition(msg("%1 is down", move.node.name()));
        if (m_world.suspended(move.node) && move.kind != Kind::crash) return failed_precondition(msg("%1 is paused", move.node.name()));
    }
    switch (move.kind) {
        case Kind::deliver:
        case Kind::drop:
        case Kind::duplicate:
            return message_target(move);
        case Kind::vote:
            return vote_target(move);
        case Kind::order:
            return order_target(move);
        case Kind::timer:
            for (const runtime::PendingTimer& timer : m_world.armed_timers(move.node)) {
                // A stepwise scenario need not say whose timer it is where the node has only one role.
                const bool role =
                    timer.coordinator == move.coordinator || (m_plan.stepwise && !m_world.core(move.node)->config().participates());
                if (timer.kind == move.timer && role && timer.xid.empty() == move.group && belongs(timer.xid, move))
                    return Target{0, timer.xid, timer.due_ns};
            }
            return failed_precondition(msg("no such timer is running at %1", move.node.name()));
        case Kind::sync:
            if (m_plan.stepwise && m_world.disk(move.node).unsynced() == 0)
                return failed_precondition(msg("%1 has nothing to write to disk", move.node.name()));
            break;
        case Kind::restart:
            if (m_world.up(move.node)) return failed_precondition(msg("%1 is already running", move.node.name()));
            break;
        case Kind::report:
            if (move.node == move.other) return failed_precondition(msg("a node cannot suspect itself"));
            break;
        case Kind::partition:
            if (move.side.empty() || std::set(move.side.begin(), move.side.end()).size() == m_world.nodes().size())
                return failed_precondition(msg("a partition needs at least one node on each side"));
            break;
        case Kind::heal:
            if (!may_heal()) return failed_precondition(msg("there is no partition or fault to heal"));
            break;
        case Kind::step:
            if (m_next_step == m_plan.steps.size()) return failed_precondition(msg("the scenario has no further step"));
            return Target{0, {}, m_begin_ns + m_plan.steps[m_next_step].at_ns};
        case Kind::pay:
            if (m_next_extra == m_extra_payments.size()) return failed_precondition(msg("no further payment can be added to this run"));
            if (m_world.leader().empty() || !m_world.running(m_world.leader()))
                return failed_precondition(msg("no coordinator can accept a payment now"));
            break;
        case Kind::crash:
        case Kind::client:
            break;
    }
    return Target{};
}

base::Result<ManualRun::Target> ManualRun::message_target(const PlannedMove& move) const {
    const std::vector<std::size_t> messages = messages_for(move);
    const bool exists = move.which >= 1 && move.which <= messages.size();
    if (!exists || (move.kind == Kind::drop && !pending(delivery_of(messages[move.which - 1]))))
        return base::failed_precondition(
            msg("no such %1 is in transit from %2 to %3", events::word(move.message), move.other.name(), move.node.name()));
    if (move.kind != Kind::drop && !m_world.network().open(move.other, move.node))
        return base::failed_precondition(msg("a partition separates %1 from %2", move.other.name(), move.node.name()));
    const std::size_t message = messages[move.which - 1];
    return Target{message, envelope(message).message->xid, m_messages[message].due_ns};
}

base::Result<ManualRun::Target> ManualRun::vote_target(const PlannedMove& move) const {
    for (const Work& work : m_work) {
        if (work.kind != Kind::vote || work.node != move.node || !belongs(work.xid, move)) continue;
        const auto updates = [&](const events::Leg& leg) { return leg.node == move.node && leg.kind != events::LegKind::check; };
        if (m_plan.stepwise && move.vote == events::Vote::read_only && std::ranges::any_of(m_states->payment(work.xid)->legs, updates))
            return base::failed_precondition(msg("%1 cannot vote READ-ONLY because the payment changes its accounts", move.node.name()));
        return Target{0, work.xid};
    }
    // The explorer also lets a participant vote that has aborted in the meantime. That has no effect.
    const auto aborted = [&](const SubmittedPayment& payment) {
        const runtime::Core& core = *m_world.core(move.node);
        const commit::Machine* machine = core.instance(payment.xid, false);
        return machine ? machine->phase() == commit::Phase::aborted : core.finished(payment.xid);
    };
    if (!m_plan.stepwise && std::ranges::any_of(m_states->payments(), aborted)) return Target{};
    return base::failed_precondition(msg("%1 has no vote to cast", move.node.name()));
}

base::Result<ManualRun::Target> ManualRun::order_target(const PlannedMove& move) const {
    base::Result<> permitted = base::failed_precondition(msg("%1 has no open branch of this payment", move.node.name()));
    for (const SubmittedPayment& payment : m_states->payments()) {
        const commit::Machine* branch = m_world.core(move.node)->instance(payment.xid, false);
        if (!branch || !belongs(payment.xid, move)) continue;
        permitted = branch->permits({move.order, nullptr, 0, {}});
        if (permitted) return Target{0, payment.xid};
    }
    return base::failed_precondition(permitted.error().message);
}

MoveFacts ManualRun::facts_of(const PlannedMove& move, const Target& target) const {
    MoveFacts facts;
    if (move.kind == Kind::order) facts.ordered_payment = m_states->payment(target.xid)->refs.reference;
    facts.payment = reference_of(target.xid);
    facts.again = moves_message(move.kind) && m_messages[target.message].delivered;
    facts.partitioned = partitioned();
    if (move.kind == Kind::step) facts.step = &m_plan.steps[m_next_step];
    if (move.kind == Kind::pay) facts.step = &m_extra_payments[m_next_extra];
    if (moves_message(move.kind)) {
        facts.message = message_word(*envelope(target.message).message);
        facts.purpose = raft_purpose(*envelope(target.message).message);
    }
    if (move.kind != Kind::sync) return facts;
    const bool forced = forces(move.node);
    std::vector<Text> records;
    for (const ports::AppendPtr& append : m_world.disk(move.node).queue()) {
        Text word = base::verbatim(events::word(*append->record()));
        if (!append->xid.empty() && append->durable == forced && std::ranges::count(records, word) == 0) records.push_back(std::move(word));
    }
    if (!records.empty()) facts.records = base::join_and(records);
    return facts;
}

OfferedMove ManualRun::offer(const PlannedMove& move, const Target& target, const MoveFacts& facts) const {
    if (auto of_client = client_offer([&](const PlannedMove& other) { return other == move; })) return std::move(*of_client);
    OfferedMove offered;
    offered.move = move;
    if (moves_message(move.kind)) offered.sent = m_messages[target.message].event;
    offered.mistaken = move.kind == Kind::report && m_world.up(move.other) && !std::ranges::contains(missed_heartbeats(), move);
    name_move(offered, facts, m_world);
    return offered;
}

// ---- making a move ----

base::Result<MoveRecord> ManualRun::apply(const PlannedMove& move) {
    const auto target = target_of(move);
    if (!target) return target.error();
    const MoveFacts facts = facts_of(move, *target);
    MoveRecord record;
    record.offered = offer(move, *target, facts);
    record.first_event = m_world.trace().size();
    const bool routine = move.kind == Kind::deliver || move.kind == Kind::timer || move.kind == Kind::sync ||
                         (move.kind == Kind::drop && !m_world.up(move.node)) ||
                         (move.kind == Kind::client && move.action < ClientAction::crash);
    // The clock jumps to what is due, so that the timers which the move arms come after those that are due earlier.
    if (m_plan.stepwise && target->due_ns > m_world.now_ns())
        if (auto waited = m_scenario.run_until(target->due_ns); !waited) return waited.error();
    perform(move, *target);
    if (m_client) record.client_causes = m_client->take_events();
    m_states->update();
    welcome_restarted();
    if (auto settled = settle(); !settled) return settled.error();
    record.end_event = m_world.trace().size();
    record.nodes = nodes();
    if (m_client) {
        record.client_effects = m_client->take_events();
        record.money_in_transit = m_client->money_in_transit();
    }
    record.at_ns = m_world.now_ns();
    tell_outcome(record.offered, facts, std::span(m_world.trace()).subspan(record.first_event), m_world);
    note_progress(record.nodes, !routine);
    return record;
}

void ManualRun::perform(const PlannedMove& move, const Target& target) {
    const auto remove = [&](const Work& work) { std::erase(m_work, work); };
    if (move.kind == Kind::partition || move.kind == Kind::heal || move.kind == Kind::step) {
        m_suspicions.clear();
        m_timed_out.clear();
    }
    switch (move.kind) {
        case Kind::deliver:
        case Kind::duplicate:
            remove(delivery_of(target.message));
            if (move.kind == Kind::duplicate) m_work.push_back(delivery_of(target.message));
            m_messages[target.message].delivered = true;
            m_world.hand_over(events::Envelope(envelope(target.message)));  // a copy, because answers grow the list
            break;
        case Kind::drop:
            remove(delivery_of(target.message));
            m_world.lose(envelope(target.message));
            break;
        case Kind::timer: {
            const bool coordinator = move.coordinator || !m_world.core(move.node)->config().participates();
            ++m_idle_firings[{move.node, reference_of(target.xid), coordinator, move.timer}];
            ++m_idle_total;
            m_timed_out.insert(move.node);
            m_world.time_out(move.node, target.xid, coordinator, move.timer);
            break;
        }
        case Kind::vote:
            if (!target.xid.empty()) m_world.vote(move.node, target.xid, *m_states->payment(target.xid), move.vote);
            break;
        case Kind::sync:
            remove({Kind::sync, move.node});
            m_world.sync_now(move.node);
            break;
        case Kind::crash:
            m_world.cut_power(move.node, move.kept, move.lost);
            break;
        case Kind::restart:
            m_world.start(move.node);
            break;
        case Kind::report:
            remove({Kind::report, move.node, move.other});
            m_suspicions.emplace(move.node, move.other);
            m_world.report_down(move.node, move.other);
            break;
        case Kind::partition:
            partition(move.side);
            break;
        case Kind::heal:
            m_scenario.heal();
            break;
        case Kind::step:
            m_scenario.take(m_plan.steps[m_next_step++]);
            break;
        case Kind::pay:
            m_several_payments = true;
            m_scenario.take(m_extra_payments[m_next_extra++]);
            break;
        case Kind::client:
            if (move.action == ClientAction::timeout) ++m_idle_client_timeouts;
            m_client->perform(move);
            break;
        case Kind::order: {
            PlannedOrder order{m_states->payment(target.xid)->refs.reference, move.node, move.order, {}};
            order.note.actor = "operator";
            order.note.reason = msg("a move in the stepper");
            m_scenario.take(PlannedStep{0, std::move(order)});
            break;
        }
    }
}

void ManualRun::partition(const std::vector<NodeId>& side) {
    m_world.network().restore_links();
    for (const NodeId inside : side)
        for (const NodeId outside : m_world.nodes()) {
            if (std::ranges::count(side, outside) > 0) continue;
            m_world.network().cut(inside, outside);
            m_world.network().cut(outside, inside);
        }
}

// The reports follow what the node has sent, as the failure detector of classic three-phase commit promises.
void ManualRun::after_crash(NodeId node) {
    collect_messages();
    m_crashed.insert(node);
    m_timed_out.erase(node);
    std::erase_if(m_work, [&](const Work& work) { return work.node == node && work.kind != Kind::deliver; });
    std::erase_if(m_suspicions, [&](const auto& pair) { return pair.first == node || pair.second == node; });
    if (!(*commit::find_protocol(m_world.protocol().name))->hears_failures) return;
    for (const NodeId other : m_world.nodes())
        if (m_world.up(other)) m_work.push_back({Kind::report, other, node});
}

// The other nodes learn of a node's crash before they learn of its restart.
void ManualRun::welcome_restarted() {
    for (const NodeId node : m_world.nodes()) {
        if (!m_world.up(node) || m_crashed.erase(node) == 0) continue;
        for (const NodeId other : m_world.nodes()) {
            const bool unreported = std::erase(m_work, Work{Kind::report, other, node}) > 0;
            if (!m_plan.stepwise || other == node) continue;
            if (unreported) m_world.report_down(other, node);
            m_greetings.insert({{node, other}, {other, node}});
        }
        if (m_plan.stepwise) m_world.sync_now(node);
    }
    for (const auto& [from, to] : m_greetings)
        if (m_world.network().open(from, to)) m_world.greet(from, to);
    std::erase_if(m_greetings, [&](const auto& link) { return m_world.network().open(link.first, link.second); });
}

// Every move takes a millisecond, so that the trace shows their order. Only answers to clients and the index of a disk are left to the
// scheduler.
base::Result<> ManualRun::settle() {
    if (m_client) m_client->observe();  // It must have seen the last read of an audit before the answer.
    if (m_plan.stepwise) m_world.run_until_quiet(m_world.now_ns() + 1000 * ms);
    if (auto passed = m_scenario.run_until(m_world.now_ns() + ms); !passed) return passed;
    m_states->update();
    if (m_client) m_client->observe();
    collect_messages();
    collect_work();
    return base::Ok{};
}

void ManualRun::collect_messages() {
    const std::vector<Event>& trace = m_world.trace();
    for (std::size_t message = m_messages.size(); message < m_world.network().under_way.size(); ++message) {
        SentMessage& sent = m_messages.emplace_back();
        const auto send =
            std::find_if(trace.rbegin(), trace.rend(), [&](const Event& event) { return event.ref() == envelope(message).sent; });
        sent.event = static_cast<int>(trace.rend() - send) - 1;
        if (send != trace.rend() && send->fault != 0)
            for (const runtime::FaultRule& rule : m_world.faults().list())
                if (rule.id == send->fault && rule.act == runtime::FaultAct::delay) sent.due_ns = m_world.now_ns() + rule.delay_ms * ms;
        events::Message essence = essence_of(*envelope(message).message);
        const auto same = std::ranges::find_if(m_distinct, [&](const auto& known) { return known.first == essence; });
        sent.first = same == m_distinct.end() ? message : same->second;
        if (same == m_distinct.end()) m_distinct.emplace_back(std::move(essence), message);
        m_work.push_back(delivery_of(message));
    }
}

void ManualRun::collect_work() {
    const auto keep_if = [&](bool wanted, const Work& work) {
        if (!wanted)
            std::erase(m_work, work);
        else if (!pending(work))
            m_work.push_back(work);
    };
    for (const NodeId node : m_world.nodes()) {
        for (const SubmittedPayment& payment : m_states->payments())
            keep_if(may_vote(node, payment.xid), {Kind::vote, node, {}, payment.xid});
        keep_if(forces(node), {Kind::sync, node});
    }
}

void ManualRun::note_progress(const std::vector<NodeSituation>& nodes, bool disturbed) {
    bool progress = disturbed;
    for (const NodeSituation& node : nodes)
        for (std::size_t i = 0; i < node.payments.size(); ++i)
            progress = m_reached.emplace(node.node, i, node.payments[i].progress).second || progress;
    std::uint64_t limited_hits = 0;
    for (const runtime::FaultRule& rule : m_world.faults().list()) limited_hits += rule.times > 0 ? rule.hits : 0;
    progress = std::exchange(m_limited_hits, limited_hits) != limited_hits || progress;
    // A new leader is worth asking again. It does not count as progress, because elections could go on for ever.
    const NodeId leader = m_world.leader();
    if (std::exchange(m_leader, leader) != leader || progress) m_idle_firings.clear();
    if (progress) m_idle_total = m_idle_client_timeouts = 0;
}

}  // namespace indoubt::simulation
