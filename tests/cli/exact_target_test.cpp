// SPDX-License-Identifier: GPL-3.0-or-later
// An action that moves money or forces an outcome takes only the whole name of a payment, and an exact match wins everywhere.
#include "cli/bank.h"
#include "support/test_main.h"

using indoubt::tests::Bank;

class ExactTargetTest : public QObject {
    Q_OBJECT
  private slots:
    void a_follow_up_rejects_a_partial_match() {
        Bank bank;
        const QString xid = bank.pay("--amount 40.00 --reference INV-20417").json().value("xid").toString();
        for (const bool restarted : {false, true}) {
            if (restarted) bank.restart();
            QTRY_COMPARE_WITH_TIMEOUT(bank.state("INV-2041"), QString("committed"), 60'000);  // a query still accepts a part
            for (const QString& part : QStringList{"INV-2041", "Paula", "PAYER", "40.00", xid.left(12), xid.left(1) + ".." + xid.right(1)})
                VERIFY_EXIT(bank.submit("--type return --of " + part), 2);
        }
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("SHOP"), 4000, 30'000);
        QCOMPARE(bank.submit("--type return --amount 1.00 --of inv-20417").json().value("follows_xid").toString(), xid);
        const auto returned = bank.run("submit --wait applied --type return --of " + xid.left(4) + ".." + xid.right(4));
        QVERIFY2(returned.out.contains("39.00 EUR") && returned.out.contains("INV-20417"), returned.text());
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("SHOP"), 0, 30'000);
    }

    void an_exact_match_wins_over_partial_ones() {
        Bank bank;
        const QString xid = bank.pay("--amount 1.00 --key ORD-1").json().value("xid").toString();
        for (const bool restarted : {false, true}) {
            if (restarted) bank.restart();
            VERIFY_EXIT(bank.pay(restarted ? "--amount 13.00 --key ORD-13" : "--amount 12.00 --key ORD-12"), 0);
            for (const QString command : {"tx show", "tx advise", "tx timeline"})
                QTRY_COMPARE_WITH_TIMEOUT(bank.run(command + " --json ORD-1").json().value("xid").toString(), xid, 60'000);
        }
        VERIFY_EXIT(bank.submit("--type return --of ORD-1"), 0);
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("SHOP"), 2500, 30'000);
    }

    void a_follow_up_takes_the_committed_attempt() {
        Bank bank;
        VERIFY_EXIT(bank.pay("--amount 1500.00 --key RENT"), 1);
        VERIFY_EXIT(bank.submit("--type return --of RENT"), 1);
        VERIFY_EXIT(bank.submit("--type deposit --to PAYER --amount 500.00"), 0);
        const QString xid = bank.pay("--amount 1500.00 --key RENT").json().value("xid").toString();
        QCOMPARE(bank.submit("--type return --of RENT").json().value("follows_xid").toString(), xid);
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("PAYER"), 150000, 30'000);
    }

    void a_follow_up_does_not_take_another_payment_for_an_unpaid_key() {
        Bank bank;
        VERIFY_EXIT(bank.pay("--amount 1.00 --key ord-7"), 0);
        VERIFY_EXIT(bank.submit("--type return --of ORD-7"), 2);
        VERIFY_EXIT(bank.pay("--amount 5000.00 --key INV-3"), 1);
        VERIFY_EXIT(bank.pay("--amount 2.00 --key P3 --reference INV-3"), 0);
        VERIFY_EXIT(bank.submit("--type return --of INV-3"), 1);
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("SHOP"), 300, 30'000);
    }

    void two_payments_with_one_reference_are_ambiguous_also_across_a_restart() {
        Bank bank;
        VERIFY_EXIT(bank.pay("--amount 1.00 --reference RENT"), 0);
        bank.restart();
        QTRY_COMPARE_WITH_TIMEOUT(bank.state("RENT"), QString("committed"), 60'000);
        VERIFY_EXIT(bank.pay("--amount 2.00 --reference RENT"), 0);
        VERIFY_EXIT(bank.submit("--type return --of RENT"), 1);
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("SHOP"), 300, 30'000);
    }

    void a_forced_outcome_takes_the_open_attempt_and_no_partial_match() {
        Bank bank;
        VERIFY_EXIT(bank.pay("--amount 1500.00 --key ORD-77"), 1);
        VERIFY_EXIT(bank.run("fault add crash before force COMMIT at T"), 0);
        const QString xid = bank.pay("--amount 10.00 --key ORD-77").json().value("xid").toString();
        for (const QString command :
             {"abort", "deliver", "retry", "resolve --commit --branch A --reason test", "compensate --reason test"}) {
            const auto partial = bank.run("tx " + command + " ORD-7");
            QVERIFY2(partial.code != 0 && partial.err.contains("has exactly the XID, key or reference"), partial.text());
        }
        const auto forced = bank.run("tx resolve ORD-77 --rollback --branch A --reason test --json");
        VERIFY_EXIT(forced, 0);
        QCOMPARE(forced.json().value("xid").toString(), xid);
    }

    void a_follow_up_never_moves_on_to_a_payment_that_was_not_named() {
        Bank bank;
        VERIFY_EXIT(bank.pay("--type card-authorise --amount 100.00 --key CARD"), 0);
        VERIFY_EXIT(bank.submit("--type deposit --to SHOP --amount 10.00"), 0);  // covers the fees
        const QString first = bank.submit("--type card-capture-part --of CARD --amount 10.00").json().value("xid").toString();
        VERIFY_EXIT(bank.submit("--type card-capture-part --of CARD --amount 20.00"), 0);
        VERIFY_EXIT(bank.submit("--type refund --of " + first), 0);
        VERIFY_EXIT(bank.submit("--type refund --of " + first), 1);
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("PAYER"), 91000, 30'000);
        QVERIFY(bank.run("tx show CARD").out.contains("still reserved 70.00 EUR, net paid 20.00 EUR"));
        VERIFY_EXIT(bank.pay("--amount 1.00 --key RENT --execution-date " + QDate::currentDate().addDays(3).toString(Qt::ISODate)), 0);
        QVERIFY(bank.run("tx show RENT").err.contains("indoubtctl scheduled show"));
    }

    void options_that_do_not_apply_are_rejected() {
        Bank bank;
        VERIFY_EXIT(bank.pay("--amount 40.00 --key INV"), 0);
        for (const QString options :
             {"--type return --of INV --amount 5.00 --currency USD", "--type return --of INV --currency USD",
              "--type return --of INV --to-name Eve", "--type deposit --from PAYER --to SHOP --amount 1.00",
              "--type cash --from PAYER --to SHOP --amount 1.00", "--from PAYER --to SHOP --amount 1.00 --fee-account SHOP",
              "--demo --currency USD", "--type transfer --from PAYER --to SHOP --amount 1.00 --expires 1h"})
            VERIFY_EXIT(bank.submit(options), 2);
        VERIFY_EXIT(bank.ctl({"submit", "--type", "return", "--of", "INV", "--amount", ""}), 2);
        for (const char* option : {"--key", "--type", "--execution-date"})
            VERIFY_EXIT(bank.ctl({"submit", "--from", "PAYER", "--to", "SHOP", "--amount", "1.00", option, ""}), 2);
        VERIFY_EXIT(bank.pay("--type transfer --amount 1.00 --key T9 --end-to-end-id E1"), 0);
        VERIFY_EXIT(bank.pay("--type transfer --amount 1.00 --key T9 --end-to-end-id E2"), 2);
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("PAYER"), 95900, 30'000);
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("SHOP"), 4100, 30'000);
    }
};

INDOUBT_TEST(ExactTargetTest);
#include "exact_target_test.moc"
