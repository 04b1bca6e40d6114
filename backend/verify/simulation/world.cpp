// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/world.h"

#include <algorithm>

#include "verify/simulation/shape.h"

namespace indoubt::simulation {

World::Node::Node(NodeId node, World& world)
    : id(node),
      clock(world.m_scheduler),
      disk(world.m_scheduler, world.m_prng,
           [this, &world](std::uint64_t lsn, std::int64_t duration_ns, std::uint64_t records) {
               world.deliver(*this, runtime::Synced{lsn, duration_ns, records});
           }),
      endpoint(world.m_network),
      tracer(world),
      accounts(world.m_scheduler, world.m_prng) {
    disk.on_answer = [this, &world](const ports::PaidAnswer& answer) { world.deliver(*this, answer); };
    disk.on_kept = [this, &world](const ports::PaidList& list) { world.deliver(*this, runtime::Kept{list}); };
}

World::World(const WorldSetup& setup)
    : m_prng(setup.seed), m_network(m_scheduler, m_prng, [this](NodeId to, events::Envelope&& envelope) { deliver(at(to), std::move(envelope)); }) {
    auto shape = std::make_shared<events::ClusterShape>();
    shape->name = setup.name;
    shape->coordinator = setup.coordinator;
    shape->protocol = setup.protocol;
    m_participants = setup.participants;
    m_order.push_back(setup.coordinator);
    m_order.insert(m_order.end(), setup.participants.begin(), setup.participants.end());
    shape->members = setup.members;
    if (shape->members.empty())
        for (const NodeId node : m_order) shape->members.push_back({node, node == setup.coordinator ? "Coordinator" : "Participant " + node.name(), ""});
    for (std::uint32_t i = 2; i <= 2 * setup.faults + 1; ++i) {
        const NodeId spare = NodeId::of(setup.coordinator.name() + std::to_string(i));
        m_order.push_back(spare);
        shape->members.push_back({spare, "Manager " + spare.name(), "", events::ClusterShape::manager});
    }
    for (auto& member : shape->members)
        if (std::ranges::count(setup.external_accounts, member.node) > 0) member.accounts = "simulated";
    add_store(*shape);
    if (shape->members.back().role == events::ClusterShape::store) m_order.push_back(shape->members.back().node);
    m_managers = shape->managers();
    m_config.shape = std::move(shape);
    if (setup.shape) {
        m_config.shape = setup.shape;
        m_order.clear();
        m_participants.clear();
        for (const auto& member : setup.shape->members) {
            m_order.push_back(member.node);
            if (setup.shape->participates(member.node)) m_participants.push_back(member.node);
        }
        m_managers = setup.shape->managers();
    }
    m_reports_failures = setup.reports_failures;
    m_spreads_payments = setup.spreads_payments;
    if (setup.by_hand) m_config.voter = runtime::Voter::outside;
    m_config.notices_lost_branches = !setup.by_hand;  // the way was found so
    m_config.counter_examples = true;  // no money here but made-up money
    static_cast<commit::Tuning&>(m_config) = setup;
    if (setup.busy_index) m_config.paid_list_keys = 1 + setup.seed % 5;
    m_loses_disks = setup.loses_disks;
    for (const NodeId node : m_order) {
        Disk& disk = m_nodes.emplace(node, std::make_unique<Node>(node, *this)).first->second->disk;
        disk.keeps_all = m_loses_disks;
        disk.asked_in_vain = setup.busy_index;
    }
    m_trace.reserve(4096);
}

bool World::run_until(std::int64_t time_ns) {
    while (m_problem.empty() && m_scheduler.step(time_ns)) {
    }
    return m_problem.empty();
}

bool World::run_until_quiet(std::int64_t limit_ns) {
    while (m_problem.empty() && !m_scheduler.idle() && m_scheduler.step(limit_ns)) {
    }
    return m_problem.empty();
}

const runtime::Core* World::core(NodeId node) const {
    const Node& entry = at(node);
    return entry.driver ? &entry.driver->core() : nullptr;
}

void World::start(NodeId id) {
    Node& node = at(id);
    if (node.driver || node.failed) return;
    ++node.life;
    runtime::CoreConfig config = m_config;
    config.self = id;
    config.least_incarnation = node.incarnation + 1;
    const auto& on_disk = node.disk.all();  // a life that ended before it had written that down leaves it to the next
    if (node.lost && std::any_of(on_disk.begin(), on_disk.end(), [&](const auto& event) { return event->payload == events::Payload(node.lost); }))
        node.lost = nullptr;
    config.lost = node.lost;
    runtime::Ports ports{node.disk, node.endpoint, node.clock, node.tracer, m_faults,
                         [this](const runtime::OutAnswer& answer) {
                             if (!m_answers.contains(answer.request)) return;
                             m_scheduler.after(0, [this, answer] { m_answers.at(answer.request)(answer); });
                         },
                         [](const Text&) {}, &node.accounts, 0};
    node.accounts.answered = [this, &node, life = node.life](ports::AccountsAnswer answer) {
        if (node.life == life) deliver(node, std::move(answer));
    };
    auto driver = runtime::Driver::start(std::move(config), node.disk.recover(), std::move(ports), node.last_hlc);
    if (!driver) {
        node.failed = true;
        m_problem = id.name() + " cannot recover: " + driver.error().message.english();
        return;
    }
    node.driver = std::move(driver).value();
    node.incarnation = node.driver->core().incarnation();
    node.suspended = false;
    node.wake_ns = -1;
    after_step(node, !node.driver->crashed());
    if (!node.driver || m_by_hand) return;
    node.unbooked = 0;
    if (m_loses_disks) repair_log(node, node.life, false);
    const base::Incarnation mine = node.driver->core().incarnation();
    for (const NodeId other : m_order) {
        if (other == id || !at(other).driver) continue;
        introduce(id, other, mine);
        introduce(other, id, at(other).driver->core().incarnation());
    }
}

// The handshake of a stream tells who is at its other end; it is tried again until the link works. That a node is back is told after the
// report of its crash, as a real cluster does; the other way round it would be taken for away while it is there.
void World::introduce(NodeId who, NodeId to, base::Incarnation incarnation) {
    const std::int64_t delay = m_network.latency_ns + (m_network.jitter_ns > 0 ? m_prng.between(0, m_network.jitter_ns) : 0);
    m_scheduler.at(std::max(m_scheduler.now_ns() + delay, at(who).reported_ns), [this, who, to, incarnation] {
        const Node& from = at(who);
        if (!from.driver || from.driver->core().incarnation() != incarnation) return;
        if (!m_network.open(who, to) || !m_network.open(to, who)) {
            m_scheduler.after(250'000'000, [this, who, to, incarnation] { introduce(who, to, incarnation); });
            return;
        }
        deliver(at(to), runtime::PeerUp{who, incarnation});
    });
}

void World::crash(NodeId id, const Text& why) {
    Node& node = at(id);
    if (!node.driver) return;
    node.driver->crash_now(why);
    buried(node, false);
}

void World::buried(Node& node, bool by_fault) {
    node.last_hlc = node.driver->last_hlc();
    node.driver.reset();
    node.inbox.clear();
    node.suspended = false;
    ++node.life;
    const Disk::Landed landed = node.disk.crash();
    report_failure(node.id);
    if (on_crash) on_crash(node.id, by_fault, landed);
}

// The accurate failure detector that the site-failure rule assumes: everybody hears of every crash, once all that the crashed node had
// sent has arrived.
void World::report_failure(NodeId node) {
    const auto found = commit::find_protocol(protocol().name);
    if (!found || !((*found)->hears_failures || m_reports_failures) || m_by_hand) return;
    const std::int64_t delay = 2 * (m_network.latency_ns + m_network.jitter_ns) + m_network.extra_ns;
    at(node).reported_ns = m_scheduler.now_ns() + delay;
    m_scheduler.after(delay, [this, node] {
        for (const NodeId other : m_order)
            if (other != node) deliver(at(other), runtime::PeerDown{node});
    });
}

void World::suspend(NodeId id) {
    Node& node = at(id);
    if (!node.driver || node.suspended) return;
    deliver(node, runtime::Suspension{true, base::verbatim("suspended")});
    node.suspended = node.driver != nullptr;
}

void World::resume(NodeId id) {
    Node& node = at(id);
    if (!node.driver || !node.suspended) return;
    node.suspended = false;
    deliver(node, runtime::Suspension{false, base::verbatim("resumed")});
    std::vector<runtime::DriverInput> inbox = std::move(node.inbox);
    node.inbox.clear();
    const std::uint64_t life = node.life;
    for (runtime::DriverInput& input : inbox)
        if (node.life == life) deliver(node, std::move(input));
    if (node.life == life && node.driver && !m_by_hand) after_step(node, node.driver->fire_timers());
}

bool World::deliver(Node& node, runtime::DriverInput&& input) {
    if (!node.driver) return false;
    if (node.suspended) {
        node.inbox.push_back(std::move(input));
        return true;
    }
    after_step(node, node.driver->handle(std::move(input)));
    return true;
}

void World::after_step(Node& node, bool lives) {
    if (!lives) return buried(node, true);
    if (!m_by_hand && node.driver->core().fenced()) {
        crash(node.id, node.driver->core().leadership().problem);
        return m_scheduler.after(ms, [this, id = node.id] { start(id); });
    }
    wake_when_due(node);
    if (!m_loses_disks || node.driver->core().unbooked() == node.unbooked) return;
    node.unbooked = node.driver->core().unbooked();
    m_scheduler.after(1'000'000, [this, &node, life = node.life] { repair_log(node, life, true); });
}

void World::wake_when_due(Node& node) {
    if (m_by_hand) return node.driver->begin_due() ? node.driver->send_delayed_now() : buried(node, true);
    const auto next = node.driver->next_timer_ns();
    if (!next || (node.wake_ns >= 0 && node.wake_ns <= *next)) return;
    node.wake_ns = *next;
    m_scheduler.at(*next, [this, &node, life = node.life, due = *next] {
        if (node.life != life || node.wake_ns != due) return;
        node.wake_ns = -1;
        if (node.suspended || m_by_hand) return;
        after_step(node, node.driver->fire_timers());
    });
}

NodeId World::leader() const {
    const auto protocol = commit::find_protocol(m_config.shape->protocol.name);
    if (!protocol || !(*protocol)->make_group) return coordinator();
    NodeId found;
    std::uint64_t term = 0;
    for (const NodeId manager : m_managers) {
        const runtime::Core* there = core(manager);
        if (!there || suspended(manager)) continue;
        const commit::Leadership leadership = there->leadership();
        if (!leadership.established || (!found.empty() && leadership.term <= term)) continue;
        found = manager;
        term = leadership.term;
    }
    return found;
}

// In etcd-2pc, a scheduled payment goes to the owner of the schedule. If there is none, the coordinator that is asked starts an election.
NodeId World::coordinator_for(const std::string& idempotency_key, bool scheduled) const {
    if (!commit::declared_of(protocol().name).uses_store) return leader();
    for (const NodeId manager : m_managers)
        if (scheduled && running(manager) && !suspended(manager) && core(manager)->owns_schedule()) return manager;
    const std::size_t first = m_spreads_payments ? base::Hasher().add(idempotency_key).value() % m_managers.size() : 0;
    for (std::size_t i = 0; i < m_managers.size(); ++i) {
        const NodeId manager = m_managers[(first + i) % m_managers.size()];
        if (running(manager) && core(manager)->leadership().established) return manager;
    }
    return {};
}

std::uint64_t World::request_for(Answer answer) {
    if (answer) m_answers[m_next_request] = std::move(answer);
    return m_next_request++;
}

bool World::submit(const events::PaymentPtr& payment, std::optional<events::ProtocolChoice> protocol, Answer answer) {
    const bool scheduled = !payment->execution_date.empty() || events::is_stored_first(*payment);
    NodeId to = coordinator_for(payment->idempotency_key, scheduled);
    bool led = !to.empty();
    if (commit::declared_of(this->protocol().name).uses_store) {
        if (!led) return false;
        led = !scheduled || core(to)->owns_schedule();
    }
    if (!led) {  // the client tries a manager that is up: it refuses, and begins to look for a leader
        const auto any = std::find_if(m_managers.begin(), m_managers.end(), [this](NodeId manager) { return running(manager); });
        if (any == m_managers.end()) return false;
        to = *any;
        answer = nullptr;
    }
    if (!running(to)) return false;
    runtime::Submit submit;
    submit.request = request_for(std::move(answer));
    submit.payment = payment;
    submit.protocol = std::move(protocol);
    return deliver(at(to), std::move(submit)) && led;
}

bool World::order(NodeId id, runtime::OperatorOrder order, Answer answer) {
    if (!running(id)) return false;
    order.request = request_for(std::move(answer));
    return deliver(at(id), std::move(order));
}

bool World::open_accounts(NodeId node, std::vector<events::AccountLine> lines) {
    runtime::OpenAccounts open;
    open.lines = std::move(lines);
    return deliver(at(node), std::move(open));
}

bool World::set_account(NodeId node, const std::string& account, const events::AccountSettings& settings) {
    auto note = std::make_shared<events::OperatorNote>();
    note->actor = "ana";
    return deliver(at(node), runtime::SetAccount{0, account, settings, std::move(note)});
}

bool World::withdraw_scheduled(const std::string& idempotency_key, Answer answer) {
    const NodeId keeper = coordinator_for(idempotency_key, true);
    if (keeper.empty() || !running(keeper)) return false;
    auto note = std::make_shared<events::OperatorNote>();
    note->actor = "ana";
    note->reason = base::verbatim("cancelled at the customer's request");
    return deliver(at(keeper), runtime::WithdrawParked{request_for(std::move(answer)), idempotency_key, std::move(note)});
}

bool World::review(const std::string& idempotency_key, bool release, Answer answer) {
    const NodeId keeper = coordinator_for(idempotency_key, true);
    if (keeper.empty() || !running(keeper)) return false;
    auto note = std::make_shared<events::OperatorNote>();
    note->actor = "ben";
    note->facts.kind = events::NoteKind::action;
    note->facts.action_kind = release ? events::ActionKind::release_review : events::ActionKind::reject_review;
    return deliver(at(keeper), runtime::WithdrawParked{request_for(std::move(answer)), idempotency_key, std::move(note)});
}

void World::recover_accounts() {
    for (const NodeId node : m_participants)
        if (accounts(node)) deliver(at(node), runtime::RecoverAccounts{});
}

void World::set_midnight(std::int64_t at_ns) {
    for (const auto& [id, node] : m_nodes) node->clock.midnight_ns = at_ns;
}

void World::release_held(std::optional<std::uint64_t> rule) {
    for (events::Envelope& envelope : m_faults.release(rule)) {
        const NodeId to = envelope.message->to;
        deliver(at(to), runtime::Released{std::move(envelope)});
    }
}

void World::notice(NodeId node, const runtime::FaultNotice& notice) { deliver(at(node), runtime::FaultNotice(notice)); }

void World::snapshot(NodeId id) {
    Node& node = at(id);
    if (node.driver) node.driver->take_snapshot();
}

}  // namespace indoubt::simulation
