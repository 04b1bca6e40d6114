// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=nightly timeout=7200
// The explorations that the normal run has no time for: three participants, and the protocols with several managers or elections with
// the largest budget that has been seen to complete on 2 cores and 20 GiB; beyond it bounded searches and random walks that say they
// are not complete. Each prints its figures. The gate runs only the first row of each table.
#include "support/rotation.h"
#include "verify/simulation/explore_advisor_runs.h"
#include "verify/simulation/explore_runs.h"

using indoubt::tests::Explored;
using indoubt::tests::in_gate;
using indoubt::tests::run_exploration;
using namespace indoubt::simulation::explore;

class ExploreNightlyTest : public QObject {
    Q_OBJECT

  private slots:
    void complete_and_without_a_violation_data() {
        QTest::addColumn<Explored>("one");
        for (const char* protocol : {"2pc-pa", "2pc", "2pc-pc"})
            for (const bool cooperative : {false, true}) {
                QTest::addRow("%s%s, three participants, two crashes", protocol, cooperative ? ", cooperative" : "") << Explored{protocol, 3, 0, 2, 2, 3, false, cooperative};
                if (in_gate()) return;
            }
        // READ-ONLY votes too; cooperative termination beside them does not complete.
        for (const char* protocol : {"2pc-pa", "2pc", "2pc-pc"}) QTest::addRow("%s, three participants that may only read, two crashes", protocol) << Explored{protocol, 3, 0, 2, 2, 3, true};
        QTest::addRow("3pc-quorum, two participants, two crashes") << Explored{"3pc-quorum", 2, 0, 2, 2};
        QTest::addRow("3pc-e3pc, two participants, a crash, two elections") << Explored{"3pc-e3pc", 2, 0, 1, 1, 3};
        QTest::addRow("3pc-e3pc, two participants, two crashes, one election") << Explored{"3pc-e3pc", 2, 0, 2, 2, 2};
        // Three managers: with one ballot the second may take over, with three each of them.
        for (const char* protocol : {"paxos-commit", "paxos-commit-fast"}) {
            QTest::addRow("%s, two participants, three acceptors, two crashes, one takeover", protocol) << Explored{protocol, 2, 1, 2, 2, 1};
            QTest::addRow("%s, two participants, three acceptors, a crash, two takeovers", protocol) << Explored{protocol, 2, 1, 1, 1, 2};
            QTest::addRow("%s, two participants, three acceptors, a takeover of each", protocol) << Explored{protocol, 2, 1, 0, 0, 3};
        }
        // A second term does not complete: what two leaders can say to replicas is too much. Beyond it, see below.
        QTest::addRow("raft-2pc, two participants, three replicas, two crashes, the first term") << Explored{"raft-2pc", 2, 1, 2, 1, 1};
    }
    void complete_and_without_a_violation() {
        QFETCH(Explored, one);
        const auto found = run_exploration(one);
        QVERIFY(found.violations.empty());
        QVERIFY2(found.report.complete, found.report.stopped.c_str());
    }

    void the_advisor_is_proved_for_quorums_of_branches_data() {
        QTest::addColumn<QByteArray>("protocol");
        for (const char* protocol : {"3pc-quorum", "3pc-e3pc"}) {
            QTest::newRow(protocol) << QByteArray(protocol);
            if (in_gate()) return;
        }
    }
    // Within the bound that `indoubtctl explore` has by default.
    void the_advisor_is_proved_for_quorums_of_branches() {
        QFETCH(QByteArray, protocol);
        Bounds bounds;
        bounds.states_max = advisor_states_default;
        const AdvisorReport report = check_advisor(indoubt::tests::watched_setup(protocol, 2, 1, 3), bounds);
        qInfo("%s: %llu states, %llu evidence classes", protocol.constData(), static_cast<unsigned long long>(report.states), static_cast<unsigned long long>(report.evidence_classes));
        QVERIFY2(report.computed, report.why_not.c_str());
        QCOMPARE(report.unsound, std::uint64_t{0});
        QCOMPARE(report.incomplete, std::uint64_t{0});
    }

    void the_reduced_proof_of_the_advisor_sees_what_the_exact_one_sees_data() {
        QTest::addColumn<Explored>("one");
        for (const char* protocol : {"2pc", "2pc-pc", "paxos-commit", "raft-2pc"}) {
            QTest::addRow("%s, a crash", protocol) << Explored{protocol, 2, 0, 1, 1};
            if (in_gate()) return;
        }
        QTest::addRow("3pc-e3pc, no election, a crash") << Explored{"3pc-e3pc", 2, 0, 1, 1, 1};
        QTest::addRow("3pc-quorum, one participant, two crashes") << Explored{"3pc-quorum", 1, 0, 2, 2};
    }
    void the_reduced_proof_of_the_advisor_sees_what_the_exact_one_sees() {
        QFETCH(Explored, one);
        indoubt::tests::compare_proofs(indoubt::tests::watched_setup(one.protocol, one.participants, one.crashes, one.ballots));
    }

    void three_participants_are_interchangeable_data() {
        QTest::addColumn<QByteArray>("protocol");
        for (const char* protocol : {"2pc-pa", "2pc", "2pc-pc"}) {
            QTest::newRow(protocol) << QByteArray(protocol);
            if (in_gate()) return;
        }
    }
    // The states that are left when they are renamed stand for exactly those that there are when they are not.
    void three_participants_are_interchangeable() {
        QFETCH(QByteArray, protocol);
        ClusterSetup setup;
        setup.protocol.name = protocol.toStdString();
        setup.patient = true;
        ClusterModel model(setup);
        const Closure closure = close(model, 40'000'000);
        QVERIFY(closure.finished);
        Reductions reductions;
        ReducedModel renamed(model, closure, reductions);
        reductions.symmetry = false;
        ReducedModel named(model, closure, reductions);
        StateSet few(renamed.words()), all(named.words());
        QVERIFY(search(renamed, {}, few).complete);
        QVERIFY(search(named, {}, all).complete);
        std::uint64_t orbits = 0;
        for (std::uint32_t id = 0; id < few.size(); ++id) orbits += renamed.orbit(few.state(id));
        qInfo("%s: %u states for %u", protocol.constData(), few.size(), all.size());
        QCOMPARE(renamed.symmetry().renamings.size(), std::size_t{6});
        QVERIFY(few.size() < all.size());
        QCOMPARE(orbits, std::uint64_t{all.size()});
    }

    void beyond_that_it_says_that_it_is_not_complete_data() {
        QTest::addColumn<Explored>("one");
        for (const char* protocol : {"3pc-quorum", "3pc-e3pc"}) {
            QTest::addRow("%s", protocol) << Explored{protocol, 3, 0, 2, 2, 3};
            if (in_gate()) return;
        }
        for (const char* protocol : {"paxos-commit", "paxos-commit-fast"}) QTest::addRow("%s", protocol) << Explored{protocol, 3, 1, 2, 2, 3};
        QTest::addRow("raft-2pc") << Explored{"raft-2pc", 2, 1, 1, 1, 2};
    }
    void beyond_that_it_says_that_it_is_not_complete() {
        QFETCH(Explored, one);
        Bounds bounds;
        bounds.states_max = 200'000;
        bounds.memory_bytes_max = 6ull << 30;
        const auto found = run_exploration(one, bounds, 20'000);
        QVERIFY(found.violations.empty());
        QVERIFY(!found.report.complete);
    }
};
INDOUBT_TEST(ExploreNightlyTest);
#include "explore_nightly_test.moc"
