// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=300
// The time that Indoubt itself needs for many transactions. The servers are fakes that answer at once.
#include <QElapsedTimer>

#include "support/test_main.h"
#include "xa/recovery_fixture.h"

using namespace indoubt;

class RecoveryBenchTest : public QObject {
    Q_OBJECT

  private slots:
    void many_transactions_data() {
        QTest::addColumn<int>("count");
        QTest::addRow("5000") << 5'000;
        QTest::addRow("10000") << 10'000;
    }
    void many_transactions() {
        QFETCH(int, count);
        tests::RecoveryFixture s;
        for (int number = 0; number < count; ++number) s.prepare_gid(s.pg, "order-" + std::to_string(number));
        const auto timed = [](const char* what, const auto& work) {
            QElapsedTimer timer;
            timer.start();
            const std::clock_t before = std::clock();
            work();
            qInfo("%s: %lld ms, %ld ms of processor time", what, timer.elapsed(), (std::clock() - before) * 1000 / CLOCKS_PER_SEC);
        };
        const auto refresh = [&] { QCOMPARE(std::ssize(s.xa->refresh().value()->transactions), count); };
        timed("first refresh", refresh);
        s.xa = s.open();
        timed("first refresh of the next command", refresh);
        timed("refresh without changes", refresh);
        recovery::Request request{{}, databases::Resolution::rollback, {}, {"ana"}};
        for (const auto& one : s.list()) request.transactions.push_back({one.id, one.use});
        timed("preview", [&] { QVERIFY(s.xa->preview(request)); });
        timed("resolve", [&] { QVERIFY(s.xa->resolve(request)); });
        QVERIFY(s.pg.prepared.empty());
    }
};

INDOUBT_TEST(RecoveryBenchTest);
#include "recovery_bench_test.moc"
