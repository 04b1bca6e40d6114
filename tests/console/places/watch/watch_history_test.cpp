// SPDX-License-Identifier: GPL-3.0-or-later
// The payments list over the whole history: it looks through everything on a worker, and goes on below what the console holds.
#include <QAbstractItemModelTester>
#include <QSignalSpy>
#include <atomic>

#include "console/support/delivered_history.h"
#include "feed/filter/filter_language.h"
#include "places/watch/payments_model.h"
#include "shell/startup/parts.h"
#include "support/test_main.h"

using namespace indoubt;
using console::watch::PaymentsModel;
using tests::DeliveredHistory;

class WatchHistoryTest : public QObject {
    Q_OBJECT
    void filter(const QString& text) {
        auto compiled = console::feed::compilePaymentFilter(text, m_parts->context);
        QVERIFY(compiled.ok);
        m_model->setFilter(compiled.matches, PaymentsModel::Order::NewestFirst, text);
        m_model->showTo(20);
    }
    void pay(std::uint64_t from, std::uint64_t to) {
        for (std::uint64_t i = from; i <= to; ++i) m_script.commit(m_script.xid(i), m_script.payment("NEW-" + std::to_string(i), 5000));
        m_parts->feed.inject(std::exchange(m_script.log, {}));
    }
    QString reference(int row) const { return m_model->index(row, PaymentsModel::Reference).data().toString(); }

  private slots:
    // The console has seen payments 301 to 340; the logs know all since 1.
    void init() {
        m_cluster = std::make_shared<DeliveredHistory>(300);
        m_parts = std::make_unique<console::shell::Parts>();
        m_parts->executor.setClient(m_cluster);
        m_script = {};
        m_script.wait_ns(3'600'000'000'000);
        pay(301, 340);
        QTRY_COMPARE(m_parts->feed.view().size(), std::size_t{40});
        m_model = std::make_unique<PaymentsModel>(m_parts->context);
        m_tester = std::make_unique<QAbstractItemModelTester>(m_model.get(), QAbstractItemModelTester::FailureReportingMode::Fatal);
        QTRY_COMPARE(m_model->rowCount(), 40);
    }
    void cleanup() {
        m_tester.reset();
        m_model.reset();
        m_parts.reset();
    }

    void below_its_last_row_the_list_goes_on_with_what_only_the_logs_know() {
        m_model->showTo(10);
        QTest::qWait(50);
        QCOMPARE(m_cluster->asked, 0);  // nobody looks there
        m_model->showTo(39);
        QTRY_VERIFY(m_model->rowCount() > 40);
        QCOMPARE(reference(0), QStringLiteral("NEW-340"));
        QCOMPARE(reference(39), QStringLiteral("NEW-301"));
        QCOMPARE(reference(40), QStringLiteral("OLD-300"));
        QCOMPARE(m_model->rowOf(m_model->xidAt(45)), 45);
        m_model->showTo(10'000);
        QTRY_COMPARE(m_model->rowCount(), 340);
        QCOMPARE(reference(339), QStringLiteral("OLD-1"));
        QVERIFY(m_model->settled());
    }

    void what_is_indexed_late_comes_where_it_belongs() {
        m_cluster->indexed_hlc = m_cluster->begun_hlc(200);
        m_model->showTo(39);
        QTRY_VERIFY(m_model->rowCount() > 40);
        QCOMPARE(reference(40), QStringLiteral("OLD-200"));
        m_cluster->indexed_hlc = 0;
        QTRY_COMPARE_WITH_TIMEOUT(reference(40), QStringLiteral("OLD-300"), 15000);
        for (int row = 40; row < m_model->rowCount(); ++row) QCOMPARE(reference(row), QStringLiteral("OLD-%1").arg(340 - row));
    }

    // Row by row, or a view would look for rows that are no longer there.
    void what_leaves_the_console_while_somebody_looks_below_takes_no_row_away() {
        m_parts->feed.setMemory(0);  // the least: some 1,800 payments
        m_model->setOlderMost(50);
        m_model->showTo(10'000);
        QTRY_COMPARE(m_model->rowCount(), 90);
        int reported = 90;
        connect(m_model.get(), &PaymentsModel::rowsInserted, this,
                [&](const QModelIndex&, int first, int last) { reported += last - first + 1; });
        connect(m_model.get(), &PaymentsModel::rowsRemoved, this,
                [&](const QModelIndex&, int first, int last) { reported -= last - first + 1; });
        connect(m_model.get(), &PaymentsModel::modelReset, this, [&] { reported = m_model->rowCount(); });
        bool joined = false;
        for (std::uint64_t last = 440; last <= 4040 && !joined; last += 100) {
            pay(last - 99, last);
            QTRY_COMPARE(reference(0), QStringLiteral("NEW-%1").arg(last));
            QTRY_VERIFY(m_model->older().found().size() >= 50);  // the logs are asked again where events were folded away
            QCOMPARE(m_model->rowCount(), reported);
            joined = m_model->older().found().size() > 50;
        }
        QVERIFY(joined);
    }

    void in_the_order_of_a_column_are_all_also_those_that_only_the_logs_know() {
        m_script.commit(m_script.xid(341), m_script.payment("ABC-1", 90000));
        m_script.commit(m_script.xid(342), m_script.payment("XYZ-1", 100));
        m_parts->feed.inject(std::exchange(m_script.log, {}));
        QTRY_COMPARE(m_model->rowCount(), 42);
        m_model->setSort(console::widgets::ColumnSort{PaymentsModel::Amount, true});
        QTRY_COMPARE_WITH_TIMEOUT(m_model->rowCount(), 342, 15'000);
        QVERIFY(m_model->settled());
        QCOMPARE(reference(0), QStringLiteral("ABC-1"));
        QCOMPARE(reference(1), QStringLiteral("NEW-340"));  // within one amount the newest stays first
        QCOMPARE(reference(41), QStringLiteral("OLD-300"));
        QCOMPARE(reference(340), QStringLiteral("OLD-1"));
        QCOMPARE(reference(341), QStringLiteral("XYZ-1"));
        m_model->setSort(console::widgets::ColumnSort{PaymentsModel::Reference, false});
        QTRY_COMPARE(reference(1), QStringLiteral("NEW-301"));
        QTRY_COMPARE_WITH_TIMEOUT(m_model->rowCount(), 342, 15'000);

        // Under the hand rows keep their places; then the new one stands where it belongs.
        m_model->setHeld(true);
        m_script.commit(m_script.xid(343), m_script.payment("AAA-1", 200));
        m_parts->feed.inject(std::exchange(m_script.log, {}));
        QTRY_COMPARE(m_model->pending(), 1);
        QCOMPARE(reference(0), QStringLiteral("ABC-1"));
        m_model->setHeld(false);
        QTRY_COMPARE(reference(0), QStringLiteral("AAA-1"));
        QCOMPARE(m_model->rowCount(), 343);

        m_model->setSort({});
        QTRY_COMPARE(reference(0), QStringLiteral("AAA-1"));
        QTRY_COMPARE(reference(1), QStringLiteral("XYZ-1"));
        m_model->showTo(60);
        QTRY_VERIFY(m_model->rowCount() > 43);
    }

    // However long the history is: of the older ones only the first of the order are held.
    void the_first_of_a_column_are_the_first_of_all_also_where_not_all_can_be_listed() {
        m_model->setOlderMost(50);
        m_cluster->looked_at_most = 30;
        m_model->setSort(console::widgets::ColumnSort{PaymentsModel::Amount, false});
        QTRY_VERIFY_WITH_TIMEOUT(m_model->settled() && m_model->older().found().size() == 50 && m_model->rowCount() == 90, 60'000);
        for (int row = 0; row < 50; ++row) QCOMPARE(reference(row), QStringLiteral("OLD-%1").arg(row + 1));
        QCOMPARE(reference(50), QStringLiteral("NEW-340"));
        QCOMPARE(m_model->matching(), quint64{340});
        QVERIFY2(m_model->older().words().contains(QStringLiteral("the first 50 in this order")), qPrintable(m_model->older().words()));
    }

    void what_a_filter_finds_in_the_logs_is_put_in_order_too() {
        m_model->setSort(console::widgets::ColumnSort{PaymentsModel::Amount, false});
        filter(QStringLiteral("ref:OLD-17 or ref:NEW-305"));
        QTRY_COMPARE(m_model->rowCount(), 12);
        QVERIFY(m_model->settled());
        QCOMPARE(reference(0), QStringLiteral("OLD-17"));  // 10.17 EUR
        QCOMPARE(reference(1), QStringLiteral("OLD-170"));
        QCOMPARE(reference(11), QStringLiteral("NEW-305"));
        m_model->setSort(console::widgets::ColumnSort{PaymentsModel::Amount, true});
        QTRY_COMPARE(reference(0), QStringLiteral("NEW-305"));
        QTRY_COMPARE(reference(11), QStringLiteral("OLD-17"));
    }

    // After a start the logs may answer before the stream has told what it knows.
    void what_the_logs_told_first_is_listed_once() {
        console::shell::Parts parts;
        parts.executor.setClient(m_cluster);
        PaymentsModel model(parts.context);
        model.showTo(20);
        QTRY_VERIFY(model.rowCount() >= 40);
        tests::Script s;
        for (std::uint64_t i = 1; i <= 300; ++i) s.commit(s.xid(i), s.payment("OLD-" + std::to_string(i), 5000));
        parts.feed.inject(std::move(s.log));
        QTRY_COMPARE(parts.feed.view().size(), std::size_t{300});
        QTRY_COMPARE(model.rowCount(), 300);
    }

    void a_search_finds_what_is_old_and_claims_nothing_before_all_was_asked() {
        m_cluster->slow = true;
        filter(QStringLiteral("ref:OLD-17"));
        QTRY_COMPARE(m_cluster->asked, 1);
        QCOMPARE(m_model->rowCount(), 0);
        QVERIFY(!m_model->settled());
        m_cluster->slow = false;
        filter(QStringLiteral("ref:OLD-17"));
        QTRY_VERIFY(m_model->settled());
        QCOMPARE(m_model->rowCount(), 11);  // 17 and 170 to 179
        QTRY_COMPARE(m_cluster->given_up, 1);
        filter(QStringLiteral("ref:NEW-305"));
        QTRY_VERIFY(m_model->settled());
        QCOMPARE(m_model->rowCount(), 1);
        filter(QStringLiteral("ref:NOWHERE"));
        QTRY_VERIFY(m_model->settled());
        QCOMPARE(m_model->rowCount(), 0);
    }

    // The worker waits for the event loop: on its thread the test would never end.
    void while_everything_is_looked_through_the_window_lives_on() {
        std::atomic<int> turns{0};
        std::atomic<bool> waited{false}, alone{false};
        const auto* gui = QThread::currentThread();
        QTimer timer;
        connect(&timer, &QTimer::timeout, this, [&] { ++turns; });
        timer.start(0);
        m_model->setFilter(
            [&](const view::View&, const view::Transaction&, std::int64_t) {
                alone = QThread::currentThread() != gui;
                for (int i = 0; alone && !waited && turns < 100 && i < 5000; ++i) QThread::msleep(2);
                waited = true;
                return true;
            },
            PaymentsModel::Order::NewestFirst);
        QTRY_VERIFY(waited);
        QVERIFY(alone);
        QVERIFY(turns >= 100);
        QTRY_VERIFY(m_model->settled());
        QCOMPARE(m_model->rowCount(), 40);
        m_model->setFilter({}, PaymentsModel::Order::NewestFirst);
        QTRY_VERIFY(m_model->settled() || m_model->rowCount() == 40);
    }

    void the_next_letter_ends_the_look_before_and_what_began_meanwhile_is_not_missed() {
        std::atomic<int> looked{0};
        std::atomic<bool> go{false};
        m_model->setFilter(
            [&](const view::View&, const view::Transaction&, std::int64_t) {
                ++looked;
                for (int i = 0; !go && i < 5000; ++i) QThread::msleep(2);
                return true;
            },
            PaymentsModel::Order::NewestFirst);
        QTRY_VERIFY(looked > 0);
        pay(341, 341);
        QTRY_COMPARE(m_parts->feed.view().size(), std::size_t{41});
        go = true;
        QTRY_VERIFY(m_model->settled());
        QCOMPARE(m_model->rowCount(), 41);
        QCOMPARE(reference(0), QStringLiteral("NEW-341"));
    }

  private:
    tests::Script m_script;
    std::shared_ptr<DeliveredHistory> m_cluster;
    std::unique_ptr<console::shell::Parts> m_parts;
    std::unique_ptr<PaymentsModel> m_model;
    std::unique_ptr<QAbstractItemModelTester> m_tester;
};

INDOUBT_TEST(WatchHistoryTest);
#include "watch_history_test.moc"
