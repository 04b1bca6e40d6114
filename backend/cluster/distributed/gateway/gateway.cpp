// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/gateway/gateway.h"

#include "cluster/distributed/host/clock_guard.h"
#include "cluster/examine/running_cluster.h"
#include "net/hosts/change.h"

namespace indoubt::cluster {

using namespace std::chrono_literals;

// The first round finds the latest clock. The second gives that time to every host, so that all watermarks pass it at once.
std::int64_t Gateway::barrier() {
    const auto deadline = std::chrono::steady_clock::now() + 1s;
    std::vector<std::uint64_t> numbers;
    for (const auto& host : m_hosts) numbers.push_back(host->link().send_barrier());
    std::int64_t latest = 0;
    for (std::size_t i = 0; i < m_hosts.size(); ++i) {
        const auto time = m_hosts[i]->link().await_barrier(numbers[i], deadline);
        if (!time) return 0;
        latest = std::max(latest, *time);
    }
    for (const auto& host : m_hosts)
        if (host->watermark() < latest) host->link().send_barrier();
    return latest != 0 ? latest : m_clock.host_ns();
}

base::Result<std::int64_t> Gateway::sync_mirrors() {
    const auto deadline = std::chrono::steady_clock::now() + 10s;
    const auto late = [&] { return std::chrono::steady_clock::now() > deadline; };
    const auto behind = [] { return base::unavailable(msg("the gateway's mirrors are not up to date; try again")); };
    while (!m_hub.catch_up())
        if (late()) return behind();
    const std::int64_t time = m_hub.watermark() - 1;
    std::vector<std::uint64_t> appended;
    for (const auto& node : m_nodes) appended.push_back(node->host().log_of(node->id()).appended_lsn);
    for (std::size_t i = 0; i < m_nodes.size(); ++i) {
        // A node that does not run reports no more syncs, so it has not acted on its last records either.
        const RemoteNode& node = *m_nodes[i];
        const auto expected = [&] { return node.reach() ? node.host().log_of(node.id()).appended_lsn : node.log().stats().appended_lsn; };
        while (!node.mirror()->wait_for(std::min(appended[i], expected()), 100ms))
            if (late() || node.mirror()->failure()) return behind();
    }
    return time;
}

base::Result<std::int64_t> Gateway::cut_logs() {
    const auto check = [this]() -> base::Result<> {
        for (const auto& node : m_nodes) {
            if (!node->host().reaches(node->id()) || node->host().log_of(node->id()).diverged) return node->absence();
        }
        return base::Ok{};
    };
    if (auto before = check(); !before) return before.error();
    auto time = sync_mirrors();
    if (auto after = check(); !after) return after.error();
    return journalled(std::move(time));
}

operators::Host::Past Gateway::past_payment(const base::Xid& xid, bool wait) {
    const bool current = !wait || sync_mirrors();
    Past past = RoutingHost::past_payment(xid, wait);
    past.complete = past.complete && current;
    return past;
}

operators::Host::Past Gateway::past_account(base::NodeId node, const std::string& account, std::size_t most, std::uint64_t below) {
    if (below == 0 && !sync_mirrors()) return {{}, false, {node}};
    return RoutingHost::past_account(node, account, most, below);
}

base::Result<std::vector<std::string>> Gateway::banks_named(base::NodeId node, const std::string& account) {
    const auto synced = sync_mirrors();
    return synced ? RoutingHost::banks_named(node, account) : synced.error();
}

base::Result<std::vector<events::EarlierPayment>> Gateway::paid_like(base::NodeId payer, std::span<const events::Likeness> rows) {
    const auto synced = sync_mirrors();
    return synced ? RoutingHost::paid_like(payer, rows) : synced.error();
}

void Gateway::examine_files(rpcs::Findings& findings) {
    std::vector<view::NodeFacts> own_files;
    for (const auto& node : m_nodes) own_files.emplace_back(node->facts()).database = node->status()->facts.database;
    examine_at_gateway(*this, own_files, findings);
}

std::vector<view::HostFacts> Gateway::hosts() const {
    const Primacy primacy = m_setup.terms.current();
    std::vector<view::HostFacts> all;
    for (const auto& host : m_hosts) {
        view::HostFacts& facts = all.emplace_back(host->facts());
        facts.serving = facts.name == m_setup.host;
        facts.primary = facts.name == primacy.host && !(facts.serving && settings_outdated());
    }
    return all;
}

base::Result<> Gateway::submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol,
                               operators::ProgressCallback progress) {
    if (protocol && protocol->name == "3pc")
        return base::invalid_argument(
            msg("protocol: 3pc is unsafe on several hosts, because it takes an unreachable node for a crashed one; use 3pc-quorum"));
    // A coordinator that does not know a new bank yet would reject a stored payment for good.
    for (const events::Leg& leg : payment->legs) {
        const Member* bank = m_roster.find(leg.node);
        if (bank ? bank->drain() == view::Drain::joining
                 : m_hub.with_view([&](const view::View& view) { return view.node(leg.node) != nullptr; }))
            return base::unavailable(msg("bank %1 is being added, and has not started yet; try again later", leg.node.name()),
                                     base::ReasonCode::bank_unavailable);
    }
    return RoutingHost::submit(std::move(payment), std::move(protocol), std::move(progress));
}

bool Gateway::expects_primary() const { return uptime_ns() < std::max<std::int64_t>(m_restart_until_ns, m_start_until_ns); }

// PREPARE names an incarnation, so a payment aborts unless its coordinator has connected to the current one.
bool Gateway::can_commit(const RemoteNode& node) const {
    const events::ClusterShape& shape = m_roster.shape();
    return node.reach() && std::ranges::all_of(m_nodes, [&](const auto& other) {
               const bool needs_link =
                   other->id() != node.id() && (shape.manages(node.id()) || shape.manages(other->id())) && other->reach();
               return !needs_link || (node.has_link_to(*other) && other->has_link_to(node));
           });
}

void Gateway::follow_restarts() {
    const std::int64_t until_ns = uptime_ns() + restart_time_max_ns;
    for (const auto& host : m_hosts)
        if (host->reachable() && host->status()->stopping) m_restart_until_ns = until_ns;
    const std::lock_guard lock(m_restart_mutex);
    for (const auto& node : m_nodes) {
        const view::Drain drain = node->host().reachable() ? node->status()->facts.drain : view::Drain::none;
        if (drain == view::Drain::restarting || (drain == view::Drain::requested && node->host().status()->stopping))
            node->expect_restart(until_ns);
        else if (node->expects_restart() && can_commit(*node))
            node->expect_restart(0);
    }
}

base::Result<> Gateway::apply_configuration(const std::string& cluster_file, const std::function<base::Result<>()>& audit) {
    if (!m_setup.publish)
        return base::failed_precondition(msg("a live change needs etcd; copy each host's folder, and restart the hosts one at a time"));
    const auto next = hosts::ClusterFile::parse(cluster_file);
    if (!next) return next.error();
    if (auto possible = hosts::check_live_change(m_setup.file, *next); !possible) return possible;
    const bool is_repeated = next->generation() == m_setup.file.generation();
    for (const auto& host : m_hosts) {
        const auto status = host->status();
        const bool is_behind = status->generation < m_setup.file.generation() ||
                               (status->generation != next->generation() && status->generation > m_setup.file.generation());
        if (!is_repeated && (!host->reachable() || is_behind))
            return base::failed_precondition(msg("host %1 is unreachable, or has not completed the previous change", host->entry().name));
    }
    return m_setup.publish(next->json(), audit);
}

void Gateway::keep_trace(const base::Xid& xid) {
    for (const auto& host : m_hosts) (void)host->ask({}, runtime::KeepTrace{xid}, 300ms);
}

base::Result<view::NodeFacts> Gateway::control(base::NodeId id, view::NodeAction action, const events::OperatorNote& note,
                                               std::optional<base::Incarnation> seen) {
    const auto known = m_roster.known(id);
    if (!known) return known.error();
    auto& node = static_cast<RemoteNode&>(**known);
    if (!node.host().reachable()) return node.host().unreachable_error(id);
    if (action == view::NodeAction::resume && node.drain() != view::Drain::requested && !node.facts().problem.empty())
        return base::failed_precondition(not_running(node.facts()).message);
    if (action == view::NodeAction::kill_host) m_audit.write(msg("kill host %1", node.host().entry().name), note, id);
    if (auto done = node.host().ask(id, NodeCommand{action, note, seen}, 120s); !done) return done.error();
    if (action == view::NodeAction::stop && m_hub.catch_up()) {  // That brings the host's status, and the node will not return.
        const std::lock_guard lock(m_restart_mutex);
        node.expect_restart(0);
    }
    m_journal.sync();
    return node.facts();
}

void Gateway::send_verdicts() {
    const auto compared = std::ranges::count_if(m_hosts, &RemoteHost::reachable);
    for (const auto& node : m_nodes) {
        const auto status = node->status();
        const bool runs_diverged = status->facts.state != "down" && node->host().log_of(node->id()).diverged;
        if (!node->host().reachable() || (!status->awaits_verdict && !runs_diverged)) continue;
        LogVerdict verdict = m_comparison.judge(*node, m_clock.host_ns());
        verdict.hosts_compared = static_cast<std::uint32_t>(compared);
        node->host().link().call(node->id(), std::move(verdict));
    }
}

std::optional<base::Error> Gateway::mirror_failure() const {
    for (const auto& [node, mirror] : m_mirrors)
        if (auto failure = mirror->failure())
            return base::Error{failure->code, msg("the mirror of node %1 has failed: %2", node.name(), failure->message)};
    return std::nullopt;
}

void Gateway::learn_keys(const RemoteHost* host, bool all) {
    // A bank's keys wait until their coordinators have reported them too, because the others take more room in the filters.
    constexpr std::size_t delayed_bank_lists = 32;
    if (!m_admission) return;
    const std::lock_guard lock(m_keys_mutex);
    for (const bool banks : {false, true})
        for (const auto& node : m_nodes) {
            if (m_roster.shape().participates(node->id()) != banks || (host && host != &node->host())) continue;
            Mirror& mirror = *node->mirror();
            if (all) m_admission->add_keys(node->id(), *mirror.keys({}));  // first, because keys move from memory to the index
            m_admission->add_keys(node->id(), mirror.take_indexed_keys(banks && !all ? delayed_bank_lists : 0));
        }
}

}  // namespace indoubt::cluster
