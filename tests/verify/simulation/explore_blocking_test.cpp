// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=simulation timeout=600
// Who is blocked after which crashes, in every reachable state: what each protocol is chosen for.
#include "base/check.h"
#include "verify/simulation/explore/blocking.h"
#include "verify/simulation/explore/reduced_model.h"
#include "verify/simulation/explore/run.h"
#include "support/test_main.h"

using namespace indoubt::simulation::explore;

namespace {

// Every state that there is, with each node by its own name.
struct Searched {
    explicit Searched(ClusterSetup setup) : model((setup.patient = true, setup)), reduced(model, close(model, 10'000'000), {.symmetry = false}), seen(reduced.words()) {
        INDOUBT_CHECK(search(reduced, {}, seen).complete, "a small budget");
    }
    ClusterModel model;
    ReducedModel reduced;
    StateSet seen;
};

}  // namespace

class ExploreBlockingTest : public QObject {
    Q_OBJECT

    static ExploreOptions options_for(const char* protocol, int faults, int crashes, int restarts) {
        ExploreOptions options;
        options.setup.protocol.name = protocol;
        options.setup.participants = 2;
        options.setup.faults = static_cast<std::uint32_t>(faults);
        options.setup.crashes = static_cast<std::uint32_t>(crashes);
        options.setup.restarts = static_cast<std::uint32_t>(restarts);
        options.setup.max_ballot = faults > 0 ? 1 : 3;
        options.classify = true;
        options.advisor_states_max = 0;
        return options;
    }
    static Exploration explored(const ExploreOptions& options) {
        const auto found = indoubt::simulation::explore::explore(options);
        INDOUBT_CHECK(found.ok() && found->report.complete && found->classified && found->violations.empty(), "a complete search of a sound protocol");
        qInfo("%s: %llu states; somebody blocked in %llu, undecided within the ballots in %llu; %.1f s", options.setup.protocol.name.c_str(), static_cast<unsigned long long>(found->report.states),
              static_cast<unsigned long long>(found->blocked_states), static_cast<unsigned long long>(found->beyond_states), found->seconds);
        return *found;
    }

  private slots:
    void crashes_that_block_and_crashes_that_do_not_data() {
        QTest::addColumn<QByteArray>("protocol");
        QTest::addColumn<int>("faults");
        QTest::addColumn<int>("crashes");
        QTest::addColumn<bool>("blocks");
        QTest::newRow("two-phase commit, one") << QByteArray("2pc-pa") << 0 << 1 << true;
        for (const char* protocol : {"paxos-commit", "paxos-commit-fast"}) {
            QTest::addRow("%s with one acceptor, one", protocol) << QByteArray(protocol) << 0 << 1 << true;
            QTest::addRow("%s with three, one", protocol) << QByteArray(protocol) << 1 << 1 << false;
            QTest::addRow("%s with three, two", protocol) << QByteArray(protocol) << 1 << 2 << true;
        }
        QTest::newRow("two-phase commit over three replicas, one") << QByteArray("raft-2pc") << 1 << 1 << false;
        // Two branches: once one is down, the other is no majority.
        QTest::newRow("quorum three-phase commit, one") << QByteArray("3pc-quorum") << 0 << 1 << true;
        QTest::newRow("E3PC, one") << QByteArray("3pc-e3pc") << 0 << 1 << true;
    }
    void crashes_that_block_and_crashes_that_do_not() {
        QFETCH(QByteArray, protocol);
        QFETCH(int, faults);
        QFETCH(int, crashes);
        QFETCH(bool, blocks);
        const Exploration found = explored(options_for(protocol.constData(), faults, crashes, 0));
        QCOMPARE(found.blocked_states > 0, blocks);
        for (const Blocking& one : found.blocking) QCOMPARE(one.freed_by, std::string("nothing within this budget (no restarts left)"));
    }
    void one_restart_frees_and_it_is_said_whose() {
        const Exploration found = explored(options_for("2pc-pa", 0, 1, 1));
        QVERIFY(!found.blocking.empty());
        for (const Blocking& one : found.blocking) QCOMPARE(one.freed_by, std::string("restart of T"));
    }
    // A branch that only read has forgotten the payment: it helps nobody to a quorum, however long it is up.
    void who_only_read_is_no_part_of_a_quorum() {
        ClusterSetup setup = options_for("3pc-e3pc", 0, 1, 0).setup;
        setup.read_only_votes = true;
        setup.max_ballot = 1;
        Searched all(setup);
        std::uint32_t alone = 0;
        for (std::uint32_t id = 0; id < all.seen.size(); ++id) {
            const std::uint32_t* state = all.seen.state(id);
            const auto is = [&](std::uint32_t node, std::uint32_t deed) { return all.reduced.up(state, node) && (all.reduced.deeds(state, node) & deed) != 0; };
            if (all.reduced.up(state, 0) || !(is(1, said_yes) && is(2, said_read_only))) continue;
            ++alone;
            QVERIFY(!all.reduced.elects(state));
        }
        QVERIFY(alone > 0);
    }
    // "Not blocked" could be no more than "somebody would try once more". With three acceptors and the leader down it is not: the two others
    // end the payment with the one ballot that is searched. Without time-outs and failure reports nobody takes over, and this must show.
    void two_of_three_acceptors_end_what_the_third_began() {
        for (const bool take_over : {true, false}) {
            ClusterSetup setup = options_for("paxos-commit", 1, 1, 0).setup;
            setup.timeouts = take_over;
            Searched all(setup);
            std::vector<std::string> names;
            for (std::uint32_t node = 0; node < all.model.nodes(); ++node) names.push_back(all.model.node(node).name());
            const Blocked left = classify_blocking(all.reduced, all.seen, names, [&](const std::uint32_t* state, std::uint32_t node) {
                return !all.reduced.up(state, 0) && all.reduced.up(state, node) && in_doubt(all.reduced.deeds(state, node)) ? Stand::waits : Stand::settled;
            });
            QVERIFY(left.finished);
            QCOMPARE(left.states > 0, !take_over);
        }
    }
};
INDOUBT_TEST(ExploreBlockingTest);
#include "explore_blocking_test.moc"
