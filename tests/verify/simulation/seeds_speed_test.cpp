// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=600 serial
// How much faster than the real thing a simulated life passes, on one core: seconds of virtual time for each second of processor time,
// simulation and every checker included.
#include <ctime>

#include "verify/simulation/family_batch.h"
#include "support/test_main.h"

namespace {

double processor_seconds() {
    timespec now{};
    ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return static_cast<double>(now.tv_sec) + static_cast<double>(now.tv_nsec) / 1e9;
}

}  // namespace

class SeedsSpeedTest : public QObject {
    Q_OBJECT

  private slots:
    void a_life_passes_two_hundred_times_faster_than_live_data() { indoubt::tests::family_rows(true); }
    void a_life_passes_two_hundred_times_faster_than_live() {
        QFETCH(QByteArray, protocol);
        constexpr std::uint64_t lives = 500;
        indoubt::simulation::SeedOptions options;
        options.protocol = protocol.toStdString();
        std::uint64_t events = 0;
        double virtual_seconds = 0;
        const double begin = processor_seconds();
        for (std::uint64_t seed = 1; seed <= lives; ++seed) {
            const auto report = indoubt::simulation::run_seed(seed, options);
            QVERIFY2(report.good(), report.failure().c_str());
            virtual_seconds += static_cast<double>(report.troubled_ns) / 1e9;
            events += report.events;
        }
        const double used = processor_seconds() - begin, factor = virtual_seconds / used;
        qInfo("%-18s %6.0f x real time: %.0f s of payments and faults in %.2f s of one core, %.0f events a second", protocol.constData(), factor, virtual_seconds, used, static_cast<double>(events) / used);
        QVERIFY2(factor >= 200, qPrintable(QString("only %1 x").arg(factor)));
    }
};
INDOUBT_TEST(SeedsSpeedTest);
#include "seeds_speed_test.moc"
