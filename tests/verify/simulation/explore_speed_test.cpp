// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=600 serial
// How fast the explorer is: figures to read, no limits to keep. A search uses two cores; processor time is that of both.
#include <ctime>

#include "engine/commit/machine.h"
#include "verify/simulation/explore/reduced_model.h"
#include "verify/simulation/explore/run.h"
#include "verify/simulation/spec_models.h"
#include "support/test_main.h"

using namespace indoubt::simulation::explore;

class ExploreSpeedTest : public QObject {
    Q_OBJECT

    static void print(const char* what, const Report& report) {
        qInfo("%-52s %10llu distinct, %11llu generated, %7.3f s: %11.0f generated a second, %5llu MiB%s", what, static_cast<unsigned long long>(report.states),
              static_cast<unsigned long long>(report.generated), report.seconds, static_cast<double>(report.generated) / report.seconds, static_cast<unsigned long long>(report.memory_bytes >> 20),
              report.complete ? "" : ", not complete");
    }

    static double processor_seconds() { return static_cast<double>(std::clock()) / CLOCKS_PER_SEC; }

  private slots:
    void specifications() {
        TwoPhaseSpec two_phase(6);
        StateSet seen(two_phase.words());
        const Report report = search(two_phase, {}, seen);
        print("TwoPhase, 6 resource managers", report);
        QCOMPARE(report.states, std::uint64_t{50816});
        TCommitSpec transaction_commit(6);
        StateSet others(transaction_commit.words());
        const Report commit = search(transaction_commit, {}, others);
        print("TCommit, 6 resource managers", commit);
        QCOMPARE(commit.states, std::uint64_t{792});
    }

    void counter_examples_with_three_participants() {
        for (const auto& protocol : indoubt::commit::protocols()) {
            if (protocol.payments) continue;
            ExploreOptions options;
            options.setup.protocol.name = protocol.name;
            options.setup.faults = protocol.refuted.faults;
            options.setup.crashes = options.setup.restarts = 1;
            const double before = processor_seconds();
            const auto found = indoubt::simulation::explore::explore(options);
            QVERIFY(found.ok() && found->violations.size() == 1);
            const Violation& violation = found->violations.front();
            qInfo("%-26s 3 participants, a crash: %2zu steps, %-23s %7llu states breadth first, %6llu along likely ways: %5.2f s, %5.2f s of processor", options.setup.protocol.name.c_str(),
                  violation.steps.size(), violation.shortest ? "the shortest," : "maybe not the shortest,", static_cast<unsigned long long>(found->report.states),
                  static_cast<unsigned long long>(found->likely_states), found->seconds, processor_seconds() - before);
        }
    }

    void proofs_of_the_advisor() {
        for (const char* protocol : {"2pc-pa", "paxos-commit", "raft-2pc", "3pc-quorum", "3pc-e3pc"}) {
            ClusterSetup setup;
            setup.protocol.name = protocol;
            setup.participants = 2;
            setup.crashes = setup.restarts = 1;
            const double before = processor_seconds();
            const AdvisorReport report = check_advisor(setup, {});
            QVERIFY2(report.computed, report.why_not.c_str());
            qInfo("%-12s advisor, 2 participants, a crash and a restart: %8llu states, %5llu evidence classes: %5.2f s, %5.2f s of processor", protocol,
                  static_cast<unsigned long long>(report.states), static_cast<unsigned long long>(report.evidence_classes), report.seconds, processor_seconds() - before);
        }
    }

    void real_two_phase_machines() {
        for (const char* protocol : {"2pc-pa", "2pc", "2pc-pc"}) {
            ClusterSetup setup;
            setup.protocol.name = protocol;
            setup.participants = 2;
            setup.crashes = setup.restarts = 1;
            ClusterModel exact(setup);
            StateSet seen(exact.words());
            const Report all = search(exact, {}, seen);
            print((std::string(protocol) + ", 2 participants, a crash and a restart, exact").c_str(), all);
            QVERIFY(all.complete && all.violations.empty());
            ClusterModel cores(setup);
            const Closure closure = close(cores, 10'000'000);
            QVERIFY(closure.finished);
            ReducedModel reduced(cores, closure, {});
            StateSet fewer(reduced.words());
            const Report less = search(reduced, {}, fewer);
            print((std::string(protocol) + ", the same, reduced").c_str(), less);
            QVERIFY(less.complete && less.violations.empty());
        }
    }
};
INDOUBT_TEST(ExploreSpeedTest);
#include "explore_speed_test.moc"
