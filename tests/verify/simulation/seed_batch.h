// SPDX-License-Identifier: GPL-3.0-or-later
// Runs stretches of seeds and remembers what they exercised. A failing seed prints the command that replays it.
#pragma once
#include "verify/simulation/seed.h"
#include "support/rotation.h"
#include "support/test_main.h"

namespace indoubt::tests {

class SeedBatch {
  public:
    // Rows of up to 1000 seeds for a data-driven slot.
    static void rows(SeedRange range) {
        QTest::addColumn<qulonglong>("first");
        QTest::addColumn<qulonglong>("end");
        for (qulonglong first = range.first; first < range.first + range.count; first += 1000) {
            const qulonglong end = std::min<qulonglong>(first + 1000, range.first + range.count);
            QTest::addRow("seeds %llu to %llu", first, end - 1) << first << end;
        }
    }
    void run() {
        QFETCH(qulonglong, first);
        QFETCH(qulonglong, end);
        int failed = 0;
        for (std::uint64_t seed = first; seed < end; ++seed) {
            simulation::SeedOptions options;
            options.check_determinism = seed % 50 == 0;
            const simulation::SeedReport report = simulation::run_seed(seed, options);
            m_coverage.merge(report.coverage);
            QVERIFY(report.payments >= 20 && report.faults >= 5);
            if (!report.good() && ++failed <= 5) qWarning("seed %llu\n%s", static_cast<unsigned long long>(seed), report.failure().c_str());
        }
        QCOMPARE(failed, 0);
    }
    void verify_everything_was_hit() const {
        QStringList missing;
        for (const std::string& name : m_coverage.missing()) missing << QString::fromStdString(name);
        QVERIFY2(missing.isEmpty(), qPrintable("never hit: " + missing.join(", ")));
    }

  private:
    simulation::Coverage m_coverage;
};

}  // namespace indoubt::tests
