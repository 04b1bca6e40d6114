// SPDX-License-Identifier: GPL-3.0-or-later
// What the inspector says about a node, checked against what a crash really leaves.
#include "lessons/course/playback.h"
#include "lessons/course/sample_lessons.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;

class InspectionTest : public QObject {
    Q_OBJECT

    static lessons::Player at_page(const char* lesson, const char* id) {
        auto player = required(lessons::Player::start(required(lessons::open_lesson(lesson))));
        const auto& pages = player.lesson().pages;
        player.go_to(static_cast<std::size_t>(std::ranges::find(pages, id, &lessons::Page::id) - pages.begin()));
        return player;
    }
    static simulation::NodeDetails details(const lessons::Player& player, const char* node) {
        return player.stepper().inspect(base::NodeId::of(node));
    }
    static QString joined(const std::vector<Text>& texts) { return QString::fromStdString(base::join(texts).english()); }
    static QString replicated(const lessons::Player& player, const char* node) {
        std::vector<Text> values;
        for (const auto& [slot, value] : details(player, node).replicated)
            values.push_back(slot.instance + value.value + "@" + std::to_string(value.round));
        return joined(values);
    }
    static std::vector<Text> records(const simulation::NodeDetails& node, bool only_on_disk) {
        std::vector<Text> texts;
        for (const simulation::LogLine& line : node.log)
            if (line.on_disk || !only_on_disk) texts.push_back(line.text);
        return texts;
    }

  private slots:
    void a_crash_at_any_step_leaves_exactly_the_records_that_were_on_disk() {
        for (const char* lesson : {"commit", "3pc-splits", "paxos-commit", "raft-failover", "participant-crash"}) {
            const auto player = at_page(lesson, "");
            const auto& script = player.run();
            for (std::size_t moves = 0; moves <= script.size(); ++moves) {
                auto run = required(
                    lessons::replayed(player.stepper().plan(), {script.begin(), script.begin() + static_cast<std::ptrdiff_t>(moves)}));
                for (const simulation::NodeSituation& node : std::vector(run.situation().nodes)) {
                    const auto before = run.inspect(node.node);
                    if (!run.apply(move_at(simulation::PlannedMove::Kind::crash, node.node.name().c_str()))) continue;
                    QCOMPARE(joined(records(run.inspect(node.node), false)), joined(records(before, true)));
                    QVERIFY(before.erased_by_crash.size() >= before.log.size() - records(before, true).size());
                }
            }
        }
    }

    void a_coordinator_has_its_votes_and_an_unfinished_decision_only_in_memory() {
        const auto player = at_page("restart-without-record", "writing");
        QCOMPARE(joined(details(player, "T").erased_by_crash),
                 "The record BEGIN, The record COMMIT, The answers so far: YES from A, YES from B");
        QVERIFY(!details(player, "T").log.front().forced && details(player, "T").log.back().forced);
        QCOMPARE(joined(details(player, "A").locks), "mara: 120.00 EUR on hold");
        QCOMPARE(joined(details(player, "B").locks), "shop: 120.00 EUR to be credited");
        QVERIFY(details(player, "A").erased_by_crash.empty());
    }

    void a_deadlock_shows_who_waits() {
        auto player = at_page("deadlock", "");
        bool both_wait = false;
        for (std::size_t moves = 0; moves <= player.run().size(); ++moves) {
            player.seek(moves);
            const auto waits = [&](const char* node) { return joined(details(player, node).locks).contains("waiting for a lock"); };
            both_wait = both_wait || (waits("A") && waits("C"));
        }
        QVERIFY(both_wait && details(player, "A").locks.empty());
    }

    void a_new_raft_leader_overwrites_the_entry_of_a_minority() {
        const auto split = at_page("raft-minority", "abort"), healed = at_page("raft-minority", "heal");
        QCOMPARE(replicated(split, "T2"), "no-op@1, COMMIT@1");
        QCOMPARE(replicated(split, "T4"), "no-op@1, no-op@2");
        QCOMPARE(split.stepper().situation().nodes.at(1).term, 1U);
        for (const char* node : {"T", "T2", "T3", "T4", "T5"}) QCOMPARE(replicated(healed, node), "no-op@1, no-op@2");
        QCOMPARE(healed.stepper().situation().nodes.at(1).term, 2U);
    }

    void paxos_acceptors_show_their_votes_and_ballots() {
        const auto crashed = at_page("paxos-commit", "crash"), accepted = at_page("paxos-commit", "accept");
        QCOMPARE(replicated(crashed, "T2"), "AYES@0, BYES@0");
        QCOMPARE(replicated(crashed, "T3"), "");
        const std::uint64_t ballot = accepted.stepper().situation().nodes.at(2).ballot;
        QVERIFY(ballot > 0);
        QCOMPARE(replicated(accepted, "T3"), QString("AYES@%1, BYES@%1").arg(ballot));
        const auto& trace = accepted.stepper().trace();
        const auto last =
            std::find_if(trace.rbegin(), trace.rend(), [](const auto& event) { return event.kind == events::EventKind::send; });
        QCOMPARE(joined(simulation::message_details(*last)), QString("ballot %1, YES from A, YES from B").arg(ballot));
    }
};

INDOUBT_TEST(InspectionTest);
#include "inspection_test.moc"
