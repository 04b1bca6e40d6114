// SPDX-License-Identifier: GPL-3.0-or-later
// Account restrictions hold on every path, and never trap money.
#include "cli/bank.h"
#include "support/test_main.h"

using indoubt::tests::Bank;

class RestrictionsTest : public QObject {
    Q_OBJECT
  private slots:
    void a_frozen_account_cannot_be_emptied_by_closing_it() {
        Bank bank;
        for (const QString how : {"", " --outgoing"}) {
            VERIFY_EXIT(bank.run("account freeze PAYER --reason court" + how), 0);
            VERIFY_EXIT(bank.run("account close PAYER --to SHOP --reason moved"), 1);
            QTRY_COMPARE_WITH_TIMEOUT(bank.balance("PAYER"), 100000, 30'000);
        }
        VERIFY_EXIT(bank.run("account unfreeze PAYER --reason lifted"), 0);
        VERIFY_EXIT(bank.run("account close PAYER --to SHOP --reason moved"), 0);
    }

    void closing_an_account_names_only_scheduled_payments_that_still_wait() {
        Bank bank;
        const QString later = QDate::currentDate().addDays(3).toString(Qt::ISODate);
        for (const QString key : {"KEPT", "GONE"}) VERIFY_EXIT(bank.pay("--amount 1.00 --execution-date " + later + " --key " + key), 0);
        VERIFY_EXIT(bank.run("scheduled cancel GONE --reason test"), 0);
        const auto closed = bank.run("account close SHOP --reason moved --json");
        QCOMPARE(closed.json().value("plan").toObject().value("parked").toArray(), QJsonArray{"KEPT"});
        VERIFY_EXIT(bank.pay("--amount 1.00 --execution-date " + later), 1);
        VERIFY_EXIT(bank.run("account set SHOP --min-balance -5.00 --reason test"), 1);
    }

    void a_banks_own_accounts_cannot_be_restricted() {
        Bank bank;
        VERIFY_EXIT(bank.run("settle agent C"), 0);
        VERIFY_EXIT(bank.pay("--amount 1.00"), 0);
        VERIFY_EXIT(bank.pay("--type card-authorise --amount 1.00"), 0);
        for (const QString change :
             {"freeze A/clearing", "freeze A/reserved --outgoing", "set A/reserved --min-balance -5.00",
              "set A/reserved --min-balance 5.00", "set A/reserved --max-balance 1.00", "set A/clearing --daily-limit 1.00"})
            VERIFY_EXIT(bank.run("account " + change + " --reason test"), 1);
        VERIFY_EXIT(bank.run("settle cap A 500.00"), 0);
        VERIFY_EXIT(bank.pay("--amount 2.00"), 0);
    }

    void a_release_after_a_partial_capture_does_not_deny_the_charge() {
        Bank bank;
        VERIFY_EXIT(bank.pay("--type card-authorise --amount 120.00 --key CARD"), 0);
        VERIFY_EXIT(bank.submit("--type card-capture-part --of CARD --amount 80.00"), 0);
        const QString release = bank.submit("--type card-release --of CARD").json().value("xid").toString();
        const auto report = [&] { return bank.run("report payment " + release).out; };
        QTRY_VERIFY2_WITH_TIMEOUT(report().contains("The reserved amount of 40.00 EUR has been released."), qPrintable(report()), 30'000);
        QVERIFY(!report().contains("not charged"));
    }

    void a_full_card_number_is_no_alias() {
        Bank bank;
        for (const QString alias : {"4111111111111111", "card:5555-5555-5555-4444", "\"card:4111 1111 1111 1111\"", "378282246310005"}) {
            const auto answer = bank.run("account set PAYER --alias " + alias);
            VERIFY_EXIT(answer, 2);
            QVERIFY2(answer.err.contains("card number"), answer.text());
            VERIFY_EXIT(bank.run("account open NEW --at A --holder Nora --alias " + alias), 2);
        }
        QVERIFY(!bank.run("audit --json").out.contains("4111111111111111"));
        VERIFY_EXIT(bank.run("account set PAYER --alias card:1111 --alias phone:+4222222222222"), 0);
        VERIFY_EXIT(bank.run("account set card:1111 --alias card:2222"), 0);
    }

    void reserved_money_returns_to_a_full_or_frozen_wallet() {
        Bank bank;
        VERIFY_EXIT(bank.run("account open W --at A --holder Wanda --kind wallet --balance 100.00 --max-balance 100.00"), 0);
        for (const QString key : {"ONE", "TWO", "THREE"})
            VERIFY_EXIT(bank.submit("--type card-authorise --from W --to SHOP --amount 20.00 --key " + key), 0);
        VERIFY_EXIT(bank.submit("--type top-up --from PAYER --to W --amount 60.00"), 0);
        VERIFY_EXIT(bank.submit("--type card-release --of ONE"), 0);
        VERIFY_EXIT(bank.run("account freeze W --reason court"), 0);
        VERIFY_EXIT(bank.submit("--type card-capture --of TWO --amount 5.00"), 0);
        VERIFY_EXIT(bank.submit("--type card-release --of THREE"), 0);
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("W"), 15500, 30'000);
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("A/reserved"), 0, 30'000);
        VERIFY_EXIT(bank.submit("--type top-up --from PAYER --to W --amount 1.00"), 1);
    }

    void a_return_is_outside_the_daily_limit_but_not_a_freeze() {
        Bank bank;
        for (const QString key : {"ONE", "TWO"}) VERIFY_EXIT(bank.pay("--amount 100.00 --key " + key), 0);
        VERIFY_EXIT(bank.run("account set SHOP --daily-limit 30.00 --reason test"), 0);
        VERIFY_EXIT(bank.submit("--type return --of ONE"), 0);
        bank.restart();
        VERIFY_EXIT(bank.submit("--from SHOP --to PAYER --amount 30.00"), 0);  // the return has used none of the limit
        VERIFY_EXIT(bank.run("account freeze SHOP --outgoing --reason court"), 0);
        VERIFY_EXIT(bank.submit("--type return --of TWO --amount 1.00"), 1);
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("SHOP"), 7000, 30'000);
    }

    void the_payee_of_an_open_authorisation_cannot_be_closed() {
        Bank bank;
        VERIFY_EXIT(bank.pay("--type card-authorise --amount 20.00 --key CARD"), 0);
        VERIFY_EXIT(bank.run("account close SHOP --reason moved"), 1);
        bank.restart();
        QTRY_VERIFY_WITH_TIMEOUT(bank.run("account close SHOP --reason moved").err.contains("open authorisations: CARD"), 60'000);
        VERIFY_EXIT(bank.submit("--type card-release --of CARD"), 0);
        VERIFY_EXIT(bank.run("account close SHOP --reason moved"), 0);
    }

    void an_expired_authorisation_is_released_also_after_a_crash() {
        Bank bank;
        VERIFY_EXIT(bank.pay("--type card-authorise --amount 7.00 --key LATER --expires 7d"), 0);
        QVERIFY(bank.pay("--type card-authorise --amount 7.00 --key LATER --expires 7d").json().value("duplicate").toBool());
        VERIFY_EXIT(bank.pay("--type card-authorise --amount 7.00 --key LATER --expires 8d"), 2);
        VERIFY_EXIT(bank.pay("--type card-authorise --amount 20.00 --key SOON --expires 3s"), 0);
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("PAYER"), 99300, 60'000);
        QVERIFY(bank.run("tx advise SOON").out.contains("expired"));

        VERIFY_EXIT(bank.pay("--type card-authorise --amount 50.00 --key PART --expires 8s"), 0);
        const bool captured = bank.submit("--type card-capture-part --of PART --amount 10.00").code == 0;  // unless the machine stalled
        bank.kill();
        bank.start();
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("A/reserved"), 700, 120'000);
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("PAYER"), captured ? 98300 : 99300, 30'000);
        VERIFY_EXIT(bank.submit("--type card-capture --of PART --amount 1.00"), 1);
    }

    // The payer's branch is rolled back by force although the decision was COMMIT: the shop has the money, and the payer has not paid.
    void a_damaged_payment_is_compensated_before_it_is_returned() {
        Bank bank;
        VERIFY_EXIT(bank.run("fault add crash after force COMMIT at T"), 0);
        VERIFY_EXIT(bank.pay("--amount 100.00 --key INV"), 1);
        VERIFY_EXIT(bank.run("tx resolve INV --rollback --branch A --reason test"), 0);
        VERIFY_EXIT(bank.run("node restart T"), 0);
        QTRY_VERIFY_WITH_TIMEOUT(bank.run("tx compensate INV").out.contains("Nothing has been posted yet") && bank.balance("SHOP") == 10000,
                                 60'000);
        QVERIFY(bank.run("tx show INV --json").json().value("next_types").toArray().isEmpty());
        VERIFY_EXIT(bank.submit("--type return --of INV"), 1);
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("PAYER"), 100000, 30'000);

        VERIFY_EXIT(bank.submit("--type cash --from PAYER --amount 970.00"), 0);
        QVERIFY(bank.run("tx advise INV").out.contains("overdraft"));
        const auto rejected = bank.run("tx compensate INV --reason test");
        VERIFY_EXIT(rejected, 1);
        QVERIFY2(rejected.err.contains("account set PAYER --overdraft 70.00"), rejected.text());
        VERIFY_EXIT(bank.run("account set PAYER --min-balance -70.00 --reason test"), 0);
        VERIFY_EXIT(bank.run("tx compensate INV --reason test"), 0);
        VERIFY_EXIT(bank.submit("--type return --of INV"), 0);
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("PAYER"), 3000, 30'000);
    }
};

INDOUBT_TEST(RestrictionsTest);
#include "restrictions_test.moc"
