// SPDX-License-Identifier: GPL-3.0-or-later
// The operator's story from the command line alone: break, look, mend.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class OperationsTest : public QObject {
    Q_OBJECT
  private slots:
    void init() {
        m_daemon = std::make_unique<Daemon>();
        QVERIFY2(m_daemon->up(), qPrintable(m_daemon->problem()));
    }
    void cleanup() { m_daemon.reset(); }

    void a_coordinator_lost_after_its_decision_leaves_branches_in_doubt_until_it_returns() {
        QCOMPARE(m_daemon->ctl({"fault", "add", "crash", "before", "send", "COMMIT", "at", "T"}).code, 0);
        const auto submit = m_daemon->begin({"submit", "--demo", "--json"});
        QTRY_COMPARE_WITH_TIMEOUT(node_state("T"), QString("down"), 10'000);
        QTRY_COMPARE_WITH_TIMEOUT(state(), QString("in-doubt"), 10'000);
        QVERIFY(row().value("held_minor").toInteger() == 12000);
        QTRY_VERIFY_WITH_TIMEOUT(row().value("cause").toString().contains("T"), 10'000);
        const Answer shown = m_daemon->ctl({"tx", "show", "INV-2042"});  // each branch says what it waits for
        QVERIFY2(shown.out.count("T is down: cannot decide alone") == 3, shown.text());
        const Answer refused = m_daemon->ctl({"tx", "abort", "INV-2042", "--reason", "stuck"});
        QVERIFY2(refused.code == 1 && refused.err.contains("T") && !refused.err.contains("Is the cluster running"), refused.text());
        // What is known is said, and what is safe: nobody is sent to force what only has to be told.
        QVERIFY2(shown.out.contains("COMMIT is on disk at T") && shown.out.contains("tx deliver"), shown.text());
        QVERIFY2(refused.err.contains("the decision is COMMIT (record") && refused.err.contains("tx deliver") && !refused.err.contains("resolve each in-doubt branch"), refused.text());
        const Answer advised = m_daemon->json({"tx", "advise", "INV-2042"});
        QVERIFY2(advised.code == 0 && advised.json().value("verdict").toString() == "safe to commit", advised.text());
        QVERIFY2(advised.json().value("next").toString().contains("tx deliver") && advised.json().value("to_tell").toArray().size() == 3, advised.text());
        QCOMPARE(m_daemon->ctl({"node", "restart", "T"}).code, 0);
        QTRY_COMPARE_WITH_TIMEOUT(state(), QString("committed"), 20'000);
        QCOMPARE(m_daemon->total("EUR", "held_minor"), 0);
        QCOMPARE(m_daemon->total("EUR"), 248000 + 31075);
        for (const auto& sum : m_daemon->json({"account", "list"}).json().value("sums").toArray()) QVERIFY(sum.toObject().value("agrees").toBool());
        const Answer accounts = m_daemon->ctl({"account", "list"});
        QVERIFY2(accounts.out.contains("Total 2,790.75 EUR: matches the opening balances"), accounts.text());
        QVERIFY2(!m_daemon->ctl({"account", "list", "--limit", "1"}).out.contains("Total "), "part of the accounts agrees with nothing");
        submit->waitForFinished(indoubt::tests::wait_limit_ms);
    }

    // The order rests on the record at T, which lies in its past: no checker misses the votes that came before.
    void a_decision_that_is_delivered_by_hand_breaks_no_invariant() {
        QCOMPARE(m_daemon->ctl({"fault", "add", "crash", "before", "send", "COMMIT", "at", "T"}).code, 0);
        const auto submit = m_daemon->begin({"submit", "--demo", "--json"});
        QTRY_COMPARE_WITH_TIMEOUT(node_state("T"), QString("down"), 10'000);
        QTRY_COMPARE_WITH_TIMEOUT(state(), QString("in-doubt"), 10'000);
        QCOMPARE(m_daemon->ctl({"tx", "deliver", "INV-2042"}).code, 0);
        QTRY_COMPARE_WITH_TIMEOUT(m_daemon->total("EUR", "held_minor"), 0, 10'000);
        const Answer told = m_daemon->ctl({"tx", "timeline", "INV-2042"});
        QVERIFY2(told.code == 0 && !told.out.contains("Violated"), told.text());
        submit->waitForFinished(indoubt::tests::wait_limit_ms);
    }

    void a_vote_held_back_lets_the_operator_abort_safely() {
        const Answer fault = m_daemon->json({"fault", "add", "hold YES from C to T"});
        QVERIFY2(fault.code == 0, fault.text());
        const auto submit = m_daemon->begin({"submit", "--demo", "--json"});
        QTRY_VERIFY_WITH_TIMEOUT(
            m_daemon->json({"fault", "list"}).json().value("faults").toArray().at(0).toObject().value("held").toInteger() == 1, 10'000);
        const Answer aborted = m_daemon->json({"tx", "abort", "INV-2042", "--reason", "the customer called", "--ticket", "CASE-7"});
        QVERIFY2(aborted.code == 0, aborted.text());
        QTRY_COMPARE_WITH_TIMEOUT(submit->state(), QProcess::NotRunning, 10'000);  // it may have ended long ago
        QCOMPARE(submit->exitCode(), 1);
        QTRY_COMPARE_WITH_TIMEOUT(state(), QString("aborted"), 10'000);
        QCOMPARE(m_daemon->ctl({"fault", "clear"}).code, 0);
        QTRY_COMPARE_WITH_TIMEOUT(m_daemon->total("EUR", "held_minor"), 0, 10'000);
        // Who, why, on what ticket stays in the log.
        const QString log = m_daemon->json({"events", "--since", "1", "--node", "T"}).out;
        QVERIFY2(log.contains("the customer called") && log.contains("CASE-7") && log.contains("ana"), qPrintable(log));
    }

    void a_decision_that_did_not_arrive_is_sent_again_by_order() {
        QCOMPARE(m_daemon->ctl({"fault", "add", "hold COMMIT from T to B always"}).code, 0);
        QCOMPARE(m_daemon->ctl({"submit", "--demo"}).code, 0);
        // Committing; in doubt once B has asked, for what answers it is held back too.
        QTRY_VERIFY_WITH_TIMEOUT((QStringList{"committing", "in-doubt"}.contains(state())), 10'000);
        const auto held = [&] { return m_daemon->json({"fault", "list"}).json().value("faults").toArray().at(0).toObject().value("held").toInteger(); };
        // By itself it repeats ever more rarely: in a quiet second of those, the order is what moves it.
        qint64 before = 0;
        QTRY_VERIFY_WITH_TIMEOUT((before = held()) >= 4, 20'000);
        const Answer again = m_daemon->json({"tx", "retry", "INV-2042", "--reason", "the shop calls", "--ticket", "CASE-9"});
        QVERIFY2(again.code == 0 && again.json().value("text").toString().startsWith("done"), again.text());
        QVERIFY(held() > before);
        QCOMPARE(m_daemon->ctl({"fault", "clear"}).code, 0);
        QTRY_COMPARE_WITH_TIMEOUT(state(), QString("committed"), 10'000);
        const Answer shown = m_daemon->ctl({"tx", "show", "INV-2042"});  // who did what, and why
        QVERIFY2(shown.out.contains("the shop calls") && shown.out.contains("CASE-9"), shown.text());
        const Answer late = m_daemon->ctl({"tx", "retry", "INV-2042"});
        QVERIFY2(late.code == 1 && !late.err.isEmpty(), late.text());
    }

    void branches_can_be_rolled_back_by_force_and_forgotten_once_the_coordinator_presumed_abort() {
        QCOMPARE(m_daemon->ctl({"fault", "add", "crash", "before", "force", "COMMIT", "at", "T"}).code, 0);
        const auto submit = m_daemon->begin({"submit", "--demo", "--json"});
        QTRY_COMPARE_WITH_TIMEOUT(state(), QString("in-doubt"), 10'000);
        QTRY_COMPARE_WITH_TIMEOUT(node_state("T"), QString("down"), 10'000);
        const Answer advised = m_daemon->ctl({"tx", "advise", "INV-2042"});
        QVERIFY2(advised.code == 0 && advised.out.startsWith("Undetermined: ") && advised.out.contains("A response from T would resolve it") && advised.out.contains("indoubtctl node restart T"), advised.text());
        for (const char* branch : {"A", "B", "C"}) {
            const Answer forced = m_daemon->json(
                {"tx", "resolve", "INV-2042", "--rollback", "--branch", branch, "--reason", "T is lost", "--ticket", "CASE-8"});
            QVERIFY2(forced.code == 0, forced.text());
        }
        QTRY_COMPARE_WITH_TIMEOUT(m_daemon->total("EUR", "held_minor"), 0, 10'000);
        QCOMPARE(m_daemon->ctl({"node", "restart", "T"}).code, 0);
        QTRY_COMPARE_WITH_TIMEOUT(row().value("heuristic").toString(), QString("rollback"), 10'000);
        QVERIFY(!row().value("damage").toBool());
        for (const char* branch : {"A", "B", "C"}) {
            // A branch refuses to forget until it knows the decision. The case may also have closed by itself.
            Answer forgotten;
            QTRY_VERIFY_WITH_TIMEOUT(
                forgotten.code == 0 || (forgotten = m_daemon->json({"tx", "forget", "INV-2042", "--branch", branch})).code == 0, 20'000);
        }
        QCOMPARE(m_daemon->total("EUR"), 248000 + 31075);
        QTRY_COMPARE_WITH_TIMEOUT(submit->state(), QProcess::NotRunning, 10'000);  // it may have ended long ago
        QCOMPARE(submit->exitCode(), 1);  // the client waited for a decision and was told of none, or of an abort
    }

    void damage_says_what_is_at_stake_and_is_not_forgotten_without_a_reason() {
        // As the guide tells it: the decision is on disk, and its coordinator gone before anybody hears.
        QCOMPARE(m_daemon->ctl({"fault", "add", "crash", "after", "force", "COMMIT", "at", "T"}).code, 0);
        const Answer paid = m_daemon->json({"submit", "--demo"});
        QVERIFY2(paid.code == 1 && paid.json().value("outcome").toString() == "in-doubt", paid.text());
        QTRY_COMPARE_WITH_TIMEOUT(state(), QString("in-doubt"), 10'000);
        QTRY_COMPARE_WITH_TIMEOUT(node_state("T"), QString("down"), 10'000);
        const Answer forced = m_daemon->ctl({"tx", "resolve", "INV-2042", "--rollback", "--branch", "A", "--reason", "T is lost"});
        QVERIFY2(forced.code == 0 && forced.out.contains("forced ROLLBACK at A"), forced.text());
        QVERIFY2(forced.out.contains("COMMIT is on disk at T") && forced.out.contains("120.00 EUR"), forced.text());
        QCOMPARE(m_daemon->ctl({"node", "restart", "T"}).code, 0);
        QTRY_VERIFY_WITH_TIMEOUT(row().value("damage").toBool(), 20'000);
        const Answer shown = m_daemon->ctl({"tx", "show", "INV-2042"});
        QVERIFY2(shown.out.contains("contradicts the decision") && shown.out.contains("120.00 EUR at risk"), shown.text());
        QTRY_COMPARE_WITH_TIMEOUT(m_daemon->total("EUR"), 248000 + 31075 + 12000, 10'000);  // the shop and the fee were paid, Mara was not asked
        const Answer accounts = m_daemon->ctl({"account", "list"});
        QVERIFY2(accounts.code == 0 && accounts.out.contains("120.00 EUR more than"), accounts.text());
        const Answer bare = m_daemon->ctl({"tx", "forget", "INV-2042", "--branch", "A"});
        QVERIFY2(bare.code == 2 && bare.err.contains("reason"), bare.text());
        const Answer reasoned = m_daemon->ctl({"tx", "forget", "INV-2042", "--branch", "A", "--reason", "Mara pays again"});
        QVERIFY2(reasoned.code == 0, reasoned.text());
    }

    void damage_is_compensated_by_order_and_then_the_sums_agree() {
        QCOMPARE(m_daemon->ctl({"fault", "add", "crash", "after", "force", "COMMIT", "at", "T"}).code, 0);
        QCOMPARE(m_daemon->json({"submit", "--demo"}).code, 1);
        QTRY_COMPARE_WITH_TIMEOUT(node_state("T"), QString("down"), 10'000);
        QCOMPARE(m_daemon->ctl({"tx", "resolve", "INV-2042", "--rollback", "--branch", "A", "--reason", "T is lost"}).code, 0);
        QCOMPARE(m_daemon->ctl({"node", "restart", "T"}).code, 0);
        QTRY_VERIFY_WITH_TIMEOUT(row().value("damage").toBool(), 20'000);
        QTRY_COMPARE_WITH_TIMEOUT(m_daemon->total("EUR"), 248000 + 31075 + 12000, 10'000);

        // First it shows what is wrong, by how much, and what it would book; nothing happens.
        const Answer advised = m_daemon->ctl({"tx", "advise", "INV-2042"});
        QVERIFY2(advised.out.startsWith("Heuristic damage: the decision is COMMIT, and A was forced to the opposite outcome") && advised.out.contains("indoubtctl tx close") && !advised.out.contains("no action is needed"), advised.text());
        const Answer seen = m_daemon->ctl({"tx", "compensate", "INV-2042"});
        QVERIFY2(seen.code == 0 && seen.out.contains("Mara Lindholm") && seen.out.contains("120.00 EUR too much") && seen.out.contains("-120.00 EUR") && seen.out.contains("--reason"), seen.text());
        const Answer read = m_daemon->json({"tx", "compensate", "INV-2042"});
        QVERIFY2(read.json().value("owed").toArray().at(0).toObject().value("amount_minor").toInteger() == -12000 && !read.json().value("booked").toBool(true), read.text());
        QVERIFY(m_daemon->ctl({"tx", "show", "INV-2042"}).out.contains("--as paid"));
        QCOMPARE(m_daemon->total("EUR"), 248000 + 31075 + 12000);

        const Answer wrong = m_daemon->ctl({"tx", "compensate", "INV-2042", "--branch", "B", "--reason", "x"});
        QVERIFY2(wrong.code == 1, wrong.text());
        const Answer done = m_daemon->ctl({"tx", "compensate", "INV-2042", "--reason", "T had decided COMMIT", "--ticket", "CASE-9"});
        QVERIFY2(done.code == 0 && done.out.contains("compensated the heuristic damage at A"), done.text());
        const Answer sums = m_daemon->ctl({"account", "list"});
        QVERIFY2(sums.out.contains("Total 2,790.75 EUR: matches the opening balances"), sums.text());
        QVERIFY(row().value("compensated").toBool() && row().value("damage").toBool());
        const Answer shown = m_daemon->ctl({"tx", "show", "INV-2042"});
        QVERIFY2(shown.out.contains("and was compensated") && shown.out.contains("compensate") && shown.out.contains("CASE-9") && !shown.out.contains("too much"), shown.text());
        QVERIFY(m_daemon->json({"tx", "list", "--filter", "is:compensated"}).json().value("transactions").toArray().size() == 1);

        // Once: not by another order, not after the whole cluster was killed.
        const Answer twice = m_daemon->ctl({"tx", "compensate", "INV-2042", "--reason", "again"});
        QVERIFY2(twice.code == 1 && twice.err.contains("already compensated"), twice.text());
        m_daemon->kill();
        m_daemon->start();
        QVERIFY2(m_daemon->up(), qPrintable(m_daemon->problem()));
        QCOMPARE(m_daemon->total("EUR"), 248000 + 31075);
        QCOMPARE(m_daemon->ctl({"tx", "compensate", "INV-2042", "--reason", "again"}).code, 1);
        QCOMPARE(m_daemon->total("EUR"), 248000 + 31075);
    }

    void a_blocked_branch_says_that_it_is_pre_committed() {
        m_daemon = std::make_unique<Daemon>(QStringList{"--protocol", "3pc-quorum"});
        QVERIFY2(m_daemon->up(), qPrintable(m_daemon->problem()));
        for (const char* rule : {"crash before force COMMIT at T", "drop STATE-REQUEST always"})
            QCOMPARE(m_daemon->ctl(QStringList{"fault", "add"} + QString(rule).split(' ')).code, 0);
        QCOMPARE(m_daemon->ctl({"submit", "--demo"}).code, 1);
        QTRY_VERIFY_WITH_TIMEOUT(m_daemon->ctl({"tx", "show", "INV-2042"}).out.contains("blocked, pre-committed"), 20'000);
    }

    void the_tour_can_be_taken_twice_on_the_same_cluster() {
        for (int round = 0; round < 2; ++round) {
            QCOMPARE(m_daemon->ctl({"submit", "--demo"}).code, 0);
            const Answer drawn = m_daemon->ctl({"tx", "timeline", "INV-2042"});
            QVERIFY2(drawn.code == 0 && (round == 0 || drawn.err.contains("2 payments match INV-2042; showing the newest")), drawn.text());
            QCOMPARE(m_daemon->ctl({"fault", "add", "crash", "after", "force", "COMMIT", "at", "T"}).code, 0);
            QCOMPARE(m_daemon->ctl({"submit", "--demo", "--reference", "INV-2043"}).code, 1);
            QTRY_COMPARE_WITH_TIMEOUT(node_state("T"), QString("down"), 10'000);
            const Answer shown = m_daemon->ctl({"tx", "show", "INV-2043"});
            QVERIFY2(shown.out.contains("prepared") || shown.out.contains("blocked"), shown.text());
            const Answer refused = m_daemon->ctl({"tx", "abort", "INV-2043"});  // the one that is open is meant
            QVERIFY2(refused.code == 1 && refused.err.contains("the decision is COMMIT"), refused.text());
            QCOMPARE(m_daemon->ctl({"node", "restart", "T"}).code, 0);
            QTRY_COMPARE_WITH_TIMEOUT(m_daemon->total("EUR", "held_minor"), 0, 20'000);
            QVERIFY(m_daemon->ctl({"account", "list"}).out.contains("matches the opening balances"));
        }
        const Answer several = m_daemon->ctl({"tx", "note", "INV-2042", "which one?"});
        QVERIFY2(several.code == 1 && several.err.contains("2 payments match INV-2042") && several.err.contains("by its XID"), several.text());
    }

    // The newest of one reference may be settled while an older one has money wrong: what to do is asked of that one.
    void advice_is_on_the_payment_that_an_order_would_go_to() {
        QCOMPARE(m_daemon->ctl({"fault", "add", "crash", "after", "force", "COMMIT", "at", "T"}).code, 0);
        QCOMPARE(m_daemon->ctl({"submit", "--demo"}).code, 1);
        QTRY_COMPARE_WITH_TIMEOUT(node_state("T"), QString("down"), 10'000);
        QCOMPARE(m_daemon->ctl({"tx", "resolve", "INV-2042", "--rollback", "--branch", "A", "--reason", "T is lost"}).code, 0);
        QCOMPARE(m_daemon->ctl({"node", "restart", "T"}).code, 0);
        const auto damaged = [this] { return m_daemon->json({"tx", "list", "--filter", "is:uncorrected"}).json().value("transactions").toArray(); };
        QTRY_COMPARE_WITH_TIMEOUT(damaged().size(), 1, 20'000);
        QCOMPARE(m_daemon->ctl({"submit", "--demo", "--wait", "applied"}).code, 0);
        const QString xid = damaged().at(0).toObject().value("xid").toString();
        const Answer advised = m_daemon->json({"tx", "advise", "INV-2042"});
        QCOMPARE(advised.json().value("xid").toString(), xid);
        QVERIFY2(advised.json().value("next").toString().contains(xid), advised.text());  // whole: short ids may be alike
        QVERIFY2(m_daemon->ctl({"tx", "advise", "INV-2042"}).err.contains("the one that needs attention"), advised.text());
        QVERIFY(m_daemon->ctl({"tx", "compensate", "INV-2042"}).out.contains("120.00 EUR too much"));
    }

    void an_order_on_a_finished_payment_says_how_it_ended() {
        QCOMPARE(m_daemon->ctl({"submit", "--demo", "--wait", "applied"}).code, 0);
        for (const QStringList& order : {QStringList{"resolve", "INV-2042", "--rollback", "--branch", "A", "--reason", "x"}, {"refuse", "INV-2042", "--branch", "B"}, {"forget", "INV-2042", "--branch", "C"},
                                         {"abort", "INV-2042"}, {"retry", "INV-2042"}, {"deliver", "INV-2042"}, {"compensate", "INV-2042", "--reason", "x"}}) {
            const Answer answer = m_daemon->ctl(QStringList{"tx"} + order);
            QVERIFY2(answer.code == 1 && !answer.err.contains("open branch"), answer.text());
            QVERIFY2(answer.err.contains("committed") || answer.err.contains("all branches have the decision") || answer.err.contains("nothing to compensate"), answer.text());
        }
    }

    void nodes_can_be_crashed_paused_and_brought_back() {
        const Answer crashed = m_daemon->json({"node", "crash", "B"});
        QVERIFY2(crashed.code == 0, crashed.text());
        QCOMPARE(node_state("B"), QString("down"));
        // An answer says which nodes it rests on: here the one, up to its last event.
        const auto coverage = crashed.json().value("coverage").toArray();
        QCOMPARE(coverage.size(), 1);
        QVERIFY2(!coverage.at(0).toObject().value("reached").toBool() && coverage.at(0).toObject().value("as_of").toInteger() > 0, crashed.text());
        const Answer list = m_daemon->json({"tx", "list"});
        qint64 now = 0, then = 0;
        for (const auto& entry : list.json().value("coverage").toArray())
            (entry.toObject().value("node") == "B" ? then : now) = entry.toObject().value("as_of").toInteger();
        QVERIFY2(then > 0 && then < now, list.text());
        for (const QStringList& words : {QStringList{"node", "list"}, {"fault", "list"}, {"fault", "add", "drop YES from A to T"}, {"fault", "clear"}, {"events", "--limit", "1"}})
            QCOMPARE(m_daemon->json(words).json().value("coverage").toArray().size(), 4);
        const Answer back = m_daemon->json({"node", "restart", "B"});
        QVERIFY2(back.code == 0 && back.json().value("state").toString() == "up", back.text());
        QCOMPARE(back.json().value("incarnation").toInteger(), 2);
        const Answer again = m_daemon->ctl({"node", "restart", "B"});
        QVERIFY2(again.code == 0 && again.out.contains("B was running and was crashed first") && again.out.contains("incarnation 3"), again.text());
        QCOMPARE(m_daemon->json({"node", "pause", "C"}).code, 0);
        QCOMPARE(node_state("C"), QString("suspended"));
        QCOMPARE(m_daemon->json({"node", "resume", "C"}).code, 0);
        QCOMPARE(node_state("C"), QString("up"));
        const Answer paid = m_daemon->json({"submit", "--demo"});
        QVERIFY2(paid.code == 0, paid.text());
    }

  private:
    QJsonObject row() const {
        return m_daemon->json({"tx", "list", "--filter", "ref:INV-2042"}).json().value("transactions").toArray().at(0).toObject();
    }
    QString state() const {
        const QString word = row().value("state").toString();
        return word == "blocked" ? QString("in-doubt") : word;  // in doubt, and it has asked already
    }
    QString node_state(const QString& name) const {
        const auto nodes = m_daemon->json({"node", "list"}).json().value("nodes").toArray();
        for (const auto& node : nodes)
            if (node.toObject().value("node").toString() == name) return node.toObject().value("state").toString();
        return {};
    }
    std::unique_ptr<Daemon> m_daemon;
};

INDOUBT_TEST(OperationsTest);
#include "operations_test.moc"
