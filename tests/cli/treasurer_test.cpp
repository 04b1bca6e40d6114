// SPDX-License-Identifier: GPL-3.0-or-later
// A bank cannot pay what is due: all that a treasurer can do about it from the command line.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class TreasurerTest : public QObject {
    Q_OBJECT
    QJsonObject euros() {
        for (const auto& one : m_daemon->json({"settle", "positions"}).json().value("currencies").toArray())
            if (one.toObject().value("currency") == "EUR") return one.toObject();
        return {};
    }
    int ofA(const char* key) { return euros().value("banks").toArray().at(0).toObject().value(QLatin1String(key)).toInt(-1); }
    Answer settle(const QStringList& words) { return m_daemon->json(QStringList{"settle"} + words); }
    Answer maraPays(const QString& reference) {
        return m_daemon->json({"submit", "--demo", "--reference", reference, "--wait", "applied"});
    }

  private slots:
    void init() {
        m_daemon = std::make_unique<Daemon>();
        QVERIFY2(m_daemon->up(), qPrintable(m_daemon->problem()));
        QCOMPARE(settle({"agent", "C"}).code, 0);
        QCOMPARE(maraPays("INV-1").code, 0);
        QCOMPARE(settle({"fund", "A", "20.00"}).code, 0);
        QCOMPARE(settle({"close"}).code, 0);
    }
    void cleanup() { m_daemon.reset(); }

    void a_credit_line_counts_as_money() {
        QCOMPARE(ofA("lacks_minor"), 10'000);
        QVERIFY(settle({"credit", "A", "60.00"}).code != 0);  // against nothing
        QCOMPARE(settle({"credit", "A", "60.00", "--reason", "bonds"}).code, 0);
        QCOMPARE(ofA("lacks_minor"), 4'000);
        const Answer refused = m_daemon->ctl({"settle", "run"});
        QVERIFY2(
            refused.code == 1 && refused.text().contains("a shortfall of 40.00 EUR") && refused.text().contains("settle credit A 100.00"),
            refused.text());
        QCOMPARE(settle({"credit", "A", "100.00", "--reason", "more bonds"}).code, 0);
        QCOMPARE(euros().value("state").toString(), QString("due"));
        QCOMPARE(settle({"run"}).code, 0);
        QCOMPARE(ofA("money_minor"), -10'000);
        QCOMPARE(ofA("lacks_minor"), 0);
    }

    void positions_accept_filter_expressions() {
        const auto banks = [this](const QString& filter) {
            QString all;
            for (const auto& one : settle({"positions", "--filter", filter}).json().value("currencies").toArray())
                for (const auto& bank : one.toObject().value("banks").toArray()) all += bank.toObject().value("bank").toString();
            return all;
        };
        QCOMPARE(banks("currency:EUR"), QString("ABC"));
        QCOMPARE(banks("is:stuck"), QString("A"));
        QCOMPARE(banks("amount>100 -node:A"), QString("B"));
        QCOMPARE(banks("is:open (party:lac or hafenbank)"), QString("AB"));
        QCOMPARE(banks("amount>500"), QString());
        QVERIFY(m_daemon->ctl({"settle", "positions", "--filter", "amount>500"}).text().contains("No bank matches"));
        const Answer refused = m_daemon->ctl({"settle", "positions", "--filter", "vote:no"});
        QVERIFY2(refused.code != 0 && refused.text().contains("the fields are node, party, currency"), refused.text());
    }

    void types_and_accounts_accept_filter_expressions() {
        const auto listed = [this](const QString& what, const QString& filter, const char* key) {
            QStringList all;
            for (const auto& one : m_daemon->json({what, "list", "--filter", filter}).json().value(what + "s").toArray())
                all << one.toObject().value(QLatin1String(key)).toString();
            return all;
        };
        QCOMPARE(listed("type", "follows:card-authorise -type:*capture -part", "name"), QStringList{"card-release"});
        QVERIFY(listed("type", "account:fees", "name").contains("fee"));
        QVERIFY(!listed("type", "account:fees", "name").contains("transfer"));
        QCOMPARE(listed("account", "node:C account:for-A currency:EUR amount:20", "account"), QStringList{"C/for-A"});
        QVERIFY(m_daemon->ctl({"account", "list", "--filter", "node:C age>3s"}).text().contains("the fields are node, account, party"));
    }

    void a_bank_that_is_stopped_sends_nothing_and_still_settles() {
        QCOMPARE(settle({"stop", "A"}).code, 0);
        const Answer refused = maraPays("INV-2");
        QVERIFY2(refused.code == 1 && refused.text().contains("net debit cap"), refused.text());
        QCOMPARE(settle({"fund", "A", "100.00"}).code, 0);
        QCOMPARE(settle({"run"}).code, 0);
        QCOMPARE(maraPays("INV-3").code, 1);
        QCOMPARE(settle({"cap", "A", "500.00"}).code, 0);
        QCOMPARE(maraPays("INV-4").code, 0);
    }

    void a_settlement_payment_cannot_be_returned() {
        const Answer funded = settle({"fund", "A", "100.00"}), settled = settle({"run"});
        for (const Answer* one : {&funded, &settled}) {
            const QString xid = one->json().value("payments").toArray().at(0).toObject().value("xid").toString();
            QVERIFY2(one->code == 0 && !xid.isEmpty(), one->text());
            const Answer back = m_daemon->ctl({"submit", "--type", "return", "--of", xid, "--amount", "1.00"});
            QVERIFY2(back.code != 0 && back.text().contains("no return is possible"), back.text());
        }
        QCOMPARE(ofA("money_minor"), 0);
    }

    void an_action_with_a_key_pays_once_across_a_restart() {
        QCOMPARE(settle({"guarantee", "100.00", "--key", "g-1"}).code, 0);
        QCOMPARE(settle({"run", "--cover"}).code, 0);
        for (int round = 0; round < 2; ++round) {
            for (const QStringList& words : {QStringList{"guarantee", "100.00", "--key", "g-1"},
                                             {"fund", "A", "130.00", "--key", "f-1"},
                                             {"repay", "A", "100.00", "--key", "r-1"}}) {
                const Answer answer = settle(words);
                QVERIFY2(answer.code == 0, answer.text());
            }
            QCOMPARE(ofA("money_minor"), 3'000);
            QCOMPARE(euros().value("guarantee_minor").toInt(), 10'000);
            m_daemon->stop();
            m_daemon->start();
            QVERIFY2(m_daemon->up(), qPrintable(m_daemon->problem()));
        }
    }

    void a_script_repeats_a_return_with_the_key_that_it_was_given() {
        const QString key = m_daemon->json({"tx", "show", "INV-1"}).json().value("next_key").toString();
        QVERIFY(key.endsWith("/after/1"));
        const QStringList words{"submit", "--type", "return", "--of", "INV-1", "--key", key, "--wait", "applied"};
        const Answer first = m_daemon->json(words), again = m_daemon->json(words);
        QVERIFY2(first.code == 0 && again.code == 0, first.text() + again.text());
        QCOMPARE(again.json().value("xid"), first.json().value("xid"));
        QCOMPARE(m_daemon->json({"tx", "show", "INV-1"}).json().value("left_minor").toInt(), 60);  // the fee stays
    }

    void a_file_row_cannot_create_money() {
        const auto outside = [&] { return m_daemon->json({"account", "show", "C/outside"}).json().value("posted_minor").toInt(); };
        QCOMPARE(outside(), -2'000);
        const Answer answer = m_daemon->ctl({"import", m_daemon->write("gift.csv",
                                                                       "end_to_end_id,debtor_account,creditor_account,amount,currency\n"
                                                                       "GIFT-1,C/outside,DE37900000010000471108,1000000.00,EUR\n")});
        QVERIFY2(answer.code != 0 && answer.text().contains("internal account"), answer.text());
        QCOMPARE(outside(), -2'000);
    }

    void types_are_listed_as_they_are_loaded() {
        const std::string wages = "wages debit payer amount; fee payer.bank/fees 0.25EUR; credit payee rest\n";
        const Answer before = m_daemon->ctl({"type", "list"});
        QVERIFY2(before.out.contains("card-capture after card-authorise:") && !before.out.contains("wages"), before.text());
        const Answer wrong = m_daemon->ctl(
            {"type", "load", m_daemon->write("odd.txt", wages + "odd debit payer amount; credit C/due-B rest"), "--reason", "a try"});
        QVERIFY2(wrong.code != 0 && wrong.err.contains("line 2"), wrong.text());
        QCOMPARE(m_daemon->ctl({"type", "list"}).out, before.out);
        QCOMPARE(m_daemon->ctl({"type", "load", m_daemon->write("types.txt", wages), "--reason", "wages have a fee"}).code, 0);
        QCOMPARE(m_daemon->ctl({"type", "list"}).out, before.out + QString::fromStdString(wages));
        QVERIFY(m_daemon->json({"type", "list"}).json().value("types").toArray().last().toObject().value("loaded").toBool());
    }

    void the_guarantee_fund_pays_what_is_lacking_and_gets_it_back() {
        QCOMPARE(settle({"guarantee", "99.99"}).code, 0);
        const Answer poor = settle({"run", "--cover"});
        const QJsonArray tried = poor.json().value("payments").toArray();
        QVERIFY2(poor.code == 1 && tried.size() == 1 && tried.at(0).toObject().value("covers").toBool(), poor.text());
        QCOMPARE(ofA("owes_fund_minor"), 0);

        QCOMPARE(settle({"guarantee", "400.01"}).code, 0);
        QCOMPARE(settle({"run"}).code, 1);  // only on request
        const Answer covered = settle({"run", "--cover"});
        QVERIFY2(covered.code == 0 && covered.json().value("payments").toArray().size() == 2, covered.text());
        QVERIFY(settle({"run", "--cover"}).json().value("payments").toArray().isEmpty());
        m_daemon->kill();
        m_daemon->start();
        QVERIFY2(m_daemon->up(), qPrintable(m_daemon->problem()));
        QTRY_COMPARE(euros().value("state").toString(), QString("settled"));
        QTRY_COMPARE(euros().value("guarantee_minor").toInt(), 40'000);
        QTRY_COMPARE(ofA("owes_fund_minor"), 10'000);

        QCOMPARE(settle({"repay", "A", "100.00"}).code, 1);  // A has no funds to repay with
        QCOMPARE(settle({"fund", "A", "300.00"}).code, 0);
        const Answer more = settle({"repay", "A", "100.01"});
        QVERIFY2(more.code != 0 && more.text().contains("only 100.00 EUR"), more.text());
        QCOMPARE(settle({"repay", "A", "100.00"}).code, 0);
        QCOMPARE(ofA("owes_fund_minor"), 0);
        QCOMPARE(ofA("money_minor"), 20'000);
        QCOMPARE(euros().value("guarantee_minor").toInt(), 50'000);
        QCOMPARE(m_daemon->json({"account", "show", "A/at-C"}).json().value("posted_minor").toInt(), -20'000);
    }

  private:
    std::unique_ptr<Daemon> m_daemon;
};

INDOUBT_TEST(TreasurerTest);
#include "treasurer_test.moc"
