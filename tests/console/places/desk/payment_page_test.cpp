// SPDX-License-Identifier: GPL-3.0-or-later
// The payment page in a window of 1280 x 720 with a real cluster.
#include <QAccessible>
#include <QCheckBox>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>

#include "client/api/payment_calls.h"
#include "console/support/barriers.h"
#include "console/support/contrast.h"
#include "console/support/painted_text.h"
#include "console/support/story_support.h"
#include "places/desk/advice_words.h"
#include "places/timeline/timeline_pane.h"
#include "shell/frame/layout_keeper.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"

using namespace indoubt;

class PaymentPageTest : public QObject {
    Q_OBJECT
    base::Xid stuck(const events::Payment& payment) {
        m_console->client().add_fault("crash before force COMMIT at T", "test").value();
        const base::Xid xid = m_console->client().submit(payment, std::nullopt, client::Wait::none).value().xid;
        return m_console->until(xid, [](const view::Transaction& one) { return one.state == view::PaymentState::blocked; }) ? xid
                                                                                                                            : base::Xid();
    }
    // Those of the named widgets that are missing, or cut off by a scroll area or the window.
    QString outOfView(const QStringList& names) {
        QStringList hidden;
        for (const QString& name : names) {
            const auto* part = m_console->find<QWidget>(name);
            bool whole = part != nullptr;
            for (const QWidget* around = part; whole && around; around = around->parentWidget())
                whole = around->rect().contains(QRect(part->mapTo(around, QPoint()), part->size()));
            if (!whole || (qobject_cast<const QLabel*>(part) && part->height() < part->heightForWidth(part->width()))) hidden << name;
        }
        return hidden.join(' ');
    }
    QStringList history() {
        const QAbstractItemModel* model = m_console->find<QTableView>("historyTable")->model();
        QStringList rows;
        for (int row = 0; row < model->rowCount(); ++row)
            rows << model->index(row, 2).data().toString() + " | " + model->index(row, 3).data().toString();
        return rows;
    }
    static QString act(console::desk::Act which) { return QString("act.%1").arg(static_cast<int>(which)); }
    bool restartT() { return m_console->client().node(base::NodeId::of("T"), view::NodeAction::restart, "test").ok(); }
    QString place() { return m_console->window().places()->current(); }
    std::unique_ptr<tests::ConsoleUnderTest> m_console;

  private slots:
    void init() {
        m_console = std::make_unique<tests::ConsoleUnderTest>(false, console::theme::ThemeChoice::Light, QSize(1280, 720));
        QVERIFY(m_console->untilLive());
    }
    void cleanup() { m_console.reset(); }

    void support_goes_from_a_name_to_a_closed_case_without_scrolling() {
        using console::desk::Act;
        QVERIFY(!stuck(tests::story_payment("INV-2042")).empty());
        m_console->keys(Qt::Key_K, Qt::ControlModifier);
        QTRY_VERIFY(qobject_cast<QLineEdit*>(QApplication::focusWidget()));
        QTest::keyClicks(QApplication::focusWidget(), "Lindholm 120");
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QTRY_COMPARE(m_console->text("caseReference"), QString("INV-2042"));
        QTRY_COMPARE(outOfView({"timelineCanvas", "historyTable", "adviceReason", act(Act::Restart), "customerWords", "copyCustomer",
                                "markCustomerInformed", "rollBackLink", "commitLink", "forceLink"}),
                     QString());
        QCOMPARE(m_console->text("caseDebit"), QString("120.00 EUR on hold at Hafenbank"));
        QCOMPARE(m_console->text("caseCredit"), QString("119.40 EUR not yet credited at Banque du Lac"));
        m_console->shoot("payment-page-stuck");

        QVERIFY(m_console->press("rollBackLink"));
        QTRY_VERIFY(m_console->find<QLineEdit>("wholeReason") && m_console->find<QLineEdit>("wholeReason")->isEnabled());
        QVERIFY(m_console->type("wholeReason", "the customer waits") && m_console->type("wholeAmount", "120.00"));
        QVERIFY(m_console->choose("rollbackChoice", "only the attempt") && m_console->press("wholeConfirm"));
        QTRY_COMPARE(m_console->rows("wholeBanks").filter("forced to ROLLBACK").size(), 3);
        m_console->find<QDialog>("wholeDialog")->reject();
        QTRY_COMPARE(m_console->text("caseDebit"), QString("120.00 EUR not debited at Hafenbank"));
        QTRY_COMPARE(outOfView({act(Act::Restart)}), QString());
        m_console->shoot("payment-page-forced");
        for (const auto choice : {console::theme::ThemeChoice::Dark, console::theme::ThemeChoice::Light}) {
            const auto* theme = console::theme::Theme::install(*qApp, choice);
            QTRY_COMPARE(tests::faintTexts(m_console->window(), theme->tokens()).join('\n'), QString());
            if (theme->tokens().dark) m_console->shoot("payment-page-forced-dark");
        }

        QVERIFY(restartT());
        QTRY_COMPARE(history().filter(QRegularExpression("^Force")).join('\n'),
                     QString("Force ROLLBACK at all branches · the customer waits | Ana Ruiz\nForce ROLLBACK at A, B, C | Ana Ruiz"));
        QTRY_VERIFY(!history().filter("Forget at").isEmpty());
        QTRY_COMPARE(m_console->text("adviceTitle"), QString("Closed as unpaid"));
        QCOMPARE(m_console->context().commands->find("payment.closeUnpaid")->whyNot(), QString("it has no forced outcome to review"));
        QTRY_COMPARE(m_console->find<QTableView>("queueTable")->model()->rowCount(), 0);
        QCOMPARE(m_console->text("deskCount"), QString("0 payments"));
        m_console->shoot("payment-page-closed");
    }

    void a_screen_reader_gets_the_payment_the_votes_and_the_decision() {
        m_console->context().navigator->openPayment("desk", stuck(tests::story_payment("INV-2042")));
        QTRY_VERIFY(m_console->find<QWidget>("timelineCanvas"));
        const QAccessibleInterface* timeline = QAccessible::queryAccessibleInterface(m_console->find<QWidget>("timelineCanvas"));
        QCOMPARE(timeline->role(), QAccessible::Graphic);
        const auto says = [&](const char* pattern) {
            return timeline->text(QAccessible::Description).contains(QRegularExpression(pattern));
        };
        QTRY_VERIFY2(
            says("^INV-2042, 120.00 EUR.*, stuck\nT .*down\nA Hafenbank, voted YES, blocked\n(.*voted YES.*\n){2}No decision is known.$"),
            qPrintable(timeline->text(QAccessible::Description)));
        QVERIFY(restartT());
        QTRY_VERIFY2(says("^INV-2042.*, failed\n(.*\n){4}The decision is ABORT.$"), qPrintable(timeline->text(QAccessible::Description)));
    }

    void an_approval_request_and_the_due_time_of_a_long_reference_are_in_view() {
        const view::UserChange threshold{view::UserChange::Change::second, {}, {10000, base::Currency::of("EUR")}, "Ana Ruiz", "", "once"};
        QVERIFY(m_console->client().change_users(threshold).ok());
        client::OrderRequest request;
        events::Payment refund = tests::story_payment("REFUND-0523-2027-01-04-0000017");
        refund.due_at_ns = m_console->feed().nowHlc() + 3'600'000'000'000;
        request.xid = stuck(refund);
        request.action = events::OrderKind::force_rollback;
        request.branch = base::NodeId::of("A");
        request.actor = "Ben Roth";
        request.reason = "The customer has called twice, and needs the money back before the branch closes";
        request.ticket = "SUP-1042";
        request.idempotency_key = "asked-once";
        QVERIFY(!m_console->client().order(request).ok());
        m_console->context().navigator->openPayment("desk", request.xid);
        QTRY_COMPARE(outOfView({"requestTitle", "requestWords", "approve", "decline", "adviceReason", "timelineCanvas", "historyTable",
                                "forceLink"}),
                     QString());
        QTRY_VERIFY(!tests::paintedTexts(m_console->window()).isEmpty() && m_console->rows("queueTable").size() == 1);
        QTest::qWait(50);  // Columns are fitted after they were painted.
        QVERIFY(!m_console->find<QTableView>("queueTable")->isColumnHidden(0));
        m_console->shoot("payment-page-approval");
        m_console->window().resize(1024, 640);
        m_console->shoot("payment-page-approval-small");
        QTRY_COMPARE(outOfView({"requestTitle", "requestWords", "approve", "decline"}), QString());
    }

    void the_empty_list_of_differences_offers_to_reconcile() {
        QVERIFY(m_console->context().commands->run("desk.differences"));
        QSignalSpy asked(m_console->context().navigator, &console::feed::Navigator::commandRequested);
        auto* button = m_console->find<QTableView>("differenceTable")->viewport()->findChild<QPushButton*>();
        QTRY_VERIFY(button->isVisible());
        m_console->shoot("desk-no-differences");
        button->click();
        QCOMPARE(asked.value(0).value(0).toString(), QString("statement.reconcile"));
    }

    void long_keys_names_and_notes_leave_the_message_and_the_buttons_in_place() {
        events::Payment payment = tests::story_payment("R" + std::string(34, 'W'));
        payment.idempotency_key = std::string(120, 'K');
        payment.debtor.name = payment.creditor.name = std::string(70, 'M');
        QVERIFY(m_console->client().submit(payment, std::nullopt, client::Wait::applied).ok());
        payment.idempotency_key = std::string(120, 'L');
        const base::Xid xid = stuck(payment);
        m_console->context().navigator->openPayment("desk", xid);
        const QStringList parts{"copyCustomer", "customerWords", "rollBackLink", "commitLink", "forceLink", "claim", "report"};
        QTRY_VERIFY(m_console->text("customerWords").contains("another payment"));
        QTRY_COMPARE(outOfView(parts), QString());
        const auto rollBack = [&] { return m_console->find<QWidget>("rollBackLink")->mapTo(&m_console->window(), QPoint()); };
        const QPoint before = rollBack();
        QVERIFY(m_console->client().order({xid, client::Action::claim, {}, std::string(60, 'N'), std::string(400, 'W'), {}, "claim"}).ok());
        QTRY_VERIFY(!history().filter("NNNN").isEmpty());
        QTRY_COMPARE(outOfView(parts), QString());
        QCOMPARE(rollBack(), before);
        QTRY_COMPARE(tests::spoiltTexts(*m_console->find<QWidget>("advicePane")).join('\n'), QString());
        m_console->shoot("payment-page-long");
        m_console->window().resize(1024, 640);
        QTRY_COMPARE(outOfView({"copyCustomer", "rollBackLink", "commitLink", "forceLink", "claim", "report"}), QString());
        m_console->shoot("payment-page-small");
    }

    void a_click_that_was_aimed_at_forcing_does_not_close_the_case() {
        const base::Xid xid = stuck(tests::story_payment("INV-1"));
        m_console->context().navigator->openPayment("desk", xid);
        QTRY_COMPARE(outOfView({"rollBackLink"}), QString());
        const QWidget* force = m_console->find<QWidget>("rollBackLink");
        const QPoint aim = force->mapToGlobal(force->rect().center());
        QCursor::setPos(aim);
        emit m_console->feed().secondPassed();
        QVERIFY(m_console->client().order({xid, client::Action::force_commit, base::NodeId::of("A"), "ben", "she waits", {}, "one"}).ok());
        QVERIFY(restartT());
        QTRY_COMPARE(outOfView({act(console::desk::Act::CloseUnpaid)}), QString());
        QTRY_VERIFY(m_console->find<QWidget>("payment.fraud") && !m_console->find<QWidget>("rollBackLink"));
        QVERIFY(tests::passSeconds(m_console->context(), 1));
        auto* under = m_console->find<QAbstractButton>(act(console::desk::Act::CloseUnpaid));
        QTRY_VERIFY(under->rect().contains(under->mapFromGlobal(aim)));
        const QSignalSpy clicked(under, &QAbstractButton::clicked);
        QTest::mouseClick(under, Qt::LeftButton, {}, under->mapFromGlobal(aim));
        QVERIFY(clicked.isEmpty() && m_console->said().startsWith("Click ignored"));
        QTest::mouseClick(under, Qt::LeftButton, {}, under->mapFromGlobal(aim));
        QCOMPARE(clicked.size(), 1);
        QCursor::setPos(0, 0);
    }

    void the_history_and_the_expanded_timeline_have_every_event() {
        const base::Xid xid = m_console->client().submit(tests::story_payment("INV-1"), std::nullopt, client::Wait::applied).value().xid;
        QVERIFY(m_console->client().order({xid, client::Action::note, {}, "Ben", "she called", {}, "note"}).ok());
        m_console->context().navigator->openPayment("desk", xid);
        QTRY_VERIFY(m_console->find<QTableView>("historyTable"));
        QTRY_COMPARE(history(), (QStringList{"Submitted | ", "Voted YES | A, B, C", "Decided COMMIT | T", "Committed | A, B, C", "Paid | ",
                                             "Note · she called | Ben"}));
        QTRY_COMPARE(outOfView({"follow.return", "payment.fraud", "customerWords"}), QString());
        m_console->shoot("payment-page-paid");
        const auto events = [&] { return static_cast<int>(m_console->find<console::timeline::TimelineCanvas>({})->scene().events.size()); };
        QTRY_VERIFY(events() >= std::ssize(m_console->feed().eventsOf(xid)));
        m_console->find<QCheckBox>("historyEvents")->click();
        QTRY_COMPARE(history().size(), events() + 2);  // with the submission and the note

        QVERIFY(m_console->press("timelineExpand"));
        QVERIFY(!m_console->find<QWidget>("queuesPane") && !m_console->find<QWidget>("advicePane"));
        QCOMPARE(m_console->text("caseReference"), QString("INV-1"));
        QTRY_COMPARE(m_console->find<QTableView>("timelineEvents")->model()->rowCount(), events());
        m_console->find<QTableView>("timelineEvents")->selectRow(1);
        QTRY_COMPARE(outOfView({"timelineEvents", "factView", "hexView", "costBox", "invariantsBadge"}), QString());
        QVERIFY(m_console->find<QAbstractButton>("rail.desk")->isChecked() && !m_console->find<QWidget>("rail.timeline"));
        m_console->shoot("payment-page-expanded");
        QVERIFY(m_console->press("timelineCollapse"));
        QCOMPARE(place(), QString("desk"));
        QCOMPARE(m_console->context().selection->xid(), xid);
    }

    void commands_do_not_act_behind_a_pinned_timeline() {
        const auto pay = [&](const char* key) {
            return m_console->client().submit(tests::story_payment(key), std::nullopt, client::Wait::applied).value().xid;
        };
        const base::Xid pinned = pay("INV-1"), other = pay("INV-2");
        m_console->context().navigator->openPayment("timeline", pinned);
        QVERIFY(m_console->context().commands->run("timeline.pin"));
        m_console->go(3);
        const auto whyNot = [&] { return m_console->context().commands->find("timeline.continue.return")->whyNot(); };
        QCOMPARE(whyNot(), QString());
        m_console->context().selection->selectPayment(other);
        QVERIFY(whyNot().contains("pinned"));
    }

    // Version 0.5.0 had a Timeline place, and wider queues.
    void the_settings_and_shortcuts_of_0_5_0_still_work() {
        using console::shell::LayoutKeeper;
        const QTemporaryDir data;
        for (const bool separate : {false, true}) {
            m_console.reset();
            QSettings settings;
            settings.setValue("window/place", separate ? "desk" : "timeline");
            settings.setValue(LayoutKeeper::key("tornOff"), separate ? QStringList{"timeline"} : QStringList());
            settings.setValue(LayoutKeeper::key("split.deskColumns.h"), QStringList{"520", "687"});
            settings.setValue(LayoutKeeper::key("split.deskRight.h"), QStringList{"530", "240"});
            settings.setValue("columns/historyTable", QStringList{"reason"});
            m_console = std::make_unique<tests::ConsoleUnderTest>(QStringList{"--data", data.path()});
            QVERIFY(m_console->untilLive());
            QTRY_VERIFY(m_console->find<QWidget>("timelinePane"));
            QCOMPARE(m_console->find<QWidget>("timelinePane")->window() != &m_console->window(), separate);
        }
        m_console->window().places()->bringAllBack();
        int key = 0;
        for (const char* id : {"watch", "desk", "timeline", "log", "money", "lab"}) {
            m_console->go(++key);
            QCOMPARE(place(), QString(id));
        }
        for (const char* id : {"open.timeline", "payment.history", "timeline.customer", "timeline.continue.refund", "timeline.pin",
                               "timeline.invariants", "timeline.export", "payment.claim", "payment.note", "payment.force"})
            QVERIFY2(m_console->context().commands->find(id), id);
        m_console->context().navigator->openPayment("desk", stuck(tests::story_payment("INV-1")));
        QTRY_COMPARE(outOfView({"historyTable", "rollBackLink", "customerWords"}), QString());
        QTRY_VERIFY(m_console->rows("historyTable").join('\n').contains("Voted YES"));
        QVERIFY(m_console->find<QWidget>("queuesPane")->width() < 300);
    }
};

INDOUBT_TEST(PaymentPageTest);
#include "payment_page_test.moc"
