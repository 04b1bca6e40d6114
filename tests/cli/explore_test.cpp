// SPDX-License-Identifier: GPL-3.0-or-later
// explore and cost as processes: what they print, and their exit codes.
#include "cli/process.h"
#include "support/paths.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class ExploreTest : public QObject {
    Q_OBJECT
    const Daemon m_nobody{QStringList{"--version"}};  // only its directories are wanted

  private slots:
    void a_sound_protocol_is_explored_completely_and_who_is_blocked_is_said() {
        const Answer answer = m_nobody.json({"explore", "--protocol", "2pc-pa", "--participants", "1", "--crashes", "1", "--restarts", "1"});
        QVERIFY2(answer.code == 0, answer.text());
        const QJsonObject json = answer.json();
        QCOMPARE(json["protocol"].toString(), QString("2pc-pa"));
        QCOMPARE(json["budget"].toObject()["crashes"].toInt(), 1);
        QVERIFY(json["complete"].toBool());
        QVERIFY(json["violations"].toArray().isEmpty());
        QVERIFY(json["states"].toInt() > 100 && json["generated"].toInt() > json["states"].toInt());
        QVERIFY(json["blocked_states"].toInt() > 0);
        const QJsonObject blocking = json["blocking"].toArray().first().toObject();
        QCOMPARE(blocking["who"].toString(), QString("A"));
        QCOMPARE(blocking["freed_by"].toString(), QString("restart of T"));
        QVERIFY(json["reduced"].toBool() && !json["reductions"].toArray().isEmpty());
        const Answer exact = m_nobody.json({"explore", "--protocol", "2pc-pa", "--participants", "1", "--crashes", "1", "--restarts", "1", "--exact"});
        QVERIFY(exact.json()["complete"].toBool() && !exact.json()["reduced"].toBool());
        QVERIFY(exact.json()["states"].toInt() > 2 * json["states"].toInt());
    }
    void the_advisor_is_checked_in_every_state_or_it_says_why_not() {
        const Answer answer = m_nobody.json({"explore", "--protocol", "2pc-pa", "--participants", "1", "--crashes", "1", "--restarts", "1"});
        QVERIFY2(answer.code == 0, answer.text());
        const QJsonObject advisor = answer.json()["advisor"].toObject();
        QVERIFY(advisor["evidence_classes"].toInt() > 10);
        QCOMPARE(advisor["unsound"].toInt(-1), 0);
        QCOMPARE(advisor["incomplete"].toInt(-1), 0);
        int classes = 0;
        for (const auto& count : advisor["verdicts"].toObject()) classes += count.toInt();
        QCOMPARE(classes, advisor["evidence_classes"].toInt());
        QVERIFY(m_nobody.ctl({"explore", "--participants", "1"}).out.contains("0 unsound, 0 incomplete\n  all advice marked safe is safe"));

        const Answer bounded = m_nobody.json({"explore", "--protocol", "2pc-pa", "--crashes", "1", "--advisor-states", "1000"});
        QVERIFY2(bounded.code == 0, bounded.text());
        const QJsonObject not_computed = bounded.json()["advisor"].toObject();
        QVERIFY(not_computed.contains("unsound") && not_computed["unsound"].isNull() && not_computed["evidence_classes"].isNull());
        QVERIFY2(not_computed["reason"].toString().contains("incomplete"), bounded.text());
    }
    void interchangeable_participants_are_named_and_counted() {
        const Answer answer = m_nobody.json({"explore", "--protocol", "2pc-pa", "--crashes", "1", "--restarts", "1"});
        QVERIFY2(answer.code == 0, answer.text());
        QVERIFY(answer.json()["states_without_symmetry"].toInt() > answer.json()["states"].toInt());
        QVERIFY(answer.out.contains("symmetric nodes: A, B"));
    }
    void a_counter_example_is_refuted_with_exit_code_one() {
        const Answer answer = m_nobody.json({"explore", "--mutant", "x-premature-end"});
        QVERIFY2(answer.code == 1, answer.text());
        const QJsonObject violation = answer.json()["violations"].toArray().first().toObject();
        QCOMPARE(violation["invariant"].toString(), QString("TCConsistent"));
        QVERIFY(violation["steps"].toInt() <= 25);
        QCOMPARE(violation["way"].toArray().size(), violation["steps"].toInt());
        QVERIFY(!answer.json()["complete"].toBool());
        QVERIFY(violation["scenario"].toString().contains("moves {"));
        QVERIFY(violation["shortest"].toBool());
        QCOMPARE(answer.json()["likely_states"].toInt(-1), 0);
    }
    // Breadth first this takes 48 million states.
    void a_way_that_may_not_be_the_shortest_says_so() {
        const QStringList asked{"explore", "--mutant", "x-quorum-commit-3pc", "--participants", "3", "--crashes", "1", "--max-memory-gib", "0.01"};
        const Answer answer = m_nobody.json(asked);
        QVERIFY2(answer.code == 1, answer.text());
        QVERIFY(!answer.json()["violations"].toArray().first().toObject()["shortest"].toBool(true));
        QVERIFY(answer.json()["likely_states"].toInt() > 0);
        QVERIFY(m_nobody.ctl(asked).out.contains("this counterexample may not be the shortest"));
        const Answer insisted = m_nobody.json(asked + QStringList{"--shortest", "--exact", "--advisor-states", "0"});
        QVERIFY2(insisted.code == 0 && !insisted.json()["complete"].toBool(true), insisted.text());
    }
    // In the replay a branch that voted YES holds its money as anywhere: no checker finds fault with a protocol that has none.
    void a_way_to_a_blocked_branch_breaks_nothing_when_it_is_taken_again() {
        const Answer found = m_nobody.json({"explore", "--crashes", "1", "--restarts", "1", "--advisor-states", "0"});
        QVERIFY2(found.code == 0, found.text());
        const auto blocking = found.json().value("blocking").toArray();
        QCOMPARE(blocking.size(), 2);
        for (const auto& one : blocking) {
            const Answer again = m_nobody.ctl({"simulate", m_nobody.write("blocked.scenario.textproto", one.toObject().value("scenario").toString().toStdString())});
            QVERIFY2(again.code == 0 && again.out.contains("BLOCKED") && !again.out.contains(" NO "), again.text());
        }
    }
    void a_coordinator_that_died_before_it_decided_is_not_reported_to_have_committed() {
        const Answer played = m_nobody.ctl({"simulate", in_source("resources/scenarios/majority_settles_it.scenario.textproto")});
        QVERIFY2(played.code == 0 && played.out.contains("T:pre-committed") && !played.out.contains("T:committed"), played.text());
    }
    void what_it_found_is_a_scenario_that_simulate_takes() {
        const QString file = m_nobody.file("failure.scenario.textproto");
        QCOMPARE(m_nobody.ctl({"explore", "--mutant", "x-premature-end", "--output", file}).code, 1);
        const Answer played = m_nobody.json({"simulate", file});
        QVERIFY2(played.code == 1, played.text());
        bool broken = false;
        for (const auto& value : played.json()["invariants"].toArray()) {
            const QJsonObject invariant = value.toObject();
            broken = broken || (invariant["name"].toString() == "TCConsistent" && !invariant["holds"].toBool(true) && !invariant["event"].toObject().isEmpty());
        }
        QVERIFY2(broken, played.text());
        const Answer nothing = m_nobody.ctl({"explore", "--protocol", "2pc-pa", "--participants", "1", "--output", file + "2"});
        QVERIFY2(nothing.code == 0 && nothing.err.contains("not written"), nothing.text());
        QVERIFY(!QFile::exists(file + "2"));
    }
    void walks_go_beyond_and_are_never_called_complete() {
        const Answer answer = m_nobody.json({"explore", "--protocol", "3pc-e3pc", "--participants", "1", "--walks", "20", "--seed", "3"});
        QVERIFY2(answer.code == 0, answer.text());
        const QJsonObject walks = answer.json()["walks"].toObject();
        QCOMPARE(walks["walks"].toInt(), 20);
        QVERIFY(walks["steps"].toInt() > 20 && !walks["complete"].toBool(true));
    }
    void a_bound_that_is_reached_is_never_called_complete() {
        const Answer answer = m_nobody.json({"explore", "--protocol", "2pc-pa", "--participants", "3", "--crashes", "2", "--restarts", "2", "--exact", "--max-memory-gib", "0.005"});
        QVERIFY2(answer.code == 0, answer.text());
        QVERIFY(!answer.json()["complete"].toBool());
        QVERIFY(answer.json()["stopped"].toString().contains("MiB"));
    }
    void measured_costs_stand_beside_their_formulas() {
        const Answer answer = m_nobody.json({"cost", "--protocol", "paxos-commit", "--participants", "5", "--faults", "1"});
        QVERIFY2(answer.code == 0, answer.text());
        bool published = false;
        for (const auto& value : answer.json()["rows"].toArray()) {
            const QJsonObject row = value.toObject();
            QVERIFY(row["equal"].toBool());
            published = published || row["measured"].toObject()["messages"].toInt() == 20;  // Gray and Lamport 2006
        }
        QVERIFY(published);
    }
    void what_does_not_fit_is_bad_usage_data() {
        QTest::addColumn<QStringList>("arguments");
        QTest::addColumn<QString>("names");
        QTest::newRow("protocol") << QStringList{"explore", "--protocol", "4pc"} << "--protocol";
        QTest::newRow("participants") << QStringList{"explore", "--participants", "9"} << "--participants";
        QTest::newRow("detector") << QStringList{"explore", "--detector", "good"} << "--detector";
        QTest::newRow("both assumptions") << QStringList{"explore", "--detector", "perfect", "--partitions"} << "--partitions";
        QTest::newRow("cost of none") << QStringList{"cost", "--protocol", "x-majority-2pc"} << "--protocol";
        QTest::newRow("co-location") << QStringList{"cost", "--protocol", "paxos-commit", "--participants", "2", "--faults", "2", "--colocated"} << "--colocated";
    }
    void what_does_not_fit_is_bad_usage() {
        QFETCH(QStringList, arguments);
        QFETCH(QString, names);
        const Answer answer = m_nobody.ctl(arguments);
        QVERIFY2(answer.code == 2, answer.text());
        QVERIFY2(answer.err.contains(names), answer.text());
    }
};
INDOUBT_TEST(ExploreTest);
#include "explore_test.moc"
