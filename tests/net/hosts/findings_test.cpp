// SPDX-License-Identifier: GPL-3.0-or-later
// The verdicts of `cluster check`.
#include "cli/hosts/findings.h"

#include "net/hosts/cluster_folder.h"

using namespace indoubt;
using cli::health::Status;

class FindingsTest : public QObject {
    Q_OBJECT

    using Verdicts = std::map<std::string, Status>;
    Verdicts not_ok() const {
        Verdicts found;
        for (const auto& finding : cli::health::evaluate(m_cluster, m_seen))
            if (finding.status != Status::ok) found[finding.check] = finding.status;
        return found;
    }
    security::TlsProbe& probe() { return m_seen.probes.at("127.0.0.1:7401"); }

    const hosts::ClusterFile m_cluster{{}, 0, {}, {"127.0.0.1:7402"}, {}, {{"h1", "127.0.0.1", 7400, true}}};
    cli::health::Observations m_seen;

  private slots:
    void init() {
        m_seen = {};
        m_seen.probes = {{"127.0.0.1:7400", {}}, {"127.0.0.1:7401", {{}, 31 * hosts::day_ns}}};
        m_seen.etcd.emplace("127.0.0.1:7402", etcd::MemberStatus{});
        m_seen.hosts = {{.name = "h1", .primary = true, .reachable = true, .certificate_expires_ns = 31 * hosts::day_ns}};
        QCOMPARE(not_ok(), Verdicts{});
    }

    void limits_warn_before_they_fail() {
        m_seen.now_ns = 2 * hosts::day_ns;
        m_seen.hosts[0].clock_offset_ns = 1'500'000'000;
        QCOMPARE(not_ok(), (Verdicts{{"certificate", Status::warning}, {"clock", Status::warning}}));
        m_seen.now_ns = 31 * hosts::day_ns;
        m_seen.hosts[0].clock_offset_ns = -2'500'000'000;
        QCOMPARE(not_ok(), (Verdicts{{"certificate", Status::failed}, {"clock", Status::failed}}));
    }

    void the_gateway_reports_what_probes_cannot_see() {
        m_seen.hosts[0].broken_links.emplace_back().to = base::NodeId::of("B");
        m_seen.hosts[0].etcd_problem = "full";
        m_seen.hosts[0].mirror_lag_records = 50'000;
        auto& node = m_seen.nodes.emplace_back();
        node.host = "h1";
        node.state = "down";
        QCOMPARE(not_ok(),
                 (Verdicts{{"links", Status::failed}, {"etcd", Status::failed}, {"nodes", Status::failed}, {"mirrors", Status::warning}}));
    }

    void a_firewall_before_this_machine_is_only_a_warning() {
        probe() = {"timed out"};
        QCOMPARE(not_ok(), (Verdicts{{"host", Status::warning}}));
    }

    void old_facts_of_an_unreachable_host_do_not_pass() {
        probe() = {"timed out"};
        m_seen.hosts[0].reachable = false;
        Verdicts expected{{"host", Status::failed}, {"primary", Status::failed}};
        for (const char* check : {"certificate", "nodes", "links", "clock", "mirrors"}) expected[check] = Status::unknown;
        QCOMPARE(not_ok(), expected);
    }
};

INDOUBT_TEST(FindingsTest);
#include "findings_test.moc"
