// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/findings.h"
#include "client/batch/surroundings.h"
#include "client/fake_cluster.h"
#include "net/hosts/cluster_file.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

view::NodeFacts hosted_node(const char* name, const char* host, const char* state) {
    view::NodeFacts node;
    node.node = base::NodeId::of(name);
    node.incarnation = 1;
    node.host = host;
    node.state = state;
    return node;
}

// Host h2 is unreachable. Host h3 becomes unreachable while a timeline is being read.
class PartlyReachable : public tests::FakeCluster {
  public:
    base::Result<client::ClusterInfo> info() override {
        auto reply = FakeCluster::info();
        reply->hosts = {{.name = "h1", .primary = true, .reachable = true},
                        {.name = "h2", .unreachable_since_ns = 7},
                        {.name = "h3", .reachable = true}};
        reply->nodes = {hosted_node("A", "h1", "up"), hosted_node("B", "h2", "unreachable"), hosted_node("T", "h2", "unreachable"),
                        hosted_node("C", "h3", "up")};
        return reply;
    }
    base::Result<std::vector<events::Event>> timeline(const base::Xid&, client::Coverages* coverage) override {
        *coverage = {{base::NodeId::of("C"), false, 9, "h3"}};
        return std::vector<events::Event>();
    }
    std::unique_ptr<client::Subscription> watch(client::EventSink& sink, std::uint64_t) override {
        sink.whole(true);
        return nullptr;
    }
};

}  // namespace

class HostReportsTest : public QObject {
    Q_OBJECT
  private slots:
    void advice_does_not_take_an_unreachable_node_for_a_crashed_one() {
        PartlyReachable gateway;
        client::ClusterInfo info;
        client::Coverages coverage;
        auto events = batch::read_timeline(gateway, {}, info, coverage).value();
        const view::View known = batch::known_of(gateway, std::move(events), info);
        QCOMPARE(known.node(base::NodeId::of("A"))->state, view::NodeState::up);
        for (const char* name : {"B", "C", "T"}) QCOMPARE(known.node(base::NodeId::of(name))->state, view::NodeState::unreachable);
    }

    void current_problems_are_listed_after_unreachable_hosts() {
        auto info = PartlyReachable().info().value();
        const auto a = base::NodeId::of("A");
        info.hosts[0].etcd_problem = info.hosts[1].etcd_problem = "no leader";
        info.hosts[0].broken_links = {{a, base::NodeId::of("B"), 7, "refused"}, {a, base::NodeId::of("C"), 8, "timed out"}};
        info.hosts[0].certificate_expires_ns = 31 * hosts::day_ns;
        info.hosts[2].certificate_expires_ns = 29 * hosts::day_ns;
        info.hosts[2].clock_offset_ns = -1'500'000'000;
        QStringList lines;
        for (const auto& finding : rules::findings_of_hosts(info.hosts, info.nodes, 10))
            lines << QString("%1 %2").arg(finding.text.c_str()).arg(finding.since_ns);
        QCOMPARE(lines, (QStringList{"h2 is unreachable, so the state of B and T is unknown 7", "h1 cannot use etcd: no leader 0",
                                     "A has no link to C: timed out 8",
                                     "h3 has a certificate that expires within 29 days; run `indoubtctl cluster renew` 0",
                                     "h3 has a clock that differs from the gateway's by 1500 ms 0"}));
    }
};

INDOUBT_TEST(HostReportsTest);
#include "host_reports_test.moc"
