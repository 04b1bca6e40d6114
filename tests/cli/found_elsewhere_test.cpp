// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
// Discovery of clusters started by cron, a service or another login session, and selection of a cluster by the shell environment.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class FoundElsewhereTest : public QObject {
    Q_OBJECT

    static QString session(const Daemon& daemon, const QString& name) {
        QDir(daemon.file({})).mkpath(name);
        return daemon.file(name);
    }
    static void restart_under(Daemon& daemon, const QString& runtime) {
        daemon.stop();
        daemon.runtime = runtime;
        daemon.start();
    }
    static QString where(const Daemon& daemon) { return "unix:" + daemon.data() + "/run/operator.sock"; }

  private slots:
    void a_daemon_is_found_from_any_session_and_none() {
        Daemon daemon;
        const QString none, one = session(daemon, "one"), two = session(daemon, "two");
        for (const auto& [started, asked] : {std::pair{none, one}, std::pair{one, none}, std::pair{one, two}}) {
            restart_under(daemon, started);
            QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
            daemon.runtime = asked;
            const Answer listed = daemon.json({"node", "list"});
            QVERIFY2(listed.code == 0 && listed.err.isEmpty(), listed.text());
            QCOMPARE(listed.json().value("nodes").toArray().size(), 4);
        }
        daemon.stop();
        QCOMPARE(daemon.ctl({"node", "list"}).code, 2);
    }

    void a_killed_daemon_is_no_longer_found() {
        Daemon daemon;
        restart_under(daemon, {});
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        daemon.kill();
        daemon.runtime = session(daemon, "one");
        const Answer nobody = daemon.ctl({"node", "list"});
        QVERIFY2(nobody.code == 2 && nobody.err.contains("no cluster is running for this user"), nobody.text());
    }

    void several_clusters_of_other_sessions_are_listed_and_none_is_chosen() {
        Daemon first, second({"--name", "Second"}, &first);
        QVERIFY(first.up() && second.up());
        first.runtime = session(first, "one");
        const Answer asked = first.ctl({"submit", "--demo"});
        QVERIFY2(asked.code == 2, asked.text());
        for (const QString& word : {where(first), where(second), QString("INDOUBT_CONNECT"), QString("Second")})
            QVERIFY2(asked.err.contains(word), asked.text());
    }

    void other_clusters_are_mentioned_when_this_session_has_its_own() {
        Daemon first, second({"--name", "Second"}, &first);
        restart_under(first, session(first, "one"));
        QVERIFY2(first.up() && second.up(), qPrintable(first.problem()));
        const Answer paid = first.json({"submit", "--demo"});
        QVERIFY2(paid.code == 0 && !paid.json().isEmpty(), paid.text());
        QVERIFY2(paid.err.contains(where(second)) && paid.err.contains("--connect"), paid.text());
        QCOMPARE(first.json({"--connect", where(first), "tx", "list"}).json().value("transactions").toArray().size(), 1);
    }

    void the_environment_selects_a_cluster_and_an_option_overrides_it() {
        Daemon first, second({"--name", "Second"}, &first);
        QVERIFY(first.up() && second.up());
        first.further["INDOUBT_CONNECT"] = where(second);
        const auto data_of = [&](const QStringList& more) {
            const Answer answer = first.json(more + QStringList{"node", "list"});
            return answer.code == 0 ? answer.json().value("nodes").toArray().first().toObject().value("database").toString()
                                    : QString(answer.text());
        };
        QVERIFY2(data_of({}).startsWith(second.data()), qPrintable(data_of({})));
        QVERIFY2(data_of({"--connect", where(first)}).startsWith(first.data()), qPrintable(data_of({"--connect", where(first)})));
        first.further["INDOUBT_TOKEN_FILE"] = second.data() + "/token";  // not the other's
        QVERIFY2(data_of({"--connect", where(first)}).startsWith(first.data()), qPrintable(data_of({"--connect", where(first)})));
    }

    void the_environment_also_supplies_the_token_of_a_hidden_cluster() {
        Daemon hidden({"--hidden"});
        QVERIFY2(hidden.up(), qPrintable(hidden.problem()));
        hidden.further["INDOUBT_CONNECT"] = where(hidden);
        const Answer without = hidden.ctl({"node", "list"});
        QVERIFY2(without.code == 2 && without.err.contains("INDOUBT_TOKEN_FILE"), without.text());
        hidden.further["INDOUBT_TOKEN_FILE"] = hidden.data() + "/token";
        QCOMPARE(hidden.ctl({"node", "list"}).code, 0);
        hidden.further.remove("INDOUBT_CONNECT");
        QCOMPARE(hidden.ctl({"--connect", where(hidden), "node", "list"}).code, 0);
    }
};

INDOUBT_TEST(FoundElsewhereTest);
#include "found_elsewhere_test.moc"
