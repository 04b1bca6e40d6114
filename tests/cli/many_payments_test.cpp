// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
// Bulk commands such as `tx deliver --filter`, on a real cluster whose coordinator crashed before it delivered its decisions.
#include <signal.h>

#include <QSet>

#include "cli/payroll.h"
#include "cli/process.h"
#include "client/api/operator_client.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;

namespace {

const QString still_stuck = "state:in-doubt,blocked,committing";

// script(1) gives it a terminal of its own.
std::unique_ptr<QProcess> typed(const Daemon& daemon, const QString& words) {
    auto process = std::make_unique<QProcess>();
    process->setProcessEnvironment(daemon.environment());
    process->setProcessChannelMode(QProcess::MergedChannels);
    process->start("script", {"-qefc", program("indoubtctl") + " " + words, "/dev/null"});
    process->waitForStarted();
    return process;
}

QStringList done_in(const QJsonObject& answer) {
    QStringList xids;
    for (const auto& one : answer.value("results").toArray())
        if (one.toObject().value("result").toString() == "done") xids << one.toObject().value("xid").toString();
    return xids;
}

}  // namespace

class ManyPaymentsTest : public QObject {
    Q_OBJECT

    // T has logged decisions for `count` payments and delivered none. The outcome of one more is unknown. T is down.
    void get_stuck(const Daemon& daemon, int count) {
        for (const char* node : {"A", "B", "C"})
            QCOMPARE(daemon.ctl({"fault", "add", QString("drop COMMIT from T to %1 always").arg(node)}).code, 0);
        const Answer paid = daemon.json({"import", daemon.write("payroll.xml", payroll_of(count)), "--open-accounts", "1000000000"});
        QVERIFY2(paid.json().value("committed").toInteger() == count, paid.text().left(2000));
        QCOMPARE(daemon.ctl({"fault", "add", "crash before force COMMIT at T"}).code, 0);
        QCOMPARE(daemon.ctl({"submit", "--demo"}).code, 1);
        QTRY_COMPARE_WITH_TIMEOUT(stuck(daemon), count + 1, 20'000);
    }
    static int stuck(const Daemon& daemon) {
        return static_cast<int>(daemon.json({"tx", "list", "--filter", still_stuck, "--limit", "1"}).json().value("matched").toInteger());
    }

  private slots:
    // Guards against a last line of "2 of 2 payments done" with a hint that attributes all three to Ben.
    void skipped_payments_are_listed_at_the_end_with_count_and_reason() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        get_stuck(daemon, 5);
        const auto rows =
            daemon.json({"tx", "list", "--filter", still_stuck + " not party:Mara", "--limit", "3"}).json().value("transactions").toArray();
        for (const int i : {0, 1, 2})
            QCOMPARE(daemon.ctl({"tx", "claim", rows[i].toObject().value("xid").toString(), "--as", i < 2 ? "ben" : "cara"}).code, 0);
        for (const char* order : {"retry", "claim", "release", "abort", "refuse", "deliver"}) {
            const Answer reported = daemon.ctl({"tx", order, "--filter", still_stuck, "--yes", "--reason", "T is away"});
            const QStringList lines = QString(reported.out).trimmed().split('\n');
            const auto names_both = [](const QString& line) {
                return line.contains("claimed by ben (2)") && line.contains("claimed by cara (1)");
            };
            QVERIFY2(reported.code == 1 && names_both(lines.filter("Next step for 3 payments skipped").value(0)), reported.text());
            if (reported.out.contains(" done")) QVERIFY2(lines.last().startsWith("Skipped: ") && names_both(lines.last()), reported.text());
        }
    }

    void a_bulk_action_resolves_what_is_safe_and_lists_the_rest() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        get_stuck(daemon, 50);
        const auto rows =
            daemon.json({"tx", "list", "--filter", still_stuck + " not party:Mara", "--limit", "3"}).json().value("transactions").toArray();
        QCOMPARE(rows.size(), 3);
        for (const auto& row : rows) QCOMPARE(daemon.ctl({"tx", "claim", row.toObject().value("xid").toString(), "--as", "ben"}).code, 0);

        // Without confirmation, a script gets only the preview and nothing is changed.
        const QStringList deliver{"tx", "deliver", "--filter", still_stuck};
        const Answer shown = daemon.ctl(deliver);
        QVERIFY2(shown.code == 2 && shown.err.contains("Commit 47 payments, ") && shown.err.contains("--yes"), shown.text());
        QVERIFY2(shown.out.contains("T has decided COMMIT") && shown.out.contains("claimed by ben") &&
                     shown.out.contains("only the coordinator knows whether it has decided"),
                 shown.text());
        QVERIFY2(shown.out.contains("indoubtctl tx claim ") && shown.out.contains("indoubtctl tx advise "), shown.text());
        const QJsonObject summary = daemon.json(deliver).json();
        QVERIFY(!summary.value("ordered").toBool());
        QCOMPARE(summary.value("summary").toObject().value("payments").toInteger(), 51);
        QCOMPARE(stuck(daemon), 51);

        // Two operators act concurrently. Each payment is resolved by one of them, and the other is told so.
        const auto ana = daemon.begin(deliver + QStringList{"--yes", "--json", "--reason", "T is away"});
        const auto ben = daemon.begin(deliver + QStringList{"--yes", "--json", "--as", "ben"});
        QVERIFY(ana->waitForFinished(60'000) && ben->waitForFinished(60'000));
        QStringList done;
        for (QProcess* one : {ana.get(), ben.get()}) {
            const QJsonObject answer = QJsonDocument::fromJson(one->readAllStandardOutput()).object();
            QCOMPARE(one->exitCode(), 1);  // one payment with an unknown outcome remains
            done << done_in(answer);
            for (const auto& result : answer.value("results").toArray()) {
                const QString end = result.toObject().value("result").toString(), text = result.toObject().value("text").toString();
                QVERIFY2(end == "done" || (end == "changed since" && !text.isEmpty()), qPrintable(end + ": " + text));
            }
        }
        QCOMPARE(done.size(), 50);
        QCOMPARE(QSet<QString>(done.begin(), done.end()).size(), 50);
        QTRY_COMPARE_WITH_TIMEOUT(stuck(daemon), 1, 20'000);
        const Answer again = daemon.json(deliver + QStringList{"--yes"});
        QVERIFY2(again.code == 1 && !again.json().value("ordered").toBool(), again.text());

        QCOMPARE(daemon.ctl({"fault", "clear"}).code, 0);
        QCOMPARE(daemon.ctl({"node", "restart", "T"}).code, 0);
        QTRY_COMPARE_WITH_TIMEOUT(stuck(daemon), 0, 20'000);
        QTRY_COMPARE_WITH_TIMEOUT(daemon.total("EUR", "held_minor"), 0, 30'000);
        const Answer nothing = daemon.ctl(deliver);
        QVERIFY2(nothing.code == 0, nothing.text());
    }

    // On Ctrl+C, actions in flight finish, no new one starts, and the output lists which payments are done and which are not.
    void an_interrupted_run_says_what_was_done_and_what_not() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        constexpr int count = 800;
        get_stuck(daemon, count);
        const QStringList deliver{"tx", "deliver", "--filter", still_stuck, "--yes", "--json"};
        const auto run = daemon.begin(deliver);
        QTRY_VERIFY_WITH_TIMEOUT(stuck(daemon) <= count || run->state() == QProcess::NotRunning, 60'000);
        QVERIFY2(run->state() == QProcess::Running, "it was over before it could be interrupted");
        QCOMPARE(::kill(static_cast<pid_t>(run->processId()), SIGINT), 0);
        QVERIFY(run->waitForFinished(30'000));
        QCOMPARE(run->exitStatus(), QProcess::CrashExit);  // ended by the signal: a shell sees 130
        const QByteArray said = run->readAllStandardError();
        QVERIFY2(said.contains("Stopping after the actions in progress"), said);
        const QJsonObject answer = QJsonDocument::fromJson(run->readAllStandardOutput()).object();
        const int done = static_cast<int>(done_in(answer).size());
        int left = 0;
        for (const auto& one : answer.value("results").toArray()) left += one.toObject().value("result").toString() == "not tried" ? 1 : 0;
        QVERIFY2(done > 0 && left > 0 && done + left == count, qPrintable(QString("%1 done, %2 not tried").arg(done).arg(left)));
        QTRY_COMPARE_WITH_TIMEOUT(stuck(daemon), left + 1, 20'000);

        // Repeating the command with the same key resumes it.
        const Answer rest = daemon.ctl(deliver + QStringList{"--key", answer.value("idempotency_key").toString()});
        QCOMPARE(static_cast<int>(done_in(rest.json()).size()), left);
    }

    void notes_and_claims_are_written_once_for_each() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        for (const char* reference : {"INV-1", "INV-2", "INV-3"})
            QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", reference}).code, 0);
        const QStringList note{"tx", "note", "--filter", "ref:INV-*", "the shop was told", "--key", "k-note", "--yes"};
        for (int turn = 0; turn < 2; ++turn) {
            const Answer written = daemon.ctl(note);
            QVERIFY2(written.code == 0 && written.out.contains("3 payments selected: 3 done\n"), written.text());
        }
        QCOMPARE(daemon.json({"audit", "--filter", "\"the shop was told\""}).json().value("orders").toArray().size(), 3);
        const QString all = daemon.ctl({"audit"}).out, each = daemon.ctl({"audit", "--each"}).out;
        QVERIFY2(all.count("the shop was told") == 1 && all.contains("3 payments, 360.00 EUR"), qPrintable(all));
        QVERIFY2(each.count("the shop was told") == 3, qPrintable(each));
        QCOMPARE(daemon.ctl({"audit", "--csv"}).out.count("the shop was told"), 3);
        const Answer claimed = daemon.ctl({"tx", "claim", "--filter", "ref:INV-*", "--yes"});
        QVERIFY2(claimed.code == 0 && claimed.out.contains("already finished"), claimed.text());
    }

    void a_bulk_result_accounts_for_every_selected_payment() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", "INV-1", "--wait", "applied"}).code, 0);
        QCOMPARE(daemon.ctl({"fault", "add", "crash before force COMMIT at T"}).code, 0);
        QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", "INV-2"}).code, 1);
        const auto matched = [&](const char* filter) {
            return daemon.json({"tx", "list", "--filter", filter}).json().value("matched").toInt();
        };
        QTRY_VERIFY_WITH_TIMEOUT(matched("ref:INV-1 state:committed") == 1 && matched("ref:INV-2 is:stuck") == 1, 30'000);
        const Answer claimed = daemon.ctl({"tx", "claim", "--filter", "ref:INV-*", "--yes"});
        QVERIFY2(claimed.out.contains("2 payments selected: 1 done, 1 skipped\nSkipped: nothing to do (1)\n"), claimed.text());
    }

    void concurrent_claims_do_not_both_succeed() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        get_stuck(daemon, 20);
        const QStringList claim{"tx", "claim", "--filter", still_stuck, "--yes", "--json"};
        const auto ana = daemon.begin(claim), ben = daemon.begin(claim + QStringList{"--as", "ben"});
        QVERIFY(ana->waitForFinished(60'000) && ben->waitForFinished(60'000));
        const auto answer = [](QProcess& one) { return QJsonDocument::fromJson(one.readAllStandardOutput()).object(); };
        const QStringList anas = done_in(answer(*ana)), bens = done_in(answer(*ben));
        QCOMPARE(anas.size() + bens.size(), 21);
        QStringList ordered = anas + bens;
        QCOMPARE(ordered.removeDuplicates(), 0);
        // After a short time, another operator can take over a claim knowingly.
        QTRY_COMPARE_WITH_TIMEOUT(daemon.ctl({"tx", "claim", ordered.front(), "--as", "cem"}).code, 0, 10'000);
    }

    void a_branch_that_has_not_voted_is_asked_to_refuse() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"fault", "add", "drop PREPARE from T to B always"}).code, 0);
        const auto paying = daemon.begin({"submit", "--demo"});
        QTRY_COMPARE_WITH_TIMEOUT(stuck(daemon), 1, 8000);
        QCOMPARE(daemon.ctl({"node", "crash", "T"}).code, 0);
        const QString filter = "is:open not party:\"D'Arc\"";
        const Answer left = daemon.ctl({"tx", "deliver", "--filter", filter});
        QVERIFY2(left.code == 1 && left.out.contains(R"(indoubtctl tx refuse --filter 'is:open not party:"D'\''Arc"')"), left.text());
        const Answer refused = daemon.ctl({"tx", "refuse", "--filter", filter, "--yes"});
        QVERIFY2(refused.code == 0 && refused.out.contains("1 payment selected: "), refused.text());
        const Answer nobody = daemon.ctl({"tx", "refuse", "INV-2042"});
        QVERIFY2(nobody.code == 2 && nobody.err.contains("--branch"), nobody.text());
        (void)daemon.ctl({"tx", "deliver", "--filter", filter, "--yes"});  // unless A has already learned the decision from B
        QTRY_COMPARE_WITH_TIMEOUT(stuck(daemon), 0, 10'000);
        QVERIFY(paying->waitForFinished(30'000));
    }

    // After a crash, T presumes abort for undecided payments and keeps no record of them.
    void a_coordinator_without_a_record_of_a_payment_is_not_reported_as_missing() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"fault", "add", "drop ABORT from T always"}).code, 0);
        QCOMPARE(daemon.ctl({"fault", "add", "crash before force COMMIT at T"}).code, 0);
        QCOMPARE(daemon.ctl({"submit", "--demo"}).code, 1);
        QTRY_COMPARE_WITH_TIMEOUT(stuck(daemon), 1, 20'000);
        QCOMPARE(daemon.ctl({"node", "restart", "T"}).code, 0);
        const auto decided = [&] {
            const auto rows = daemon.json({"tx", "list", "--filter", "is:open"}).json().value("transactions").toArray();
            return rows.first().toObject().value("decision").toString();
        };
        QTRY_COMPARE_WITH_TIMEOUT(decided(), QString("ABORT"), 20'000);
        const Answer asked = daemon.ctl({"tx", "retry", "--filter", "is:open", "--yes"});
        QVERIFY2(asked.code == 0 && asked.out.contains("1 payment selected: 1 done\n"), asked.text());
    }

    // B's votes are lost, and C is only suspended. The payments that wait for C finish before the operator confirms.
    void payments_that_finished_by_themselves_are_reported_as_such() {
        const Daemon daemon{{"--prepare-timeout-ms", "3600000"}};
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const auto client = client::connect({{daemon.address().toStdString(), daemon.token_file().toStdString()}}).value();
        QVERIFY(client->add_fault("drop YES from B to T always", "Ana").ok());
        QVERIFY(client->node(base::NodeId::of("C"), client::NodeAction::pause, "Ana").ok());
        for (const char* other : {"B", "C"})
            for (int i = 0; i < 2; ++i) {
                auto payment = story_payment(std::string("INV-") + other + std::to_string(i), 100, 10);
                std::erase_if(payment.legs, [&](const auto& leg) { return leg.node.name() != "A" && leg.node.name() != other; });
                payment.legs.back().amount.minor = 100;
                payment.creditor.account = payment.legs.back().account;
                QVERIFY(client->submit(payment, std::nullopt, client::Wait::none).ok());
            }
        const auto matched = [&](const char* filter) {
            const auto list = client->list(filter, 1);
            return list ? static_cast<int>(list->matched.value()) : -1;
        };
        QTRY_COMPARE_WITH_TIMEOUT(matched("ref:INV is:open"), 4, 20'000);
        const auto process = typed(daemon, "tx abort --filter ref:INV --reason late --attempt-only");
        QByteArray seen;
        QTRY_VERIFY2_WITH_TIMEOUT((seen += process->readAll()).contains("? y/N"), seen, 20'000);
        QVERIFY(client->node(base::NodeId::of("C"), client::NodeAction::resume, "Ana").ok());
        QTRY_COMPARE_WITH_TIMEOUT(matched("ref:INV state:committed"), 2, 20'000);
        process->write("y\n");
        QVERIFY(process->waitForFinished(30'000));
        seen += process->readAll();
        QVERIFY2(seen.contains("4 payments selected: 2 done, 2 committed in the meantime"), seen);
        QVERIFY2(seen.contains("it had already committed") && !seen.contains("state changed"), seen);
        QCOMPARE(process->exitCode(), 1);  // the requested abort did not happen
    }

    void confirmation_is_requested_once() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        get_stuck(daemon, 5);
        for (const char* answer : {"n\n", "y\n"}) {
            const auto process = typed(daemon, "tx deliver --filter '" + still_stuck + "'");
            QByteArray seen;
            QTRY_VERIFY_WITH_TIMEOUT((seen += process->readAll()).contains("? y/N"), 20'000);
            QVERIFY2(seen.contains("Commit 5 payments, "), seen);
            process->write(answer);
            QVERIFY(process->waitForFinished(30'000));
            seen += process->readAll();
            QVERIFY2(seen.contains(*answer == 'y' ? "selected: 5 done" : "Cancelled; nothing was done."), seen);
        }
        QTRY_COMPARE_WITH_TIMEOUT(stuck(daemon), 1, 20'000);
    }

    void one_payment_and_a_filter_exclude_each_other() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        for (const QStringList& words : {QStringList{"tx", "deliver", "INV-1", "--filter", "node:B"},
                                         {"tx", "note", "INV-1", "text", "--filter", "node:B"},
                                         {"tx", "retry"},
                                         {"tx", "note", "INV-1"},
                                         {"tx", "abort", "--filter", "bogus:1"},
                                         {"tx", "deliver", "INV-1", "--yes"}}) {
            const Answer refused = daemon.ctl(words);
            QVERIFY2(refused.code == 2 && !refused.err.isEmpty(), refused.text());
        }
    }
};

INDOUBT_TEST(ManyPaymentsTest);
#include "many_payments_test.moc"
