// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/host_process.h"

#include <cstdlib>
#include <thread>

#include "accounts/factory/factory.h"
#include "base/time_zone.h"
#include "cluster/config/copies.h"
#include "cluster/distributed/gateway/gateway.h"
#include "cluster/distributed/host/clock_guard.h"
#include "cluster/distributed/host/failure_detector.h"
#include "cluster/distributed/host/follow_session.h"
#include "cluster/distributed/host/machine.h"
#include "cluster/distributed/host/rolling_change.h"
#include "net/etcd/coordination.h"
#include "net/etcd/decision_store.h"
#include "net/etcd/health.h"
#include "storage/disk/directory_files.h"
#include "storage/disk/stall.h"

namespace indoubt::cluster {
namespace {

using namespace std::chrono_literals;

// Without etcd, the first gateway of the file is the primary until another takes over.
Primacy first_primacy(const hosts::ClusterFile& file) {
    if (!file.etcd_endpoints.empty()) return {};
    return {1, std::ranges::find_if(file.hosts, &hosts::HostEntry::gateway)->name};
}

class RunningHost final : public HostProcess {
  public:
    RunningHost(HostOptions options, const std::string& name, DataDirectory directory)
        : m_options(std::move(options)), m_entry(*m_file.find(name)), m_directory(std::move(directory)) {}
    ~RunningHost() override;
    base::Result<> open();
    const hosts::HostEntry& entry() const override { return m_entry; }
    std::string metrics_address() const override { return m_metrics_address; }

  private:
    base::Result<> listen();
    HostStatus status() const;
    KnownWrites update_writes();
    bool is_steady() const;
    void follow_change();
    void check_clock();
    void supervise_nodes();
    void watch_cluster();
    void check_certificate();
    void check_etcd_members();
    void check_disk();
    base::Result<> supervise_gateway();
    base::Result<> start_gateway();
    etcd::State etcd_state() const { return m_etcd ? m_etcd.load()->state() : etcd::State{}; }

    HostOptions m_options;
    const hosts::ClusterFile& m_file = m_options.file;
    const ProgramLog m_log = m_options.local.log_line;
    const hosts::HostEntry& m_entry;
    DataDirectory m_directory;
    ClockGuard m_clock;
    Terms m_terms{m_directory.path(), first_primacy(m_file), m_log};
    WriteHistory m_writes{m_directory.path(), m_file.identity};
    std::vector<std::unique_ptr<PeerProbe>> m_peers;
    RollingChange m_change{m_file, m_entry, m_peers, m_options.restarted};
    const std::string m_machine = machine_name(), m_file_system = network_file_system_of(m_directory.path());
    std::atomic<bool> m_stopping = false, m_serves = !m_entry.gateway;
    std::atomic<std::int64_t> m_steady_since_ns = 0;  // uptime; 0: it is not steady
    // Either makes the gateway unfit as the primary. A host is isolated while it reaches no majority of the hosts.
    std::atomic<bool> m_isolated = false, m_settings_outdated = false;
    std::unique_ptr<etcd::Coordination> m_coordination;
    std::atomic<etcd::Coordination*> m_etcd = nullptr;  // the same, for the other threads
    std::unique_ptr<HostedNodes> m_nodes;
    std::unique_ptr<transport::HostServer> m_server;
    std::unique_ptr<Gateway> m_gateway;
    std::string m_metrics_address;
    std::atomic<std::int64_t> m_certificate_expires_ns = 0;
    std::string m_certificate_warning;  // as last logged
    bool m_clock_was_off = false, m_clock_was_trusted = false, m_failed = false;
    int m_stalled_checks = 0;
    std::map<std::string, FailureDetector> m_detectors;  // by the name of the host
    std::set<base::NodeId> m_suspected;
    mutable std::mutex m_members_mutex;
    Text m_etcd_members_problem;  // m_members_mutex

    base::PeriodicTask m_node_task{base::real_clock(), "host-nodes", 100ms, [this] { supervise_nodes(); }};
    base::PeriodicTask m_watch_task{base::real_clock(), "host-watch", 1s, [this] {
                                        watch_cluster();
                                        follow_change();
                                        check_certificate();
                                        m_writes.save();
                                    }};
    base::PeriodicTask m_disk_task{base::real_clock(), "host-disk", 1s, [this] { check_disk(); }};
    base::PeriodicTask m_etcd_task{base::real_clock(), "host-etcd", 5s, [this] { check_etcd_members(); }};
    // A host whose gateway has failed stops altogether. Otherwise its lease would keep another gateway from becoming the primary.
    base::PeriodicTask m_gateway_task{base::real_clock(), "host-gateway", 200ms, [this] {
                                          if (m_failed) return;
                                          const auto supervised = supervise_gateway();
                                          m_failed = !supervised;
                                          m_serves = m_gateway && !m_failed;
                                          if (m_failed) m_options.failed(supervised.error());
                                      }};
};

base::Result<> RunningHost::open() {
    if (const std::string copy = restored_notice(m_directory.path()); !copy.empty()) m_log(Remark::trouble, copy);
    m_writes.merge({.backup_ns = storage::restored_ns(m_directory.path())});
    m_options.local.wall_ns = [this] { return m_clock.now_ns(); };
    auto shape = std::make_shared<events::ClusterShape>(make_shape(m_options.local, m_file.participants, m_file.faults));
    shape->identity = m_file.identity;
    RemotePeers remote;
    if (commit::declared_of(m_file.protocol).uses_store) {
        remote.open_store = [this](base::NodeId node, auto deliver) {
            return etcd::open_decision_store(*m_etcd, node, std::move(deliver));
        };
        for (auto& member : shape->members)
            if (shape->manages(member.node)) member.title = shape->members.front().title;  // all are coordinators
    }
    m_nodes = std::make_unique<HostedNodes>(m_options.local, m_file, std::move(shape), std::move(remote));
    if (auto opened = m_nodes->open(m_entry, m_directory); !opened) return opened;
    check_certificate();
    if (auto listening = listen(); !listening) return listening;
    if (m_file.faults > 0 || !m_file.etcd_endpoints.empty()) m_disk_task.start();  // Otherwise no other host could take over.
    {
        std::vector<std::jthread> first_probes;
        for (const auto& host : m_file.hosts)
            if (&host != &m_entry)
                first_probes.emplace_back(&PeerProbe::start,
                                          m_peers.emplace_back(std::make_unique<PeerProbe>(m_file, host, m_terms, m_writes)).get());
    }
    check_clock();
    if (m_options.take_over) {
        if (const auto clock = m_clock.state(); !clock.trusted) return base::failed_precondition(clock.problem);
        m_terms.observe({m_terms.current().term + 1, m_entry.name});
    }
    m_node_task.wake();
    m_watch_task.start();
    if (!m_entry.gateway) return base::Ok{};
    if (auto started = supervise_gateway(); !started) return started;
    if (m_gateway) m_metrics_address = m_gateway->metrics_address();
    m_gateway_task.start();
    if (m_file.etcd_endpoints.size() > 1) m_etcd_task.start();
    return base::Ok{};
}

RunningHost::~RunningHost() {
    m_stopping = true;
    m_gateway_task.stop();
    m_watch_task.stop();
    m_etcd_task.stop();
    m_node_task.stop();
    if (m_clock.state().trusted) m_nodes->drain();  // Otherwise no gateway is connected.
    if (m_nodes) m_nodes->stop();
    if (m_server) m_writes.save();
    if (m_server) std::this_thread::sleep_for(100ms);  // lets the gateways see the nodes stop
}

base::Result<> RunningHost::listen() {
    transport::HostServer::Handlers handlers;
    handlers.follow = [this](const std::vector<std::string>& names, transport::HostStream& stream) -> base::Result<> {
        const auto has = [&](const std::string& name) { return std::ranges::count(names, name) > 0; };
        const auto caller =
            std::ranges::find_if(m_file.hosts, [&](const auto& host) { return host.gateway && has(m_file.host_name(host.name)); });
        if (caller == m_file.hosts.end() || !has(m_file.gateway_name()))
            return base::failed_precondition(msg("the caller's certificate does not belong to a gateway of this cluster"));
        if (const auto clock = m_clock.state(); !clock.trusted) return base::failed_precondition(clock.problem);
        return serve_gateway({caller->name, *m_nodes, m_terms, m_writes, [this] { return status(); }}, stream);
    };
    handlers.probe = [this] {
        ProbeReply reply{system_time_ns(),    m_terms.current(),     {},         update_writes(), m_file.generation(),
                         m_file.hosts.size(), m_change.is_joining(), is_steady()};
        for (const auto& node : m_nodes->members()) reply.nodes.push_back(node->facts());
        return encode_message(reply);
    };
    auto server = transport::HostServer::start(m_entry.service_address(), m_file.host_tls(), std::move(handlers));
    if (!server) return server.error();
    m_server = std::move(server).value();
    return base::Ok{};
}

HostStatus RunningHost::status() const {
    HostStatus status{.facts = {.certificate_expires_ns = m_certificate_expires_ns,
                                .problem = m_clock.state().problem,
                                .etcd_problem = etcd_state().problem,
                                .machine = m_machine,
                                .network_file_system = m_file_system,
                                .change = m_change.waits_for()},
                      .wall_ns = system_time_ns(),
                      .primacy = m_terms.current(),
                      .stopping = m_stopping,
                      .generation = m_file.generation()};
    if (status.facts.problem.empty()) status.facts.problem = storage::disk_stall();
    m_nodes->describe(status);
    const std::lock_guard lock(m_members_mutex);
    status.facts.etcd_members_problem = m_etcd_members_problem;
    return status;
}

KnownWrites RunningHost::update_writes() {
    KnownWrites own;
    for (const auto& node : m_nodes->members())
        if (const auto life = node->life()) own.logs.push_back({node->id().name(), life->incarnation(), life->log().stats().synced_lsn});
    if (m_etcd) {
        const etcd::Position last = m_etcd.load()->last_write();
        own.etcd.push_back({m_entry.name, last.epoch, static_cast<std::uint64_t>(last.revision)});
    }
    m_writes.merge(own);
    return m_writes.latest();
}

// The nodes need a moment to connect to those of the other hosts.
bool RunningHost::is_steady() const {
    constexpr std::int64_t connect_ns = 1'000'000'000;
    const std::int64_t since_ns = m_steady_since_ns;
    return !m_stopping && since_ns != 0 && uptime_ns() - since_ns > connect_ns;
}

void RunningHost::follow_change() {
    if (!m_etcd || !m_options.local.restart || !m_change.follow(*m_etcd, m_writes.latest(), is_steady())) return;
    m_log(Remark::progress, "restarting with the new cluster file");
    m_options.local.restart();
}

void RunningHost::check_clock() {
    m_change.check_joining();
    std::vector<std::int64_t> others;
    for (const auto& peer : m_peers)
        if (const auto answer = peer->answer()) others.push_back(answer->clock_ns);
    m_clock.compare(std::move(others), m_peers.empty() || (m_options.take_over && !m_clock.state().trusted));
    const auto clock = m_clock.state();
    if (std::exchange(m_clock_was_off, clock.off) != clock.off)
        m_log(Remark::trouble, clock.off ? clock.problem.english() : "the host's clock was corrected");
    // Only a host that can work takes a lease.
    if (!clock.trusted || m_change.is_joining() || m_coordination || m_file.etcd_endpoints.empty()) return;
    const auto known_writes = [this] {
        etcd::Positions known;
        for (const KnownWrite& write : m_writes.latest().etcd)
            known[write.writer] = {write.generation, static_cast<etcd::Revision>(write.position)};
        return known;
    };
    m_coordination = std::make_unique<etcd::Coordination>(
        etcd::Settings{m_file.etcd_endpoints, m_file.etcd_tls(), m_file.identity, m_directory.path(),
                       [this](const std::string& line) { m_log(Remark::trouble, line); }, known_writes},
        etcd::Member{m_entry.name, m_entry.service_address(), m_entry.gateway, [this] { return m_settings_outdated || m_isolated; }},
        [this](const etcd::State& state) {
            m_terms.observe({state.term, state.primary});
        });
    m_etcd = m_coordination.get();
}

void RunningHost::supervise_nodes() {
    check_clock();
    const Text problem = m_clock.state().problem;
    m_nodes->follow_clock(problem);
    if (!problem.empty() || !m_serves || !m_nodes->are_steady(m_writes.latest()))
        m_steady_since_ns = 0;
    else if (m_steady_since_ns == 0)
        m_steady_since_ns = uptime_ns();
    if (!problem.empty() || m_change.is_joining()) return;
    StartGate::Hosts answering{1};
    if (m_entry.gateway) answering.gateways.insert(m_entry.name);
    for (const auto& peer : m_peers) {
        if (const auto answer = peer->answer(); !answer || answer->joining || !m_clock.agrees_with(answer->clock_ns)) continue;
        ++answering.count;
        if (peer->host().gateway) answering.gateways.insert(peer->host().name);
    }
    m_nodes->start_due(answering, update_writes(), m_change.all_have_same_file());
}

// Reports the coordinators that seem to be dead. A wrong report can abort payments, but no protocol's safety depends on it.
void RunningHost::watch_cluster() {
    const etcd::State etcd = etcd_state();
    const Primacy primacy = m_terms.current();
    // An election and --take-over can give one term to different hosts. Another election resolves that.
    const bool contested = etcd.available && primacy.term == etcd.term && !etcd.primary.empty() && primacy.host > etcd.primary;
    if (m_etcd && (contested || primacy.term > etcd.term)) m_etcd.load()->observe_term(primacy.term + (contested ? 1 : 0));
    const auto answering = std::ranges::count_if(m_peers, [](const auto& peer) { return peer->answer().has_value(); }) + 1;
    const KnownWrites known = m_writes.latest();
    const auto is_missing = [&](const auto& peer) {  // A host that has never used etcd has not joined yet.
        return !peer->answer() && (known.etcd.size() < 2 || std::ranges::count(known.etcd, peer->host().name, &KnownWrite::writer) > 0);
    };
    m_isolated = answering <= std::ranges::count_if(m_peers, is_missing);
    const Members& members = m_nodes->members();
    const bool uses_store = members.all_coordinate();
    std::set<base::NodeId> dead;
    std::map<base::NodeId, base::Incarnation> links;
    for (const auto& node : members) {
        if (const auto life = node->life()) {
            for (const auto& [peer, incarnation] : life->links()) links[peer] = std::max(links[peer], incarnation);
        } else {
            dead.insert(node->id());
        }
    }
    for (const auto& peer : m_peers) {
        using enum FailureDetector::Lease;
        const hosts::HostEntry& host = peer->host();
        const auto lease = !uses_store ? unused : !etcd.available ? unknown : etcd.hosts.contains(host.name) ? held : missing;
        dead.insert_range(m_detectors[host.name].observe(host.nodes, {uptime_ns(), peer->answer(), lease, links}));
    }
    for (const base::NodeId node : dead)
        if (members.shape().manages(node) && (uses_store || !m_suspected.contains(node))) m_nodes->suspect(node);
    m_suspected = std::move(dead);
}

void RunningHost::check_certificate() {
    const std::int64_t now = m_clock.now_ns();
    const auto own = hosts::check_own_certificate(m_file, now);
    std::string warning = own ? "" : own.error().message.english();
    if (own) m_certificate_expires_ns = own->expires_ns;
    if (own && own->expires_ns - now < hosts::certificate_warning_ns)
        warning = "this host's certificate expires within " + std::to_string((own->expires_ns - now) / hosts::day_ns + 1) +
                  " day(s); replace it with `indoubtctl cluster renew`";
    if (std::exchange(m_certificate_warning, warning) != warning && !warning.empty()) m_log(Remark::trouble, warning);
}

// A host whose disk hangs still answers, so it would stay the leader or the primary. An orderly stop would wait for the disk too. The
// checks are counted instead of the seconds, because the whole process may have been suspended during a write.
void RunningHost::check_disk() {
    constexpr int stalled_checks_max = 15;
    const Text stall = storage::disk_stall();
    m_stalled_checks = stall.empty() ? 0 : m_stalled_checks + 1;
    if (m_stalled_checks < stalled_checks_max) return;
    std::thread([] {  // The program's log may be on the same disk.
        std::this_thread::sleep_for(1s);
        std::_Exit(EXIT_FAILURE);
    })
        .detach();
    m_log(Remark::trouble, stall.english() + "; this host exits, so that the others take over");
    std::_Exit(EXIT_FAILURE);
}

// The client uses any member that works, so it would not notice that the others have failed.
void RunningHost::check_etcd_members() {
    std::vector<Text> problems;
    for (const std::string& endpoint : m_file.etcd_endpoints) {
        if (m_etcd_task.stopping()) return;
        if (const auto member = etcd::check_member(endpoint, m_file.etcd_tls()); !member)
            problems.push_back(msg("%1: %2", endpoint, member.error().message));
    }
    const std::lock_guard lock(m_members_mutex);
    m_etcd_members_problem = base::join(problems);
}

base::Result<> RunningHost::supervise_gateway() {
    const auto clock = m_clock.state();
    if ((clock.off && !clock.trusted) || m_change.is_joining()) {
        m_gateway.reset();  // It has started alone, and has the wrong time or is unknown to the others.
        return base::Ok{};
    }
    // A gateway's hybrid clock keeps a wrong time that was corrected before any other host answered.
    if (!std::exchange(m_clock_was_trusted, clock.trusted) && m_gateway && clock.trusted &&
        m_gateway->now_ns() - m_clock.now_ns() > hosts::clock_offset_max_ns)
        m_gateway.reset();
    if (!m_gateway) return start_gateway();
    if (auto failure = m_gateway->mirror_failure()) return *failure;
    m_settings_outdated = m_gateway->settings_outdated();
    return m_gateway->update_role(clock.trusted ? etcd_state().problem : clock.problem);
}

base::Result<> RunningHost::start_gateway() {
    ClusterOptions options = m_options.local;
    options.data_directory = m_directory.path() / "gateway";
    options.listen = m_entry.gateway_address();
    auto directory = DataDirectory::lock(options.data_directory);
    if (!directory) return directory.error();
    if (auto stored = directory->store(m_file); !stored) return stored;  // for backups
    Gateway::Setup setup{m_file,  m_entry.name, m_nodes->members().shared_shape(),
                         m_terms, {},           [this] { return m_gateway_task.stopping() || m_options.interrupted(); }};
    setup.share_rejection = [this](Rejection rejection) { m_nodes->feed().share(std::move(rejection)); };
    if (!m_file.etcd_endpoints.empty()) {
        const auto not_yet = [this] { return base::unavailable(m_clock.state().problem); };
        setup.publish = [this, not_yet](const std::string& text, const auto& audit) {
            return m_etcd ? m_change.publish(*m_etcd, text, audit) : not_yet();
        };
        setup.settings = operators::SettingsStore{
            .put = [this, not_yet](const std::string& name,
                                   const std::string& bytes) { return m_etcd ? m_etcd.load()->put_setting(name, bytes) : not_yet(); },
            .get = [this, not_yet] { return m_etcd ? m_etcd.load()->settings(operators::SettingsStore::version_file) : not_yet(); },
            .exchange_version =
                [this](std::uint64_t own) {
                    m_writes.merge({.settings = own});
                    return m_writes.latest().settings;
                },
            .accepts_outdated = m_options.take_over};
    }
    m_gateway = std::make_unique<Gateway>(std::move(options), std::move(directory).value(), std::move(setup));
    return m_gateway->start();
}

}  // namespace

base::Result<std::unique_ptr<HostProcess>> HostProcess::start(HostOptions options) {
    const hosts::ClusterFile& file = options.file;
    const auto own = hosts::check_own_certificate(file, system_time_ns());
    if (!own) return own.error();
    const hosts::HostEntry& entry = *file.find(own->name);
    ClusterOptions& local = options.local;
    configure(local, file);
    if (auto valid = validate(local); !valid) return valid.error();
    if (auto usable = factory::check_cluster(file.accounts, file.participants, file.protocol); !usable) return usable.error();
    if (!entry.gateway && (options.take_over || !local.metrics.empty()))
        return base::invalid_argument(msg("--take-over and --metrics need a gateway, and host %1 has none", entry.name));
    for (const base::NodeId node : local.accept_loss)
        if (file.host_of(node) != &entry)
            return base::invalid_argument(msg("accept-loss: node %1 is not on host %2", node.name(), entry.name));
    if (auto data = check_no_backup(local.data_directory); !data) return data.error();
    auto directory = DataDirectory::lock(local.data_directory);
    if (!directory) return directory.error();
    if (auto marked = mark_as_host(directory->path()); !marked) return marked.error();
    if (auto zone = base::set_business_zone(file.time_zone); !zone) return zone.error();
    auto host = std::make_unique<RunningHost>(std::move(options), own->name, std::move(directory).value());
    if (auto opened = host->open(); !opened) return opened.error();
    return std::unique_ptr<HostProcess>(std::move(host));
}

}  // namespace indoubt::cluster
