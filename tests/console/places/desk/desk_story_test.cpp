// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// A support engineer finds a payment by name and amount, reads its story, and acts on the whole payment.
#include <QAbstractButton>
#include <QDialog>
#include <QLineEdit>
#include <QListView>
#include <algorithm>
#include <memory>

#include "client/api/payment_calls.h"
#include "client/api/risk_calls.h"
#include "console/support/story_support.h"
#include "places/desk/advice_words.h"
#include "places/desk/queue_model.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

class DeskStoryTest : public QObject {
    Q_OBJECT
    void search(const QString& text, qsizetype results) {
        m_console->context().navigator->open("desk");
        QTRY_VERIFY(m_console->type("deskFilter", text));
        QTest::keyClick(m_console->find<QLineEdit>("deskFilter"), Qt::Key_Return);
        QTRY_COMPARE(m_console->rows("queueTable").size(), results);
        const auto* table = m_console->find<QTableView>("queueTable");
        const QRect first = table->visualRect(table->model()->index(0, console::desk::QueueModel::Reference));
        QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, first.center());
    }
    void confirm(const char* button, const char* name) {
        QVERIFY(m_console->press(button));
        QDialog* dialog = nullptr;
        QTRY_VERIFY((dialog = m_console->find<QDialog>(name)));
        QTest::keyClicks(dialog->findChildren<QLineEdit*>().first(), "the customer called");
        QVERIFY(m_console->press("dialog.act"));
    }
    base::Xid stuck(const char* fault) {
        m_console->client().add_fault(fault, "test").value();
        const base::Xid xid = m_console->client().submit(tests::story_payment("INV-1"), std::nullopt, client::Wait::none).value().xid;
        const auto blocked = [](const view::Transaction& one) { return one.state == view::PaymentState::blocked; };
        if (!m_console->until(xid, blocked)) return {};
        m_console->context().navigator->openPayment("desk", xid);
        return xid;
    }
    QString story() {
        QStringList steps;
        const auto* table = m_console->find<QTableView>("historyTable");
        for (int row = 0; table && row < table->model()->rowCount(); ++row) steps << table->model()->index(row, 2).data().toString();
        return steps.join(u'|');
    }
    QString customer() { return m_console->text("customerWords"); }
    std::unique_ptr<tests::ConsoleUnderTest> m_console;

  private slots:
    void init() {
        m_console = std::make_unique<tests::ConsoleUnderTest>(false);
        QVERIFY(m_console->untilLive());
    }
    void cleanup() { m_console.reset(); }

    void a_failed_payment_is_not_to_be_repeated_while_its_retry_is_held() {
        client::OperatorClient& client = m_console->client();
        QVERIFY(client.add_fault("hold YES from C to T", "test").ok());
        events::Payment payment = tests::story_payment("INV-1");
        const base::Xid xid = client.submit(payment, std::nullopt, client::Wait::none).value().xid;
        QVERIFY(client.order({xid, client::Action::abort, {}, "ana", "too slow", {}, "abort"}).ok());
        m_console->context().navigator->openPayment("desk", xid);
        QTRY_VERIFY2(customer().contains("may pay again"), qPrintable(customer()));

        QVERIFY(client.risk().load("rule large-amount 60 amount>=10\n", {"chen", "test"}, std::nullopt, false).ok());
        payment.idempotency_key = "another key";
        QVERIFY(client.submit(payment, std::nullopt, client::Wait::none).value().held);
        QTRY_VERIFY2(customer().contains("is being checked: please do not pay again"), qPrintable(customer()));
        QTRY_VERIFY(m_console->find<QAbstractButton>("rail.desk")->accessibleDescription().contains('1'));
        search("Lindholm 120", 2);
        QTRY_VERIFY2(story().contains("Held for review"), qPrintable(story()));
        m_console->shoot("desk-story");
    }

    void a_scheduled_payment_is_found_and_cancelled() {
        events::Payment payment = tests::story_payment("RENT-1", 85'000);
        payment.execution_date = QDate::currentDate().addDays(9).toString(Qt::ISODate).toStdString();
        QVERIFY(m_console->client().submit(payment, std::nullopt, client::Wait::none).ok());
        search("Lindholm 850", 1);
        QTRY_VERIFY2(customer().contains("is scheduled for"), qPrintable(customer()));
        confirm("payment.cancel", "withdrawDialog");
        QTRY_VERIFY2(customer().contains("was cancelled"), qPrintable(customer()));
        QCOMPARE(m_console->client().scheduled("state:cancelled", 10).value().payments.size(), std::size_t{1});
    }

    void the_palette_opens_the_exact_name_and_amount_first() {
        const auto schedule = [&](const char* key, const char* name, std::int64_t minor) {
            events::Payment payment = tests::story_payment(key, minor);
            payment.debtor.name = name;
            payment.execution_date = QDate::currentDate().addDays(9).toString(Qt::ISODate).toStdString();
            return m_console->client().submit(payment, std::nullopt, client::Wait::none).ok();
        };
        // The payee is an "Atelier", and its account ends in 1200.
        QVERIFY(schedule("WANTED", "Li Chen", 120'000) && schedule("NAME", "Wei Chen", 120'000) && schedule("AMOUNT", "Li Chen", 150'000));
        m_console->keys(Qt::Key_K, Qt::ControlModifier);
        QTRY_VERIFY(qobject_cast<QLineEdit*>(QApplication::focusWidget()));
        QTest::keyClicks(QApplication::focusWidget(), "Li Chen 1200");
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QTRY_COMPARE(m_console->text("caseReference"), QString("WANTED"));
    }

    void a_paid_payment_is_marked_as_fraud() {
        QVERIFY(m_console->client().submit(tests::story_payment("INV-1"), std::nullopt, client::Wait::applied).ok());
        search("Lindholm 120", 1);
        confirm("payment.fraud", "reviewDialog");
        QTRY_COMPARE(m_console->client().list("label:fraud", 10).value().transactions.size(), std::size_t{1});
        QTRY_VERIFY(m_console->find<QAbstractButton>("payment.good"));
    }

    void an_automatically_selected_payment_is_replaced_after_it_has_finished() {
        const base::Xid first = stuck("crash after force COMMIT at T");
        console::feed::Selection& selection = *m_console->context().selection;
        selection.clear();
        QTRY_COMPARE(selection.xid(), first);
        m_console->context().navigator->open("watch");
        QVERIFY(m_console->client().node(base::NodeId::of("T"), view::NodeAction::restart, "test").ok());
        QVERIFY(m_console->until(first, [](const view::Transaction& one) { return !one.open(); }));
        QVERIFY(m_console->client().add_fault("crash before force COMMIT at T", "test").ok());
        const base::Xid second = m_console->client().submit(tests::story_payment("INV-2"), std::nullopt, client::Wait::none).value().xid;
        QTRY_VERIFY(m_console->find<QAbstractButton>("rail.desk")->accessibleDescription().contains('1'));
        QTRY_VERIFY(m_console->feed().view().find(second) &&
                    m_console->feed().view().find(second)->long_in_doubt(m_console->feed().nowHlc()));
        m_console->context().navigator->open("desk");
        QCOMPARE(selection.xid(), second);
    }

    void opening_a_stuck_payment_replaces_the_review_queue() {
        client::OperatorClient& client = m_console->client();
        QVERIFY(client.risk().load("rule large-amount 60 amount>=500\n", {"chen", "test"}, std::nullopt, false).ok());
        QVERIFY(client.submit(tests::story_payment("HELD", 50'000), std::nullopt, client::Wait::none).value().held);
        m_console->context().navigator->open("desk");
        QTRY_COMPARE(m_console->text("caseReference"), QString("HELD"));
        m_console->context().navigator->open("watch");
        const base::Xid xid = stuck("crash before force COMMIT at T");
        QTRY_VERIFY(m_console->feed().view().find(xid)->long_in_doubt(m_console->feed().nowHlc()));
        m_console->context().navigator->open("watch");
        m_console->context().navigator->openPayment("desk", xid);
        QTRY_VERIFY(m_console->rows("queueTable").join(u'|').contains("INV-1"));
        QTRY_VERIFY(m_console->find<QAbstractButton>("rail.desk")->accessibleDescription().contains('2'));
    }

    void one_dialog_rolls_back_all_banks() {
        const base::Xid xid = stuck("crash before force COMMIT at T");
        const auto* queue = m_console->find<QTableView>("queueTable")->model();
        QTRY_COMPARE(queue->index(0, 0).data(console::desk::QueueModel::PayerRole).toString(), QString("Mara Lindholm"));
        QVERIFY(m_console->client().node(base::NodeId::of("C"), view::NodeAction::crash, "test").ok());
        QTRY_VERIFY(m_console->feed().view().node(base::NodeId::of("C"))->state == view::NodeState::down);
        m_console->keys(Qt::Key_K, Qt::ControlModifier);
        QTRY_VERIFY(qobject_cast<QLineEdit*>(QApplication::focusWidget()));
        QTest::keyClicks(QApplication::focusWidget(), "rollback");
        const auto* found = QApplication::focusWidget()->parentWidget()->findChild<QListView*>()->model();
        QTRY_VERIFY(!found->match(found->index(0, 0), Qt::DisplayRole, "Roll back...").isEmpty());
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Escape);
        QVERIFY(m_console->press("rollBackLink"));
        const auto banks = [&](const char* words) { return m_console->rows("wholeBanks").filter(words).size(); };
        QTRY_COMPARE(banks("in doubt"), 2);
        QCOMPARE(banks("not responding"), 1);
        QTRY_VERIFY(m_console->find<QLineEdit>("wholeReason")->isEnabled());
        QVERIFY(m_console->type("wholeReason", "the customer needs the money"));
        QVERIFY(!m_console->find<QAbstractButton>("wholeConfirm")->isEnabled());
        QVERIFY(m_console->type("wholeAmount", "120.00"));
        QVERIFY(m_console->choose("rollbackChoice", "only the attempt"));
        m_console->shoot("roll-back-dialog");
        QVERIFY(m_console->press("wholeConfirm"));
        QTRY_COMPARE(banks("forced to ROLLBACK"), 2);
        QVERIFY(m_console->text("wholeRemark").startsWith("Not finished"));
        m_console->find<QDialog>("wholeDialog")->reject();

        QVERIFY(m_console->client().node(base::NodeId::of("C"), view::NodeAction::restart, "test").ok());
        QVERIFY(m_console->until(xid, [](const view::Transaction& one) {
            return std::ranges::count(one.branches, events::Heuristic::rollback, &view::Branch::heuristic) == 3;
        }));
        QTRY_VERIFY2(customer().contains("do not pay again"), qPrintable(customer()));
        QTRY_VERIFY(!m_console->find<QAbstractButton>("commitLink"));
    }

    void a_known_decision_is_committed_without_force_and_cannot_be_rolled_back() {
        const base::Xid xid = stuck("crash after force COMMIT at T");
        QVERIFY(m_console->press("commitLink"));
        QVERIFY(!m_console->find<QAbstractButton>("rollBackLink"));
        QTRY_VERIFY(m_console->type("wholeReason", "T logged COMMIT"));
        QVERIFY(m_console->press("wholeConfirm"));
        QTRY_COMPARE(m_console->text("wholeRemark"), QString("Done. Nothing was forced."));
        QVERIFY(m_console->until(xid, [](const view::Transaction& one) {
            return std::ranges::count(one.branches, view::BranchPhase::committed, &view::Branch::phase) == 3;
        }));
    }

    void the_case_closes_itself_once_the_decision_confirms_a_forced_rollback() {
        const base::Xid xid = stuck("crash before force COMMIT at T");
        QVERIFY(client::resolve_whole(m_console->client(), {xid, false, false, true, "ana", "the customer waits", {}, "whole"}).ok());
        QVERIFY(m_console->until(xid, [](const view::Transaction& one) { return one.heuristic == events::Heuristic::rollback; }));
        QVERIFY(m_console->client().node(base::NodeId::of("T"), view::NodeAction::restart, "test").ok());
        QTRY_COMPARE(m_console->text("adviceTitle"), QString("Closed as unpaid"));
    }

    void a_wrong_forced_commit_is_closed_in_one_dialog_data() {
        QTest::addColumn<bool>("paid");
        QTest::newRow("kept") << true;
        QTest::newRow("reversed") << false;
    }
    void a_wrong_forced_commit_is_closed_in_one_dialog() {
        using console::desk::Act;
        QFETCH(bool, paid);
        const base::Xid xid = stuck("crash before force COMMIT at T");
        QVERIFY(client::resolve_whole(m_console->client(), {xid, true, false, true, "ana", "the customer waits", {}, "whole"}).ok());
        QVERIFY(m_console->client().node(base::NodeId::of("T"), view::NodeAction::restart, "test").ok());
        QVERIFY(m_console->until(
            xid, [](const view::Transaction& one) { return std::ranges::count(one.branches, true, &view::Branch::damage) == 3; }));

        QVERIFY(m_console->press(QString("act.%1").arg(static_cast<int>(paid ? Act::ClosePaid : Act::CloseUnpaid))));
        QTRY_COMPARE(m_console->rows("wholeBanks").filter("no change").size(), paid ? 3 : 0);
        QTRY_COMPARE(m_console->rows("wholeBanks").filter("Mara Lindholm: +120.00 EUR").size(), paid ? 0 : 1);
        QTRY_VERIFY(m_console->find<QLineEdit>("wholeReason")->isEnabled());
        QVERIFY(m_console->type("wholeReason", "agreed with the customer"));
        QVERIFY(m_console->press("wholeConfirm"));
        QTRY_COMPARE(m_console->text("wholeRemark"), QString("Done. The case is closed."));
        m_console->find<QDialog>("wholeDialog")->reject();

        QTRY_COMPARE(m_console->text("adviceTitle"), QString(paid ? "Closed as paid" : "Damage compensated"));
        QTRY_VERIFY2(customer().contains(paid ? "was successful" : "not carried out"), qPrintable(customer()));
        const auto accounts = m_console->client().accounts("Lindholm", 10).value().accounts;
        QCOMPARE(accounts.at(0).posted_minor, paid ? 236'000 : 248'000);
    }
};

INDOUBT_TEST(DeskStoryTest);
#include "desk_story_test.moc"
