// SPDX-License-Identifier: GPL-3.0-or-later
// A partition makes its sides suspect each other. That splits classic 3PC and no other protocol.
#include "support/test_main.h"
#include "verify/simulation/cut_clusters.h"
#include "verify/simulation/family_batch.h"

using namespace indoubt;

class PartitionFaultTest : public QObject {
    Q_OBJECT

    // A misses the second phase and is then cut off, for a minute.
    static simulation::ScenarioResult run(const std::string& protocol, const std::vector<std::string>& faults) {
        const int managers = commit::declared_of(protocol).decides_elsewhere ? 1 : 0;
        std::string text = tests::text_of({protocol, 3, managers, {"drop PRE-COMMIT to A always", "drop COMMIT to A always"}});
        for (const std::string& fault : faults) text += "steps { at_ms: 50 fault: \"" + fault + "\" }\n";
        return simulation::run_scenario(text + "steps { at_ms: 60000 heal: true }", "partition").value();
    }

  private slots:
    void only_classic_3pc_splits_data() { tests::family_rows(true); }
    void only_classic_3pc_splits() {
        QFETCH(QByteArray, protocol);
        const auto result = run(protocol.toStdString(), {"partition A from T,B,C"});
        QCOMPARE(tests::at_node(result, "A")->state, std::string(protocol == "3pc" ? "aborted" : "committed"));
        QCOMPARE(tests::at_node(result, "B")->state, std::string("committed"));
        QCOMPARE(tests::broken(result).empty(), protocol != "3pc");
    }

    void cut_links_alone_only_delay_it() {
        const auto result = run("3pc", {"cut A and T", "cut A and B", "cut A and C"});
        QCOMPARE(tests::at_node(result, "A")->state, std::string("committed"));
        QCOMPARE(tests::broken(result), std::string());
    }

    void only_links_between_the_sides_are_affected() {
        const auto a = base::NodeId::of("A"), b = base::NodeId::of("B"), c = base::NodeId::of("C"), t = base::NodeId::of("T");
        runtime::FaultBox box;
        box.add(runtime::parse_fault("partition A, B from T").value());
        QCOMPARE(box.suspected_by(t, {}), (std::vector{a, b}));
        QCOMPARE(box.suspected_by(b, {}), std::vector{t});
        QVERIFY(box.suspected_by(c, {}).empty());
        box.clear(std::nullopt);
        QVERIFY(box.suspected_by(t, {}).empty());
        for (const char* wrong : {"partition A", "partition A from", "partition A, from T", "partition A,T from T", "partition from T"})
            QVERIFY2(!runtime::parse_fault(wrong).ok(), wrong);
    }
};
INDOUBT_TEST(PartitionFaultTest);
#include "partition_fault_test.moc"
