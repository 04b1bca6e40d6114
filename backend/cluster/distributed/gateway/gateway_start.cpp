// SPDX-License-Identifier: GPL-3.0-or-later
// Starts and stops a gateway, and changes its role.
#include "cluster/distributed/gateway/gateway.h"

#include <fstream>

#include "cluster/control/fault_control.h"
#include "cluster/distributed/host/clock_guard.h"
#include "cluster/history/open_orders.h"
#include "cluster/history/recent_history.h"

namespace indoubt::cluster {

static void connect_and_wait(const RemoteHosts& hosts, const std::function<bool()>& cancelled) {
    for (const auto& host : hosts) host->link().start();
    while (!std::ranges::all_of(hosts, &RemoteHost::was_tried) && !cancelled()) std::this_thread::sleep_for(std::chrono::milliseconds(5));
}

Gateway::~Gateway() { Gateway::stop(); }

base::Result<> Gateway::start() {
    m_roster.take_shape(m_setup.shape);
    m_facts.shape = m_roster.shape();
    m_facts.faults_allowed = allows_faults(m_options);
    if (const auto prepared = prepare_service(share_out(m_options.memory_mb, m_roster.shape().members.size())); !prepared)
        return prepared.error();
    if (const auto prepared = prepare_feed_key(m_setup.settings ? "" : m_setup.file.owner_token_hash); !prepared) return prepared.error();
    settings().expect(operators::time_zone_setting, m_options.time_zone, true);  // Both come from the cluster file.
    settings().expect(operators::environment_setting, m_options.environment, true);
    if (m_setup.settings) share_settings(*m_setup.settings);
    m_rejections.share_with(m_setup.share_rejection);
    // The mirrors are filled first, so that the view starts from their latest snapshots however long the gateway was away.
    if (auto opened = open_mirrors(); !opened) return opened;
    operators::Journal::Start journal{.hlc = m_clock.host_ns()};
    for (const auto& [node, mirror] : m_mirrors) journal.last_record_hlc = std::max(journal.last_record_hlc, mirror->recovered().last_hlc);
    const auto watermarks = fill_mirrors();
    if (!watermarks) return watermarks.error();
    if (auto opened = open_mirrors(); !opened) return opened;
    connect(*watermarks);
    replay_mirrors();
    m_hub.set_barrier([this] { return barrier(); });
    m_hub.start();
    m_journal.open(journal);
    m_journal.start();
    m_rejections.set_earlier_run_hlc(std::max<std::int64_t>(m_journal.last_run_hlc(), 1));
    start_routing();
    for (const auto& [node, mirror] : m_mirrors)
        if (m_admission) mirror->collect_indexed_keys();
    connect_and_wait(m_hosts, m_setup.cancelled);
    // This gateway has not seen the stop of its own host.
    m_start_until_ns = uptime_ns() + restart_time_max_ns;
    for (const auto& node : m_nodes)
        if (node->host().entry().name == m_setup.host) node->expect_restart(m_start_until_ns);
    m_task.start();
    m_contact_task.start();
    return update_role({});
}

base::Result<> Gateway::open_mirrors() {
    m_mirrors.clear();
    const std::size_t snapshot_records = share_out(m_options.memory_mb, m_roster.shape().members.size()).snapshot_records;
    for (const auto& member : m_roster.shape().members) {
        runtime::CoreConfig config;
        config.self = member.node;
        config.shape = m_setup.shape;
        const std::string path = m_directory.database(member.node);
        auto mirror = Mirror::open(path, config, snapshot_records);
        if (!mirror && mirror.error().code == base::ErrorCode::data_loss) {
            const auto folder = Mirror::set_aside(path, m_clock.now_ns());
            if (!folder) return folder.error();
            m_log(Remark::trouble,
                  "the mirror of node " + member.node.name() + " is damaged and will be copied again; its files are in " + *folder);
            mirror = Mirror::open(path, config, snapshot_records);
        }
        if (!mirror) return mirror.error();
        m_clock.start_after((*mirror)->recovered().last_hlc);
        m_mirrors.emplace(member.node, std::move(mirror).value());
    }
    return base::Ok{};
}

base::Result<std::map<std::string, std::int64_t>> Gateway::fill_mirrors() {
    for (const auto& [node, mirror] : m_mirrors) mirror->release_recovered();
    RemoteHosts copying;
    for (const auto& entry : m_setup.file.hosts)
        copying.push_back(std::make_unique<RemoteHost>(m_context, entry, m_mirrors, RemoteHost::Observers{}, 0));
    connect_and_wait(copying, m_setup.cancelled);
    if (auto failure = mirror_failure()) return *failure;
    std::map<std::string, std::int64_t> watermarks;
    for (const auto& host : copying) watermarks[host->entry().name] = host->watermark();
    return watermarks;
}

// If a host does not answer at the next start, this says since when. Without the file, the time of its last record is used.
void Gateway::save_contacts() {
    std::ofstream file(m_directory.path() / "contacts");
    for (const auto& host : m_hosts) file << host->entry().name << ' ' << host->watermark() << '\n';
}

void Gateway::connect(const std::map<std::string, std::int64_t>& watermarks) {
    std::map<std::string, std::int64_t> contacts;
    std::ifstream file(m_directory.path() / "contacts");
    for (std::string name; file >> name >> contacts[name];) contacts[name] = std::min(contacts[name], m_clock.host_ns());
    for (const auto& entry : m_setup.file.hosts) {
        RemoteHost::Observers observers{&m_hub, m_log};
        observers.screening = &screening();
        if (entry.name != m_setup.host) observers.rejections = &m_rejections;
        observers.mirrored = [this](const std::vector<ports::AppendPtr>& records) { m_comparison.hear(records); };
        observers.traced = [this, &entry](const base::Xid& xid) {
            for (const auto& other : m_hosts)
                if (m_primary_term != 0 && &other->entry() != &entry) other->link().call({}, runtime::KeepTrace{xid});
        };
        observers.returned = [this, index = m_hosts.size()] { learn_keys(m_hosts[index].get(), true); };
        m_hosts.push_back(std::make_unique<RemoteHost>(m_context, entry, m_mirrors, std::move(observers), watermarks.at(entry.name),
                                                       contacts[entry.name]));
    }
    for (const auto& member : m_roster.shape().members) {
        RemoteHost& host = *m_hosts[static_cast<std::size_t>(m_setup.file.host_of(member.node) - m_setup.file.hosts.data())];
        m_nodes.push_back(
            std::make_shared<RemoteNode>(member, !m_roster.shape().participates(member.node), host, m_mirrors.at(member.node)));
        m_roster.enrol(*m_nodes.back());
    }
    const auto first = m_nodes.front()->read(1, 1);
    const events::Record* original = first && !first->empty() ? first->front().record() : nullptr;
    for (const auto& node : m_nodes)
        if (original && original->shape && m_roster.shape().participates(node->id()) && !original->shape->participates(node->id()))
            node->mark_as_added();
}

// In one process, the replay is followed by the start of each node, which states the shape and the balances. Here the mirrors state them.
void Gateway::replay_mirrors() {
    HistoryReplay(m_roster, m_hub, m_clock, replayed_records_max(m_options)).tell_history();
    const bool partial = m_hub.delivered_from() != 0;
    operators::HubSource& source = m_hub.add_source();
    for (const auto& [node, mirror] : m_mirrors) {
        m_comparison.hear(node, mirror->recovered());
        mirror->release_recovered();
        const auto first = mirror->log().read(1, 1);
        if (!first || first->empty()) continue;
        const events::Event& last = mirror->last_recovered();
        auto state = partial ? balance_events(node, mirror->core().books().lines()) : std::vector<events::Event>();
        for (events::Event& balance : state) {  // directly after the last record, with numbers that no node uses
            balance.hlc = balance.at_ns = last.hlc;
            balance.incarnation = last.incarnation;
            balance.seq += 1ULL << 48;
            balance.lsn = 0;
        }
        auto shape = std::make_shared<events::Record>();
        shape->kind = events::RecordKind::shape;
        shape->shape = m_setup.shape;
        state.emplace_back(replayed(first->front())).payload = events::RecordPtr(std::move(shape));
        state.push_back(sync_after(last));
        source.push(std::move(state));
    }
}

base::Result<> Gateway::update_role(const Text& no_primary_cause) {
    const hosts::ClusterFile& file = m_setup.file;
    const Primacy primacy = m_setup.terms.current();
    const bool outdated = primacy.host == m_setup.host && settings_outdated();
    const bool elected = primacy.host == m_setup.host && !outdated;
    if (!elected || primacy.term != m_primary_term) {
        m_primary_term = 0;
        m_repairer.reset();
    }
    // The barrier carries the new term to the hosts, so the mirrors then hold every key that the previous primary has sent to them.
    if (elected && m_primary_term == 0 && sync_mirrors()) {
        learn_keys(nullptr, true);
        m_repairer = std::make_unique<LogRepairer>(m_roster, m_log);
        m_primary_term = primacy.term;
    }
    const hosts::HostEntry* other = elected || outdated ? nullptr : file.find(primacy.host);
    Text cause = no_primary_cause;
    if (outdated && cause.empty())
        cause =
            msg("%1 lacks the latest change of the users or other settings; start the gateway that has it, or give the change up with "
                "--take-over",
                m_setup.host);
    if (other && !m_hosts[static_cast<std::size_t>(other - file.hosts.data())]->reachable()) {
        cause = file.etcd_endpoints.empty()
                    ? msg("its host %1 is unreachable; restart it, or start another gateway with --take-over", other->name)
                    : msg("its host %1 is unreachable", other->name);
        other = nullptr;
    }
    // A call that is forwarded while its server shuts down would have an unknown outcome.
    if (other && m_hosts[static_cast<std::size_t>(other - file.hosts.data())]->status()->stopping) {
        cause = msg("its host %1 is stopping", other->name);
        other = nullptr;
    }
    return serve({file.host_tls(), file.owner_token_hash, m_primary_term != 0, other ? other->gateway_address() : "", file.gateway_name(),
                  primacy.term, cause});
}

void Gateway::stop() {
    if (std::exchange(m_stopped, true)) return;
    stop_serving();
    m_task.stop();
    m_contact_task.stop();
    stop_routing();
    m_repairer.reset();
    for (const auto& host : m_hosts) host->link().stop();
    m_rejections.stop();
    close_history();
}

}  // namespace indoubt::cluster
