// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=simulation timeout=600
// A search on two threads equals one on a single thread: the same states, state numbers and statistics.
#include <algorithm>
#include <latch>

#include "support/test_main.h"
#include "verify/simulation/explore/helper_thread.h"
#include "verify/simulation/explore/reduced_model.h"

using namespace indoubt::simulation::explore;

class ExploreTwoCoresTest : public QObject {
    Q_OBJECT

    // A textbook breadth-first search, up to the first violation. Returns the number of states generated.
    static std::uint64_t search_plainly(Model& model, StateSet& seen) {
        Successors next(model.words());
        model.initial(next);
        seen.insert(next.state(0), StateSet::none, next.action(0));
        std::uint64_t generated = 1;
        for (std::uint32_t id = 0; id < seen.size(); ++id) {
            next.clear();
            model.successors(seen.state(id), next);
            for (std::size_t i = 0; i < next.size(); ++i) {
                ++generated;
                if (seen.insert(next.state(i), id, next.action(i)).fresh && !model.violated(next.state(i)).empty()) return generated;
            }
        }
        return generated;
    }

    static void compare_searches(Model& model) {
        StateSet shared(model.words()), plain(model.words());
        const Report report = search(model, {}, shared);
        QCOMPARE(report.generated, search_plainly(model, plain));
        QCOMPARE(report.states, std::uint64_t{plain.size()});
        QVERIFY(plain.size() > 2048);  // several batches
        for (std::uint32_t id = 0; id < plain.size(); ++id) {
            QVERIFY(std::equal(plain.state(id), plain.state(id) + model.words(), shared.state(id)));
            QVERIFY(plain.parent(id) == shared.parent(id) && plain.action(id) == shared.action(id));
        }
        QCOMPARE(std::size_t{report.depth} + report.violations.size(), plain.path(plain.size() - 1).size());
    }

  private slots:
    void states_are_numbered_as_by_one_thread() {
        ClusterSetup setup;
        setup.protocol.name = "x-premature-end";
        setup.participants = 2;
        setup.crashes = setup.restarts = 1;
        ClusterModel broken(setup);
        compare_searches(broken);

        setup.protocol.name = "2pc-pa";
        ClusterModel cores(setup);
        ReducedModel reduced(cores, close(cores, 10'000'000), {.symmetry = false});
        QVERIFY(reduced.concurrent());
        compare_searches(reduced);
    }

    // Each piece waits for the other, so one thread alone would never finish.
    void two_pieces_run_concurrently_and_the_first_on_the_calling_thread() {
        SecondCore second;
        std::latch both(2);
        std::thread::id by[2];
        second.share(2, [&](std::size_t piece) {
            both.arrive_and_wait();
            by[piece] = std::this_thread::get_id();
        });
        QVERIFY(by[0] == std::this_thread::get_id());
        QVERIFY(by[1] != by[0] && by[1] != std::thread::id());
    }
};
INDOUBT_TEST(ExploreTwoCoresTest);
#include "explore_two_cores_test.moc"
