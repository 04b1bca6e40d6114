// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=3600 serial
// The time to compute the state at any past minute of three million payments, and the disk space of the keyframes.
#include <QElapsedTimer>
#include <QFileInfo>
#include <QTemporaryDir>
#include <random>

#include "service/endless_logs.h"
#include "service/followed_keyframes.h"
#include "service/history/point_in_time.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;

namespace {

constexpr std::uint64_t payments_on_disk = 3'000'000;
constexpr int moments_looked_at = 20;

}  // namespace

class PointInTimeBenchTest : public QObject {
    Q_OBJECT

  private slots:
    void any_minute_of_three_million_payments() {
        QTemporaryDir directory;
        const QString path = directory.filePath("history");
        EndlessLogs host(payments_on_disk);
        QElapsedTimer clock;
        clock.start();
        tests::FollowedKeyframes keyframes(host, path.toStdString());
        QVERIFY(keyframes.catch_up(3'000'000));
        const double seconds = static_cast<double>(clock.elapsed()) / 1000;
        qInfo("followed %llu payments in %.0f s: %.1f us each; keyframes take %.1f bytes a payment",
              static_cast<unsigned long long>(payments_on_disk), seconds, seconds * 1e6 / payments_on_disk,
              static_cast<double>(QFileInfo(path).size()) / payments_on_disk);
        std::mt19937_64 random(1);
        std::vector<qint64> took;
        for (int i = 0; i < moments_looked_at; ++i) {
            const std::int64_t at = host.end() - static_cast<std::int64_t>(random() % payments_on_disk) * EndlessLogs::between_ns;
            clock.start();
            const auto moment = operators::moment_at(host, keyframes, at, 10'000, std::atomic<bool>(false));
            took.push_back(clock.elapsed());
            QVERIFY(moment.ok() && moment->missing.empty() && moment->events.size() == 10'000);
        }
        std::sort(took.begin(), took.end());
        qInfo("a moment with 10,000 events: median %lld ms, longest %lld ms", took[took.size() / 2], took.back());
    }
};

INDOUBT_TEST(PointInTimeBenchTest);
#include "point_in_time_bench_test.moc"
