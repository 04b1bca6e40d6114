// SPDX-License-Identifier: GPL-3.0-or-later
// Instruments, a trade that blocks and is resolved, and a margin run, in the real window.
#include <QComboBox>

#include "base/instrument.h"
#include "client/api/named_account.h"
#include "console/places/imports/pay_files.h"
#include "console/support/desktop.h"
#include "feed/text/wording.h"
#include "places/desk/case_facts.h"
#include "places/money/accounts_model.h"
#include "places/timeline/timeline_canvas.h"
#include "support/test_main.h"

using namespace indoubt;

class SecuritiesTest : public QObject {
    Q_OBJECT
    bool open(const char* node, const char* account, const char* holder, const char* unit, std::int64_t minor) {
        return m_console->client()
            .open_accounts(base::NodeId::of(node), {{account, holder, *base::parse_unit(unit), minor, -1}}, "test")
            .ok();
    }
    bool fill(const char* command, const char* dialog, const QMap<QString, QString>& fields) {
        bool filled = m_console->context().commands->run(command) && tests::appears(*m_console, dialog);
        filled = filled && QTest::qWaitFor([this] { return !m_console->find<QWidget>("job.progress"); }, tests::wait_limit_ms);
        for (auto field = fields.begin(); filled && field != fields.end(); ++field)
            m_console->find<QLineEdit>(QLatin1String(dialog) + u'.' + field.key())->setText(*field);
        return filled && tests::confirm(*m_console, dialog);
    }
    std::int64_t balance(const char* account) { return client::one_account(m_console->client(), account, {})->posted_minor; }
    QString table(const char* name) { return m_console->rows(name).join('\n'); }
    // The amounts beside the timeline's lanes and on its locks.
    QStringList drawnAmounts() {
        const auto& scene = m_console->find<console::timeline::TimelineCanvas>({})->scene();
        QStringList amounts;
        for (const auto& lane : scene.lanes)
            if (!lane.amount.isEmpty()) amounts << lane.amount;
        for (const auto& span : scene.spans)
            if (span.kind == console::timeline::SceneSpan::Kind::Lock) amounts << span.text;
        amounts.sort();
        return amounts;
    }
    std::unique_ptr<tests::ConsoleUnderTest> m_console;

  private slots:
    void init() {
        m_console = std::make_unique<tests::ConsoleUnderTest>(false, console::theme::ThemeChoice::Light, QSize(1280, 720));
        QVERIFY(m_console->untilLive() && open("A", "IDA", "Ida", "EUR", 100'000) && open("B", "BEN", "Ben", "EUR", 0));
    }
    void cleanup() { m_console.reset(); }

    void a_trade_is_made_blocked_and_resolved() {
        QVERIFY(m_console->context().commands->run("money.instruments"));
        QVERIFY(fill("instruments.add", "instruments", {{"code", "acme"}, {"name", "Acme plc"}}));
        QTRY_COMPARE(table("instruments.rows"), QString("ACME | Acme plc | 0"));
        QVERIFY(open("C", "IN", "Ida", "ACME:0", 0) && open("C", "OUT", "Ben", "ACME:0", 30));
        QVERIFY(m_console->client().add_fault("crash after force COMMIT at T", "test").ok());
        QVERIFY(fill("trade.settle", "trades",
                     {{"id", "T-1"},
                      {"instrument", "ACME"},
                      {"quantity", "20"},
                      {"price", "12,50"},
                      {"buyer", "IDA"},
                      {"buyerSecurities", "IN"},
                      {"seller", "BEN"},
                      {"sellerSecurities", "OUT"}}));
        QTRY_VERIFY(table("trades.rows").endsWith("20 ACME | 250.00 EUR | planned"));
        QVERIFY(m_console->type("trades.quantity", "10") && tests::confirm(*m_console, "trades"));  // An edit needs a new preview.
        QTRY_VERIFY(table("trades.rows").endsWith("10 ACME | 125.00 EUR | planned"));
        QVERIFY(tests::confirm(*m_console, "trades"));
        QTRY_VERIFY(table("trades.rows").endsWith("waiting"));
        m_console->find<QWidget>("trades")->close();

        QTRY_COMPARE(m_console->feed().view().counters(m_console->feed().nowHlc()).blocked, 1U);
        const view::View view = m_console->feed().view();
        const QString risk =
            console::desk::consequenceText(view, view.at(0), {base::NodeId::of("C"), events::Outcome::abort}, events::Outcome::commit);
        QVERIFY2(risk.contains("is left with neither 125.00 EUR nor 10 ACME") && risk.contains("Ida"), qPrintable(risk));
        m_console->context().navigator->openFiltered("desk", "ref:T-1");
        QTRY_COMPARE(m_console->text("caseReference"), QString("T-1"));
        QVERIFY(console::feed::partiesText(view.at(0)).startsWith("for 10 ACME"));
        const auto legs = console::desk::moneyRows(view, view.at(0), *m_console->context().session);
        QCOMPARE(std::ranges::count(legs, console::widgets::RowTint::None, &console::widgets::CellRow::tint), 4);  // cash and securities
        QVERIFY(m_console->context().commands->run("payment.commit") && tests::appears(*m_console, "wholeDialog"));
        QVERIFY(m_console->type("wholeReason", "T has decided") && m_console->press("wholeConfirm"));
        QTRY_VERIFY(balance("IDA") == 87'500 && balance("BEN") == 12'500 && balance("IN") == 10 && balance("OUT") == 20);

        m_console->context().navigator->openPayment("timeline", view.at(0).xid);
        QTRY_COMPARE(drawnAmounts(), QStringList({"10 ACME", "10 ACME", "125.00", "125.00", "125.00 EUR", "125.00 EUR"}));
    }

    void a_margin_run_and_its_correction_are_previewed() {
        tests::PaymentFiles files;
        QVERIFY(open("C", "CCP", "Clearing house", "EUR", 0));
        const QString positions = files.write("positions.csv", "member,contract,quantity\nIDA,F,-2\nBEN,F,2\n");
        for (const int price : {105, 103}) {
            const QString prices =
                files.write("prices.csv",
                            "date,contract,currency,multiplier,previous_price,price\n2026-03-02,F,EUR,10,100," + QByteArray::number(price));
            QVERIFY(fill("margin.run", "margin", {{"house", "CCP"}, {"positions", positions}, {"prices", prices}}));
            QTRY_COMPARE(m_console->row("margin.rows", "Ben"),
                         QString(price == 105 ? "Ben | +100.00 EUR | +100.00 EUR | to pay" : "Ben | +60.00 EUR | −40.00 EUR | to collect"));
            QCOMPARE(tests::resultOf(*m_console).contains("correction"), price == 103);
            QVERIFY(tests::confirm(*m_console, "margin"));
            QTRY_VERIFY(tests::resultOf(*m_console).contains("is settled"));
            QCOMPARE(balance("BEN"), (price - 100) * 2000);
            m_console->find<QWidget>("margin")->close();
        }
    }

    void questions_about_the_files_are_answered_in_the_dialog() {
        tests::PaymentFiles files;
        QVERIFY(open("C", "CCP", "Clearing house", "EUR", 0) && open("C", "EVA", "Eva", "EUR", 100'000));
        const QString positions = files.write("positions.csv", "member;contract;quantity;desk\nIDA;ZN;-1;North\nEVA;ZN;-1;\nBEN;ZN;2;\n");
        const QString prices =
            files.write("prices.csv", "date,contract,currency,multiplier,previous_price,price\n03/02/2026,ZN,EUR,1000,0.5,0.765625");
        const auto answers = [this](const char* question, const char* button) {
            return QTest::qWaitFor([&] { return tests::resultOf(*m_console).contains(question); }, tests::wait_limit_ms) &&
                   m_console->press(button);
        };
        QVERIFY(fill("margin.run", "margin", {{"house", "CCP"}, {"positions", positions}, {"prices", prices}}));
        QVERIFY(answers("2026-02-03 or 2026-03-02", "margin.choice2") && answers("\"North\"", "margin.choice1"));
        QTRY_VERIFY(tests::resultOf(*m_console).contains("nothing is rounded"));
        m_console->find<QComboBox>("margin.rounding")->setCurrentText("Half up");
        QVERIFY(tests::confirm(*m_console, "margin") && answers("more than 20 percent", "margin.choice1"));
        QTRY_COMPARE(m_console->row("margin.rows", "Ida"), QString("Ida | −265.63 EUR | −265.63 EUR | to collect"));
        for (const char* shown : {"Margin of 2026-03-02", "more than 20 percent", "ignored column", "keeps 0.01 EUR"})
            QVERIFY2(tests::resultOf(*m_console).contains(shown), shown);
        QVERIFY(tests::confirm(*m_console, "margin"));
        QTRY_VERIFY(balance("BEN") == 53'125 && balance("CCP") == 1);
    }

    void an_exported_list_keeps_its_account_numbers() {
        QVERIFY(open("C", "0001", "007", "EUR", 150));
        QTRY_VERIFY(m_console->feed().view().account(base::NodeId::of("C"), "0001"));
        const QTemporaryDir directory;
        QFile saved(directory.filePath("accounts.csv"));
        const console::money::AccountsModel accounts(m_console->context(), nullptr);
        console::feed::saveCsv(m_console->context(), m_console->find<QWidget>({}), saved.fileName(), accounts.asTable());
        QTRY_VERIFY(saved.exists());
        QVERIFY(saved.open(QIODevice::ReadOnly) && saved.readAll().contains(R"(C,"=""0001""",,"=""007""",EUR,1.50,)"));
    }
};

INDOUBT_TEST(SecuritiesTest);
#include "securities_test.moc"
