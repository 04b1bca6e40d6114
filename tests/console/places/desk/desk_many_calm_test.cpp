// SPDX-License-Identifier: GPL-3.0-or-later
// A bulk action finishes payments faster than their events reach the console. The Desk shows progress and then one result, and does not
// offer the action again for finished payments.
#include <QFocusFrame>
#include <QPushButton>
#include <atomic>

#include "client/fake_cluster.h"
#include "places/desk/many_pane.h"
#include "shell/startup/parts.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/labels.h"
#include "view/script.h"

using namespace indoubt;
using namespace indoubt::console;

namespace {

class QuickCluster : public tests::FakeCluster {
  public:
    explicit QuickCluster(const std::vector<events::Event>& log) : m_view(tests::fold(log)) {}
    std::atomic<int> taken = 0;

    base::Result<view::TransactionPtr> show(const base::Xid& xid, client::Coverages*) override { return m_view.find(xid); }
    base::Result<client::OrderReply> order(const client::OrderRequest&) override {
        ++taken;
        return client::OrderReply{"done: delivered to A, B and C", {}};
    }

  private:
    const view::View m_view;
};

// Records whether any advice button became available.
class Offers : public QObject {
  public:
    explicit Offers(QPushButton* button) : QObject(button) { button->installEventFilter(this); }
    int count = 0;
    bool eventFilter(QObject* watched, QEvent* event) override {
        count += event->type() == QEvent::EnabledChange && static_cast<QWidget*>(watched)->isEnabled();
        return false;
    }
};

}  // namespace

class DeskManyCalmTest : public QObject {
    Q_OBJECT
    static constexpr int payments = 3;

    QPushButton* button() const { return m_pane->findChild<QPushButton*>(QStringLiteral("manyAct.0")); }
    bool offers(const QString& words) const {
        return button() && button()->isVisible() && button()->isEnabled() && button()->text() == words;
    }
    QString result() const { return m_pane->findChild<widgets::TextLabel*>(QStringLiteral("manyResult"))->text(); }
    void tell() { m_parts->feed.inject(std::exchange(m_script.log, {})); }

  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }
    void init() {
        m_script = {};
        m_xids.clear();
        for (int i = 1; i <= payments; ++i) {
            m_xids.push_back(m_script.xid(static_cast<std::uint64_t>(i)));
            m_made.push_back(m_script.payment("MANY-" + std::to_string(i)));
            m_script.all_yes(m_xids.back(), m_made.back());
            m_script.decide_commit(m_xids.back());
        }
        m_cluster = std::make_shared<QuickCluster>(m_script.log);
        m_parts = std::make_unique<shell::Parts>();
        m_now = m_script.now + 3600'000'000'000;  // the clock is stopped, so that a busy machine causes no timeout
        m_parts->feed.setWallClock([this] { return m_now.load(); });
        m_parts->executor.setClient(m_cluster);
        tell();
        QTRY_COMPARE(m_parts->feed.view().size(), std::size_t{payments});
        m_pane = std::make_unique<desk::ManyPane>(m_parts->context, nullptr);
        m_pane->resize(1000, 600);
        m_pane->show();
        m_pane->setPayments(m_xids);
        QTRY_VERIFY(offers(QStringLiteral("Commit 3")));
    }
    void cleanup() {
        m_pane.reset();
        m_parts.reset();
        m_made.clear();
    }

    void finished_payments_are_not_offered_again_before_their_events_arrive() {
        const QPointer<Offers> since = new Offers(button());
        QTest::mouseClick(button(), Qt::LeftButton);
        QTRY_VERIFY(m_cluster->taken == payments && m_parts->executor.ordersToGo() == 0);
        QVERIFY(!button()->isEnabled());
        QTest::mouseDClick(button(), Qt::LeftButton);  // an impatient double click
        int offered = since->count;
        for (int i = 0; i < payments; ++i) {
            m_script.all_committed(m_xids[static_cast<std::size_t>(i)], m_made[static_cast<std::size_t>(i)], false);
            tell();
            QTRY_VERIFY(!m_parts->feed.view().find(m_xids[static_cast<std::size_t>(i)])->open());
            m_pane->refresh();
            if (since) offered = since->count;
        }
        QTRY_COMPARE(result(), QStringLiteral("Commit: 3 of 3 done."));
        QTRY_VERIFY(!button() || !button()->isVisible());
        QCOMPARE(offered, 0);
        QCOMPARE(m_cluster->taken, payments);
    }

    // The decision was delivered, but one payment does not apply it.
    void payments_that_still_wait_are_offered_again() {
        QTest::mouseClick(button(), Qt::LeftButton);
        QTRY_VERIFY(m_cluster->taken == payments && m_parts->executor.ordersToGo() == 0);
        QVERIFY(!button()->isEnabled());
        m_now += 3'000'000'000;
        QTRY_VERIFY(offers(QStringLiteral("Commit 3")));
        QCOMPARE(result(), QStringLiteral("Commit: 3 of 3 done."));
    }

    // The pointer is on the button while the text above it grows.
    void the_button_keeps_its_place_when_a_payment_ends_by_itself() {
        const auto top = [this] { return button()->mapTo(m_pane.get(), QPoint()).y(); };
        auto* words = m_pane->findChild<widgets::TextLabel*>(QStringLiteral("manyAdvice"));
        QCoreApplication::processEvents();
        const int before = top(), lines = words->heightForWidth(words->width());
        m_script.all_committed(m_xids.front(), m_made.front(), false);
        tell();
        QTRY_VERIFY(!m_parts->feed.view().find(m_xids.front())->open());
        m_pane->refresh();
        QTRY_VERIFY(offers(QStringLiteral("Commit 2")));
        QCoreApplication::processEvents();
        QVERIFY2(words->heightForWidth(words->width()) >= lines && words->text().contains(QStringLiteral("skipped")),
                 qPrintable(words->text()));
        QVERIFY(words->height() >= words->heightForWidth(words->width()));
        QCOMPARE(top(), before);
    }

    void the_focus_is_visible_after_an_action_by_keyboard() {
        m_pane->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_pane.get()));
        button()->setFocus(Qt::TabFocusReason);
        QTest::keyClick(button(), Qt::Key_Space);
        const auto* focus = QApplication::focusWidget();
        QVERIFY(focus && focus != button());
        const auto* focusFrame = m_pane->window()->findChild<QFocusFrame*>();
        QVERIFY(focusFrame && focusFrame->isVisible() && focusFrame->widget() == focus);
    }

    // "Nothing can be done about all of them together" must not appear above "2 of 2 done" when a colleague has claimed the third.
    void a_payment_claimed_by_a_colleague_does_not_contradict_the_result() {
        batch::Summary summary({std::nullopt, "ana"});
        feed::ManyOrders::Results came;
        for (int i = 0; i < payments; ++i) {
            view::Transaction one;
            one.xid = m_xids[static_cast<std::size_t>(i)];
            one.state = i < 1 ? view::PaymentState::committed : view::PaymentState::in_doubt;
            if (i == 2)
                one.claimed_by = "ben";
            else
                came.push_back({{one.xid, {}, {}, 0}, {batch::End::done, "done"}});
            summary.add({}, one);
        }
        QCOMPARE(desk::nothingLeftText(summary, &came),
                 QStringLiteral("1 has finished. The action was applied to 1. 1 is skipped; see the table for the reason."));
        QCOMPARE(desk::nothingLeftText(summary, nullptr), QStringLiteral("1 has finished. 2 are skipped; see the table for the reasons."));
        // Those that only the cluster's logs know are counted beside it, too.
        QCOMPARE(desk::nothingLeftText(summary, nullptr, 2),
                 QStringLiteral("3 have finished. 2 are skipped; see the table for the reasons."));
    }

    void a_result_counts_the_selected_payments_that_the_action_does_not_cover() {
        m_script.all_committed(m_xids.front(), m_made.front(), false);
        tell();
        QTRY_VERIFY((m_pane->refresh(), offers(QStringLiteral("Commit 2"))));
        QTest::mouseClick(button(), Qt::LeftButton);
        QTRY_VERIFY(m_cluster->taken == 2 && m_parts->executor.ordersToGo() == 0);
        QTRY_COMPARE((m_now += 3'000'000'000, result()), QStringLiteral("Commit: 2 of 3 done. 1 skipped: not covered by this action."));
    }

    void a_result_accounts_for_every_payment() {
        feed::ManyOrders::Results results;
        using batch::End;
        for (const End end :
             {End::done, End::requested, End::in_part, End::refused, End::refused, End::changed, End::not_known, End::not_tried})
            results.push_back({{}, {end, {}}});
        results.push_back({{}, {End::changed, {}, true, events::Outcome::commit}});
        QCOMPARE(desk::resultText(results, {}), QStringLiteral("1 of 9 done. 1 had already been paid. 1 partly done. 1 sent for approval. "
                                                               "2 rejected. 1 skipped because the state changed. "
                                                               "1 with an unknown result. 1 not attempted."));
    }

    void finished_payments_share_one_row_with_older_ones() {
        view::Transaction finished;
        finished.xid = m_xids.front();
        finished.payment = m_made.front();
        finished.state = view::PaymentState::committed;
        batch::Summary summary({});
        summary.add({}, finished);
        desk::SelectionFacts facts;
        facts.money = events::Sums{{base::Currency::of("EUR"), 50'000}};
        const auto rows = desk::verdictRows(summary, 2, facts);
        QCOMPARE(rows.size(), qsizetype{1});
        QCOMPARE(rows.front().cells[1].text, QStringLiteral("3"));
        QCOMPARE(rows.front().cells[2].text, QStringLiteral("500.00 EUR"));
    }

    void several_reasons_are_counted() {
        batch::Summary summary({});
        for (const auto state : {view::PaymentState::committed, view::PaymentState::aborted, view::PaymentState::committed}) {
            view::Transaction over;
            over.xid = m_script.xid(summary.payments() + 1);
            over.state = state;
            summary.add({}, over);
        }
        const auto rows = desk::verdictRows(summary, 0);
        QCOMPARE(rows.size(), qsizetype{1});
        QCOMPARE(rows.front().cells[3].text, QStringLiteral("2 already paid, 1 already failed"));
    }

  private:
    tests::Script m_script;
    std::vector<base::Xid> m_xids;
    std::vector<events::PaymentPtr> m_made;
    std::atomic<std::int64_t> m_now = 0;
    std::shared_ptr<QuickCluster> m_cluster;
    std::unique_ptr<shell::Parts> m_parts;
    std::unique_ptr<desk::ManyPane> m_pane;
};

INDOUBT_TEST(DeskManyCalmTest);
#include "desk_many_calm_test.moc"
