// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// How accounts are identified in payment files written by banks, by spreadsheets and by hand.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

namespace {

const char* const velo = "LU479990000000990002";
const char* const csv_head = "end_to_end_id,debtor_account,creditor_account,amount,currency,creditor_name,creditor_bic\r\n";

struct Payee {
    std::string id, name, agent, account;  // agent, account: XML
    int amount = 100;
};

std::string bic(const std::string& code) { return "<BIC>" + code + "</BIC>"; }
std::string member(const std::string& system, const std::string& number) {
    return "<ClrSysMmbId><ClrSysId><Cd>" + system + "</Cd></ClrSysId><MmbId>" + number + "</MmbId></ClrSysMmbId>";
}
std::string other_number(const std::string& number) { return "<Othr><Id>" + number + "</Id></Othr>"; }
std::string iban(const std::string& number) { return "<IBAN>" + number + "</IBAN>"; }

std::string transfers_file(const std::string& message, const std::vector<Payee>& payees, const std::string& currency = "USD") {
    std::string transfers;
    for (const Payee& one : payees)
        transfers += "<CdtTrfTxInf><PmtId><EndToEndId>" + one.id + "</EndToEndId></PmtId><Amt><InstdAmt Ccy=\"" + currency + "\">" +
                     std::to_string(one.amount) + ".00</InstdAmt></Amt>" +
                     (one.agent.empty() ? "" : "<CdtrAgt><FinInstnId>" + one.agent + "</FinInstnId></CdtrAgt>") + "<Cdtr><Nm>" + one.name +
                     "</Nm></Cdtr><CdtrAcct><Id>" + one.account + "</Id></CdtrAcct></CdtTrfTxInf>\n";
    return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<Document "
           "xmlns=\"urn:iso:std:iso:20022:tech:xsd:pain.001.001.03\"><CstmrCdtTrfInitn><GrpHdr><MsgId>" +
           message + "</MsgId><CreDtTm>2026-12-18T09:30:00</CreDtTm><NbOfTxs>" + std::to_string(payees.size()) +
           "</NbOfTxs><InitgPty><Nm>Mara Lindholm</Nm></InitgPty></GrpHdr><PmtInf><PmtInfId>" + message +
           "-1</PmtInfId><PmtMtd>TRF</PmtMtd><ReqdExctnDt>2024-12-18</ReqdExctnDt><Dbtr><Nm>Mara Lindholm</Nm></Dbtr><DbtrAcct><Id>" +
           iban("DE24900000010000990001") + "</Id></DbtrAcct><DbtrAgt><FinInstnId>" + bic("HAFBDEH0XXX") + "</FinInstnId></DbtrAgt>\n" +
           transfers + "</PmtInf></CstmrCdtTrfInitn></Document>\n";
}

QJsonArray accounts(const Daemon& daemon) { return daemon.json({"account", "list", "--limit", "1000"}).json().value("accounts").toArray(); }

// The account's gain, or -1 unless the holder has exactly one account.
qint64 gained(const Daemon& daemon, const QString& holder) {
    qint64 found = -1;
    int count = 0;
    for (const auto& value : accounts(daemon)) {
        const auto row = value.toObject();
        if (row.value("holder").toString() != holder) continue;
        ++count;
        found = row.value("posted_minor").toInteger() - row.value("opening_minor").toInteger();
    }
    return count == 1 ? found : -1;
}

}  // namespace

class AccountsTest : public QObject {
    Q_OBJECT
  private slots:
    void one_number_at_two_banks_pays_two_people_data() {
        QTest::addColumn<QString>("ann");
        QTest::addColumn<QString>("bob");
        QTest::addColumn<QString>("mapping");
        const auto row = [](const char* name, const std::string& ann, const std::string& bob, const char* mapping = "") {
            QTest::newRow(name) << QString::fromStdString(ann) << QString::fromStdString(bob) << mapping;
        };
        row("clearing numbers", member("USABA", "990000013"), member("USABA", "990000026"));
        row("clearing numbers alone", "<ClrSysMmbId><MmbId>990000013</MmbId></ClrSysMmbId>",
            "<ClrSysMmbId><MmbId>990000026</MmbId></ClrSysMmbId>");
        row("BICs", bic("CHASUS33XXX"), bic("BOFAUS3N"));
        row("sort codes and a BIC", member("GBDSC", "200000"), bic("BARCGB22"));
        row("at one participant", bic("CHASUS33"), bic("BOFAUS3N"), "default=B\n");
        row("at two participants", bic("CHASUS33"), bic("BOFAUS3N"), "CHASUS33=B\nBOFAUS3N=C\n");
    }
    void one_number_at_two_banks_pays_two_people() {
        QFETCH(QString, ann);
        QFETCH(QString, bob);
        QFETCH(QString, mapping);
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QStringList how{"--open-accounts", "5000"};
        if (!mapping.isEmpty()) how << "--mapping" << daemon.write("banks.map", mapping.toStdString());
        const auto pay = [&](const char* message, int amount) {
            const std::string file = transfers_file(
                message, {{message + std::string("-1"), "Ann Able", ann.toStdString(), other_number("0001234567"), amount},
                          {message + std::string("-2"), "Bob Baker", bob.toStdString(), other_number("0001234567"), amount / 2}});
            return daemon.json(QStringList{"import", daemon.write("us.xml", file)} + how);
        };
        const Answer first = pay("US-1", 100);
        QVERIFY2(first.code == 0 && first.json().value("committed").toInteger() == 2, first.text());
        QTRY_COMPARE_WITH_TIMEOUT(gained(daemon, "Ann Able"), 10000, 30'000);
        QTRY_COMPARE_WITH_TIMEOUT(gained(daemon, "Bob Baker"), 5000, 30'000);
        const Answer again = pay("US-1", 100), next = pay("US-2", 10);
        QCOMPARE(again.json().value("duplicates").toInteger(), 2);
        QCOMPARE(next.json().value("accounts_opened").toInteger(), 0);
        QTRY_COMPARE_WITH_TIMEOUT(gained(daemon, "Ann Able"), 11000, 30'000);
        QTRY_COMPARE_WITH_TIMEOUT(gained(daemon, "Bob Baker"), 5500, 30'000);
        // The number alone is ambiguous; the number with its bank is not.
        const Answer both = daemon.json({"account", "show", "0001234567"});
        QVERIFY2(both.code == 2, both.text());
        for (const auto& value : accounts(daemon)) {
            const auto row = value.toObject();
            if (row.value("account").toString() != "0001234567") continue;
            QVERIFY2(both.err.contains(row.value("name").toString()), both.text());
            QCOMPARE(daemon.json({"account", "show", row.value("name").toString()}).json().value("holder"), row.value("holder"));
        }
        const Answer unclear =
            daemon.json({"import", daemon.write("none.xml", transfers_file("US-3", {{"U-3", "Ann Able", "", other_number("0001234567")}})),
                         "--open-accounts", "5000"});
        QVERIFY2(unclear.code == 1 && unclear.json().value("rejected").toInteger() == 1, unclear.text());
        QVERIFY2(unclear.text().contains("specify the bank"), unclear.text());
    }

    void the_spelling_of_a_bic_makes_no_other_account() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const std::string file = transfers_file("US-1", {{"U-1", "Ann Able", bic("CHASUS33"), other_number("0001234567")},
                                                         {"U-2", "Ann Able", bic("CHASUS33XXX"), other_number("0001234567")},
                                                         {"U-3", "Ann Able", "", other_number("0001234567")}});
        const Answer answer = daemon.json({"import", daemon.write("us.xml", file), "--open-accounts", "5000"});
        QVERIFY2(answer.code == 0, answer.text());
        QTRY_COMPARE_WITH_TIMEOUT(gained(daemon, "Ann Able"), 30000, 30'000);
    }

    // An IBAN identifies one account, whichever bank the file names, if any.
    void an_iban_needs_no_bank() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const std::string file = transfers_file("EU-1",
                                                {{"U-1", "Velo", "", iban(velo)},
                                                 {"U-2", "Velo", bic("BLACLUL0XXX"), iban(velo)},
                                                 {"U-3", "Velo", bic("DEUTDEFF"), other_number(velo)}},
                                                "EUR");
        const Answer answer = daemon.json({"import", daemon.write("eu.xml", file), "--open-accounts", "5000"});
        QVERIFY2(answer.code == 0, answer.text());
        QTRY_COMPARE_WITH_TIMEOUT(gained(daemon, "Velo"), 30000, 30'000);
        const Answer later =
            daemon.json({"import", daemon.write("eu2.xml", transfers_file("EU-2", {{"U-4", "Velo", bic("COBADEFF"), iban(velo)}}, "EUR"))});
        QVERIFY2(later.code == 0, later.text());
        QTRY_COMPARE_WITH_TIMEOUT(daemon.balance("lu47 9990 0000 0099 0002"), 500000 + 40000, 30'000);
    }

    void an_iban_is_one_account_however_a_file_writes_it() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        int payments = 0;
        for (const char* written :
             {velo, "'LU479990000000990002", "\"=\"\"LU479990000000990002\"\"\"", "=\"LU479990000000990002\"", "LU47-9990-0000-0099-0002",
              "lu47 9990 0000 0099 0002", "LU47\u00a09990\u00a00000\u00a00099\u00a00002", "IBAN LU47 9990 0000 0099 0002"}) {
            const std::string id = std::to_string(++payments);
            const std::string csv =
                std::string(csv_head) + "N-" + id + ",DE24900000010000990001," + written + "," + id + ".00,EUR,Velo,\r\n";
            const Answer answer = daemon.json({"import", daemon.write("batch.csv", csv), "--open-accounts", "5000"});
            QVERIFY2(answer.code == 0, answer.text());
            QCOMPARE(answer.json().value("accounts_opened").toInteger(), payments == 1 ? 2 : 0);
        }
        QTRY_COMPARE_WITH_TIMEOUT(daemon.balance(velo), 500000 + 100 * payments * (payments + 1) / 2, 30'000);
    }

    void a_number_that_a_spreadsheet_has_shortened_refuses_the_file() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const std::string csv = std::string(csv_head) + "S-1,DE24900000010000990001,6.22202E+18,120.00,CNY,Velo,\r\n";
        const Answer answer = daemon.json({"import", daemon.write("batch.csv", csv), "--open-accounts", "5000"});
        QVERIFY2(answer.code == 2, answer.text());
        for (const char* part : {"line 2", "creditor_account", "6.22202E+18", "shortened by a spreadsheet"})
            QVERIFY2(answer.err.contains(part), answer.text());
    }

    void an_iban_with_wrong_check_digits_is_not_paid() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const std::pair<std::string, const char*> wrong[] = {{iban("LU479990000000990003"), "check digits are wrong"},
                                                             {iban("LU479990000000909002"), "check digits are wrong"},
                                                             {iban("LU47999000000099000"), "an IBAN of LU has 20"},
                                                             {other_number("LU479990000000990003"), "check digits are wrong"}};
        std::vector<Payee> payees;
        for (const auto& [account, why] : wrong) payees.push_back({"K-" + std::to_string(payees.size()), "Velo", "", account});
        payees.push_back({"K-RIGHT", "Right", "", iban(velo)});
        const QString file = daemon.write("check.xml", transfers_file("CHK", payees, "EUR"));
        const Answer answer = daemon.json({"import", file, "--open-accounts", "5000"});
        QVERIFY2(answer.code == 1, answer.text());
        const auto results = answer.json().value("results").toArray();
        for (int i = 0; i < 4; ++i) {
            const auto line = results.at(i).toObject();
            const QString reason = line.value("reason").toString();
            QCOMPARE(line.value("code").toString(), QString("AC01"));
            QVERIFY2(reason.contains(wrong[i].second) && reason.contains(QString("CdtTrfTxInf[%1]").arg(i + 1)), qPrintable(reason));
        }
        QCOMPARE(answer.json().value("committed").toInteger(), 1);
        QTRY_COMPARE_WITH_TIMEOUT(gained(daemon, "Velo"), -1, 30'000);  // no such account
        QCOMPARE(daemon.json({"import", file, "--dry-run"}).json().value("doubtful_accounts").toArray().size(), 3);
    }

    void a_payment_to_a_mistyped_iban_says_so() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const QStringList pay{"submit", "--from", "DE37900000010000471108", "--to", "LU289990000000471201", "--amount", "1"};
        const Answer asked = daemon.ctl(pay), named = daemon.ctl(pay + QStringList{"--to-node", "B"});
        QVERIFY2(asked.code == 2 && asked.err.contains("check digits are wrong"), asked.text());
        QVERIFY2(named.code == 1 && named.text().contains("check digits are wrong"), named.text());
        const Answer spelt =
            daemon.ctl({"submit", "--from", "de37 9000 0001 0000 4711 08", "--to", "IBAN LU28-9990-0000-0047-1200", "--amount", "1"});
        QVERIFY2(spelt.code == 0, spelt.text());
    }

    void a_second_account_with_the_same_iban_cannot_be_opened() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const Answer second = daemon.ctl({"account", "open", "DE37900000010000471108", "--node", "B"});
        QVERIFY2(second.code == 1 && second.err.contains("already exists at A"), second.text());
        const Answer typo = daemon.ctl({"account", "open", "LU479990000000990003", "--node", "B"});
        QVERIFY2(typo.code == 2 && typo.err.contains("check digits are wrong"), typo.text());
        QCOMPARE(daemon.ctl({"account", "open", "0001234567", "--node", "A", "--bank", "CHASUS33"}).code, 0);
        QCOMPARE(daemon.ctl({"account", "open", "0001234567", "--node", "B", "--bank", "BOFAUS3N"}).code, 0);
    }

    void an_account_is_opened_in_the_currency_that_the_file_says_it_has() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        std::string file = transfers_file("FX", {{"X-1", "Velo", "", iban(velo)}, {"X-2", "Right", "", iban("NL12KSTL0000990003")}}, "EUR");
        file.replace(file.find("Ccy=\"EUR\""), 9, "Ccy=\"USD\"");
        file.insert(file.find("</DbtrAcct>"), "<Ccy>EUR</Ccy>");
        const Answer answer = daemon.json({"import", daemon.write("fx.xml", file), "--open-accounts", "5000"});
        QCOMPARE(answer.json().value("committed").toInteger(), 1);
        QCOMPARE(answer.json().value("results").toArray().at(0).toObject().value("code").toString(), QString("AM03"));
    }

    void the_first_payment_is_in_euro_whatever_other_accounts_its_parties_have() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const std::string file = transfers_file(
            "US-1", {{"U-1", "Velo Atelier", bic("HAFBDEH0"), other_number("0001234567")}});  // Mara Lindholm pays in dollars
        QCOMPARE(daemon.json({"import", daemon.write("us.xml", file), "--open-accounts", "5000"}).code, 0);
        const Answer first = daemon.json({"submit", "--demo"});
        QVERIFY2(first.code == 0, first.text());
    }

    // In countries without IBANs, an account number can have the same pattern of letters and digits.
    void a_number_that_merely_looks_like_an_iban_is_paid() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const std::string file =
            transfers_file("US-1", {{"U-1", "Ann Able", bic("CHASUS33"), other_number("DE12345678901234567890")},
                                    {"U-2", "Bob Baker", member("USABA", "990000026"), other_number("DE12345678901234567890")}});
        const Answer answer = daemon.json({"import", daemon.write("us.xml", file), "--open-accounts", "5000"});
        QVERIFY2(answer.code == 0, answer.text());
        QTRY_COMPARE_WITH_TIMEOUT(gained(daemon, "Ann Able"), 10000, 30'000);
        QTRY_COMPARE_WITH_TIMEOUT(gained(daemon, "Bob Baker"), 10000, 30'000);
    }
};

INDOUBT_TEST(AccountsTest);
#include "accounts_test.moc"
