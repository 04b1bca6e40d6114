// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// `import --dry-run` predicts what `import` does with each payment.
#include "cli/process.h"
#include "support/midnight.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;

namespace {

const char* const checked_columns = "end_to_end_id,debtor_account,creditor_account,creditor_name,amount,currency,execution_date\n";
const char* const checked_payer = "DE37900000010000471108";
const char* const checked_payee = "LU289990000000471200";

std::string checked_line(const std::string& id, const std::string& to, const std::string& amount, const std::string& currency = "EUR",
                         const std::string& date = "") {
    return id + "," + checked_payer + "," + to + ",Velo," + amount + "," + currency + "," + date + "\n";
}

QString fate_of_result(const QJsonObject& result) {
    if (result.value("duplicate").toBool()) return "paid_before";
    if (result.value("suspected").toBool()) return "suspected";
    const QString outcome = result.value("outcome").toString();
    return outcome == "committed" ? "now" : outcome == "parked" ? "ahead" : outcome == "rejected" ? "refused" : outcome;
}

}  // namespace

class ImportCheckTest : public QObject {
    Q_OBJECT
  private slots:
    void init() { avoid_utc_midnight(); }

    void the_check_predicts_the_import_result_of_each_payment() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const std::string once = checked_line("I-1", checked_payee, "10.00");
        const std::string before = once + checked_line("I-2", checked_payee, "20.00", "EUR", "2024-02-28");
        QCOMPARE(daemon.json({"import", daemon.write("first.csv", checked_columns + before)}).code, 0);
        const std::string ahead = QDate::currentDate().addDays(30).toString(Qt::ISODate).toStdString();
        const std::string file =
            checked_columns + once + checked_line("I-2", checked_payee, "20.00", "EUR", "2024-03-01")  // the same bill, another date
            + checked_line("I-3", checked_payee, "30.00") + checked_line("I-4", "NL09KSTL0009999999", "40.00") +
            checked_line("I-5", "LU479990000000990003", "50.00") + checked_line("I-6", checked_payer, "60.00") +
            checked_line("I-7", checked_payee, "70", "JPY") + checked_line("I-8", checked_payee, "80.00", "EUR", "2024-02-29") +
            checked_line("I-9", checked_payee, "90.00", "EUR", ahead);
        const QString path = daemon.write("second.csv", file);
        const qint64 balance = daemon.balance(checked_payer);
        const auto accounts = daemon.json({"account", "list", "--limit", "1000"}).json().value("matched");

        const Answer words = daemon.ctl({"import", path, "--dry-run"});
        QVERIFY2(words.code == 0, words.text());
        const Answer said = daemon.json({"import", path, "--dry-run"});
        QVERIFY2(said.code == 0, said.text());
        for (const char* key : {"file", "version", "message_id", "payments", "doubtful_accounts"}) QVERIFY2(said.json().contains(key), key);
        QVERIFY2(said.json().value("compared").toBool(), said.text());
        QTRY_COMPARE_WITH_TIMEOUT(daemon.balance(checked_payer), balance, 30'000);
        QCOMPARE(daemon.json({"account", "list", "--limit", "1000"}).json().value("matched"), accounts);

        // Counts and sums come first, followed by the exceptions.
        const auto totals = said.json().value("totals").toObject();
        QCOMPARE(totals.value("now").toObject().value("payments").toInteger(), 2);
        QCOMPARE(totals.value("now").toObject().value("sums_minor").toObject().value("EUR").toInteger(), 11000);
        const auto at = [&](const char* text) { return words.out.indexOf(text); };
        QVERIFY2(at("110.00 EUR") > 0 && at("110.00 EUR") < at("I-4") && at("I-4") < at("first.csv") && at("first.csv") < at("I-3"),
                 words.text());
        QVERIFY2(words.out.contains("1 row in doubt and not paid (AM05)") && words.out.contains("use --open-accounts 0"), words.text());

        const Answer done = daemon.json({"import", path});
        const auto rows = said.json().value("rows").toArray(), results = done.json().value("results").toArray();
        QCOMPARE(rows.size(), 9);
        QCOMPARE(results.size(), 9);
        for (int i = 0; i < rows.size(); ++i) {
            const auto row = rows[i].toObject(), result = results[i].toObject();
            const QByteArray both = QJsonDocument(row).toJson() + QJsonDocument(result).toJson();
            QVERIFY2(row.value("fate").toString() == fate_of_result(result), both);
            QVERIFY2(row.value("code") == result.value("code"), both);
            QVERIFY2(row.value("earlier") == result.value("earlier"), both);
        }
        for (const char* fate : {"now", "ahead", "refused", "suspected", "paid_before"})
            QVERIFY2(totals.value(fate).toObject().value("payments").toInteger() > 0, fate);
    }

    void it_warns_of_too_little_money_and_counts_accounts_to_open() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const QString path = daemon.write("large.csv", checked_columns + checked_line("I-1", checked_payee, "9000000.00") +
                                                           checked_line("I-2", "NL09KSTL0009999999", "1.00"));
        const Answer words = daemon.ctl({"import", path, "--dry-run", "--open-accounts", "10"});
        QVERIFY2(words.code == 0 && words.out.contains("today's payments from it total 9,000,001.00 EUR"), words.text());
        QVERIFY2(words.out.contains("1 account would be opened with 10 each"), words.text());
        QVERIFY2(daemon.json({"account", "show", "NL09KSTL0009999999"}).code != 0, "it was opened");
    }

    void without_a_cluster_only_the_file_is_checked() {
        const Daemon nobody(QStringList{"--version"});
        const QString path = nobody.write("one.csv", checked_columns + checked_line("I-1", "LU479990000000990003", "1.00"));
        const Answer words = nobody.ctl({"import", path, "--dry-run"});
        QVERIFY2(words.code == 0 && words.out.contains("1 payment;") && words.out.contains("Only the file was checked"), words.text());
        const Answer json = nobody.json({"import", path, "--dry-run"});
        QVERIFY2(json.code == 0 && !json.json().value("compared").toBool(true), json.text());
        QCOMPARE(json.json().value("doubtful_accounts").toArray().size(), 1);
        QCOMPARE(nobody.ctl({"import", nobody.write("bad.csv", "hello\n"), "--dry-run"}).code, 2);
    }
};

INDOUBT_TEST(ImportCheckTest);
#include "import_check_test.moc"
