// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
// The console offers the button of each entry in the table of doubts, and does nothing before it is pressed.
#include <QPlainTextEdit>

#include "base/instrument.h"
#include "client/api/instrument_calls.h"
#include "client/api/key_note.h"
#include "client/api/named_account.h"
#include "client/api/payment_calls.h"
#include "client/api/risk_calls.h"
#include "console/places/imports/pay_files.h"
#include "console/support/desktop.h"
#include "support/test_main.h"

using namespace indoubt;
using base::DoubtKind;

class DoubtsTest : public QObject {
    Q_OBJECT

    bool open(const char* account, const char* holder, const char* unit, std::int64_t minor) {
        return m_console->client()
            .open_accounts(base::NodeId::of("A"), {{account, holder, *base::parse_unit(unit), minor, -1}}, "test")
            .ok();
    }
    std::int64_t balance(const char* account) { return client::one_account(m_console->client(), account, {})->posted_minor; }
    QAbstractButton* offered() {
        for (QWidget* top : QApplication::topLevelWidgets())
            for (auto* button : top->findChildren<QAbstractButton*>())
                if (button->isVisible() && button->text().startsWith(m_button)) return button;
        return nullptr;
    }
    bool drop(const QByteArray& text) { return tests::dropOn(m_console->window(), {QUrl::fromLocalFile(m_files.write("list.csv", text))}); }
    bool fill(const char* command, const char* dialog, const QMap<QString, QString>& fields) {
        bool filled = m_console->context().commands->run(command) && tests::appears(*m_console, dialog);
        filled = filled && QTest::qWaitFor([this] { return !m_console->find<QWidget>("job.progress"); }, tests::wait_limit_ms);
        for (auto field = fields.begin(); filled && field != fields.end(); ++field)
            m_console->find<QLineEdit>(QLatin1String(dialog) + u'.' + field.key())->setText(*field);
        return filled && tests::confirm(*m_console, dialog);
    }

    // `sure` is the number of rows that are paid without the answer.
    void checkRows(const QByteArray& rows, int sure, std::int64_t paid, const QByteArray& header = "Amount,Reference") {
        QVERIFY(drop("From account,To account,Currency," + header + '\n' + rows));
        QTRY_VERIFY(offered());
        QCOMPARE(m_console->find<QAbstractButton>("file.pay")->text(),
                 sure == 0 ? QString("Nothing to pay") : QString("Pay %1 now").arg(sure));
        offered()->click();
        QTRY_VERIFY(m_console->find<QWidget>("file.pay") && m_console->find<QWidget>("file.pay")->isEnabled());
        QVERIFY(m_console->press("file.pay"));
        QTRY_COMPARE(balance(rows.contains("GBp") ? "BEN-GBP" : "BEN"), paid);
    }

    void checkCancelledRow() {
        const QByteArray list = "From account,To account,Currency,Amount,end_to_end_id,Execution date\nIDA,BEN,EUR,24.00,WAGE-7," +
                                QDate::currentDate().addDays(5).toString(Qt::ISODate).toUtf8();
        const auto waiting = [this] { return m_console->client().scheduled("state:waiting", 10)->payments; };
        QVERIFY(drop(list) && m_console->press("file.pay"));
        QTRY_VERIFY(m_console->find<QWidget>("file.report"));
        QVERIFY(client::cancel_payments(m_console->client(), {{waiting().at(0).payment->idempotency_key}, {}, "chen", "wrong"}).ok());
        QVERIFY(drop(list));
        QTRY_VERIFY(offered());
        QCOMPARE(m_console->find<QAbstractButton>("file.pay")->text(), QString("Nothing to pay"));
        offered()->click();
        QVERIFY(waiting().empty() && m_console->press("file.pay"));
        QTRY_COMPARE(waiting().size(), std::size_t{1});
    }

    void checkPart(const QByteArray& text) {
        QVERIFY(drop(text));
        QTRY_VERIFY(m_console->press("ignored.apply"));
        QVERIFY(!m_console->find<QWidget>("file.pay") && m_console->choose("ignored.use.1", m_button) && m_console->press("ignored.apply"));
        QTRY_COMPARE(tests::kindsOf(*m_console), QStringList{"To be paid now 1"});
    }

    // Ben is on the side that gains.
    bool previewMargin(const char* date, int price) {
        const QByteArray prices =
            "date,contract,currency,multiplier,previous_price,price\n" + QByteArray(date) + ",F,EUR,1,100," + QByteArray::number(price);
        return fill("margin.run", "margin",
                    {{"house", "CCP"},
                     {"positions", m_files.write("positions.csv", price > 100 ? "member,contract,quantity\nIDA,F,-1\nBEN,F,1\n"
                                                                              : "member,contract,quantity\nIDA,F,1\nBEN,F,-1\n")},
                     {"prices", m_files.write("prices.csv", prices)}});
    }

    void checkPreview(const char* dialog, const char* account, std::int64_t paid) {
        QTRY_VERIFY(offered());
        QCOMPARE(m_console->find<console::widgets::DialogFrame>(dialog)->actButton()->text(), QString("Preview"));
        offered()->click();
        QTRY_VERIFY(!m_console->rows(QString("%1.rows").arg(dialog)).isEmpty());
        QVERIFY(tests::confirm(*m_console, dialog));
        QTRY_COMPARE(balance(account), paid);
    }

    void checkRepeatedPrices() {
        QVERIFY(previewMargin("2026-03-02", 101));
        QTRY_VERIFY(!m_console->rows("margin.rows").isEmpty());
        QVERIFY(tests::confirm(*m_console, "margin"));
        QTRY_VERIFY(tests::resultOf(*m_console).contains("is settled"));
        m_console->find<QWidget>("margin")->close();
        QVERIFY(previewMargin("2026-03-03", 101));
        checkPreview("margin", "BEN", 200);
    }

    void checkOtherHolder() {
        QVERIFY(client::add_instrument(m_console->client(), "ACME", "Acme plc", 0, "test").ok());
        QVERIFY(open("IN", "Eva Stranger", "ACME:0", 0) && open("OUT", "Ben", "ACME:0", 30));
        QVERIFY(fill("trade.settle", "trades",
                     {{"id", "T-1"},
                      {"instrument", "ACME"},
                      {"quantity", "2"},
                      {"price", "3"},
                      {"buyer", "IDA"},
                      {"buyerSecurities", "IN"},
                      {"seller", "BEN"},
                      {"sellerSecurities", "OUT"}}));
        checkPreview("trades", "IN", 2);
    }

    void checkWeakerRules() {
        QVERIFY(m_console->client().risk().load("block mules BEN\n", {"ana", "test", {}}, std::nullopt, false).ok());
        m_console->context().navigator->run("money.risk");
        QTRY_VERIFY(m_console->find<QPlainTextEdit>("risk.editor")->toPlainText().contains("mules"));
        m_console->find<QPlainTextEdit>("risk.editor")->setPlainText("# nothing\n");
        QVERIFY(m_console->press("risk.load") && tests::appears(*m_console, "riskLoadDialog"));
        QTest::keyClicks(m_console->find<QWidget>("riskLoadDialog")->findChild<QLineEdit*>(), "a mistake");
        QVERIFY(tests::confirm(*m_console, "riskLoadDialog"));
        QTRY_VERIFY(offered());
        QVERIFY(m_console->client().risk().rules()->text.contains("mules"));
        offered()->click();
        QTRY_VERIFY(!m_console->client().risk().rules()->text.contains("mules"));
    }

    // The typed name is another doubt, which needs its own answer.
    void checkUnfinishedRequest() {
        QTRY_VERIFY(m_console->feed().newest().account(base::NodeId::of("A"), "BEN"));
        QVERIFY(m_console->context().commands->run("payment.new") && tests::appears(*m_console, "newPayment"));
        for (const auto& [name, holder] : {std::pair{"newPayment.from", "A  Ida "}, {"newPayment.to", "A  Ben "}}) {
            auto* box = m_console->find<QComboBox>(name);
            box->setCurrentIndex(box->findText(holder, Qt::MatchStartsWith));
        }
        QVERIFY(m_console->type("newPayment.amount", "5") && m_console->type("newPayment.reference", "Rent") &&
                m_console->type("newPayment.payeeName", "Lena Vogt"));
        {
            const auto payment = m_console->find<QWidget>("newPayment.pay")->property("payment").value<std::shared_ptr<events::Payment>>();
            QVERIFY(payment);
            client::KeyNote earlier(client::request_text(*payment));
            QVERIFY(earlier.unfinished(m_console->client()).ok() && earlier.write("earlier").ok());
        }
        QVERIFY(m_console->press("newPayment.pay") && tests::appears(*m_console, "doubt.other-name") &&
                tests::confirm(*m_console, "doubt.other-name"));
        QTRY_VERIFY(offered());
        QCOMPARE(balance("BEN"), 0);
        offered()->click();
        QTRY_COMPARE(balance("BEN"), 500);
    }

    std::unique_ptr<tests::ConsoleUnderTest> m_console;
    tests::PaymentFiles m_files;
    QString m_button;

  private slots:
    void init() {
        m_console = std::make_unique<tests::ConsoleUnderTest>(false);
        QVERIFY(m_console->untilLive() && open("IDA", "Ida", "EUR", 100'000) && open("BEN", "Ben", "EUR", 0) &&
                open("CCP", "House", "EUR", 0));
    }
    void cleanup() { m_console.reset(); }

    void each_doubt_is_offered_data() {
        QTest::addColumn<int>("kind");
        for (const base::DoubtWords& words : base::doubt_table)
            if (words.kind != DoubtKind::namesake) QTest::newRow(std::string(words.name).c_str()) << static_cast<int>(words.kind);
    }
    void each_doubt_is_offered() {
        QFETCH(int, kind);
        m_button = base::doubt_words(static_cast<DoubtKind>(kind)).button;
        switch (static_cast<DoubtKind>(kind)) {
            case DoubtKind::other_name:
                return checkRows("IDA,BEN,EUR,5.00,Lena Vogt", 0, 500, "Amount,Name");
            case DoubtKind::duplicate:
                QVERIFY(drop("From account,To account,Currency,Amount,end_to_end_id\nIDA,BEN,EUR,24.00,WAGE-7"));
                QTRY_VERIFY(m_console->press("file.pay"));
                QTRY_VERIFY(m_console->find<QWidget>("file.report"));
                return checkRows("IDA,BEN,EUR,24.50,WAGE-7", 0, 4850, "Amount,end_to_end_id");
            case DoubtKind::cancelled:
                return checkCancelledRow();
            case DoubtKind::repeated_row:
                return checkRows("IDA,BEN,EUR,5.00,Rent\nIDA,BEN,EUR,5.00,Rent", 1, 1000);
            case DoubtKind::total:
                return checkRows("IDA,BEN,EUR,10.00\nIDA,BEN,EUR,25.00\nIDA,BEN,EUR,35.00", 2, 7000, "Amount");
            case DoubtKind::shifted_cells:
                return checkRows("IDA,BEN,EUR,5,Rent\nIDA,BEN,EUR,1,250", 1, 600);
            case DoubtKind::zeros:
                return checkRows("IDA,BEN,EUR,5.00,2026-01-05\nIDA,BEN,EUR,6.00,0", 1, 1100, "Amount,Execution date");
            case DoubtKind::minor_units:
                QVERIFY(open("IDA-GBP", "Ida", "GBP", 100'000) && open("BEN-GBP", "Ben", "GBP", 0));
                return checkRows("IDA-GBP,BEN-GBP,GBp,250,Rent", 0, 25'000);
            case DoubtKind::column:
                return checkPart("From account,To account,Currency,Amount,Wkrz\nIDA,BEN,EUR,5.00,no");
            case DoubtKind::title:
                return checkPart("Draft\nFrom account,To account,Currency,Amount\nIDA,BEN,EUR,5.00");
            case DoubtKind::zero_price:
                QVERIFY(previewMargin("2026-03-02", 0));
                return checkPreview("margin", "BEN", 10'000);
            case DoubtKind::large_move:
                QVERIFY(previewMargin("2026-03-02", 150));
                return checkPreview("margin", "BEN", 5000);
            case DoubtKind::repeated_prices:
                return checkRepeatedPrices();
            case DoubtKind::other_holder:
                return checkOtherHolder();
            case DoubtKind::weaker_rules:
                return checkWeakerRules();
            case DoubtKind::unfinished_request:
                return checkUnfinishedRequest();
            case DoubtKind::namesake:
                QFAIL("xa_window_test.cpp checks this one, because it has the servers");
        }
    }

    void an_ordinary_file_needs_one_click() {
        QVERIFY(
            drop("Payroll January\nStaff number,From account,To "
                 "account,Name,Department,Amount,Currency,Remarks\n17,IDA,BEN,Ben,Sales,5.00,EUR,New\n"));
        QTRY_VERIFY(m_console->press("file.pay"));
        QTRY_COMPARE(balance("BEN"), 500);
    }

    void the_encoding_is_chosen_once_by_its_preview() {
        const QByteArray header = "From account;To account;Currency;Amount;Reference\n";
        QVERIFY(drop(header + "IDA;BEN;EUR;5.00;Mzda z\xe1\xf8\xed"));
        QTRY_VERIFY(m_console->find<QWidget>("fileQuestion.encoding"));
        QVERIFY(!m_console->find<QWidget>("fileQuestion.take")->isEnabled());
        QVERIFY(m_console->choose("fileQuestion.encoding", "Mzda září") && m_console->press("fileQuestion.take"));
        QTRY_COMPARE(tests::cellOf(*m_console, "Mzda září", console::imports::FileRows::Amount), QString("5.00 EUR"));
        QVERIFY(drop(header + "IDA;BEN;EUR;6.00;Mzda \xf8\xedjen"));
        QTRY_COMPARE(tests::cellOf(*m_console, "Mzda říjen", console::imports::FileRows::Amount), QString("6.00 EUR"));
    }
};

INDOUBT_TEST(DoubtsTest);
#include "doubts_test.moc"
#include "ui/widgets/dialog_frame.h"
