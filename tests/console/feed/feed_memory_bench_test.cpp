// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=900 serial
// The feed's actual memory use under continuous traffic is constant once its bounds are reached, and within the console's limit.
#include <QFile>
#include <QtTest>
#include <cstdio>

#include "feed/stream/feed.h"
#include "support/test_main.h"
#include "view/script.h"

using namespace indoubt;

static double residentMb() {
    QFile file(QStringLiteral("/proc/self/statm"));
    if (!file.open(QIODevice::ReadOnly)) return 0;
    return file.readAll().split(' ').value(1).toDouble() * 4096 / 1e6;
}

class FeedMemoryBenchTest : public QObject {
    Q_OBJECT
  private slots:
    void memory_is_flat_and_within_the_limit() {
        constexpr std::size_t limit_mb = 300;
        constexpr std::uint64_t payments = 30'000, batch = 250;
        console::feed::Feed feed;
        feed.setMemory(limit_mb * 1'000'000);
        std::size_t sent = 0;
        double early = 0, most = 0;
        std::int64_t time = tests::Script::epoch;
        std::map<base::NodeId, std::uint64_t> lsn, synced;  // carried across batches
        for (std::uint64_t i = batch; i <= payments; i += batch) {
            // A script remembers every payment, so each batch gets a new script that continues at the same time.
            tests::Script s(false);
            s.now = time;
            s.lsn = lsn;
            s.synced = synced;
            if (i == batch) s.start();
            for (std::uint64_t one = i - batch + 1; one <= i; ++one) s.commit(s.xid(one), s.payment("INV-" + std::to_string(one), 100));
            time = s.now;
            lsn = s.lsn;
            synced = s.synced;
            for (auto& event : s.log) event.incarnation = static_cast<base::Incarnation>(i / batch);
            sent += s.log.size();
            feed.inject(std::move(s.log));
            QTRY_VERIFY_WITH_TIMEOUT(feed.newest().folded() >= sent, 120'000);
            const double now = residentMb();
            double& until = i <= payments * 2 / 3 ? early : most;  // by then every bound has been reached
            until = std::max(until, now);
            if (i % (payments / 10) == 0)
                std::printf("%6llu payments, %8zu events: %4.0f MB, of which rows %3.0f MB; %7llu events and %zu payments kept\n",
                            static_cast<unsigned long long>(i), sent, now, static_cast<double>(feed.rows().bytes()) / 1e6,
                            static_cast<unsigned long long>(feed.totalEvents()), feed.newest().size());
        }
        std::printf("resident: at most %.0f MB in the first two thirds, %.0f MB after them; limit %zu MB\n", early, most, limit_mb);
        QVERIFY(feed.foldedAway() > 0);
        QVERIFY2(most < limit_mb, qPrintable(QString::number(most)));
        QVERIFY2(most < early * 1.15, qPrintable(QStringLiteral("%1 after %2").arg(most).arg(early)));
    }
};

INDOUBT_TEST(FeedMemoryBenchTest);
#include "feed_memory_bench_test.moc"
