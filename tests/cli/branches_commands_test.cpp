// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
// The `branches` commands against real servers, without a daemon unless a test starts one. The rows show what was really done.
#include <QRegularExpression>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <csignal>
#include <memory>
#include <optional>
#include <string>

#include "cli/stuck_databases.h"
#include "support/test_main.h"
#include "xa/recovery/recovery.h"
#include "xa/recovery/resolution_lock.h"

using namespace indoubt;

class BranchesCommandsTest : public QObject {
    Q_OBJECT
    static constexpr int interrupted = 30;
    QTemporaryDir m_directory;
    tests::DatabaseServers m_servers;
    std::unique_ptr<tests::Daemon> m_home;  // only its directories are used

    tests::Answer run(const QString& command) const { return m_home->ctl(QProcess::splitCommand("branches " + command)); }
    static QStringList values(const QJsonValue& list, const char* key) {
        QStringList all;
        for (const auto& one : list.toArray()) all << one.toObject().value(key).toString();
        all.sort();
        return all;
    }
    static std::string preparing(const std::string& gid) { return "BEGIN; SELECT txid_current(); PREPARE TRANSACTION '" + gid + "'"; }
    QString id_at(const QString& server, const QString& name) const {
        return values(run("list --json --filter \"server:" + server + " ref:" + name + "\"").json().value("transactions"), "id").value(0);
    }
    // A command with --filter begins to catch SIGINT when its preview is confirmed.
    static bool wait_until_confirmed(const QProcess& process) {
        const auto catches_interrupts = [&] {
            QFile status(QString("/proc/%1/status").arg(process.processId()));
            if (!status.open(QIODevice::ReadOnly)) return true;
            const QString mask = QRegularExpression("SigCgt:\\s*(\\w+)").match(QString::fromUtf8(status.readAll())).captured(1);
            return (mask.toULongLong(nullptr, 16) >> (SIGINT - 1) & 1) != 0;
        };
        return QTest::qWaitFor(catches_interrupts, 60'000);
    }

  private slots:
    void initTestCase() {
        qputenv("INDOUBT_DATABASES", m_directory.filePath("databases.json").toUtf8());
        m_home = std::make_unique<tests::Daemon>(QStringList{"--version"});
        const auto unattached = run("check");
        QVERIFY2(unattached.code == 3 && unattached.out.startsWith("XA UNKNOWN - no database is attached"), unattached.text());
        const QString problem = m_servers.start();
        QVERIFY2(problem.isEmpty(), qPrintable(problem));
        QCOMPARE(run("check --older 5m").out,
                 "XA OK - 0 prepared transactions at 2 servers | oldest=0s;;300;0 prepared=0;;;0 mixed=0;0;;0 unchecked=0;;;0;2\n");
        // All are prepared now, so that only the first test has to wait until they are old enough to be resolved.
        for (const int row : {0, 20, 21, 30, 50, 55, 56, 57, 60, 61, 70}) m_servers.prepare(row);
        for (int row = 100; row < 100 + interrupted; ++row) m_servers.prepare(row);
        m_servers.at_postgres(preparing("pg_gid_1_2"));
        for (const std::string row : {"1", "2"}) {
            const std::string id = "'order-" + row + "'";
            m_servers.at_postgres(preparing("order-" + row));
            m_servers.at_mariadb({"XA START " + id, "UPDATE shop.done SET n = 1 WHERE id = " + row, "XA END " + id, "XA PREPARE " + id});
        }
    }

    void a_decision_is_recorded_shown_and_never_reversed() {
        const auto first = run("resolve t-0 --commit --server pg --reason paid --ticket CASE-7 --json");
        QVERIFY2(first.code == 0, first.text());
        QCOMPARE(first.json().value("text").toString(), "done: forced COMMIT at pg");
        QCOMPARE(first.json().value("left").toArray(), QJsonArray{"my"});
        QCOMPARE(values(first.json().value("coverage"), "node"), QStringList{"pg"});
        const auto shown = run("show " + first.json().value("xid").toString());
        QVERIFY2(
            shown.out.contains("recorded decision: COMMIT, by ana") && shown.out.contains("CASE-7") && !shown.out.contains("XA ROLLBACK"),
            shown.text());
        QCOMPARE(values(run("show t-0 --json").json().value("branches"), "server"), QStringList{"my"});
        QCOMPARE(run("resolve t-0 --rollback --reason unpaid").code, 1);
        QCOMPARE(m_servers.held(0), "1 0");
        QCOMPARE(run("resolve t-0 --as-advised --reason rest").code, 0);
        QCOMPARE(m_servers.held(0), "1 1");
        QCOMPARE(run("show t-0").code, 2);
        const auto history = run("history t-0 --json");
        const QStringList events = values(history.json().value("history"), "event");
        QVERIFY2(events.count("decided") == 1 && events.count("ended") == 2 && events.count("rejected") == 1, history.text());
        QVERIFY(run("history").out.contains("CASE-7"));
        QCOMPARE(run("history t-nothing").code, 2);
    }

    void a_filter_resolves_what_its_preview_shows() {
        const std::size_t before = m_servers.prepared();
        const QString command = "resolve --filter \"ref:t-2* or manager:subscription\" --commit --reason paid";
        const auto asked = run(command);
        QVERIFY2(
            asked.code == 2 && asked.err.contains("Commit 2 transactions: nothing has been done yet") && asked.out.contains("Skipped "),
            asked.text());
        QCOMPARE(m_home->ctl({"branches", "resolve", "--filter", "", "--commit", "--reason", "all", "--yes"}).code, 2);
        const auto unadvised = run("resolve --filter ref:t-2* --as-advised --reason advice --yes");
        QVERIFY2(unadvised.code == 1 && unadvised.out.count("skipped") == 2, unadvised.text());
        QCOMPARE(m_servers.prepared(), before);

        const auto done = run(command + " --yes --json");
        QVERIFY2(done.code == 1 && done.json().value("ordered").toBool(), done.text());
        QCOMPARE(values(done.json().value("results"), "result"), QStringList({"done", "done", "skipped"}));
        QCOMPARE(m_servers.held(20) + ", " + m_servers.held(21), "1 1, 1 1");
        const auto rest = run("resolve --filter ref:t-30 --rollback --reason unpaid --yes");
        QVERIFY2(rest.code == 0 && rest.out.endsWith("1 transaction selected: 1 done\n"), rest.text());
        QCOMPARE(m_servers.held(30), "0 0");
        QCOMPARE(m_servers.prepared(), before - 6);
    }

    void an_interrupted_run_accounts_for_every_transaction() {
        const auto before = static_cast<qsizetype>(m_servers.prepared());
        const QString command = "resolve --filter ref:t-1* --commit --reason paid --yes --json";
        // The lock keeps the command from finishing before the signal arrives.
        auto lock = std::optional(recovery::ResolutionLock::take(recovery::record_file(databases::Attached::file())));
        const auto process = m_home->begin(QProcess::splitCommand("branches " + command));
        QVERIFY(wait_until_confirmed(*process));
        if (process->processId() != 0) ::kill(static_cast<pid_t>(process->processId()), SIGINT);
        lock.reset();
        process->waitForFinished(60'000);
        const QStringList results = values(QJsonDocument::fromJson(process->readAllStandardOutput()).object().value("results"), "result");
        QCOMPARE(results.count("done") + results.count("not tried"), interrupted);
        QVERIFY(results.contains("not tried"));
        QCOMPARE(before - static_cast<qsizetype>(m_servers.prepared()), 2 * results.count("done"));
        QCOMPARE(run(command).code, 0);
        QCOMPARE(before - static_cast<qsizetype>(m_servers.prepared()), 2 * interrupted);
    }

    void opposite_outcomes_for_namesakes_are_a_doubt() {
        const std::size_t before = m_servers.prepared();
        QVERIFY(run("list").out.contains("has the same name"));
        QCOMPARE(run("show order-1").code, 2);
        QCOMPARE(run("show order-1 --server my --json").json().value("id").toString(), id_at("my", "order-1"));
        QCOMPARE(run("resolve order-1 --server pg --commit --reason paid").code, 0);
        QCOMPARE(run("resolve " + id_at("pg", "order-2") + " --commit --reason paid").code, 0);
        const auto one = run("resolve order-1 --rollback --reason unrelated");
        QVERIFY2(one.code == 1 && one.err.contains("the opposite outcome"), one.text());
        const auto many = run("resolve --filter ref:order-2 --rollback --reason unrelated --yes");
        QVERIFY2(many.code == 1 && many.out.count("the opposite outcome") == 1, many.text());
        QCOMPARE(m_servers.prepared(), before - 2);
        QCOMPARE(run("resolve --filter ref:order-1,order-2 --rollback --reason unrelated --yes --allow-namesakes").code, 0);
        QCOMPARE(m_servers.prepared(), before - 4);
    }

    void the_check_follows_the_plugin_conventions() {
        QCOMPARE(run("check --older 1h").code, 0);
        QCOMPARE(run("check --older 1h --warn 1ms").code, 1);
        const auto critical = run("check --older 1ms --filter ref:t-70");
        QVERIFY2(critical.code == 2 && critical.out.startsWith("XA CRITICAL - 1 transaction older than 1 ms"), critical.text());
        QCOMPARE(run("check --older 1ms --json").json().value("status").toString(), "CRITICAL");
        QCOMPARE(run("check --older 1ms --filter manager:narayana").code, 0);
        const auto metrics = run("check --older 1ms --filter ref:t-70 --prometheus");
        QVERIFY2(metrics.code == 0 && metrics.out.contains("indoubt_xa_prepared_branches{server=\"my\",environment=\"drill\"} 1\n"),
                 metrics.text());
        for (const char* wrong : {"--older soon", "--older", "--oldest 5m", "--warn 1h --older 5m", "--filter colour:red"}) {
            const auto answer = run(QString("check ") + wrong);
            QVERIFY2(answer.code == 3 && answer.out.startsWith("XA UNKNOWN - ") && answer.out.count('\n') == 1, answer.text());
        }
    }

    void a_mixed_outcome_is_listed_until_it_is_dismissed() {
        QCOMPARE(run("dismiss t-50 --reason early").code, 2);
        QCOMPARE(run("resolve t-50 --commit --server my --reason paid").code, 0);
        m_servers.at_postgres("ROLLBACK PREPARED '" + databases::gid_of({77, "t-50", "p"}) + "'");
        const QJsonObject listed = run("list --json --filter ref:t-50").json();
        QCOMPARE(values(listed.value("ended_both_ways"), "name"), QStringList{"t-50"});
        QVERIFY(listed.value("transactions").toArray().isEmpty());
        QCOMPARE(run("check").code, 1);
        QCOMPARE(run("dismiss t-50 --reason corrected").code, 0);
        QVERIFY(!run("list").out.contains("Mixed outcome"));
    }

    void the_outcome_of_a_vanished_branch_can_be_stated() {
        QCOMPARE(run("resolve t-55 --commit --server pg --reason paid").code, 0);
        m_servers.at_mariadb({"XA COMMIT " + databases::sql_of({77, "t-55", "m"})});
        QTRY_VERIFY(run("list").out.contains("Unknown outcome: "));
        const auto stated = run("resolve t-55 --commit --server my --yes --reason \"the row has the new value\"");
        QVERIFY2(stated.code == 0, stated.text());
        QVERIFY(!run("list").out.contains("Unknown outcome"));
    }

    void a_confirmation_does_not_cover_a_vanished_branch_that_nobody_was_shown() {
        auto lock = std::optional(recovery::ResolutionLock::take(recovery::record_file(databases::Attached::file())));
        const auto process = m_home->begin({"branches", "resolve", "--filter", "ref:t-57", "--rollback", "--reason", "unpaid", "--yes"});
        QVERIFY(wait_until_confirmed(*process));
        for (const char* name : {"t-56", "t-57"}) m_servers.at_mariadb({"XA COMMIT " + databases::sql_of({77, name, "m"})});
        lock.reset();
        process->waitForFinished(60'000);
        QCOMPARE(process->exitCode(), 1);
        QCOMPARE(run("resolve t-56 --rollback --reason unpaid --yes").code, 1);
        for (const int row : {56, 57}) {
            QCOMPARE(run(QString("resolve t-%1 --commit --reason \"the row has the new value\"").arg(row)).code, 0);
            QCOMPARE(m_servers.held(row), "1 1");
        }
    }

    void a_daemon_for_databases_keeps_its_permissions_and_its_audit_log() {
        const tests::Daemon payments(QStringList{"--participants", "1"}, m_home.get());
        const tests::Daemon daemon(QStringList{"--databases", "--environment", "drill"}, m_home.get());
        QVERIFY2(payments.up() && daemon.up(), qPrintable(daemon.problem()));
        const auto at_daemon = [&](const QString& command) {
            return daemon.ctl(QStringList{"--connect", daemon.address()} + QProcess::splitCommand(command));
        };
        QCOMPARE(at_daemon("user add Cleo --permissions look --token-file " + daemon.file("cleo")).code, 0);
        QCOMPARE(at_daemon("user add Ben --permissions act --token-file " + daemon.file("ben")).code, 0);
        for (const QString target : {"t-60", "--filter ref:t-60 --yes"}) {
            const auto denied = run("resolve " + target + " --commit --reason paid --token-file " + daemon.file("cleo"));
            QVERIFY2(denied.code == 2 && denied.err.contains("permission denied"), denied.text());
        }
        QCOMPARE(m_servers.held(60), "0 0");
        const auto done = run("resolve t-60 --commit --reason \"Ben has checked\" --json --token-file " + daemon.file("ben"));
        QVERIFY2(done.code == 0, done.text());
        QCOMPARE(at_daemon("tx show --json " + done.json().value("xid").toString()).json().value("state").toString(), "committed");
        const auto audit = at_daemon("audit --filter by:Ben");
        QVERIFY2(audit.out.contains("Ben has checked"), audit.text());

        // A laptop has the same list of servers, but its own decision record.
        QCOMPARE(run("resolve t-61 --commit --server pg --reason paid").code, 0);
        const QTemporaryDir laptop;
        QVERIFY(QFile::copy(m_directory.filePath("databases.json"), laptop.filePath("databases.json")));
        const auto restore = qScopeGuard([&] { m_home->further.clear(); });
        m_home->further["INDOUBT_DATABASES"] = laptop.filePath("databases.json");
        for (const QString target : {"t-61", "--filter ref:t-61 --yes"}) {
            const auto opposite = run("resolve " + target + " --rollback --reason unpaid --connect " + daemon.address());
            QVERIFY2(opposite.code == 1 && opposite.err.contains("which says COMMIT"), opposite.text());
        }
        QCOMPARE(run("resolve t-61 --commit --reason paid --connect " + daemon.address()).code, 0);
        QCOMPARE(m_servers.held(61), "1 1");
    }

    void an_unreachable_server_is_unknown_unless_something_is_critical() {
        m_servers.mariadb->kill();
        const auto unknown = run("check --warn 1ms --older 1h");
        QVERIFY2(unknown.code == 3 && unknown.out.contains("my is unreachable") && unknown.out.count('\n') == 1, unknown.text());
        QCOMPARE(run("check --older 1ms").code, 2);
        QVERIFY(run("check --prometheus").out.contains("indoubt_xa_server_up{server=\"my\",environment=\"drill\"} 0\n"));
        const auto rejected = run("resolve t-70 --commit --reason paid");
        QVERIFY2(rejected.code == 1 && !rejected.err.contains("indoubtd"), rejected.text());
    }
};

INDOUBT_TEST(BranchesCommandsTest);
#include "branches_commands_test.moc"
