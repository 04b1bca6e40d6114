// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=simulation timeout=600
// Likely traces reach every counterexample within few states, deterministically, and a result says whether its trace is a shortest one.
#include <algorithm>

#include "engine/commit/machine.h"
#include "support/test_main.h"
#include "verify/simulation/explore/likely.h"
#include "verify/simulation/explore/run.h"
#include "verify/simulation/scenario.h"

using namespace indoubt::simulation::explore;

class ExploreLikelyTest : public QObject {
    Q_OBJECT

    static indoubt::base::Result<Exploration> explored(const ExploreOptions& options) {
        return indoubt::simulation::explore::explore(options);
    }

    static ExploreOptions three_and_a_crash(const std::string& protocol) {
        ExploreOptions options;
        options.setup.protocol.name = protocol;
        options.setup.participants = 3;
        options.setup.faults = (*indoubt::commit::find_protocol(protocol))->refuted.faults;
        options.setup.crashes = options.setup.restarts = 1;
        options.near_states_max = 0;  // the likely trace is reported
        return options;
    }

  private slots:
    void it_is_found_and_the_checkers_refute_it_data() {
        QTest::addColumn<QString>("protocol");
        for (const auto& protocol : indoubt::commit::protocols())
            if (const std::string name(protocol.name); !protocol.payments) QTest::newRow(name.c_str()) << QString::fromStdString(name);
        QTest::newRow("3pc without its assumptions") << QStringLiteral("3pc");
    }
    void it_is_found_and_the_checkers_refute_it() {
        QFETCH(QString, protocol);
        ExploreOptions options = three_and_a_crash(protocol.toStdString());
        options.likely_states_max = 50'000;
        options.bounds.states_max = 50'000;
        options.exact = true;
        const auto found = explored(options);
        QVERIFY(found.ok());
        QCOMPARE(found->violations.size(), std::size_t{1});
        const Violation& violation = found->violations.front();
        QVERIFY(!violation.shortest && found->likely_states > 0 && !found->report.complete);
        QVERIFY(violation.steps.size() <= 25);

        const auto played = indoubt::simulation::run_scenario(violation.scenario, "likely");
        QVERIFY2(played.ok(), violation.scenario.c_str());
        for (const auto& remark : played->remarks) QVERIFY2(remark.find("is not possible") == std::string::npos, remark.c_str());
        QVERIFY2(
            std::any_of(played->invariants.begin(), played->invariants.end(),
                        [&](const auto& check) { return !check.holds && qstricmp(check.name.c_str(), violation.invariant.c_str()) == 0; }),
            violation.scenario.c_str());
    }

    void every_run_gives_the_same_result() {
        ExploreOptions options = three_and_a_crash("x-quorum-commit-3pc");
        options.near_states_max = 10'000;
        const auto first = explored(options), second = explored(options);
        QVERIFY(first.ok() && second.ok() && first->violations.size() == 1 && second->violations.size() == 1);
        QCOMPARE(first->violations.front().scenario, second->violations.front().scenario);
        QCOMPARE(first->likely_states, second->likely_states);
        QCOMPARE(first->report.states, second->report.states);
        QCOMPARE(first->report.generated, second->report.generated);
        QCOMPARE(first->reductions, second->reductions);
    }

    void a_shortest_trace_is_reported_if_it_is_near_or_requested() {
        ExploreOptions options = three_and_a_crash("x-premature-end");
        options.setup.participants = 2;
        const auto likely = explored(options);
        options.shortest = true;
        const auto asked = explored(options);
        options.shortest = false;
        options.near_states_max = ExploreOptions{}.near_states_max;
        const auto near = explored(options);
        for (const auto* found : {&likely, &asked, &near}) QVERIFY(found->ok() && (*found)->violations.size() == 1);
        QVERIFY(!likely->violations.front().shortest);
        QVERIFY(asked->violations.front().shortest && asked->likely_states == 0);
        QVERIFY(near->violations.front().shortest && near->likely_states == 0);
        QCOMPARE(near->violations.front().scenario, asked->violations.front().scenario);
    }

    void what_likely_traces_miss_the_complete_search_finds() {
        ExploreOptions options = three_and_a_crash("x-premature-end");
        options.setup.participants = 2;
        options.likely_states_max = 10;
        const auto found = explored(options);
        QVERIFY(found.ok() && found->violations.size() == 1);
        QVERIFY(found->violations.front().shortest);
    }

    void without_a_limit_they_reach_every_state_and_report_no_false_violation() {
        ClusterSetup setup = three_and_a_crash("2pc-pa").setup;
        setup.participants = 1;
        ClusterModel model(setup);
        StateSet seen(model.words());
        const LikelyTrace found = search_likely_traces(model, {});
        QVERIFY(found.invariant.empty());
        QCOMPARE(found.states, search(model, {}, seen).states);
    }
};
INDOUBT_TEST(ExploreLikelyTest);
#include "explore_likely_test.moc"
