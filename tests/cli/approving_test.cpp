// SPDX-License-Identifier: GPL-3.0-or-later
// Four-eyes approval at the command line, and its exit codes.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt;
using tests::Answer;

class ApprovingTest : public QObject {
    Q_OBJECT
  private slots:
    void self_approval_is_refused_and_not_reported_as_bad_input() {
        tests::Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"user", "approval-threshold", "100EUR"}).code, 0);
        QCOMPARE(daemon.ctl({"fault", "add", "crash", "before", "force", "COMMIT", "at", "T"}).code, 0);
        QCOMPARE(daemon.ctl({"submit", "--demo"}).code, 1);
        const QStringList force{"--as",           "Ana",      "tx", "resolve",  "INV-2042", "--rollback",
                                "--attempt-only", "--branch", "A",  "--reason", "she waits"};
        Answer asked;
        // a repeated request prints a different message
        const auto written_down = [&] { return asked.out.contains("requires four-eyes approval"); };
        QTRY_VERIFY2_WITH_TIMEOUT(written_down() || (asked = daemon.ctl(force), written_down()), asked.text(), 15'000);
        // The normal case: the output gives the state, the approvers and the expiry, and reports no failure. Scripts check the exit code.
        QCOMPARE(asked.code, 1);
        QVERIFY2(asked.out.contains("the request is made") && asked.out.contains("approvers: you under another name") &&
                     asked.out.contains("The request expires if any of these facts changes: A prepared, B prepared") &&
                     asked.out.contains("To approve it: indoubtctl tx approve"),
                 asked.text());
        QVERIFY2(asked.err.isEmpty(), asked.text());
        const Answer own = daemon.ctl({"--as", "Ana", "tx", "approve", "INV-2042"});
        QVERIFY2(own.code == 1 && own.err.contains("you cannot approve your own request"), own.text());
        const Answer another = daemon.ctl({"--as", "Ben", "tx", "approve", "INV-2042", "--requested-at", "1"});
        QVERIFY2(another.code == 1 && another.err.contains("the request has changed"), another.text());
        const Answer other = daemon.ctl({"--as", "Ben", "tx", "approve", "INV-2042"});
        QVERIFY2(other.code == 0, other.text());
    }

    void a_script_learns_from_the_reason_code_that_a_request_waits() {
        tests::Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const auto error = [](const Answer& answer, const char* key) {
            return answer.json().value("error").toObject().value(key).toString();
        };
        // A payment is reported as not found only while every log can be searched.
        QTRY_COMPARE(error(daemon.ctl({"--json", "tx", "show", "INV-NONE"}), "reason"), QString("NOT_FOUND"));
        QCOMPARE(daemon.ctl({"user", "approval-threshold", "100EUR"}).code, 0);
        QCOMPARE(daemon.ctl({"fault", "add", "crash", "before", "force", "COMMIT", "at", "T"}).code, 0);
        QCOMPARE(daemon.ctl({"submit", "--demo"}).code, 1);
        const QStringList force{"--json",     "--as",     "Ana", "tx",       "resolve",  "INV-2042",
                                "--rollback", "--branch", "A",   "--reason", "she waits"};
        Answer asked = daemon.ctl(force);
        const auto pending = [&] { return error(asked, "reason") == "APPROVAL_PENDING"; };
        QTRY_VERIFY2_WITH_TIMEOUT(pending() || (asked = daemon.ctl(force), pending()), asked.text(), 15'000);
        QCOMPARE(asked.code, 1);
        QCOMPARE(error(asked, "code"), QString("FAILED_PRECONDITION"));
        QVERIFY2(error(asked, "message").startsWith("the request is made"), asked.text());  // released clients rely on this prefix
        QCOMPARE(error(daemon.ctl({"--json", "--as", "Ana", "tx", "approve", "INV-2042"}), "reason"), QString("PERMISSION_DENIED"));
        // T is down: its log can still be searched, but it cannot act.
        QCOMPARE(error(daemon.ctl({"--json", "tx", "show", "INV-NONE"}), "reason"), QString("NOT_FOUND"));
        QCOMPARE(error(daemon.ctl({"--json", "tx", "abort", "INV-2042", "--reason", "late"}), "reason"), QString("UNAVAILABLE"));
        QCOMPARE(error(daemon.ctl({"--json", "tx", "show", "--no-such-option"}), "reason"), QString("INVALID_ARGUMENT"));
        QCOMPARE(error(daemon.ctl({"--json", "--token-file", "/no/such/file", "node", "list"}), "reason"), QString("TOKEN_UNAVAILABLE"));
    }
};

INDOUBT_TEST(ApprovingTest);
#include "approving_test.moc"
