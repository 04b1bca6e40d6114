// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/cluster.h"

#include <malloc.h>

#include <algorithm>
#include <future>

#include "base/text.h"
#include "cluster/config/copies.h"
#include "cluster/impl.h"
#include "cluster/config/memory.h"
#include "service/grpc/service.h"
#include "net/security/address.h"
#include "net/security/files.h"
#include "net/security/token.h"
#include "net/transport/channel.h"

extern "C" __attribute__((weak)) void MallocExtension_ReleaseFreeMemory();  // of the programs' allocator; sanitizers have none

namespace indoubt::cluster {
namespace {
using namespace std::chrono_literals;
constexpr auto accounts_most = 120s;
}  // namespace

// Batches come and go by the megabyte: memory that is given back to the kernel at once is cleared page by page when it returns.
static void keep_memory() {
    ::mallopt(M_MMAP_THRESHOLD, 64 << 20);
    ::mallopt(M_TRIM_THRESHOLD, 512 << 20);
    ::mallopt(M_TOP_PAD, 4 << 20);
}

// A start reads hundreds of thousands of records, and the allocator keeps what they took.
static void give_memory_back() {
    if (MallocExtension_ReleaseFreeMemory) MallocExtension_ReleaseFreeMemory();
}

base::Result<std::unique_ptr<Cluster>> Cluster::start(ClusterOptions options) {
    keep_memory();
    if (auto valid = validate(options); !valid) return valid.error();
    if (auto data = check_no_backup(options.data_directory); !data) return data.error();
    auto directory = DataDirectory::lock(options.data_directory);
    if (!directory) return directory.error();
    auto impl = std::make_unique<Impl>(std::move(options), std::move(directory).value());
    if (auto started = impl->start(); !started) {
        impl->stop();
        return started.error();
    }
    return std::unique_ptr<Cluster>(new Cluster(std::move(impl)));
}

Cluster::Cluster(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}
Cluster::~Cluster() { stop(); }
const std::string& Cluster::address() const { return m_impl->facts().address; }
std::string Cluster::metrics_address() const { return m_impl->metrics_address(); }
const std::filesystem::path& Cluster::token_file() const { return m_impl->token_file(); }
const events::ClusterShape& Cluster::shape() const { return m_impl->facts().shape; }
void Cluster::stop() { m_impl->stop(); }

Cluster::Impl::Impl(ClusterOptions options, DataDirectory directory)
    : m_options(std::move(options)),
      m_log(m_options.log_line),
      m_directory(std::move(directory)),
      m_clock(m_options.wall_ns),
      m_hub([this] { return m_clock.host_ns(); }) {}

Cluster::Impl::~Impl() { stop(); }

base::Result<> Cluster::Impl::start() {
    if (auto done = prepare(); !done) return done;
    if (const std::string copy = restored_notice(m_directory.path()); !copy.empty()) m_log(Remark::trouble, copy);
    operators::Journal::Start start{.hlc = m_clock.host_ns()};
    if (auto done = m_node_control.open(); !done) return done;
    m_facts.shape = m_members.shape();  // now with its identity
    m_history_replay.tell_history();
    m_hub.start();
    for (const auto& node : m_members)
        if (const auto life = node->life()) start.last_record_hlc = std::max(start.last_record_hlc, life->recovered().last_hlc);
    m_journal.open(start);
    m_journal.start();
    m_node_control.run();
    for (const auto node : m_options.accept_loss) m_audit.write(msg("start node %1 although records are lost", node.name()), m_options.accept_note, node);
    if (!m_options.databases)
        if (auto done = open_first_accounts(); !done) return done;
    if (m_options.databases) m_databases = std::make_unique<DatabaseNodes>(m_options, m_members, m_hub, m_node_control);
    if (m_members.shape().managers().size() > 1)
        m_admission = std::make_unique<KeyAdmission>(m_members, m_clock, [this](Submission admitted) { return begin_or_count(std::move(admitted)); });
    if (auto done = serve(); !done) return done;
    m_repairer = std::make_unique<LogRepairer>(m_members, m_lost_records, m_log);
    m_journal.flush();
    m_directory.remove_obsolete_files(m_facts.shape);
    m_directory.remember(m_started);  // what was refused is no preference
    m_tidied = std::async(std::launch::async, give_memory_back);  // nobody waits for it
    return base::Ok{};
}

base::Result<> Cluster::Impl::prepare() {
    auto plan = plan_of(m_options, m_directory);
    if (!plan) return plan.error();
    m_members.take_shape(std::make_shared<const events::ClusterShape>(std::move(plan->shape)));
    m_started = std::move(plan->started);
    auto token = security::make_token();
    if (!token) return token.error();
    m_token = std::move(token).value();
    m_token_file = m_directory.token_file();
    if (auto written = security::write_token_file(m_token_file, m_token); !written) return written.error();

    auto sockets = m_directory.socket_directory();
    if (!sockets) return sockets.error();
    m_facts.shape = m_members.shape();
    m_facts.address = m_options.listen == "unix" ? security::socket_address(*sockets / "operator.sock") : m_options.listen;
    m_facts.data_directory = m_directory.path().string();
    m_facts.trace = word(m_options.trace);
    m_facts.faults_allowed = !m_options.databases && (m_options.environment == "sandbox" || m_options.environment == "drill");
    m_facts.prepare_timeout_ms = m_options.prepare_timeout_ms;
    const MemoryShares shares = share_out(m_options.memory_mb, m_members.shape().members.size());
    m_hub.limit(hub_limits(m_options, shares));
    m_memory.emplace(m_hub, hub_limits(m_options, shares), m_options.memory_mb);
    for (const auto& member : m_members.shape().members) add_node(member, *sockets, shares.trace_events);
    m_desk = std::make_unique<LeaderDesk>(m_members.managers(), m_options.prepare_timeout_ms);
    return base::Ok{};
}

void Cluster::Impl::add_node(const events::ClusterShape::Member& member, const std::filesystem::path& sockets, std::size_t trace_events) {
    const base::NodeId id = member.node;
    LifeSettings settings{{}, m_directory.database(id), security::socket_address(sockets / (id.name() + ".sock")), m_token, nullptr, m_clock, m_faults, {}, {}, {}};
    settings.core.self = id;
    settings.core.shape = m_members.shared_shape();
    settings.core.prepare_timeout_ms = m_options.prepare_timeout_ms;
    settings.core.lock_timeout_ms = m_options.lock_timeout_ms;
    settings.core.inquiry_first_ms = m_options.inquiry_first_ms;
    settings.core.retry_first_ms = m_options.retry_first_ms;
    settings.snapshot_records = share_out(m_options.memory_mb, m_members.shape().members.size()).snapshot_records;
    if (m_options.disk) settings.disk = m_options.disk(id);
    settings.ended = [this, id](base::Incarnation incarnation, const Text& why, bool broken) { m_node_control.ended(id, incarnation, why, broken); };
    settings.linked = [this, id](base::NodeId peer) { m_links.linked(id, peer); };
    settings.log_line = [this](const std::string& line) { m_log(Remark::trouble, line); };
    Sampler sampler(m_hub.add_source(), m_options.trace, [this](const base::Xid& xid) { m_node_control.announce(xid); }, trace_events);
    m_members.add(std::make_unique<Node>(member, std::move(settings), std::move(sampler)));
}

base::Result<> Cluster::Impl::open_first_accounts() {
    std::vector<std::future<runtime::OutAnswer>> waiting;
    // Of a node that could not write them, what its disk said, not that it is down.
    const auto failed = [&](base::Error error) {
        for (const auto& node : m_members)
            if (auto why = node->broken()) return *why;
        return error;
    };
    for (auto& node : m_members) {
        if (!m_members.shape().participates(node->id()) || !node->is_new()) continue;
        const auto reached = node->reach();  // it may have failed already, with its very first record
        if (!reached && !m_node_control.is_young()) continue;
        if (!reached) return failed(reached.error());
        auto lines = first_accounts(m_options, node->id());
        if (lines.empty()) continue;
        auto sent = (*reached)->ask(runtime::OpenAccounts{0, std::move(lines)});
        if (!sent) return failed(sent.error());
        waiting.push_back(std::move(*sent));
    }
    for (auto& future : waiting) {
        if (future.wait_for(accounts_most) != std::future_status::ready) return base::unavailable(msg("timed out opening the initial accounts"));
        if (const auto answer = future.get(); answer.code != base::ErrorCode::ok) return failed({answer.code, msg("cannot open the initial accounts: %1", answer.text)});
    }
    return base::Ok{};
}

base::Result<> Cluster::Impl::serve() {
    int port = 0;
    grpc::ServerBuilder builder;
    m_hub.catch_up();  // whoever pays is told of accounts by the view
    if (auto listening = transport::listen_on(builder, m_facts.address, &port); !listening) return listening.error();
    auto server = operators::OperatorServer::start(*this, builder, m_facts.address, m_token);
    if (!server) return server.error();
    m_server = std::move(server).value();
    m_facts.address = transport::bound_address(m_facts.address, port);
    if (const Text why = m_server->rules_unreadable(); !why.empty()) m_log(Remark::trouble, why.english());
    if (!m_options.metrics.empty()) {
        auto metrics = m_server->serve_metrics(m_options.metrics);
        if (!metrics) return metrics.error();
        m_metrics_address = std::move(metrics).value();
    }
    if (!m_options.announce) return base::Ok{};
    security::RunningCluster entry;
    entry.name = m_members.shape().name;
    entry.environment = m_members.shape().environment;
    entry.address = m_facts.address;
    entry.token_file = m_token_file.string();
    entry.data_directory = m_facts.data_directory;
    entry.started_ns = m_clock.now_ns();
    auto registered = security::Registration::enter(std::move(entry));
    if (registered) m_registration.emplace(std::move(registered).value());
    else m_log(Remark::trouble, "cannot register the cluster, so clients must use --connect: " + registered.error().message.english());  // it runs all the same
    return base::Ok{};
}

void Cluster::Impl::stop() {
    if (m_stopped) return;
    m_stopped = true;
    m_registration.reset();
    if (m_server) m_server->stop();
    m_databases.reset();
    if (m_admission) m_admission->stop();
    if (m_desk) m_desk->stop();
    if (m_repairer) m_repairer->stop();
    m_node_control.stop();
    m_rejections.stop();
    m_memory.reset();
    m_hub.stop();
    m_journal.close();
    m_server.reset();
    std::error_code ignored;
    if (const auto socket = security::socket_of(m_facts.address)) std::filesystem::remove(*socket, ignored);
}

}  // namespace indoubt::cluster
