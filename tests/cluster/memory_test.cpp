// SPDX-License-Identifier: GPL-3.0-or-later
// The history cache shrinks when the process needs memory for other purposes, and grows again afterwards.
#include "base/process_memory.h"

#include <random>

#include "support/test_main.h"

using namespace indoubt;
using base::MemoryUse;

class MemoryTest : public QObject {
    Q_OBJECT

    static constexpr std::size_t mb = 1'000'000, allowed = 600 * mb;

    // A process that uses `other` bytes plus a history cache that fills `part` of `share`.
    static MemoryUse process(std::size_t other, std::size_t share, double part) {
        const std::size_t past = static_cast<std::size_t>(static_cast<double>(share) * part);
        return {other + past, 0, (other + past) / 10, allowed};
    }

  private slots:
    void total_memory_stays_below_the_limit() {
        std::mt19937_64 random(5);
        for (int life = 0; life < 200; ++life) {
            double part = 1;
            std::size_t other = 100 * mb;
            const std::size_t share = (150 + random() % 400) * mb;  // an estimate may be wrong by that much
            for (int hour = 0; hour < 10; ++hour) {
                other = std::min<std::size_t>(other + random() % (60 * mb), 450 * mb);
                for (int second = 0; second < 120; ++second) part = base::part_of_share(part, process(other, share, part));
                const std::size_t taken = process(other, share, part).resident;
                QVERIFY2(taken < allowed, qPrintable(QString("life %1: %2 MB").arg(life).arg(taken / mb)));
            }
            for (int second = 0; second < 600; ++second) part = base::part_of_share(part, process(50 * mb, 200 * mb, part));
            QCOMPARE(part, 1.0);
        }
    }

    // Freed memory is available for reuse, so shrinking the history would release nothing.
    void freed_memory_does_not_shrink_the_history() {
        const MemoryUse fragments{560 * mb, 0, 200 * mb, allowed}, pages{580 * mb, 150 * mb, 0, allowed},
            full{560 * mb, 0, 50 * mb, allowed};
        QVERIFY(base::part_of_share(0.5, fragments) >= 0.5);
        QVERIFY(base::part_of_share(0.5, pages) >= 0.5);
        QVERIFY(base::part_of_share(0.5, full) < 0.5);
        QCOMPARE(base::part_of_share(0.5, {}), 0.5);  // memory use is unknown
    }

    void the_limits_of_components_in_one_process_add_up() {
        const std::size_t before = base::memory_use().allowed;
        {
            const base::MemoryAllowance console(600 * mb);
            base::MemoryAllowance own_cluster(600 * mb);
            QCOMPARE(base::memory_use().allowed, before + 1200 * mb);
            own_cluster.change(300 * mb);
            QCOMPARE(base::memory_use().allowed, before + 900 * mb);
        }
        QCOMPARE(base::memory_use().allowed, before);
        QVERIFY(base::memory_use().resident > mb);
    }
};

INDOUBT_TEST(MemoryTest);
#include "memory_test.moc"
