// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/hosts/change.h"

#include <algorithm>
#include <set>

#include "base/bounded_read.h"
#include "base/shell_command.h"
#include "engine/commit/declared.h"
#include "net/hosts/cluster_json.h"
#include "net/hosts/etcd_config.h"
#include "net/hosts/file_names.h"
#include "net/hosts/setup.h"
#include "net/security/files.h"

namespace indoubt::hosts {
namespace {

using Steps = std::vector<Text>;

constexpr std::size_t changed_file_bytes_max = 1 << 20;

base::Result<> change_banks(Configuration& cluster, const Change& change) {
    for (const auto& [node, bank] : change.banks) {
        if (std::ranges::count(cluster.participant_ids(), node) == 0) {
            if (cluster.participants == base::limits::participants_max)
                return base::invalid_argument(msg("participants: must be from 1 to %1", base::limits::participants_max));
            ++cluster.participants;
            if (const base::NodeId next = cluster.participant_ids().back(); next != node)
                return base::invalid_argument(msg("bank %1: the next bank must be %2", node.name(), next.name()));
        }
        if (bank != cluster.bank(node)) cluster.banks[node] = bank;
    }
    for (const auto& [node, address] : change.accounts) cluster.accounts[node] = address;
    return base::Ok{};
}

// A new bank goes to the first host that has the fewest nodes, and a new host that gets none is a gateway.
void change_hosts(ClusterFile& cluster, const Change& change) {
    for (const HostEntry& given : change.hosts) {
        const auto known = std::ranges::find(cluster.hosts, given.name, &HostEntry::name);
        if (known == cluster.hosts.end()) {
            cluster.hosts.push_back(given);
            continue;
        }
        if (runs_etcd(cluster, *known))
            std::ranges::replace(cluster.etcd_endpoints, known->etcd_client_address(), given.etcd_client_address());
        known->address = given.address;
        known->port = given.port;
    }
    for (const base::NodeId node : cluster.participant_ids())
        if (!cluster.host_of(node))
            std::ranges::min_element(cluster.hosts, {}, [](const HostEntry& host) { return host.nodes.size(); })->nodes.push_back(node);
    for (HostEntry& host : cluster.hosts) host.gateway = host.gateway || host.nodes.empty();
}

base::Result<> compare_banks(const Configuration& before, const Configuration& after, Steps& steps) {
    if (after.participants < before.participants) {
        const base::NodeId last = before.participant_ids().back();
        return base::failed_precondition(
            msg("bank %1 (%2) cannot be removed, because its accounts would be lost", last.name(), before.bank(last).name));
    }
    for (const base::NodeId node : after.participant_ids()) {
        const Bank bank = after.bank(node);
        const bool external = after.accounts.contains(node);
        if (std::ranges::count(before.participant_ids(), node) == 0) {
            steps.push_back(external ? msg("add the bank %1: %2 (%3), with external accounts", node.name(), bank.name, bank.bic)
                            : after.demo_accounts ? msg("add the bank %1: %2 (%3), with a demo account", node.name(), bank.name, bank.bic)
                                                  : msg("add the bank %1: %2 (%3)", node.name(), bank.name, bank.bic));
            continue;
        }
        if (external != before.accounts.contains(node))
            return base::failed_precondition(
                msg("the balances of bank %1 cannot move between the built-in ledger and external accounts", node.name()));
        if (const Bank old = before.bank(node); old != bank)
            steps.push_back(msg("change the bank %1 from %2 (%3) to %4 (%5)", node.name(), old.name, old.bic, bank.name, bank.bic));
        if (external && after.accounts.at(node) != before.accounts.at(node))
            steps.push_back(msg("change the address of the external accounts of %1 to %2", node.name(), after.accounts.at(node)));
    }
    return base::Ok{};
}

base::Result<> compare_settings(const ClusterFile& before, const ClusterFile& after, Steps& steps) {
    const std::set<std::string> described{"participants", "banks", "accounts", "hosts"},
        fixed{"identity", "environment", "faults", "colocated"};
    auto old = top_level_values(before.json()), wanted = top_level_values(after.json());
    for (const auto& [key, value] : old) wanted.try_emplace(key);
    for (const auto& [key, value] : wanted) {
        if (old[key] == value || described.contains(key)) continue;
        if (fixed.contains(key)) return base::failed_precondition(msg("%1: cannot be changed after the first start", key));
        steps.push_back(value.empty() ? msg("remove the setting %1", key) : msg("set %1 to %2", key, value));
    }
    const auto was = commit::declared_of(before.protocol), is = commit::declared_of(after.protocol);
    if (was.uses_store != is.uses_store || (was.replicates && !is.replicates))
        return base::failed_precondition(
            msg("protocol: cannot be changed from %1 to %2, which keeps its decisions elsewhere", old["protocol"], wanted["protocol"]));
    return base::Ok{};
}

base::Result<> compare_hosts(const ClusterFile& before, const ClusterFile& after, Steps& steps) {
    for (const HostEntry& host : before.hosts)
        if (!after.find(host.name)) steps.push_back(msg("remove the host %1", host.name));
    for (const HostEntry& host : after.hosts) {
        const HostEntry* old = before.find(host.name);
        if (!old) steps.push_back(msg("add the host %1 at %2", host.name, host.gateway_address()));
        if (host.gateway != (old && old->gateway))
            steps.push_back(host.gateway ? msg("run a gateway on %1", host.name) : msg("remove the gateway of %1", host.name));
        if (old && old->gateway_address() != host.gateway_address()) {
            steps.push_back(msg("move the host %1 from %2 to %3", host.name, old->gateway_address(), host.gateway_address()));
            if (runs_etcd(after, *old) && !runs_etcd(after, host))
                return base::invalid_argument(msg("etcd: the endpoint of %1 must move too, to %2", host.name, host.etcd_client_address()));
            if (runs_etcd(after, host))
                steps.push_back(msg("move the etcd member %1; before you stop it, run: %2", host.name,
                                    base::command_text("etcdctl member update ID --peer-urls=https://{}", host.etcd_peer_address())));
        }
        for (const base::NodeId node : host.nodes) {
            const HostEntry* from = before.host_of(node);
            if (!from) steps.push_back(msg("run the node %1 on %2, at %3", node.name(), host.name, after.node_address(node)));
            if (from && from->name != host.name)
                steps.push_back(
                    msg("move the node %1 from %2 to %3; move its files while all hosts are stopped", node.name(), from->name, host.name));
        }
    }
    return base::Ok{};
}

std::vector<ClusterFile> copies_of(const ClusterFile& cluster) {
    std::vector<ClusterFile> copies;
    for (const HostEntry& host : cluster.hosts)
        if (auto copy = ClusterFile::read(cluster.directory / host.name)) copies.push_back(std::move(copy).value());
    return copies;
}

base::Result<> write_if_changed(const std::filesystem::path& file, const std::string& content) {
    const auto present = base::read_file(file, changed_file_bytes_max);
    return present && *present == content ? base::Result<>(base::Ok{}) : security::write_private_file(file, content);
}

// The copy of the cluster file comes last, because it tells a repeated call what is left to do.
base::Result<> update_folder(const ClusterFile& cluster, const HostEntry& host, const std::string& text, int days, std::int64_t now_ns) {
    ClusterFile own = cluster;
    own.directory /= host.name;
    const auto copy = ClusterFile::read(own.directory);
    const HostEntry* old = copy ? copy->find(host.name) : nullptr;
    const bool same_names =
        old && old->address == host.address && old->gateway == host.gateway && runs_etcd(*copy, *old) == runs_etcd(cluster, host);
    if (!same_names || !check_own_certificate(own, now_ns))
        if (const auto issued = renew_certificate(cluster, host, days, now_ns); !issued) return issued.error();
    if (runs_etcd(cluster, host)) {
        const auto file = own.directory / file_names::etcd_config;
        const auto present = base::read_file(file, changed_file_bytes_max);
        if (auto written = write_if_changed(file, present ? with_current_addresses(*present, cluster, host) : etcd_config(cluster, host));
            !written)
            return written;
    }
    return write_if_changed(own.directory / file_names::cluster, text);
}

}  // namespace

base::Result<Plan<Configuration>> plan_change(const Configuration& before, const Change& change) {
    if (!change.hosts.empty()) return base::invalid_argument(msg("a cluster in one process has no hosts"));
    Plan<Configuration> plan{before};
    auto done = change_banks(plan.after, change);
    if (done) done = plan.after.validate();
    if (done) done = compare_banks(before, plan.after, plan.steps);
    if (!done) return done.error();
    return plan;
}

base::Result<Plan<ClusterFile>> plan_change(const ClusterFile& stored, const Change& change) {
    if (auto present = require_authority(stored); !present) return present.error();
    Plan<ClusterFile> plan{stored};
    if (auto changed = change_banks(plan.after, change); !changed) return changed.error();
    change_hosts(plan.after, change);
    if (auto valid = plan.after.validate(); !valid) return valid.error();
    std::vector<ClusterFile> in_use = copies_of(stored);
    in_use.push_back(stored);
    for (const ClusterFile& before : in_use) {
        Steps steps;
        auto done = compare_banks(before, plan.after, steps);
        if (done) done = compare_hosts(before, plan.after, steps);
        if (done) done = compare_settings(before, plan.after, steps);
        if (!done) return done.error();
        for (Text& step : steps)
            if (std::ranges::count(plan.steps, step) == 0) plan.steps.push_back(std::move(step));
    }
    const auto text = base::read_file(stored.directory / file_names::cluster, changed_file_bytes_max);
    if (plan.after != stored && text && has_comments(*text)) plan.steps.push_back(msg("rewrite cluster.json without its comments"));
    return plan;
}

base::Result<> check_live_change(const ClusterFile& before, const ClusterFile& after) {
    const auto is_new = [&](base::NodeId node) { return !before.host_of(node); };
    ClusterFile kept = after;
    kept.participants = std::min(after.participants, before.participants);
    std::erase_if(kept.banks, [&](const auto& bank) { return is_new(bank.first); });
    std::erase_if(kept.accounts, [&](const auto& address) { return is_new(address.first); });
    kept.hosts.resize(std::min(after.hosts.size(), before.hosts.size()));
    for (HostEntry& host : kept.hosts)  // A node's port follows from its position.
        while (!host.nodes.empty() && is_new(host.nodes.back())) host.nodes.pop_back();
    if (kept.json() == before.json()) return base::Ok{};
    return base::failed_precondition(msg("a live change can only append banks and hosts; other changes need a stop of all hosts"));
}

base::Result<> apply_change(const ClusterFile& after, int certificate_days, std::int64_t now_ns) {
    const auto file = after.directory / file_names::cluster;
    if (const auto stored = ClusterFile::read(file); !stored || *stored != after)
        if (auto written = security::write_private_file(file, after.json()); !written) return written;
    const auto text = base::read_file(file, changed_file_bytes_max);
    if (!text) return text.error();
    // New hosts come first, so that the other copies show the change until every folder is complete.
    for (auto host = after.hosts.rbegin(); host != after.hosts.rend(); ++host)
        if (auto updated = update_folder(after, *host, *text, certificate_days, now_ns); !updated) return updated;
    return base::Ok{};
}

}  // namespace indoubt::hosts
