// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/payment_host.h"

#include <unistd.h>

#include <algorithm>
#include <future>

#include "base/text.h"
#include "cluster/config/copies.h"
#include "cluster/config/known_clusters.h"
#include "cluster/config/memory.h"
#include "cluster/control/drain.h"
#include "cluster/examine/running_cluster.h"
#include "storage/backup/findings.h"
#include "view/queries/demo_accounts.h"

extern "C" __attribute__((weak)) void MallocExtension_ReleaseFreeMemory();  // of the programs' allocator; sanitizers have none

namespace indoubt::cluster {
namespace {
using namespace std::chrono_literals;
constexpr auto accounts_most = 120s;
}  // namespace

// A start reads hundreds of thousands of records, and the allocator keeps what they took.
static void give_memory_back() {
    if (MallocExtension_ReleaseFreeMemory) MallocExtension_ReleaseFreeMemory();
}

PaymentHost::~PaymentHost() { PaymentHost::stop(); }

base::Result<> PaymentHost::start() {
    const NoteComparison noted = compare_with_note(m_directory.path());
    if (auto current = check_not_outdated(m_directory.path(), noted, m_options.accept_loss); !current) return current;
    if (noted.verdict == NoteComparison::Verdict::outdated_directory) m_lost_records.treat_as_copy();
    if (auto done = prepare(); !done) return done;
    if (const std::string copy = restored_notice(m_directory.path()); !copy.empty()) m_log(Remark::trouble, copy);
    operators::Journal::Start start{.hlc = m_clock.host_ns()};
    if (auto done = m_opening.open(); !done) return done;
    m_facts.shape = m_members.shape();  // now with its identity
    m_roster = static_cast<const Roster&>(m_members);
    m_history_replay.tell_history();
    m_all_replayed = std::ranges::all_of(m_members, [](const auto& node) { return node->life() != nullptr; });
    m_hub.start();
    for (const auto& node : m_members)
        if (const auto life = node->life()) start.last_record_hlc = std::max(start.last_record_hlc, life->recovered().last_hlc);
    m_journal.open(start);
    m_journal.start();
    m_node_control.run();
    m_positions.save();
    for (const auto node : m_options.accept_loss) m_audit.write(msg("start node %1 although records are lost", node.name()), m_options.accept_note, node);
    if (auto done = open_first_accounts(); !done) return done;
    start_routing();
    m_repairer = std::make_unique<LogRepairer>(m_members, m_log);
    m_repairer->wake();
    settings().expect(operators::time_zone_setting, m_options.time_zone, m_options.time_zone_given);
    settings().expect(operators::environment_setting, m_options.environment, m_options.environment_given);
    if (auto done = serve(); !done) return done;
    m_journal.flush();
    m_directory.remove_obsolete_files(m_facts.shape);
    if (auto done = store_configuration(); !done) return done;
    m_positions.start();
    warn_of_settings();
    m_tidied = std::async(std::launch::async, give_memory_back);  // nobody waits for it
    return base::Ok{};
}

base::Result<> PaymentHost::prepare() {
    m_members.take_shape(std::make_shared<const events::ClusterShape>(make_shape(m_options, *m_options.participants, *m_options.faults)));
    m_facts.shape = m_members.shape();
    m_facts.faults_allowed = allows_faults(m_options);
    const MemoryShares shares = share_out(m_options.memory_mb, m_members.shape().members.size());
    if (const auto prepared = prepare_service(shares); !prepared) return prepared.error();
    if (const auto prepared = prepare_feed_key(); !prepared) return prepared.error();
    for (const auto& member : m_members.shape().members) add_node(member, shares.trace_events);
    return base::Ok{};
}

// This is the last step of a start, so that options which were refused are not stored.
base::Result<> PaymentHost::store_configuration() const {
    hosts::Configuration configuration = overridden({}, m_options);
    for (const auto& member : m_facts.shape.members)
        if (!member.accounts.empty()) configuration.accounts[member.node] = member.accounts;
    return m_directory.store(configuration);
}

void PaymentHost::warn_of_settings() {
    if (m_options.environment == "production" && m_hub.with_view(view::has_demo_accounts)) m_log(Remark::trouble, demo_accounts_warning().english());
    if (m_options.time_zone.empty())
        m_log(Remark::trouble, "this machine's time zone has no name, so each client uses its own for business dates; set one with --time-zone");
}

void PaymentHost::add_node(const events::ClusterShape::Member& member, std::size_t trace_events) {
    const base::NodeId id = member.node;
    LifeSettings settings = m_node_control.settings_for(id, m_options, m_clock, m_faults);
    settings.database = m_directory.database(id);
    settings.screening = &screening();
    Sampler sampler(m_hub.add_source(), m_options.trace, [this](const base::Xid& xid) { m_node_control.announce(xid); }, trace_events);
    m_members.add(std::make_unique<Node>(member, std::move(settings), std::move(sampler)));
}

base::Result<> PaymentHost::open_first_accounts() {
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
        if (!reached && !m_opening.is_young()) continue;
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

std::int64_t PaymentHost::view_complete_since() const {
    std::int64_t since = 0;
    for (const auto& node : m_members) {
        const auto life = node->life();
        if (!m_all_replayed || !life || life->paused() || life->losses().any()) return 0;
        since = std::max(since, life->started_hlc());
    }
    return since;
}

void PaymentHost::examine_files(rpcs::Findings& findings) {
    examine_one_process(*this, m_members, m_lost_records, findings);
    if (m_options.accept_loss.empty()) return;
    const backup::Site site{m_facts.data_directory, {}, true, ::getpid()};
    backup::add_finding(findings, backup::FindingKind::accepted_loss, "option",
                        msg("the daemon is running with --accept-loss, so a restart with the same options would accept another loss"),
                        {{"start", msg("Remove the option if it is in a service file, and start the cluster again without it."),
                          backup::operator+(site.stop(), site.start())}});
}

base::Result<> PaymentHost::apply_configuration(const std::string& cluster_file, const std::function<base::Result<>()>& audit) {
    if (!cluster_file.empty()) return base::invalid_argument(msg("cluster_file: must be empty, because this cluster runs in one process"));
    if (!m_options.restart) return Host::apply_configuration(cluster_file, audit);
    if (const auto stored = m_directory.configuration(); !stored) return stored.error();
    for (const auto& node : m_members)
        if (!node->reach() || node->drain() != view::Drain::none)
            return base::failed_precondition(
                msg("node %1 is down, suspended or drained; start or resume it first", node->id().name()));
    if (auto logged = audit(); !logged) return logged;
    m_options.restart();
    return base::Ok{};
}

void PaymentHost::stop() {
    if (m_stopped) return;
    m_stopped = true;
    const auto deadline = std::chrono::steady_clock::now() + drain_before_stop_max;
    if (m_repairer) m_node_control.drain_all({}, deadline);
    stop_serving();
    if (m_repairer) m_node_control.drain_all({}, deadline);  // for the payments that had just passed the gate
    stop_routing();
    if (m_repairer) m_repairer->stop();
    m_node_control.stop(msg("the cluster stops"), events::NoteTopic::shutdown);
    m_positions.stop();
    m_rejections.stop();
    close_history();
}

}  // namespace indoubt::cluster
