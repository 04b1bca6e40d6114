// SPDX-License-Identifier: GPL-3.0-or-later
// A support call in the real window: searching, exporting, the customer's page, and notes on a payment without a transaction.
#include <QDialog>
#include <QMenu>
#include <QTabBar>
#include <memory>

#include "client/api/payment_calls.h"
#include "console/places/imports/pay_files.h"
#include "console/support/barriers.h"
#include "console/support/story_support.h"
#include "events/loan.h"
#include "places/desk/queue_model.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/export_dialog.h"

using namespace indoubt;

class DeskCallTest : public QObject {
    Q_OBJECT
    void pay(const char* key, const char* name, std::int64_t minor, int days = 0, client::Wait wait = client::Wait::applied) {
        events::Payment payment = tests::story_payment(key, minor);
        payment.debtor.name = name;
        if (days > 0) payment.execution_date = QDate::currentDate().addDays(days).toString(Qt::ISODate).toStdString();
        QVERIFY(m_console->client().submit(payment, std::nullopt, wait).ok());
    }
    console::desk::QueueModel& queue() { return *m_console->window().findChild<console::desk::QueueModel*>(); }
    void search(const QString& text, int results) {
        m_console->context().navigator->openFiltered("desk", text);
        QTRY_VERIFY(queue().settled() && queue().rowCount() == results);
    }
    // The key and the state of each row.
    QStringList exported() {
        const QTemporaryDir directory;
        QFile file(directory.filePath("payments.csv"));
        if (!m_console->context().commands->run("payments.export")) return {"not available"};
        auto* dialog = m_console->find<console::widgets::ExportDialog>("exportDialog");
        emit dialog->chosen(file.fileName());
        dialog->close();
        if (!QTest::qWaitFor([&] { return file.exists(); }, tests::wait_limit_ms) || !file.open(QIODevice::ReadOnly)) return {"no file"};
        QStringList lines = QString::fromUtf8(file.readAll()).trimmed().split("\r\n");
        const QStringList heads = lines.takeFirst().split(',');
        for (QString& line : lines) {
            const QStringList cells = line.split(',');
            line = cells.value(heads.indexOf("idempotency_key")) + ' ' + cells.value(heads.indexOf("payment_state"));
        }
        return lines;
    }
    void showFirstCustomerOf(const char* name, int row) {
        auto* list = m_console->find<QTableView>(name);
        QTRY_VERIFY(list->model()->rowCount() > row);
        emit list->customContextMenuRequested({1, list->rowViewportPosition(row) + 1});
        auto* menu = list->findChild<QMenu*>("customersMenu");
        QVERIFY(menu);
        menu->actions().constFirst()->trigger();
        menu->close();
        QTRY_VERIFY(m_console->text("customerName").startsWith("Mara Lindholm"));
    }
    QString table(const char* name) { return m_console->rows(name).join('\n'); }
    std::unique_ptr<tests::ConsoleUnderTest> m_console;

  private slots:
    void init() {
        m_console = std::make_unique<tests::ConsoleUnderTest>(false, console::theme::ThemeChoice::Light, QSize(1280, 720));
        QVERIFY(m_console->untilLive());
        pay("ONE", "Luc Dubois", 1200);
        pay("OTHER", "José Müller", 12'550);
        pay("RENT", "Luc Dubois", 85'000, 9);
    }
    void cleanup() { m_console.reset(); }

    void the_export_has_the_rows_of_the_list_that_is_shown() {
        search("Dubois", 2);
        QCOMPARE(exported(), (QStringList{"RENT scheduled", "ONE paid"}));
        for (const char* near : {"Mueller", "Hosay Mueller 120"}) {
            search(near, 1);
            QCOMPARE(exported(), QStringList{"not available"});
        }
        search("near:Mueller", 1);
        QCOMPARE(exported(), QStringList{"OTHER paid"});
        search({}, 0);
        QCOMPARE(exported(), QStringList());
        QTRY_VERIFY(m_console->find<QTableView>("queueTable")->viewport()->height() >= 8 * 41);
        m_console->context().navigator->open("watch");
        QCOMPARE(exported().size(), 3);
        m_console->context().navigator->open("money");
        QCOMPARE(exported(), QStringList{"not available"});
    }

    void a_near_match_is_never_selected_for_the_user_and_yields_to_an_exact_one() {
        search("Mueller", 1);
        QVERIFY(tests::passSeconds(m_console->context(), 2));
        QVERIFY(queue().near() && m_console->context().selection->xid().empty());
        QVERIFY(m_console->context().commands->run("desk.all") && tests::drain(*m_console->context().executor));
        QVERIFY(m_console->context().selection->xid().empty());
        pay("EXACT", "Ida Mueller", 500);
        QTRY_VERIFY(!queue().near() && table("queueTable").startsWith("EXACT") && queue().rowCount() == 1);
    }

    // The export reads its rows after the file has been chosen, when the list may have changed.
    void the_rows_of_an_export_never_include_near_matches() {
        search("Mueller", 1);
        int rows = 0;
        QVERIFY(queue().asTable().rows(&m_console->client(), {}, [&rows](const auto&) { ++rows; }).ok());
        QCOMPARE(rows, 0);
    }

    void the_service_finds_an_old_exact_reference_and_a_refund() {
        pay("INV-2041", "Claire Lefevre", 900);
        events::Payment back;
        back.idempotency_key = back.refs.reference = "BACK";
        back.type = "return";
        back.follows = "INV-2041";
        back.amount = {100, base::Currency::of("EUR")};
        QVERIFY(m_console->client().submit(back, std::nullopt, client::Wait::applied).ok());
        for (int i = 0; i < 110; ++i) pay(("INV-2041-" + std::to_string(i)).c_str(), "Hugo Schmit", 100);
        m_console->keys(Qt::Key_K, Qt::ControlModifier);
        QTRY_VERIFY(qobject_cast<QLineEdit*>(QApplication::focusWidget()));
        QTest::keyClicks(QApplication::focusWidget(), "INV-2041");
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QTRY_VERIFY(!m_console->context().selection->xid().empty());
        QCOMPARE(m_console->feed().view().find(m_console->context().selection->xid())->payment->refs.reference, "INV-2041");
        search("Lefevre refund this week", 1);
        QVERIFY(!queue().near() && table("queueTable").startsWith("BACK"));
    }

    void the_palette_leads_to_near_matches() {
        m_console->keys(Qt::Key_K, Qt::ControlModifier);
        QTRY_VERIFY(qobject_cast<QLineEdit*>(QApplication::focusWidget()));
        QTest::keyClicks(QApplication::focusWidget(), "Dubios 800");
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QTRY_COMPARE(table("queueTable"), QString("RENT | 850.00 EUR"));
    }

    void a_duplicate_is_named_and_the_header_agrees_with_the_list() {
        search("Dubois 12.00", 1);
        QTRY_VERIFY(m_console->text("adviceReason").contains("needs no action"));
        QTRY_COMPARE(m_console->find<QWidget>("paymentHead")->findChild<console::widgets::StateChip*>()->text(), QString("paid"));
        events::Payment again = tests::story_payment("ONE", 1200);
        again.idempotency_key = "again";
        again.refs.end_to_end_id.clear();
        QVERIFY(m_console->client().submit(again, std::nullopt, client::Wait::applied).ok());
        QTRY_VERIFY(m_console->text("adviceReason").contains("Possible duplicate"));
        QVERIFY(!m_console->text("adviceReason").contains("needs no action"));
    }

    void a_scheduled_payment_takes_a_note_and_customer_informed() {
        search("RENT", 1);
        QVERIFY(m_console->press("markCustomerInformed"));
        QTRY_VERIFY(m_console->text("customerInformed").contains("gave the customer this message"));
        QVERIFY(m_console->press("note"));
        QTRY_VERIFY(m_console->type("noteWords", "he calls again tomorrow"));
        QVERIFY(m_console->press("noteConfirm"));
        QTRY_VERIFY(table("historyTable").contains("he calls again tomorrow"));
    }

    void a_past_view_does_not_claim_that_no_action_is_needed() {
        search("Dubois 12.00", 1);
        QTRY_VERIFY(m_console->text("adviceReason").contains("needs no action"));
        m_console->feed().togglePause();
        QTRY_VERIFY(m_console->text("adviceReason").contains("have not all been checked"));
        QVERIFY(!m_console->text("adviceReason").contains("needs no action"));
    }

    void a_row_of_a_file_leads_to_the_customer() {
        tests::PaymentFiles files;
        QVERIFY(tests::dropOn(m_console->window(), {QUrl::fromLocalFile(files.csv("wages.csv", {{"W-1", tests::velo, "10.00"}}))}));
        QTRY_VERIFY(m_console->find<QWidget>("file.pay"));
        showFirstCustomerOf("fileTable", 1);
    }

    void a_loan_leads_to_its_borrower() {
        events::Payment loan;
        loan.idempotency_key = events::loan_key("CAR");
        loan.refs.reference = "CAR";
        loan.type = events::loan_payout_type;
        loan.creditor = tests::story_payment("CAR").debtor;
        loan.amount = {60'000, base::Currency::of("EUR")};
        loan.execution_date = m_console->client().scheduled("", 1)->today;
        loan.recurrence = std::make_shared<const events::Recurrence>(
            events::Recurrence{.every = events::Period::month, .count = 6, .loan = *events::annuity_terms(60'000, 0, 6)});
        QVERIFY(m_console->client().submit(loan, std::nullopt, client::Wait::applied).ok());
        QTRY_VERIFY(m_console->feed().view().size() == 3 && m_console->feed().view().open_transactions().empty());
        QVERIFY(m_console->context().commands->run("money.loans"));
        showFirstCustomerOf("loans.list", 0);
        QTRY_VERIFY(!QApplication::activeModalWidget());
        m_console->find<QTabBar>("accountCommitments")->setCurrentIndex(2);
        QTRY_VERIFY(table("customerLoans").startsWith("CAR | 600.00 EUR"));
    }

    void a_name_leads_to_the_customer() {
        QVERIFY(m_console->client().add_fault("crash before force COMMIT at T", "test").ok());
        pay("STUCK", "Luc Dubois", 700, 0, client::Wait::none);
        search("ref:STUCK", 1);
        QTRY_COMPARE(m_console->text("caseReference"), QString("STUCK"));
        QTest::mousePress(m_console->find<QWidget>("casePayer"), Qt::LeftButton);
        QTRY_COMPARE(m_console->text("customerBalance"), QString("Balance 2,342.50 EUR, on hold 7.00 EUR, available 2,335.50 EUR"));
        QTRY_VERIFY(table("customerHolds").startsWith("STUCK | 7.00 EUR"));
        QTRY_COMPARE(m_console->rows("accountHistoryTable").size(), 4);  // The last row is the opening balance.
        m_console->find<QTabBar>("accountCommitments")->setCurrentIndex(1);
        QTRY_VERIFY(table("customerOrders").contains("RENT | Velo Atelier"));
        QVERIFY(m_console->context().commands->run("money.waits"));
        QTRY_COMPARE(m_console->row("sumsTable", "EUR").section(" | ", 2, 2), QString("7.00 EUR"));
    }
};

INDOUBT_TEST(DeskCallTest);
#include "desk_call_test.moc"
