// SPDX-License-Identifier: GPL-3.0-or-later
#include <QDir>
#include <ranges>

#include "lessons/course/lesson_check.h"
#include "lessons/course/playback.h"
#include "lessons/course/sample_lessons.h"
#include "support/paths.h"
#include "support/test_main.h"
#include "verify/simulation/seed.h"

using namespace indoubt;
using namespace indoubt::tests;
using MoveKind = simulation::PlannedMove::Kind;

class PlayerTest : public QObject {
    Q_OBJECT

    static std::uint64_t hash_of(const lessons::Player& player) { return simulation::trace_hash(player.stepper().trace()); }
    static std::uint64_t hash_when_reopened(const lessons::Player& player) {
        return required(lessons::check_lesson(lesson_of(player.lesson_text()))).trace_hash;
    }
    static std::string failures_when_reopened(const lessons::Player& player) {
        return base::join(required(lessons::check_lesson(lesson_of(player.lesson_text()))).failures).english();
    }

  private slots:
    void one_key_runs_the_lesson_and_reveals_the_answer_first() {
        auto player = player_of(crash_lesson());
        QStringList shown;
        do shown << QString::fromStdString(player.caption().english()) + (player.question_open() ? "?" : "");
        while (player.next());
        QCOMPARE(shown, QStringList({"Mara pays.", "T crashed.?", "T crashed.", "Nothing moves.", "Both commit."}));
        QCOMPARE(player.stepper().situation().nodes.at(2).accounts.at(0).balance.minor, 12000);
        for (const std::size_t page : {2U, 1U, 0U}) {
            QVERIFY(player.back());
            QCOMPARE(player.page(), page);
            QVERIFY(player.at_page());
        }
        QVERIFY(!player.back());
        QVERIFY(player.stepper().history().empty());
    }

    void a_question_is_asked_again_after_going_back_before_it() {
        auto player = player_of(crash_lesson());
        player.next();
        player.answer(2);
        QVERIFY(player.question_open());
        player.answer(0);
        QVERIFY(!player.question_open());
        player.next();
        QVERIFY(!player.chosen_answer());
        player.back();
        QCOMPARE(player.chosen_answer(), std::optional<std::size_t>(0));
        player.back();
        player.next();
        QVERIFY(player.question_open() && !player.chosen_answer());
    }

    void single_steps_follow_the_lesson_through_its_pages() {
        auto paged = player_of(crash_lesson()), player = player_of(crash_lesson());
        QVERIFY(player.step());
        QVERIFY(player.follows_lesson() && !player.at_page());
        QCOMPARE(player.caption(), player.stepper().history().back().offered.description);
        while (!player.at_page()) QVERIFY(player.step());
        QCOMPARE(player.page(), 1U);
        QVERIFY(player.question_open());
        QVERIFY(player.step());
        QCOMPARE(player.stepper().history().back().offered.move.kind, MoveKind::restart);
        QCOMPARE(player.page(), 2U);
        while (!player.at_page()) QVERIFY(player.step());
        paged.go_to(3);
        QCOMPARE(hash_of(player), hash_of(paged));
    }

    void the_class_can_leave_the_lesson_and_return() {
        auto player = player_of(crash_lesson());
        player.go_to(1);
        const std::uint64_t at_crash = hash_of(player);
        QVERIFY(!player.apply(move_at(MoveKind::restart, "A")));
        QVERIFY(player.at_page());
        QVERIFY(player.apply(move_at(MoveKind::crash, "A")).ok());
        QVERIFY(!player.follows_lesson() && !player.at_page() && !player.question_open());
        QCOMPARE(player.page(), 1U);
        player.go_to(player.page());
        QCOMPARE(hash_of(player), at_crash);
        QVERIFY(player.question_open() && !player.has_own_moves());
    }

    void a_remote_continues_the_trainers_run_and_loses_none_of_it() {
        auto player = player_of(crash_lesson());
        QVERIFY(player.step() && player.apply(move_at(MoveKind::crash, "B")).ok());
        const auto own = lessons::moves_of(player.stepper());
        while (player.next()) QVERIFY(std::ranges::equal(own, lessons::moves_of(player.stepper()) | std::views::take(own.size())));
        QVERIFY(player.stepper().situation().nodes.at(1).payments.at(0).progress == simulation::Progress::aborted);
        const std::uint64_t at_end = hash_of(player);
        while (player.back()) {
        }
        QVERIFY(player.stepper().history().empty() && player.at_page());
        while (player.next()) {
        }
        QCOMPARE(hash_of(player), at_end);
        player.seek(1);
        player.seek(player.run().size());
        QCOMPARE(hash_of(player), at_end);
    }

    void timeouts_across_a_partition_lead_to_suspicion_unless_a_lesson_does_not_ask_for_it() {
        const std::string text = lesson_head("protocol: '3pc'") + R"(pages { id: "a" until: "node:A kind:durable record:PRE-COMMITTED" }
            pages { id: "b" moves { partition { side: "A" } } until: "end" })";
        const auto at_a = [](const lessons::Player& player) { return player.stepper().situation().nodes.at(1).payments.at(0).progress; };
        auto released = player_of(text), asking = player_of(text + "suspicion: true");
        for (lessons::Player* player : {&released, &asking}) player->go_to(1);
        QVERIFY(at_a(released) == simulation::Progress::pre_committed && at_a(asking) == simulation::Progress::committed);
        QCOMPARE(hash_when_reopened(asking), hash_of(asking));
        while (released.step()) {
        }
        QVERIFY(at_a(released) == simulation::Progress::committed);
        QCOMPARE(hash_when_reopened(released), hash_of(released));
    }

    void a_series_of_undos_keeps_the_moves_before_it() {
        auto player = player_of(crash_lesson());
        QVERIFY(!player.undo());
        player.go_to(1);
        const auto moves = lessons::moves_of(player.stepper());
        QVERIFY(player.undo() && player.undo());
        QCOMPARE(player.page(), 0U);
        QVERIFY(player.moves_before_undo() == moves);
        QVERIFY(player.step() && player.undo());
        QCOMPARE(player.moves_before_undo().size(), moves.size() - 1);
    }

    void a_saved_run_opens_as_the_same_run() {
        auto player = player_of(crash_lesson());
        player.go_to(2);
        QVERIFY(player.apply(move_at(MoveKind::crash, "A")).ok() && player.apply(move_at(MoveKind::restart, "T")).ok() && player.step());
        QCOMPARE(hash_when_reopened(player), hash_of(player));

        auto again = player_of(player.lesson_text());
        QCOMPARE(again.lesson().pages.size(), 6U);
        QCOMPARE(again.lesson().pages[1].question->answers[0].why, "T may have committed.");
        QCOMPARE(again.lesson().pages[1].expectations.size(), 1U);
        again.go_to(5);
        QCOMPARE(again.lesson_text(), player.lesson_text());
        QVERIFY(again.step());
        QCOMPARE(hash_when_reopened(again), hash_of(again));
    }

    void a_saved_run_leaves_out_the_faults_that_never_fired() {
        auto player = player_of(crash_lesson());
        QVERIFY(player.apply(move_at(MoveKind::crash, "T")).ok() && player.apply(move_at(MoveKind::restart, "T")).ok());
        QCOMPARE(failures_when_reopened(player), "");
        auto again = player_of(player.lesson_text());
        again.go_to(2);
        QVERIFY(lessons::moves_of(again.stepper()) == lessons::moves_of(player.stepper()));

        auto later = player_of(lesson_head("steps { at_ms: 50 fault: 'drop ABORT' } steps { at_ms: 60 crash: 'B' }") +
                               "pages { id: 'a' until: 'end' } pages { id: 'b' moves { heal: true } }");
        later.go_to(1);
        QCOMPARE(failures_when_reopened(later), "");
        auto reopened = player_of(later.lesson_text());
        reopened.go_to(1);
        QVERIFY(!reopened.stepper().situation().nodes.back().up);
    }

    void a_page_emphasises_its_own_moves_from_either_direction() {
        auto player = player_of(crash_lesson());
        player.go_to(2);
        const std::size_t at_crash = player.stepper().history().size();
        player.go_to(3);
        QCOMPARE(player.first_move_of_page(), at_crash);
        QVERIFY(player.back());
        QCOMPARE(player.first_move_of_page(), 0U);  // a remark on the page before
    }

    void a_yes_is_sent_only_when_prepared_is_on_disk() {
        std::vector<std::string> of_a;
        const auto check = required(lessons::check_lesson(lesson_of(crash_lesson())));
        for (const Text& move : check.pages.at(1).moves)
            if (move.english().starts_with("Participant A")) of_a.emplace_back(move.english());
        QCOMPARE(of_a.at(1), "Participant A can post its part and starts to log PREPARED.");
        QCOMPARE(of_a.at(2), "Participant A writes PREPARED to disk and sends YES.");
    }

    void an_abort_after_false_failure_reports_does_not_violate_non_triviality() {
        auto player = player_of(lesson_head("protocol: '3pc'") + R"(pages { id: "a" until: "node:A kind:send" }
            pages { id: "b" moves { report { node: "A" down: "T" } } moves { report { node: "A" down: "B" } } until: "quiet" })");
        player.go_to(1);
        QVERIFY(player.stepper().situation().nodes.at(1).payments.at(0).progress == simulation::Progress::aborted);
        for (const auto& invariant : player.stepper().invariants()) QVERIFY(invariant.holds || invariant.name != "Non-triviality");
    }

    void a_run_that_leaves_the_first_page_can_be_saved() {
        auto player = player_of(lesson_head() + R"(pages { id: "all" until: "end" say: "Done." })");
        while (player.stepper().history().size() > 2) player.undo();
        QVERIFY(player.apply(move_at(MoveKind::crash, "T")).ok());
        QCOMPARE(hash_when_reopened(player), hash_of(player));
    }

    void every_scenario_plays_to_the_outcomes_of_its_timed_run_data() {
        QTest::addColumn<QString>("path");
        const QDir folder(in_source("resources/scenarios"));
        for (const QString& name : folder.entryList({"*.scenario.textproto"})) QTest::newRow(qPrintable(name)) << folder.filePath(name);
    }
    void every_scenario_plays_to_the_outcomes_of_its_timed_run() {
        QFETCH(QString, path);
        const auto lesson = required(lessons::open_lesson(path.toStdString()));
        const auto check = required(lessons::check_lesson(lesson));
        QVERIFY2(check.failures.empty(), check.failures.empty() ? "" : check.failures.front().c_str());
        auto player = required(lessons::Player::start(lesson));
        player.go_to(lesson.pages.size() - 1);
        QCOMPARE(hash_when_reopened(player), hash_of(player));
        if (path.contains("one_debit_at_a_time")) return;  // it stops its clock before the lock timeout, and a lesson plays on
        auto expectations = lesson.scenario.expectations;
        for (auto& expectation : expectations) expectation.cost.reset();  // repeated messages depend on time
        for (const auto& result : player.stepper().judge(expectations)) QVERIFY2(result.holds, (result.text + ": " + result.found).c_str());
    }

    void a_counterexample_plays_on_to_the_wrong_balance_and_can_be_saved() {
        const auto lesson = lesson_of(R"(protocol: "x-majority-2pc"
            participants { node: "A" accounts { account: "a" currency: "EUR" balance: "10.00" } }
            participants { node: "B" accounts { account: "b" currency: "EUR" } }
            participants { node: "C" accounts { account: "c" currency: "EUR" } }
            steps { pay { reference: "P" currency: "EUR" legs { kind: "debit" node: "A" account: "a" amount: "2.00" }
              legs { kind: "credit" node: "B" account: "b" amount: "1.00" } legs { kind: "fee" node: "C" account: "c" amount: "1.00" } } }
            moves { deliver { message: "PREPARE" from: "T" to: "A" } }
            moves { vote { node: "A" vote: "NO" } }
            expect { node: "B" account: "b" balance: "0.00" })");
        auto player = required(lessons::Player::start(lesson));
        QCOMPARE(lesson.pages.at(2).expectations.size(), 1U);
        while (player.next()) QVERIFY(!player.caption().empty());
        QCOMPARE(player.stepper().situation().totals.at(0).balance.minor, 1200);
        const auto check = required(lessons::check_lesson(lesson));
        QVERIFY2(check.failures.at(0).english().starts_with("x.lesson.textproto: unexpected violation"), check.failures.at(0).c_str());
        QCOMPARE(failures_when_reopened(player), "");
        QCOMPARE(hash_when_reopened(player), hash_of(player));
    }
};

INDOUBT_TEST(PlayerTest);
#include "player_test.moc"
