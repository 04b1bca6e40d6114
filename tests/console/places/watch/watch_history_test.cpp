// SPDX-License-Identifier: GPL-3.0-or-later
// The payments list on a service with a long history: paging, refreshing, holding, cancelling, and answers that are late or incomplete.
#include <QAbstractItemModelTester>
#include <QScrollBar>
#include <QSignalSpy>

#include "console/support/delivered_history.h"
#include "places/watch/payments_model.h"
#include "places/watch/payments_pane.h"
#include "shell/startup/parts.h"
#include "support/test_main.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"

using namespace indoubt;
using console::watch::PaymentsModel;
using tests::DeliveredHistory;

class WatchHistoryTest : public QObject {
    Q_OBJECT
    static constexpr int oldPayments = 1500;
    void pay(const std::string& reference, std::int64_t minor = 5000) {
        m_script.commit(m_script.xid(++m_count), m_script.payment(reference, minor));
    }
    void payMany(int payments) {
        for (int i = 0; i < payments; ++i) pay("NEW-" + std::to_string(m_count + 1));
        publish();
    }
    void publish() {
        m_cluster->fold(m_script.log);
        m_parts->feed.inject(std::exchange(m_script.log, {}));
    }
    QString reference(int row) const { return m_model->index(row, PaymentsModel::Reference).data().toString(); }
    // The rows count down from payment `newest` without a gap or a repetition.
    bool countsDownFrom(std::uint64_t newest) const {
        for (int row = 0; row < m_model->rowCount(); ++row)
            if (m_model->xidAt(row).counter != newest - static_cast<std::uint64_t>(row)) return false;
        return m_model->rowCount() > 0;
    }

  private slots:
    void init() {
        m_cluster = std::make_shared<DeliveredHistory>(oldPayments);
        m_parts = std::make_unique<console::shell::Parts>();
        m_parts->executor.setClient(m_cluster);
        m_script = {};
        m_script.wait_ns(3'600'000'000'000);
        m_count = oldPayments;
        m_model = std::make_unique<PaymentsModel>(m_parts->context);
        m_tester = std::make_unique<QAbstractItemModelTester>(m_model.get(), QAbstractItemModelTester::FailureReportingMode::Fatal);
        m_model->showTo(20);
        QTRY_VERIFY_WITH_TIMEOUT(m_model->settled(), 30'000);
    }
    void cleanup() {
        m_tester.reset();
        m_model.reset();
        m_parts.reset();
    }

    void scrolling_reaches_every_payment_and_only_nearby_rows_hold_theirs() {
        QCOMPARE(m_model->rowCount(), 100);
        QCOMPARE(m_model->matching(), quint64{oldPayments});
        for (int first = 80; first < oldPayments; first += 70) {
            m_model->showTo(first + 20, first);
            QTRY_COMPARE(reference(first), QStringLiteral("OLD-%1").arg(oldPayments - first));
        }
        QTRY_COMPARE(m_model->rowCount(), oldPayments);
        QVERIFY(countsDownFrom(oldPayments));
        QVERIFY(!m_model->transactionAt(0));
        m_model->showTo(20);
        QTRY_COMPARE(reference(0), QStringLiteral("OLD-1500"));
        QVERIFY(countsDownFrom(oldPayments));
    }

    void a_finished_payment_that_is_due_on_another_day_shows_the_day() {
        auto payment = std::make_shared<events::Payment>(*m_script.payment("LATER"));
        payment->due_at_ns = 4'103'697'600'000'000'000;  // 15 January 2100, 12:00 UTC
        m_script.commit(m_script.xid(++m_count), payment);
        publish();
        QTRY_COMPARE_WITH_TIMEOUT(reference(0), QStringLiteral("LATER"), 30'000);
        const QString due = m_model->index(0, PaymentsModel::Due).data().toString();
        QVERIFY2(due.contains(QStringLiteral("2100-01-1")), qPrintable(due));
    }

    void new_payments_enter_at_the_top_and_the_list_does_not_grow_without_bound() {
        payMany(1);  // the first events name the participants, which resets the model for the votes column
        QTRY_VERIFY_WITH_TIMEOUT(countsDownFrom(m_count) && m_model->participants().contains(QStringLiteral("C")), 30'000);
        const QSignalSpy resets(m_model.get(), &PaymentsModel::modelReset);
        for (const int payments : {1, 60, 60, 60, 60, 250, 60}) {
            payMany(payments);
            QTRY_VERIFY_WITH_TIMEOUT(countsDownFrom(m_count), 30'000);
            QVERIFY2(m_model->rowCount() <= 200, QByteArray::number(m_model->rowCount()));
        }
        QTRY_COMPARE_WITH_TIMEOUT(m_model->matching(), quint64{m_count}, 30'000);
        QCOMPARE(resets.size(), 0);
    }

    void a_held_list_counts_more_new_payments_than_a_page_has_and_still_scrolls() {
        m_model->setHeld(true);
        payMany(3);
        QTRY_COMPARE_WITH_TIMEOUT(m_model->pending(), 3, 30'000);
        payMany(247);
        QTRY_COMPARE_WITH_TIMEOUT(m_model->pending(), 250, 30'000);
        m_model->showTo(110, 90);
        QTRY_VERIFY(m_model->rowCount() > 110);
        QVERIFY(countsDownFrom(oldPayments));
        m_model->showTo(20);
        m_model->setHeld(false);
        QTRY_VERIFY_WITH_TIMEOUT(countsDownFrom(m_count), 30'000);
        QCOMPARE(m_model->pending(), 0);
    }

    void a_column_sorts_the_whole_history_and_a_new_payment_takes_its_place() {
        m_model->setSort(console::widgets::ColumnSort{PaymentsModel::Amount, false});
        QTRY_COMPARE(reference(0), QStringLiteral("OLD-1"));
        m_model->setHeld(true);
        pay("SMALL", 1002);
        publish();
        QTRY_COMPARE_WITH_TIMEOUT(m_model->pending(), 1, 30'000);
        QCOMPARE(reference(2), QStringLiteral("OLD-3"));
        m_model->setHeld(false);
        QCOMPARE(reference(2), QStringLiteral("SMALL"));
        QCOMPARE(reference(3), QStringLiteral("OLD-3"));
        m_model->setSort({});
        QTRY_COMPARE(reference(0), QStringLiteral("SMALL"));
    }

    void a_new_filter_cancels_the_calls_of_the_previous_one() {
        m_cluster->slow = true;
        const int before = m_cluster->asked;
        m_model->setFilter(QStringLiteral("ref:OLD-1"));
        QTRY_VERIFY(m_cluster->asked > before);
        QVERIFY(!m_model->answered() && !m_model->total());
        m_model->setFilter(QStringLiteral("ref:OLD-17"));
        QTRY_VERIFY(m_cluster->given_up >= 1);
        m_cluster->slow = false;
        QTRY_VERIFY(m_model->settled());
        QCOMPARE(m_model->rowCount(), 11);  // 17 and 170 to 179
        QCOMPARE(m_model->matching(), quint64{11});
    }

    void a_row_appears_with_its_first_event_while_the_service_is_slow() {
        const auto begin = [this](const char* reference) {
            m_script.begin(m_script.xid(++m_count), m_script.payment(reference));
            return m_script.xid(m_count);
        };
        m_model->setFilter(QStringLiteral("not ref:OTHER"));
        QTRY_VERIFY(m_model->settled());
        m_cluster->slow = true;
        const int asked = m_cluster->asked;
        const base::Xid first = begin("FIRST");
        publish();
        QTRY_COMPARE(m_model->xidAt(0), first);
        QCOMPARE(reference(0), QStringLiteral("FIRST"));
        QTRY_VERIFY(m_cluster->asked > asked);

        // The call in progress is older than these two. Only the feed has them, as if it had read its answer already.
        begin("OTHER");
        const base::Xid second = begin("SECOND");
        m_parts->feed.inject(std::exchange(m_script.log, {}));
        QTRY_COMPARE(m_model->xidAt(0), second);
        QCOMPARE(m_model->xidAt(1), first);
        QList<base::Xid> tops;  // after each answer
        const auto watching = connect(m_model.get(), &PaymentsModel::refreshed, this, [&] { tops << m_model->xidAt(0); });
        m_cluster->slow = false;
        // That answer keeps the row. The next one is authoritative, and removes what the service does not list.
        QTRY_COMPARE(m_model->xidAt(0), first);
        disconnect(watching);
        QCOMPARE(tops.first(), second);
        QCOMPARE(reference(1), QStringLiteral("OLD-1500"));
    }

    void an_open_payment_becomes_stuck_in_word_and_sign() {
        std::atomic<std::int64_t> now = m_script.now + 1'000'000'000;
        m_parts->feed.setWallClock([&now] { return now.load(); });
        const auto restore = qScopeGuard([this] { m_parts->feed.setWallClock([] { return std::int64_t{0}; }); });
        m_script.all_yes(m_script.xid(++m_count), m_script.payment("OPEN"));
        publish();
        QTRY_COMPARE(reference(0), QStringLiteral("OPEN"));
        now += 60'000'000'000;
        const QModelIndex status = m_model->index(0, PaymentsModel::State);
        QTRY_COMPARE(status.data().toString(), QStringLiteral("stuck"));
        const QVariant state = status.data(console::widgets::StateRole);
        const auto glyph = state.isValid() ? console::theme::stateGlyph(console::theme::PaymentState(state.toInt()))
                                           : console::theme::Glyph(status.data(console::widgets::GlyphRole).toInt());
        QCOMPARE(glyph, console::theme::Glyph::Blocked);
    }

    void is_watched_follows_the_session() {
        const base::Xid xid = m_model->xidAt(50);
        m_model->setFilter(QStringLiteral("is:watched"));
        QTRY_COMPARE(m_model->rowCount(), 0);
        m_parts->session.watch(xid);
        QTRY_COMPARE(m_model->xidAt(0), xid);
    }

    void the_rows_stay_while_the_service_is_unreachable() {
        m_cluster->unreachable = true;
        payMany(1);
        QTRY_VERIFY2(m_model->notice().startsWith(QStringLiteral("The list is out of date.")), qPrintable(m_model->notice()));
        QCOMPARE(m_model->rowCount(), 101);
        QVERIFY(countsDownFrom(m_count));
        m_cluster->unreachable = false;
        QTRY_VERIFY_WITH_TIMEOUT(countsDownFrom(m_count) && m_model->notice().isEmpty(), 30'000);
    }

    void the_count_is_exact_or_says_why_not() {
        m_cluster->slow_total = true;
        console::watch::PaymentsPane pane(m_parts->context);
        pane.resize(1368, 600);
        pane.show();
        const auto* count = pane.findChild<console::widgets::TextLabel*>(QStringLiteral("paymentsCount"));
        const auto* notice = pane.findChild<console::widgets::TextLabel*>(QStringLiteral("paymentsNotice"));
        QTRY_COMPARE(pane.model()->rowCount(), 100);
        QCOMPARE(count->text(), QStringLiteral("counting…"));
        m_cluster->rebuilt_percent = 40;
        m_cluster->slow_total = false;
        QTRY_COMPARE(count->text(), QStringLiteral("1,500+"));
        QTRY_VERIFY2(notice->isVisible() && notice->text().contains(QStringLiteral("40% done")), qPrintable(notice->text()));
        m_cluster->rebuilt_percent = 100;
        QTRY_COMPARE_WITH_TIMEOUT(count->text(), QStringLiteral("1,500"), 30'000);
        QVERIFY(notice->isHidden());
    }

    void the_selection_and_the_visible_rows_survive_a_refresh() {
        console::watch::PaymentsPane pane(m_parts->context);
        pane.resize(1368, 600);
        pane.show();
        auto* bar = pane.table()->verticalScrollBar();
        QTRY_VERIFY(pane.model()->rowCount() == 100 && bar->maximum() > 10);
        bar->setValue(10);
        const base::Xid top = pane.model()->xidAt(10), chosen = pane.model()->xidAt(12);
        m_parts->selection.selectPayment(chosen);
        payMany(5);
        QTRY_COMPARE_WITH_TIMEOUT(pane.model()->rowOf(top), 15, 30'000);
        QCOMPARE(bar->value(), 15);
        QCOMPARE(pane.table()->currentIndex().row(), 17);
        QCOMPARE(m_parts->selection.xid(), chosen);
    }

    void a_new_filter_starts_at_the_top_and_end_shows_the_oldest_payment() {
        console::watch::PaymentsPane pane(m_parts->context);
        pane.resize(1368, 600);
        pane.show();
        auto* bar = pane.table()->verticalScrollBar();
        QTRY_VERIFY(pane.model()->rowCount() == 100 && bar->maximum() > 10);
        bar->setValue(10);
        pane.setFilter(QStringLiteral("amount<20"));
        QTRY_COMPARE(pane.model()->xidAt(0).counter, std::uint64_t{999});
        QCOMPARE(bar->value(), 0);
        QTest::keyClick(pane.table(), Qt::Key_End);
        QTRY_COMPARE(pane.model()->xidAt(0).counter, std::uint64_t{1});
    }

    void end_is_not_lost_before_the_first_page_arrives() {
        m_cluster->slow = true;
        console::watch::PaymentsPane pane(m_parts->context);
        pane.show();
        QTest::keyClick(pane.table(), Qt::Key_End);
        m_cluster->slow = false;
        QTRY_COMPARE(pane.model()->xidAt(0).counter, std::uint64_t{1});
    }

  private:
    tests::Script m_script;
    std::uint64_t m_count = 0;
    std::shared_ptr<DeliveredHistory> m_cluster;
    std::unique_ptr<console::shell::Parts> m_parts;
    std::unique_ptr<PaymentsModel> m_model;
    std::unique_ptr<QAbstractItemModelTester> m_tester;
};

INDOUBT_TEST(WatchHistoryTest);
#include "ui/widgets/roles.h"
#include "watch_history_test.moc"
