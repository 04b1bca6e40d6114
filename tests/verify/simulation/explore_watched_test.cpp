// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=simulation timeout=600
// The reductions in the advisor's proof do not affect its result. The proof is compared with the exact search.
#include <algorithm>

#include "verify/simulation/explore/run.h"
#include "verify/simulation/explore/watched_cluster.h"
#include "verify/simulation/explore_advisor_runs.h"

using namespace indoubt::simulation::explore;
using indoubt::tests::compare_proofs;
using indoubt::tests::watched_setup;

class ExploreWatchedTest : public QObject {
    Q_OBJECT

  private slots:
    // Larger ones: explore_nightly_test.cpp.
    void the_reduced_proof_sees_what_the_exact_one_sees_data() {
        QTest::addColumn<QByteArray>("protocol");
        QTest::addColumn<int>("participants");
        QTest::addColumn<int>("crashes");
        QTest::addColumn<int>("ballots");
        for (const char* protocol : {"2pc-pa", "2pc-pc", "paxos-commit", "raft-2pc", "3pc-quorum", "3pc-e3pc"})
            QTest::addRow("%s, one participant, a crash", protocol) << QByteArray(protocol) << 1 << 1 << 3;
        QTest::addRow("2pc-pa, two participants") << QByteArray("2pc-pa") << 2 << 0 << 3;
        QTest::addRow("3pc-e3pc, two participants, no election") << QByteArray("3pc-e3pc") << 2 << 0 << 1;
    }
    void the_reduced_proof_sees_what_the_exact_one_sees() {
        QFETCH(QByteArray, protocol);
        QFETCH(int, participants);
        QFETCH(int, crashes);
        QFETCH(int, ballots);
        compare_proofs(watched_setup(protocol, static_cast<std::uint32_t>(participants), static_cast<std::uint32_t>(crashes),
                                     static_cast<std::uint64_t>(ballots)));
    }

    void a_state_of_the_reduced_search_is_reached_by_steps_of_the_cluster() {
        WatchedCluster watched(watched_setup("3pc-quorum", 1, 1, 3), true);
        QVERIFY(watched.reduce(1'000'000, 0, 1u << 30, {}) && watched.reduced());
        StateSet seen(watched.model().words());
        QVERIFY(search(watched.model(), {}, seen).complete);
        std::size_t longer = 0;
        for (std::uint32_t id = 0; id < seen.size(); ++id) {
            const std::vector<std::uint32_t> trace_steps = watched.trace_to(seen, id);
            longer += trace_steps.size() > seen.path(id).size();
            std::vector<std::uint32_t> state = end_of(watched.cluster(), trace_steps);
            QVERIFY(!state.empty());
            for (std::uint32_t node = 0; node < watched.cluster().nodes(); ++node)
                QCOMPARE(watched.cluster().local(state.data(), node).deeds, watched.deeds(seen.state(id), node));
        }
        QVERIFY(longer > 0);  // some traces needed steps that the reduction had left implicit
    }

    void a_search_reports_when_it_assumes_no_overtaking() {
        const auto assumes = [](const char* protocol, bool exact) {
            ExploreOptions options;
            options.setup = watched_setup(protocol, 1, 0, 3);
            options.exact = exact;
            const auto found = indoubt::simulation::explore::explore(options);
            return std::any_of(found->assumptions.begin(), found->assumptions.end(),
                               [](const std::string& line) { return line.find("overtakes") != std::string::npos; });
        };
        QVERIFY(assumes("3pc-e3pc", false));
        QVERIFY(!assumes("3pc-e3pc", true));
        for (const char* protocol : {"2pc", "2pc-pa", "2pc-pc"}) QVERIFY2(!assumes(protocol, false), protocol);
    }

    void a_model_too_large_to_reduce_is_searched_unreduced() {
        const ClusterSetup setup = watched_setup("2pc-pa", 1, 1, 3);
        const AdvisorReport short_of_steps = check_advisor(setup, {}, {.steps_max = 20, .patient_steps_max = 20});
        QVERIFY(short_of_steps.computed && !short_of_steps.reduced);
        QVERIFY(short_of_steps.outcomes == check_advisor(setup, {}).outcomes);
    }

  private:
    // Empty if a step is not enabled.
    static std::vector<std::uint32_t> end_of(ClusterModel& model, const std::vector<std::uint32_t>& trace_steps) {
        Successors next(model.words());
        model.initial(next);
        std::vector<std::uint32_t> state(next.state(0), next.state(0) + model.words());
        for (const std::uint32_t action : trace_steps) {
            next.clear();
            model.successors(state.data(), next);
            std::size_t i = 0;
            while (i < next.size() && next.action(i) != action) ++i;
            if (i == next.size()) return {};
            state.assign(next.state(i), next.state(i) + model.words());
        }
        return state;
    }
};
INDOUBT_TEST(ExploreWatchedTest);
#include "explore_watched_test.moc"
