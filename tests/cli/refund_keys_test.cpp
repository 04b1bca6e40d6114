// SPDX-License-Identifier: GPL-3.0-or-later
// Each refund that exits with 0 is booked exactly once, and advice takes the other attempts of a payment into account.
#include <QFile>
#include <vector>

#include "cli/bank.h"
#include "support/test_main.h"

using indoubt::tests::Bank;

class RefundKeysTest : public QObject {
    Q_OBJECT
  private slots:
    void concurrent_refunds_are_each_booked_data() {
        QTest::addColumn<QString>("options");
        QTest::addColumn<int>("accepted");
        QTest::addColumn<int>("minor");
        QTest::newRow("without keys") << "--amount 5.00" << 8 << 500;
        QTest::newRow("without waiting") << "--amount 5.00 --wait none" << 8 << 500;
        QTest::newRow("more than is left") << "--amount 30.00" << 3 << 3000;
        QTest::newRow("own keys, more than is left") << "--amount 30.00 --key mine-#" << 3 << 3000;
        QTest::newRow("all of it") << "" << 1 << 10000;
    }
    void concurrent_refunds_are_each_booked() {
        QFETCH(QString, options);
        QFETCH(int, accepted);
        QFETCH(int, minor);
        Bank bank;
        capture(bank, "CARD");
        std::vector<std::unique_ptr<QProcess>> refunds;
        for (int i = 0; i < 8; ++i)
            refunds.push_back(
                bank.begin(QProcess::splitCommand("submit --type refund --of CARD " + QString(options).replace('#', QString::number(i)))));
        int succeeded = 0;
        for (const auto& refund : refunds) succeeded += refund->waitForFinished(120'000) && refund->exitCode() == 0;
        QCOMPARE(succeeded, accepted);
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("PAYER"), 90000 + accepted * minor, 30'000);
    }

    void a_refund_takes_a_key_of_the_callers_own() {
        Bank bank;
        capture(bank, "ONE");
        capture(bank, "TWO");
        VERIFY_EXIT(bank.submit("--type refund --of ONE --amount 60.00 --key R-1"), 0);
        bank.restart();
        indoubt::tests::Answer repeated;
        QTRY_VERIFY(!(repeated = bank.submit("--type refund --of ONE --amount 60.00 --key R-1")).too_early());
        QVERIFY2(repeated.json().value("duplicate").toBool(), repeated.text());
        VERIFY_EXIT(bank.submit("--type refund --of ONE --amount 10.00 --key R-1"), 2);
        VERIFY_EXIT(bank.submit("--type refund --of TWO --amount 60.00 --key R-1"), 2);
        VERIFY_EXIT(bank.submit("--type refund --of TWO --amount 60.00 --key ONE"), 2);
        VERIFY_EXIT(bank.submit("--type refund --of ONE --amount 60.00 --key R-2"), 1);
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("PAYER"), 86000, 30'000);
    }

    void an_imported_payment_can_be_returned() {
        Bank bank;
        const QString file =
            bank.write("one.csv", "end_to_end_id,debtor_account,creditor_account,amount,currency\nE1,PAYER,SHOP,5.00,EUR\n");
        VERIFY_EXIT(bank.ctl({"import", file}), 0);
        VERIFY_EXIT(bank.submit("--type return --of E1"), 0);
        VERIFY_EXIT(bank.ctl({"import", file}), 0);  // it still counts as paid
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("PAYER"), 100000, 30'000);
    }

    void a_refund_that_was_returned_can_be_made_again() {
        Bank bank;
        capture(bank, "CARD");
        VERIFY_EXIT(bank.submit("--type refund --of CARD --key R-1"), 0);
        VERIFY_EXIT(bank.submit("--type return --of CARD"), 1);  // it must not return the refund instead
        VERIFY_EXIT(bank.submit("--type return --of R-1 --code AC04"), 0);
        QVERIFY(bank.run("tx show CARD").out.contains("net paid 100.00 EUR"));
        VERIFY_EXIT(bank.submit("--type refund --of CARD"), 0);
        VERIFY_EXIT(bank.submit("--type refund --of CARD --amount 0.01"), 1);
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("PAYER"), 100000, 30'000);
    }

    void an_aborted_attempt_is_not_to_be_repeated_once_another_was_paid() {
        Bank bank;
        const auto aborted = [&](const QString& options) { return bank.pay("--amount 1200.00 " + options).json().value("xid").toString(); };
        const auto advice = [&](const QString& xid) {
            return bank.run("tx advise --json " + xid).json().value("tell_customer").toString();
        };
        const QString by_key = aborted("--key RENT"), by_reference = aborted("--reference INV-9"), alone = aborted("--key OTHER");
        QTRY_VERIFY(advice(by_key).contains("It was declined"));
        QVERIFY2(!advice(by_key).contains("may pay again") && !advice(by_key).contains("released"), qPrintable(advice(by_key)));
        VERIFY_EXIT(bank.submit("--type deposit --to PAYER --amount 1400.00"), 0);
        VERIFY_EXIT(bank.pay("--amount 1200.00 --key RENT"), 0);
        VERIFY_EXIT(bank.pay("--amount 1200.00 --reference INV-9"), 0);
        for (const bool restarted : {false, true}) {
            if (restarted) bank.restart();
            for (const QString& xid : {by_key, by_reference}) {
                QTRY_VERIFY_WITH_TIMEOUT(advice(xid).contains("Another attempt, for "), 60'000);
                const auto report = bank.run("report payment " + xid);
                QVERIFY2(!report.out.contains("may pay again") && !report.out.contains("It was declined"), report.text());
            }
            QVERIFY2(advice(alone).contains("It was declined"), qPrintable(advice(alone)));
        }
    }

    // A start replays the end of each log into memory, so only a long history leaves payments that the logs alone know.
    void payments_that_only_the_logs_know_count_too() {
        Bank bank({"--memory", "100"});
        const QString aborted = bank.pay("--amount 9000.00 --key FAILED").json().value("xid").toString();
        const QString order = bank.pay("--amount 1.00 --key ORD-1").json().value("xid").toString();
        VERIFY_EXIT(bank.pay("--amount 2.00 --reference RENT"), 0);
        capture(bank, "CARD");
        VERIFY_EXIT(bank.submit("--type refund --of CARD --amount 60.00 --key R-1"), 0);
        VERIFY_EXIT(bank.pay("--type card-authorise --amount 33.00 --expires 30s"), 0);
        bank.run("traffic --rate 5000 --count 12000");
        bank.restart();

        VERIFY_EXIT(bank.pay("--amount 12.00 --key ORD-12"), 0);
        VERIFY_EXIT(bank.pay("--amount 3.00 --reference RENT"), 0);
        QTRY_COMPARE_WITH_TIMEOUT(bank.run("tx show --json ORD-1").json().value("xid").toString(), order, 60'000);
        indoubt::tests::Answer repeated;
        QTRY_VERIFY(!(repeated = bank.submit("--type refund --of CARD --amount 60.00 --key R-1")).too_early());
        QVERIFY2(repeated.json().value("duplicate").toBool(), repeated.text());
        VERIFY_EXIT(bank.submit("--type return --of RENT"), 1);
        VERIFY_EXIT(bank.submit("--type refund --of CARD --amount 60.00 --key R-2"), 1);
        QTRY_COMPARE_WITH_TIMEOUT(bank.balance("PAYER"), 94200, 120'000);  // once the authorisation has expired
        QTRY_VERIFY_WITH_TIMEOUT(bank.run("tx advise " + aborted).out.contains("It was declined"), 30'000);
        VERIFY_EXIT(bank.run("node crash T"), 0);  // the history still reads its log
        QTRY_VERIFY_WITH_TIMEOUT(bank.run("tx advise " + aborted).out.contains("It was declined"), 30'000);
        QVERIFY(QFile::rename(bank.data() + "/T.db", bank.file("T.db")));  // now it could hold a later attempt
        QVERIFY(bank.run("node start T").code != 0);
        QTRY_VERIFY_WITH_TIMEOUT(!bank.run("tx list --json --limit 1").json().value("complete").toBool(), 30'000);
        const auto advice = bank.run("tx advise " + aborted);
        QVERIFY2(advice.out.contains("ABORT") && !advice.out.contains("may pay again") && !advice.out.contains("It was declined"),
                 advice.text());
    }

    void a_scheduled_payment_that_lacks_funds_is_not_to_be_repeated() {
        Bank bank;
        bank.follow_zone("AAA+12");  // 26 hours behind the zone below, so the day changes at the restart
        bank.restart();
        VERIFY_EXIT(bank.run("recovery accept time-zone --reason edited"), 0);
        const QDate due = QDateTime::currentDateTimeUtc().addSecs(14 * 3600).date();
        VERIFY_EXIT(bank.pay("--amount 9000.00 --key RENT --execution-date " + due.toString(Qt::ISODate)), 0);
        bank.follow_zone("AAA-14");
        bank.restart();
        QTRY_COMPARE_WITH_TIMEOUT(bank.state("RENT"), QString("aborted"), 60'000);
        const auto advice = bank.run("tx advise RENT");
        const bool waits =
            bank.run("scheduled show RENT --json").json().value("state").toString() == "waiting";  // unless its day ended just now
        QVERIFY2(!waits || (advice.out.contains("do not pay again") && !advice.out.contains("may pay again")), advice.text());
    }

  private:
    // 100.00 EUR from PAYER. The shop gets 10.00 more, so that it can refund the fees too.
    static void capture(const Bank& bank, const QString& key) {
        VERIFY_EXIT(bank.submit("--type deposit --to SHOP --amount 10.00"), 0);
        VERIFY_EXIT(bank.pay("--type card-authorise --amount 100.00 --key " + key), 0);
        VERIFY_EXIT(bank.submit("--type card-capture --of " + key), 0);
    }
};

INDOUBT_TEST(RefundKeysTest);
#include "refund_keys_test.moc"
