// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=simulation timeout=600
// Quorum three-phase commit: the coordinator crashes at any point and stays down, and any set of branches is partitioned from the others. A
// connected majority finishes the payment during the partition.
#include "support/test_main.h"
#include "verify/simulation/cut_clusters.h"
#include "verify/simulation/transcript.h"

using namespace indoubt;
using tests::branch_name;

class MajorityEndsItTest : public QObject {
    Q_OBJECT

    static std::vector<std::string> points(int participants) {
        std::vector<std::string> list;
        for (const std::string side : {"before ", "after "}) {
            for (const std::string message : {"PREPARE", "PRE-COMMIT", "COMMIT"})
                for (int i = 1; i <= participants; ++i)
                    list.push_back(side + "send " + message + " " + std::to_string(i) + " of " + std::to_string(participants));
            for (const std::string point : {"receive YES", "force PRE-COMMITTED", "receive PRE-COMMIT-ACK", "force COMMIT", "receive ACK"})
                list.push_back(side + point);
        }
        return list;
    }

  private slots:
    void a_branch_connected_to_a_majority_does_not_block_data() {
        QTest::addColumn<QString>("protocol");
        QTest::addColumn<int>("participants");
        for (const char* protocol : {"3pc-e3pc", "3pc-quorum"})
            for (int participants : {3, 4, 5}) QTest::addRow("%s, %d branches", protocol, participants) << protocol << participants;
    }
    void a_branch_connected_to_a_majority_does_not_block() {
        QFETCH(QString, protocol);
        QFETCH(int, participants);
        int runs = 0, committed = 0;
        for (unsigned away = 0; away < 1u << participants; ++away) {
            const auto is_away = [&](int place) { return (away >> place & 1) != 0; };
            int left = 0;
            for (int i = 0; i < participants; ++i) left += is_away(i) ? 0 : 1;
            if (2 * left <= participants) continue;
            tests::CutCluster cluster{protocol.toStdString(), participants, 0, {}, 30'000};
            std::string names;
            for (int a = 0; a < participants; ++a) {
                if (is_away(a)) names += " " + branch_name(a);
                for (int b = 0; b < participants; ++b)
                    if (is_away(a) && !is_away(b)) cluster.rules.push_back("cut " + branch_name(a) + " and " + branch_name(b));
            }
            for (const std::string& point : points(participants)) {
                cluster.rules.push_back("crash " + point + " at T");
                const auto result = simulation::run_scenario(tests::text_of(cluster), "cut");
                cluster.rules.pop_back();
                QVERIFY2(result.ok(), result ? "" : result.error().message.c_str());
                const std::string where = "T crashes " + point + (names.empty() ? "" : ", away:" + names);
                QVERIFY2(tests::broken(*result).empty(), (where + "\n" + tests::broken(*result)).c_str());
                for (int i = 0; i < participants; ++i) {
                    const auto* branch = tests::at_node(*result, branch_name(i));
                    if (!branch || is_away(i)) continue;
                    QVERIFY2(
                        !tests::waits(*branch) && !branch->blocked,
                        (where + ": " + branch_name(i) + " is " + branch->state + "\n" + simulation::transcript(result->trace)).c_str());
                    committed += branch->state == "committed" ? 1 : 0;
                }
                ++runs;
            }
        }
        qInfo("%d runs, %d branches committed", runs, committed);
        QVERIFY(committed > 0);
    }
};
INDOUBT_TEST(MajorityEndsItTest);
#include "majority_ends_it_test.moc"
