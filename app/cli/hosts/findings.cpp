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

// The findings about one host.
class HostFindings {
  public:
    HostFindings(const hosts::HostEntry& host, const Observations& seen, std::vector<Finding>& findings)
        : m_host(host), m_seen(seen), m_probe(seen.probes.at(host.service_address())), m_findings(findings) {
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
        from_model("links", rules::checks::link, "none broken");
        from_model("clock", rules::checks::clock,
                   "offset of " + base::duration_text(std::abs(m_facts->clock_offset_ns)).english() + " from the gateway");
        const auto lag = m_facts->mirror_lag_records;
        from_model("mirrors", rules::checks::mirror_lag,
                   lag == 0 ? "up to date" : fmt::format("{} record{} behind", lag, lag == 1 ? "" : "s"));
        if (uses_etcd) verdict("etcd", m_facts->etcd_problem, "connected");
    }

  private:
    bool reported() const { return m_facts && m_facts->reachable; }
    void add(const char* check, Status status, const std::string& detail) { m_findings.push_back({check, m_host.name, status, detail}); }
    void verdict(const char* check, const Text& problem, const std::string& otherwise) {
        add(check, problem.empty() ? Status::ok : Status::failed, problem.empty() ? otherwise : problem.english());
    }

    void connection() {
        if (!m_facts && !m_seen.status_problem) return add("host", Status::failed, "it is not in the gateway's cluster file");
        if (m_facts && !m_facts->reachable) {
            const Text& cause = m_facts->problem.empty() ? m_probe.problem : m_facts->problem;
            const auto since = m_facts->unreachable_since_ns;
            return add("host", Status::failed,
                       "unreachable from the gateway" + (since == 0 ? "" : " since " + security::validity_text(since)) +
                           (cause.empty() ? "" : ": " + cause.english()));
        }
        if (m_facts && !m_facts->problem.empty()) return add("host", Status::failed, m_facts->problem);
        // A firewall may let this machine reach only the gateways.
        if (m_facts && !m_probe.problem.empty() && m_probe.expires_ns == 0)
            return add("host", Status::warning, "the gateway reaches it, but this machine does not: " + m_probe.problem.english());
        verdict("host", m_probe.problem, "reachable at " + m_host.service_address());
    }

    void certificate() {
        const std::int64_t expires_ns = m_probe.expires_ns == 0 && reported() ? m_facts->certificate_expires_ns : m_probe.expires_ns;
        if (expires_ns == 0) return add("certificate", Status::unknown, "the host did not present it");
        const std::string date = security::validity_text(expires_ns), advice = "; replace it with `indoubtctl cluster renew`";
        if (expires_ns <= m_seen.now_ns) return add("certificate", Status::failed, "expired on " + date + advice);
        if (m_probe.expires_ns != 0 && !m_probe.problem.empty()) return add("certificate", Status::failed, m_probe.problem);
        if (expires_ns - m_seen.now_ns < hosts::certificate_warning_ns)
            return add("certificate", Status::warning, "expires on " + date + advice);
        add("certificate", Status::ok, "valid until " + date);
    }

    void gateway() {
        const std::string role = !reported() ? "listening" : m_facts->primary ? "primary" : "standby";
        verdict("gateway", m_seen.probes.at(m_host.gateway_address()).problem, role + " at " + m_host.gateway_address());
    }

    void nodes() {
        const auto before = m_findings.size();
        for (const view::NodeFacts& node : m_seen.nodes)
            if (node.host == m_host.name && node.state != "up")
                add("nodes", Status::failed,
                    node.node.name() + " is " + node.state + (node.problem.empty() ? "" : ": " + node.problem.english()));
        for (const view::NodeFacts& node : m_seen.nodes)
            if (node.host == m_host.name && !node.accounts_problem.empty())
                add("nodes", Status::failed, node.node.name() + " cannot use its external accounts: " + node.accounts_problem.english());
        if (m_findings.size() == before) add("nodes", Status::ok, "all up");
    }

    // Reports what the health model has found at this host under one rule.
    void from_model(const char* check, std::string_view rule, const std::string& otherwise) {
        const auto before = m_findings.size();
        for (const rules::Finding& found : rules::findings_of_hosts(m_seen.hosts, m_seen.nodes, m_seen.now_ns))
            if (found.rule == rule && found.host == m_host.name) add(check, found.blocks ? Status::failed : Status::warning, found.text);
        if (m_findings.size() == before) add(check, Status::ok, otherwise);
    }

    const hosts::HostEntry& m_host;
    const Observations& m_seen;
    const security::TlsProbe& m_probe;
    const view::HostFacts* m_facts = nullptr;
    std::vector<Finding>& m_findings;
};

Finding primary_finding(const Observations& seen) {
    if (seen.status_problem)
        return {"primary", "cluster", Status::failed, "no gateway reported the cluster's state: " + seen.status_problem->english()};
    for (const view::HostFacts& host : seen.hosts)
        if (host.primary && host.reachable) return {"primary", "cluster", Status::ok, host.name + " is the primary gateway"};
    return {"primary", "cluster", Status::failed, "no primary gateway is reachable"};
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
    std::vector<Finding> findings{primary_finding(seen)};
    for (const auto& host : cluster.hosts) HostFindings(host, seen, findings).add_all(!cluster.etcd_endpoints.empty());
    for (const std::string& endpoint : cluster.etcd_endpoints) findings.push_back(member_finding(endpoint, seen));
    for (const rules::Finding& disk : rules::findings_of_disks(seen.nodes))
        findings.push_back({"disk", disk.subject, disk.rule == rules::checks::disk_full ? Status::failed : Status::warning, disk.text});
    return findings;
}

}  // namespace indoubt::cli::health
