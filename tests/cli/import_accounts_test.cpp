// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// Imports against a live cluster: aliases, card numbers, and previews of account states, funds and limits.
#include "cli/process.h"
#include "payments/files/pain001_sample.h"
#include "support/test_main.h"

using namespace indoubt;

class ImportAccountsTest : public QObject {
    Q_OBJECT
    bool run(const QString& command) {
        const tests::Answer answer = m_daemon->ctl(command.split(' '));
        if (answer.code != 0) qWarning("%s", answer.text().constData());
        return answer.code == 0;
    }
    int account_count() { return m_daemon->json({"account", "list"}).json().value("matched").toInt(); }
    // Each row is "ID,PAYER,PAYEE,AMOUNT".
    QString csv(const QStringList& rows) {
        const QString text = "end_to_end_id,debtor_account,creditor_account,amount,currency\n" + rows.join(",EUR\n") + ",EUR\n";
        return m_daemon->write(QString("list-%1.csv").arg(++m_files), text.toStdString());
    }
    // A word for each row: "now", "unknown", "paid_before" or the reason code.
    QString preview(const QStringList& arguments) {
        QStringList words;
        for (const auto& row : m_daemon->json(QStringList{"import", "--dry-run"} + arguments).json().value("rows").toArray()) {
            const QString code = row.toObject().value("code").toString();
            words << (code.isEmpty() ? row.toObject().value("fate").toString() : code);
        }
        return words.join(' ');
    }
    // The same words for the import, if the preview gave them too. Returns when every branch has booked.
    QString import(const QStringList& arguments) {
        const QString expected = preview(arguments);
        QStringList words;
        m_answer = m_daemon->json(QStringList{"import", "--output", m_daemon->file("report.xml")} + arguments);
        for (const auto& value : m_answer.json().value("results").toArray()) {
            const QJsonObject result = value.toObject();
            words << (result.value("duplicate").toBool()       ? "paid_before"
                      : result.value("outcome") == "committed" ? "now"
                                                               : result.value("code").toString());
        }
        return words.join(' ') == expected ? expected : "preview: " + expected + ", import: " + words.join(' ');
    }

  private slots:
    void init() {
        m_daemon = std::make_unique<tests::Daemon>();
        QVERIFY2(m_daemon->up(), qPrintable(m_daemon->problem()));
        QVERIFY(run("account open PAYER --at A --balance 100.00 --alias phone:+4940123"));
        QVERIFY(run("account open WALLET-7 --at B --kind wallet --alias mail:noor@example.org"));
    }
    void cleanup() { m_daemon.reset(); }

    void aliases_name_payer_and_payee_in_a_csv_file() {
        const int accounts = account_count();
        const QString file = csv({"G-1,PAYER,mail:noor@example.org,5.00", "G-2,phone:+4940123,WALLET-7,6.00",
                                  "G-3,PAYER,mail:nor@example.org,7.00", "G-4,PAYER,phone:+4940123,8.00"});
        QCOMPARE(import({file, "--open-accounts", "1000"}), QString("now now AC01 AC03"));
        QCOMPARE(account_count(), accounts);
        QCOMPARE(m_daemon->balance("WALLET-7"), 1100);
        QCOMPARE(import({csv({"G-2,PAYER,mail:noor@example.org,6.00", "G-1,PAYER,WALLET-7,5.00"})}), QString("paid_before paid_before"));
    }

    void aliases_name_payer_and_payee_in_a_pain001_file() {
        base::Prng prng(1);
        workload::PaymentOrder order = tests::some_order(prng, 1);
        order.debtor = {"Mara", "phone:+4940123", ""};
        order.creditor = {"Noor", "mail:noor@example.org", ""};
        order.amount.minor = 500;
        order.execution_date = "2024-02-29";
        tests::Pain001Style style;
        style.version = 9;
        style.other_accounts = true;
        QCOMPARE(import({m_daemon->write("other.xml", tests::pain001_text({{order}}, style))}), QString("now"));
        order.amount.minor = 600;
        order.refs.end_to_end_id = order.refs.reference = "Another-600";
        order.refs.uetr.clear();
        std::string text = tests::pain001_text({{order}}, style);
        text = tests::replaced_in(text, "<Id><Othr><Id>phone:+4940123</Id></Othr></Id>", "<Prxy><Id>+49-40123</Id></Prxy>");
        text = tests::replaced_in(text, "<Id><Othr><Id>mail:noor@example.org</Id></Othr></Id>", "<Prxy><Id>noor@example.org</Id></Prxy>");
        QCOMPARE(import({m_daemon->write("proxy.xml", text)}), QString("now"));
        QCOMPARE(m_daemon->balance("WALLET-7"), 1100);
        const QString unknown = m_daemon->write("unknown.xml", tests::replaced_in(text, "noor@", "nobody@"));
        QCOMPARE(import({unknown, "--open-accounts", "0"}), QString("AC01"));
    }

    void no_name_becomes_both_an_account_and_an_alias() {
        for (const char* command :
             {"account open mail:noor@example.org --at C", "account open mail:noor@example.org --at B --bank BLACLUL0",
              "account open OTHER --at C --alias PAYER", "account set WALLET-7 --alias PAYER", "account set WALLET-7 --alias A/interest"}) {
            const tests::Answer answer = m_daemon->ctl(QString(command).split(' '));
            QVERIFY2(answer.code == 1 && answer.err.contains("alias"), command + answer.text());
        }
    }

    void a_full_card_number_opens_no_account() {
        const int accounts = account_count();
        const QString file = csv({"C-1,PAYER,4111111111111111,1.00", "C-2,5555 5555 5555 4444,WALLET-7,1.00",
                                  "C-3,PAYER,card:378282246310005,1.00", "C-4,PAYER,4111111111111112,1.00"});
        QCOMPARE(import({file, "--open-accounts", "10"}), QString("AC01 AC01 AC01 now"));
        QVERIFY2(m_answer.out.contains("full card number") && !m_answer.out.contains("4111111111111111"), m_answer.text());
        QCOMPARE(account_count(), accounts + 1);
    }

    void the_preview_knows_account_states() {
        for (const QString name : {"FROZEN", "NO-OUT"}) QVERIFY(run("account open " + name + " --at C --balance 50.00"));
        QVERIFY(run("account open A/fees --at A --kind own"));
        QVERIFY(run("account open CLOSED --at C") && run("account close CLOSED --reason test"));
        QVERIFY(run("account freeze FROZEN --reason test") && run("account freeze NO-OUT --outgoing --reason test"));
        QCOMPARE(import({csv({"S-1,PAYER,FROZEN,1.00", "S-2,FROZEN,PAYER,1.00", "S-3,PAYER,NO-OUT,1.00", "S-4,NO-OUT,PAYER,1.00",
                              "S-5,PAYER,CLOSED,1.00", "S-6,A/fees,PAYER,1.00"})}),
                 QString("AC06 AC06 now AC06 AC04 FF01"));
    }

    void funds_and_maximum_balance_add_up_over_the_rows() {
        QVERIFY(run("account set PAYER --min-balance=-20.00 --reason test") &&
                run("account set WALLET-7 --max-balance 50.00 --reason test"));
        QVERIFY(run("account open SHOP --at C"));
        QCOMPARE(import({csv({"F-1,PAYER,WALLET-7,40.00", "F-2,PAYER,WALLET-7,11.00", "F-3,WALLET-7,SHOP,30.00", "F-4,PAYER,WALLET-7,39.00",
                              "F-5,PAYER,SHOP,42.00", "F-6,PAYER,SHOP,41.00", "F-7,SHOP,PAYER,71.00", "F-8,PAYER,SHOP,70.00"})}),
                 QString("now AM21 now now AM04 now now now"));
    }

    void the_daily_limit_counts_only_what_the_bank_counted() {
        QCOMPARE(import({csv({"D-1,PAYER,WALLET-7,25.00"})}), QString("now"));  // before the limit is set
        QVERIFY(run("account set PAYER --daily-limit 30.00 --reason test"));
        QCOMPARE(import({csv({"D-2,PAYER,WALLET-7,10.00"})}), QString("now"));
        m_daemon->stop();
        m_daemon->start();
        QCOMPARE(import({csv({"D-3,PAYER,NOBODY,9.00", "D-4,PAYER,WALLET-7,15.00", "D-5,PAYER,WALLET-7,5.01", "D-6,PAYER,WALLET-7,5.00"})}),
                 QString("AC01 now AM14 now"));
    }

    void the_preview_knows_the_cap_of_a_bank() {
        QVERIFY(run("settle agent C") && run("settle cap A 30.00"));
        QCOMPARE(import({csv({"K-1,PAYER,WALLET-7,20.00", "K-2,PAYER,WALLET-7,11.00", "K-3,PAYER,WALLET-7,10.00"})}),
                 QString("now AM23 now"));
    }

    void a_row_for_a_bank_that_is_down_is_unknown() {
        QVERIFY(run("account open SHOP --at C") && run("node crash B"));
        QCOMPARE(preview({csv({"U-1,PAYER,WALLET-7,60.00", "U-2,PAYER,SHOP,30.00", "U-3,PAYER,SHOP,20.00", "U-4,PAYER,SHOP,80.00"})}),
                 QString("unknown now unknown AM04"));
    }

    void unpaid_rows_are_paid_when_the_file_is_imported_again() {
        QVERIFY(run("account open SHOP --at C"));
        QCOMPARE(import({csv({"MON-1,PAYER,WALLET-7,10.00"})}), QString("now"));
        QVERIFY(run("account freeze WALLET-7 --reason test"));
        const QString tuesday = csv({"TUE-1,PAYER,SHOP,5.00", "TUE-2,PAYER,WALLET-7,10.00"});
        m_daemon->ctl({"import", tuesday});
        QVERIFY(run("account unfreeze WALLET-7 --reason test"));
        QCOMPARE(import({tuesday}), QString("paid_before now"));
    }

  private:
    std::unique_ptr<tests::Daemon> m_daemon;
    tests::Answer m_answer;
    int m_files = 0;
};

INDOUBT_TEST(ImportAccountsTest);
#include "import_accounts_test.moc"
