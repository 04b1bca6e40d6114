// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/hosts/findings.h"

#include <fmt/core.h>

#include <algorithm>
#include <cstdlib>

#include "alerts/rules/findings.h"
#include "base/duration_text.h"
#include "net/security/certificates.h"

namespace indoubt::cli::health {
namespace {

Status status_of(const rules::Finding& found) { return found.blocks ? Status::failed : Status::warning; }

// A probe sees a renewed certificate before the gateway does, and also sees it without a gateway.
rules::Findings model_findings(const hosts::ClusterFile& cluster, const Observations& seen) {
    std::vector<view::HostFacts> all = seen.hosts;
    for (const hosts::HostEntry& host : cluster.hosts) {
        auto facts = std::ranges::find(all, host.name, &view::HostFacts::name);
        if (facts == all.end()) facts = all.insert(all.end(), {.name = host.name});
        const security::TlsProbe& probe = seen.probes.at(host.service_address());
        if (probe.expires_ns != 0 || !facts->reachable) facts->certificate_expires_ns = probe.expires_ns;
        if (!facts->reachable && facts->problem.empty()) facts->problem = probe.problem;
    }
    return rules::findings_of_hosts(all, seen.nodes, seen.now_ns);
}

// The findings about one host.
class HostFindings {
  public:
    HostFindings(const hosts::HostEntry& host, const Observations& seen, const rules::Findings& model, std::vector<Finding>& findings)
        : m_host(host), m_seen(seen), m_model(model), m_probe(seen.probes.at(host.service_address())), m_findings(findings) {
        const auto found = std::ranges::find(seen.hosts, host.name, &view::HostFacts::name);
        if (found != seen.hosts.end()) m_facts = &*found;
    }

    void add_all(bool uses_etcd) {
        connection();
        certificate();
        if (m_host.gateway) gateway();
        if (!reported()) {
            for (const char* check : {"nodes", "links", "clock", "mirrors"})
                add(check, Status::unknown, "no current report from a gateway");
            return;
        }
        nodes();
        add_found("change", rules::checks::cluster_change);
        if (!m_facts->network_file_system.empty())
            add("disk", Status::warning,
                "its data directory is on " + m_facts->network_file_system +
                    ", where two machines could write at once; use a block device");
        from_model("links", rules::checks::link, "none broken");
        from_model("clock", rules::checks::clock,
                   "offset of " + base::duration_text(std::abs(m_facts->clock_offset_ns)).english() + " from the gateway");
        const auto lag = m_facts->mirror_lag_records;
        from_model("mirrors", rules::checks::mirror_lag,
                   lag == 0 ? "up to date" : fmt::format("{} record{} behind", lag, lag == 1 ? "" : "s"));
        if (uses_etcd) from_model("etcd", rules::checks::etcd, "connected");
    }

  private:
    bool reported() const { return m_facts && m_facts->reachable; }
    void add(const char* check, Status status, const std::string& detail) { m_findings.push_back({check, m_host.name, status, detail}); }
    void verdict(const char* check, const Text& problem, const std::string& otherwise) {
        add(check, problem.empty() ? Status::ok : Status::failed, problem.empty() ? otherwise : problem.english());
    }

    void connection() {
        if (!m_facts && !m_seen.status_problem) return add("host", Status::failed, "it is not in the gateway's cluster file");
        if (m_facts && add_found("host", rules::checks::host)) return;
        // A firewall may let this machine reach only the gateways.
        if (m_facts && !m_probe.problem.empty() && m_probe.expires_ns == 0)
            return add("host", Status::warning, "the gateway reaches it, but this machine does not: " + m_probe.problem.english());
        verdict("host", m_probe.problem, "reachable at " + m_host.service_address());
    }

    void certificate() {
        const std::int64_t expires_ns = m_probe.expires_ns == 0 && reported() ? m_facts->certificate_expires_ns : m_probe.expires_ns;
        if (expires_ns == 0) return add("certificate", Status::unknown, "the host did not present it");
        if (expires_ns > m_seen.now_ns && m_probe.expires_ns != 0 && !m_probe.problem.empty())
            return add("certificate", Status::failed, m_probe.problem);
        from_model("certificate", rules::checks::certificate, "valid until " + security::validity_text(expires_ns));
    }

    void gateway() {
        const std::string role = !reported() ? "listening" : m_facts->primary ? "primary" : "standby";
        verdict("gateway", m_seen.probes.at(m_host.gateway_address()).problem, role + " at " + m_host.gateway_address());
    }

    void nodes() {
        const auto before = m_findings.size();
        for (const base::NodeId node : m_host.nodes)
            if (!std::ranges::contains(m_seen.nodes, node, &view::NodeFacts::node))
                add("nodes", Status::failed, node.name() + " is in this cluster file, but the cluster does not run with it yet");
        for (const view::NodeFacts& node : m_seen.nodes)
            if (node.host == m_host.name && node.state != "up")
                add("nodes", Status::failed,
                    node.node.name() + " is " + node.state + (node.problem.empty() ? "" : ": " + node.problem.english()));
        for (const view::NodeFacts& node : m_seen.nodes)
            if (node.host == m_host.name && !node.accounts_problem.empty())
                add("nodes", Status::failed, node.node.name() + " cannot use its external accounts: " + node.accounts_problem.english());
        if (m_findings.size() == before) add("nodes", Status::ok, "all up");
    }

    // Reports what the health model has found under one rule, at this host or at all of them. False if that is nothing.
    bool add_found(const char* check, std::string_view rule) {
        const auto before = m_findings.size();
        for (const rules::Finding& found : m_model)
            if (found.rule == rule && (found.host == m_host.name || found.host.empty())) add(check, status_of(found), found.text);
        return m_findings.size() > before;
    }
    void from_model(const char* check, std::string_view rule, const std::string& otherwise) {
        if (!add_found(check, rule)) add(check, Status::ok, otherwise);
    }

    const hosts::HostEntry& m_host;
    const Observations& m_seen;
    const rules::Findings& m_model;
    const security::TlsProbe& m_probe;
    const view::HostFacts* m_facts = nullptr;
    std::vector<Finding>& m_findings;
};

Finding primary_finding(const Observations& seen, const rules::Findings& model) {
    if (seen.status_problem)
        return {"primary", "cluster", Status::failed, "no gateway reported the cluster's state: " + seen.status_problem->english()};
    if (const auto missing = std::ranges::find(model, rules::checks::no_primary, &rules::Finding::rule); missing != model.end())
        return {"primary", "cluster", status_of(*missing), missing->text};
    return {"primary", "cluster", Status::ok,
            std::ranges::find_if(seen.hosts, &view::HostFacts::primary)->name + " is the primary gateway"};
}

Finding member_finding(const std::string& endpoint, const Observations& seen) {
    const auto found = seen.etcd.find(endpoint);
    if (found == seen.etcd.end())
        return {"etcd", endpoint, Status::unknown, "this folder has no valid certificate for etcd; run the check on a host"};
    const auto& member = found->second;
    if (!member) return {"etcd", endpoint, Status::failed, member.error().message};
    return {"etcd", endpoint, Status::ok,
            fmt::format("version {}, {:.1f} MB of data", member->version, static_cast<double>(member->db_bytes) / 1e6)};
}

}  // namespace

std::vector<Finding> evaluate(const hosts::ClusterFile& cluster, const Observations& seen) {
    const rules::Findings model = model_findings(cluster, seen);
    std::vector<Finding> findings{primary_finding(seen, model)};
    for (const auto& host : cluster.hosts) HostFindings(host, seen, model, findings).add_all(!cluster.etcd_endpoints.empty());
    for (const std::string& endpoint : cluster.etcd_endpoints) findings.push_back(member_finding(endpoint, seen));
    for (const rules::Finding& disk : rules::findings_of_disks(seen.nodes))
        findings.push_back({"disk", disk.subject, disk.rule == rules::checks::disk_full ? Status::failed : Status::warning, disk.text});
    for (const auto& [name, text] : seen.alerts) findings.push_back({"alerts", name, Status::warning, text});
    return findings;
}

}  // namespace indoubt::cli::health
