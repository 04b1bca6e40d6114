// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/simulated/simulated_cluster.h"

#include <optional>
#include <utility>
#include <variant>

#include "base/check.h"
#include "cluster/node/published_safeguards.h"
#include "cluster/node/requests.h"
#include "verify/simulation/clock.h"
#include "verify/simulation/disk.h"

namespace indoubt::tests {
namespace {

using base::NodeId;
using simulation::ms;

constexpr std::int64_t answer_most_ns = 60'000 * ms;  // of virtual time
constexpr std::int64_t index_most_ms = 120'000;       // of real time; only ends a run that hangs

std::shared_ptr<const events::ClusterShape> three_banks() {
    auto shape = std::make_shared<events::ClusterShape>();
    shape->name = "Simulation";
    shape->coordinator = NodeId::of("T");
    shape->members.push_back({shape->coordinator, "Coordinator", ""});
    for (const std::string name : {"A", "B", "C"}) shape->members.push_back({NodeId::of(name), "Bank " + name, "BNK" + name + "DEH0XXX"});
    return shape;
}

}  // namespace

// Unlike simulation::NodeClock, it can start on any date. Days are those of UTC.
class SimulatedCluster::Clock final : public ports::Clock {
  public:
    Clock(const simulation::Scheduler& scheduler, std::int64_t start_ns) : m_scheduler(scheduler), m_start_ns(start_ns) {}
    std::int64_t now_ns() const override { return m_start_ns + cluster_ns(); }
    std::int64_t host_ns() const override { return now_ns(); }
    std::int64_t cluster_ns() const override { return m_scheduler.now_ns(); }
    events::Day today() const override { return static_cast<events::Day>(now_ns() / day_ns); }
    std::int64_t today_until_ns() const override { return (today() + 1) * day_ns - m_start_ns; }

  private:
    static constexpr std::int64_t day_ns = simulation::NodeClock::day_ns;
    const simulation::Scheduler& m_scheduler;
    const std::int64_t m_start_ns;
};

struct SimulatedCluster::Node final : ports::Observer {
    Node(SimulatedCluster& owner, events::ClusterShape::Member node, const std::filesystem::path& directory)
        : cluster(owner),
          member(std::move(node)),
          disk(owner.m_scheduler, owner.m_prng, [this](std::uint64_t lsn, std::int64_t duration_ns, std::uint64_t records) {
              cluster.deliver(*this, runtime::Synced{lsn, duration_ns, records});
          }) {
        disk.keeps_all = true;
        disk.on_answer = [this](const ports::PaidAnswer& answer) { cluster.deliver(*this, answer); };
        disk.on_kept = [this](const ports::PaidList& list) { cluster.deliver(*this, runtime::Kept{list}); };

        storage::LogOptions options;
        options.node = member.node.name();
        options.synchronous_full = false;
        storage::LogCallbacks callbacks;
        callbacks.synced = [this](const storage::SyncDone& done) {
            copied_lsn = done.lsn;
            copied_lsn.notify_all();
        };
        callbacks.failed = [](const base::Error&) { INDOUBT_CHECK(false, "the copy of a simulated log cannot be written"); };
        copy = storage::SqliteLog::open(directory / (options.node + ".db"), options, callbacks).value().log;
    }

    void publish(events::Event&& event) override {
        if (event.kind == events::EventKind::submit) submitted = event.xid;
        if (event.kind == events::EventKind::crash) last_crash = event;
        cluster.m_events.push_back(std::move(event));
    }

    SimulatedCluster& cluster;
    const events::ClusterShape::Member member;
    simulation::Disk disk;
    std::unique_ptr<runtime::Driver> driver;  // null while the node is down
    cluster::Requests requests;
    cluster::PublishedSafeguards safeguards;
    base::Incarnation incarnation = 0;
    std::int64_t last_hlc = 0;            // of the previous incarnation
    std::optional<std::int64_t> wake_ns;  // the earliest planned wake-up
    std::optional<base::Xid> submitted;   // the payment that the current input has begun
    std::optional<events::Event> last_crash;
    std::size_t appended = 0;  // the number of records given to `copy`
    std::atomic<std::uint64_t> copied_lsn = 0;
    std::unique_ptr<storage::SqliteLog> copy;
};

SimulatedCluster::SimulatedCluster(const std::filesystem::path& directory, std::uint64_t seed, std::int64_t start_ns)
    : m_shape(three_banks()),
      m_prng(seed),
      m_network(m_scheduler, m_prng, [this](NodeId to, events::Envelope&& envelope) { deliver(*m_nodes.at(to), std::move(envelope)); }),
      m_clock(std::make_unique<Clock>(m_scheduler, start_ns)),
      m_published_ns(start_ns) {
    for (const auto& member : m_shape->members) m_nodes.emplace(member.node, std::make_unique<Node>(*this, member, directory));
}

SimulatedCluster::~SimulatedCluster() = default;

std::shared_ptr<const events::Safeguards> SimulatedCluster::safeguards(NodeId id) const { return m_nodes.at(id)->safeguards.get().table; }

operators::NodeFacts SimulatedCluster::facts(NodeId id) const {
    const std::lock_guard lock(m_mutex);
    const Node& node = *m_nodes.at(id);
    operators::NodeFacts facts;
    facts.node = id;
    facts.title = node.member.title;
    facts.bic = node.member.bic;
    facts.state = node.driver ? "up" : "down";
    facts.coordinator = id == m_shape->coordinator;
    facts.incarnation = node.incarnation;
    return facts;
}

void SimulatedCluster::start(operators::HubSource& hub, const std::set<NodeId>& down) {
    const std::lock_guard lock(m_mutex);
    m_hub = &hub;
    for (const auto& [id, node] : m_nodes)
        for (const auto& record : node->disk.all()) m_events.emplace_back(*record).durable = false;  // No sync will follow.
    // A gateway reports the same of a host that is down: how far its log is on disk, and that it crashed.
    for (const NodeId id : down) {
        const Node& node = *m_nodes.at(id);
        events::Event& sync = m_events.emplace_back(*node.disk.all().back());
        sync.kind = events::EventKind::sync;
        sync.payload = {};
        sync.xid = {};
        sync.seq = UINT64_MAX;
        if (node.last_crash) m_events.push_back(*node.last_crash);
    }
    for (const auto& [id, node] : m_nodes)
        if (!down.contains(id)) start_node(*node);
    run_for(10 * ms);
}

void SimulatedCluster::kill() {
    const std::lock_guard lock(m_mutex);
    m_hub = nullptr;
    for (const auto& [id, node] : m_nodes) crash_node(*node);
    run_for(10 * ms);
}

void SimulatedCluster::restart(NodeId id) {
    const std::lock_guard lock(m_mutex);
    crash_node(*m_nodes.at(id));
    run_for(10 * ms);
    start_node(*m_nodes.at(id));
    run_for(10 * ms);
}

void SimulatedCluster::plan_crash(std::size_t steps, std::set<NodeId> nodes) {
    const std::lock_guard lock(m_mutex);
    m_steps_to_crash = steps;
    m_to_crash = std::move(nodes);
}

bool SimulatedCluster::crash_is_planned() const {
    const std::lock_guard lock(m_mutex);
    return !m_to_crash.empty();
}

void SimulatedCluster::advance(std::int64_t duration_ns) {
    const std::lock_guard lock(m_mutex);
    run_for(duration_ns);
}

base::Result<> SimulatedCluster::submit(runtime::Submit submit, operators::ProgressCallback progress) {
    using Stage = operators::Progress::Stage;
    const std::lock_guard lock(m_mutex);
    const auto node = reach(m_shape->coordinator);
    if (!node) return node.error();
    bool answered = false;
    const std::uint64_t number =
        (*node)->requests.add(operators::ProgressCallback([&answered, progress = std::move(progress)](const operators::Progress& step) {
            answered = step.stage == Stage::applied || step.stage == Stage::failed;
            progress(step);
        }));
    send(**node, std::move(submit), number, answered);
    return base::Ok{};
}

base::Result<> SimulatedCluster::request(NodeId id, runtime::DriverInput input, operators::AnswerCallback answer) {
    const std::lock_guard lock(m_mutex);
    const auto node = reach(id);
    if (!node) return node.error();
    bool answered = false;
    const std::uint64_t number =
        (*node)->requests.add(operators::AnswerCallback([&answered, answer = std::move(answer)](const runtime::OutAnswer& out) {
            answered = true;
            answer(out);
        }));
    send(**node, std::move(input), number, answered);
    return base::Ok{};
}

void SimulatedCluster::notify(NodeId id, runtime::DriverInput input) {
    const std::lock_guard lock(m_mutex);
    deliver(*m_nodes.at(id), std::move(input));
    run_for(ms);
}

base::Result<const storage::SqliteLog*> SimulatedCluster::log(NodeId id) const {
    std::unique_lock lock(m_mutex);
    const auto reached = reach(id);
    if (!reached) return reached.error();
    const Node& node = **reached;
    const std::uint64_t durable_lsn = node.disk.all().empty() ? 0 : node.disk.all().back()->lsn;
    lock.unlock();
    for (std::uint64_t lsn = node.copied_lsn; lsn < durable_lsn; lsn = node.copied_lsn) node.copied_lsn.wait(lsn);
    const bool indexed = node.copy->catch_up(index_most_ms);
    INDOUBT_CHECK(indexed, "the copy of a simulated log was not indexed");
    return node.copy.get();
}

operators::Host::Records SimulatedCluster::stored_records(NodeId id, std::uint64_t from_lsn, std::size_t most) const {
    const std::lock_guard lock(m_mutex);
    const auto& all = m_nodes.at(id)->disk.all();
    operators::Host::Records records{{}, all.empty() ? 0 : all.back()->lsn};
    auto record = std::ranges::lower_bound(all, from_lsn, {}, [](const auto& one) { return one->lsn; });
    for (; record != all.end() && records.events.size() < most; ++record) records.events.push_back(**record);
    return records;
}

void SimulatedCluster::send(Node& node, runtime::DriverInput input, std::uint64_t request, const bool& answered) {
    std::visit(
        [request](auto& one) {
            if constexpr (requires { one.request = request; }) one.request = request;
        },
        input);
    deliver(node, std::move(input));
    for (const std::int64_t until_ns = m_scheduler.now_ns() + answer_most_ns; !answered; run_for(ms))
        INDOUBT_CHECK(m_scheduler.now_ns() < until_ns, "a simulated node did not answer");
}

base::Result<SimulatedCluster::Node*> SimulatedCluster::reach(NodeId id) const {
    const auto found = m_nodes.find(id);
    if (found == m_nodes.end()) return base::not_found("there is no node " + id.name());
    if (!found->second->driver) return base::unavailable("node " + id.name() + " is down; start it first");
    return found->second.get();
}

void SimulatedCluster::start_node(Node& node) {
    const NodeId id = node.member.node;
    runtime::CoreConfig config;
    config.self = id;
    config.shape = m_shape;
    config.least_incarnation = node.incarnation + 1;
    const auto on_answer = [this, &node](const runtime::OutAnswer& answer) {
        m_answers.emplace_back([&node, answer] { node.requests.answer(answer); });
    };
    const runtime::Ports ports{node.disk, m_endpoint, *m_clock, node, m_faults, on_answer, [](const std::string&) {}};
    node.driver = runtime::Driver::start(std::move(config), node.disk.recover(), ports, node.last_hlc).value();
    node.incarnation = node.driver->core().incarnation();
    after_step(node);
    for (const auto& [other_id, other] : m_nodes) {
        if (other_id == id || !other->driver) continue;
        for (const auto& [from, to] : {std::pair(&node, other.get()), std::pair(other.get(), &node)}) {
            deliver(*to, runtime::PeerUp{from->member.node, from->incarnation});
            if (m_shape->manages(from->member.node)) deliver(*to, runtime::AskNow{from->member.node});
        }
    }
}

void SimulatedCluster::crash_node(Node& node) {
    if (!node.driver) return;
    if (!node.driver->crashed()) node.driver->crash_now("stopped by the test");
    node.last_hlc = node.driver->last_hlc();
    node.driver.reset();
    node.wake_ns.reset();
    node.disk.crash();
    m_answers.emplace_back([&node] { node.requests.fail_all("node " + node.member.node.name() + " went down before it answered"); });
    m_scheduler.after(ms, [this, id = node.member.node] {
        for (const auto& [other_id, other] : m_nodes) deliver(*other, runtime::PeerDown{id});
    });
}

void SimulatedCluster::deliver(Node& node, runtime::DriverInput input) {
    if (!node.driver) return;
    std::uint64_t request = 0;  // of the payment that this input may begin
    if (const auto* submit = std::get_if<runtime::Submit>(&input)) request = submit->request;
    if (const auto* answer = std::get_if<ports::PaidAnswer>(&input)) request = node.driver->request_of(*answer);
    node.submitted.reset();
    node.driver->handle(std::move(input));
    if (node.submitted) m_answers.emplace_back([&node, request, xid = *node.submitted] { node.requests.accepted(request, xid); });
    after_step(node);
}

void SimulatedCluster::after_step(Node& node) {
    if (node.driver->crashed()) return crash_node(node);
    node.safeguards.publish(node.driver->core(), node.driver->core().next_lsn() - 1);
    const auto due_ns = node.driver->next_timer_ns();
    if (!due_ns || (node.wake_ns && *node.wake_ns <= *due_ns)) return;
    node.wake_ns = due_ns;
    m_scheduler.at(*due_ns, [this, &node, due_ns] {
        if (node.wake_ns != due_ns) return;
        node.wake_ns.reset();
        node.driver->fire_timers();
        after_step(node);
    });
}

void SimulatedCluster::crash_if_due() {
    if (m_to_crash.empty() || m_steps_to_crash-- > 0) return;
    for (const NodeId id : std::exchange(m_to_crash, {})) crash_node(*m_nodes.at(id));
}

void SimulatedCluster::run_for(std::int64_t duration_ns) {
    // The hub folds only events that are older than its clock, so a run ends with a millisecond without events.
    for (std::int64_t step_ns = duration_ns;; step_ns = ms) {
        const std::size_t before = m_events.size();
        const std::int64_t until_ns = m_scheduler.now_ns() + step_ns;
        do crash_if_due();
        while (m_scheduler.step(until_ns));
        if (m_events.size() == before) break;
    }
    for (const auto& [id, node] : m_nodes)
        for (const auto& records = node->disk.all(); node->appended < records.size(); ++node->appended)
            node->copy->append(records[node->appended], true);
    auto published = std::exchange(m_events, {});
    if (m_hub) m_hub->push(std::move(published));
    m_published_ns = m_clock->now_ns();
    for (const auto& answer : std::exchange(m_answers, {})) answer();
}

}  // namespace indoubt::tests
