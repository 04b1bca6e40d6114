// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=600 serial
// How long a snapshot occupies a node's thread, and how long the other thread then takes to produce its records.
#include <QElapsedTimer>
#include <algorithm>

#include "support/hand_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

class SnapshotBenchTest : public QObject {
    Q_OBJECT

  private slots:
    void a_node_with_300_000_accounts() {
        constexpr std::size_t accounts = 300'000, rounds = 9;
        tests::HandCluster cluster;
        for (std::size_t i = 0; i < accounts; ++i) cluster.open("A", "ACCOUNT-" + std::to_string(i), 1000);
        const runtime::Core& core = cluster.nodes.at(base::NodeId::of("A"))->driver->core();
        std::vector<double> stalls_ms, rest_ms;
        for (std::size_t round = 0; round < rounds; ++round) {
            QElapsedTimer timer;
            timer.start();
            const ports::Snapshot snapshot = core.snapshot();
            stalls_ms.push_back(static_cast<double>(timer.nsecsElapsed()) / 1e6);
            std::size_t lines = 0;
            snapshot.each([&](const events::RecordPtr& record) { lines += record->accounts.size(); });
            rest_ms.push_back(static_cast<double>(timer.nsecsElapsed()) / 1e6 - stalls_ms.back());
            QVERIFY(lines >= accounts);
        }
        qInfo("the node stalls for at most %.2f ms; the snapshot's thread works for at most %.0f ms", std::ranges::max(stalls_ms),
              std::ranges::max(rest_ms));
    }
};

INDOUBT_TEST(SnapshotBenchTest);
#include "snapshot_bench_test.moc"
