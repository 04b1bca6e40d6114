// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/course/comparison.h"

#include "lessons/course/sample_lessons.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;

class ComparisonTest : public QObject {
    Q_OBJECT

    static QString row_of(const lessons::Comparison& comparison, const char* name) {
        for (const auto& row : lessons::comparison_rows(comparison))
            if (row.name == name) return QString::fromStdString(row.first.english() + " | " + row.second.english());
        return "no such row";
    }
    static base::Result<lessons::Comparison> compared(const std::string& text, std::size_t page, const char* protocol) {
        auto player = player_of(text);
        player.go_to(page);
        return lessons::compare_with_protocol(player, protocol);
    }

  private slots:
    // With N participants, presumed abort takes 4N messages and 2N+1 forced writes, and presumed commit 3N and N+2.
    void a_run_without_failures_has_the_published_costs() {
        const auto comparison = required(compared(lesson_head() + R"(pages { id: "a" until: "kind:vote" })", 0, "2pc-pc"));
        QCOMPARE(row_of(comparison, "Messages"), "8 | 6");
        QCOMPARE(row_of(comparison, "Forced writes"), "5 | 4");
        QCOMPARE(row_of(comparison, "Time in doubt"), "7 ms | 5 ms");  // Each move takes a millisecond.
        QCOMPARE(row_of(comparison, "Balance of shop at B"), "120.00 EUR | 120.00 EUR");
    }

    void a_crash_that_blocks_two_phase_commit_does_not_block_the_others() {
        for (const char* protocol : {"3pc", "paxos-commit", "raft-2pc"}) {
            const auto comparison = required(compared(crash_lesson(), 1, protocol));
            QCOMPARE(row_of(comparison, "Outcome at A"), "prepared, blocked | committed");
            QCOMPARE(row_of(comparison, "Balance of mara at A"), "200.00 EUR, 120.00 EUR on hold | 80.00 EUR");
            QVERIFY(row_of(comparison, "Time in doubt").startsWith("until the failure is repaired | "));
            QCOMPARE(row_of(comparison, "Time in doubt").count("until"), 1);
        }
    }

    void the_cost_of_a_raft_failover_includes_the_election() {
        const auto comparison = required(compared(crash_lesson(), 1, "raft-2pc"));
        std::uint32_t sent = 0, election = 0;
        bool submitted = false;
        for (const events::Event& event : comparison.second.trace()) {
            submitted = submitted || event.kind == events::EventKind::submit;
            if (!submitted || event.kind != events::EventKind::send || event.peer == event.node) continue;
            ++sent;
            if (event.message()->kind == events::MessageKind::raft_request_vote) ++election;
        }
        QVERIFY(election > 0);
        QCOMPARE(comparison.second.situation().cost.messages, sent);
    }

    void the_acceptor_that_took_over_is_shown_below_the_crashed_coordinator() {
        const auto comparison = required(
            compared(lesson_head() + R"(pages { id: "a" until: "node:B kind:send" } pages { id: "b" moves { crash { node: "T" } } })", 1,
                     "paxos-commit"));
        QCOMPARE(row_of(comparison, "Outcome at T"), "down | down");
        QCOMPARE(comparison.second_title.english(), "Paxos Commit");
        const auto row = lessons::comparison_rows(comparison).at(1);
        QCOMPARE(row.name.english(), "Acceptors or replicas");
        QCOMPARE(row.first.english(), "–");
        const QString at_a = row_of(comparison, "Outcome at A").section(" | ", 1), decided = QString::fromStdString(row.second.english());
        QVERIFY2(decided.startsWith("T2") && decided.endsWith(at_a), qPrintable(decided));
    }

    void a_restart_is_carried_over_once_its_page_is_shown() {
        QVERIFY(!required(compared(crash_lesson(), 2, "3pc")).second.situation().nodes.front().up);
        const auto comparison = required(compared(crash_lesson(), 3, "3pc"));
        QVERIFY(comparison.second.situation().nodes.front().up);
        QCOMPARE(row_of(comparison, "Outcome at B"), "committed | committed");
        QVERIFY(!row_of(comparison, "Time in doubt").contains("until"));
    }

    void a_crash_by_hand_comes_after_the_same_messages() {
        const auto comparison = required(compared(
            lesson_head() + R"(pages { id: "a" until: "node:T kind:durable" moves { deliver { message: "PREPARE" from: "T" to: "B" } } }
            pages { id: "commit" moves { deliver { message: "COMMIT" from: "T" to: "A" } } }
            pages { id: "b" moves { drop { message: "COMMIT" from: "T" to: "B" } } moves { crash { node: "T" } } })",
            2, "3pc"));
        QCOMPARE(row_of(comparison, "Outcome at A"), "committed | committed");
        QCOMPARE(row_of(comparison, "Outcome at B"), "prepared, blocked | committed");
    }

    void a_timeout_across_a_partition_becomes_a_false_failure_report() {
        auto player = required(lessons::Player::start(required(lessons::open_lesson("quorum-3pc"))));
        player.go_to(player.lesson().pages.size() - 1);
        const auto comparison = required(lessons::compare_with_protocol(player, "3pc"));
        QCOMPARE(row_of(comparison, "Outcome at A"), "aborted | committed");
        QCOMPARE(row_of(comparison, "Outcome at B"), "aborted | aborted");
        QCOMPARE(row_of(comparison, "Total of all accounts"), "200.00 EUR | 80.00 EUR (was 200.00 EUR)");
    }

    void the_suggested_comparison_shows_what_the_lesson_claims_data() {
        QTest::addColumn<QString>("name");
        for (const lessons::Lesson& lesson : lessons::course())
            if (!lesson.compare_with.empty()) QTest::newRow(lesson.name.c_str()) << QString::fromStdString(lesson.name);
    }
    void the_suggested_comparison_shows_what_the_lesson_claims() {
        struct Claim {
            QString lesson;
            std::size_t first_page, last_page;
            const char *row, *pattern;
        };
        const char *total = "Total of all accounts", *doubt = "Time in doubt";
        const std::vector<Claim> claims{{"coordinator-crash", 1, 4, doubt, R"(until the failure is repaired \| \d+ ms)"},
                                        {"coordinator-crash", 1, 4, "Outcome at A", R"(prepared, blocked \| committed)"},
                                        {"coordinator-crash", 5, 6, doubt, R"(\d{3,} ms \| \d{1,2} ms)"},
                                        {"coordinator-crash", 5, 6, "Outcome at A", R"(committed \| committed)"},
                                        // The caption's 9 and 12 messages, plus an inquiry and its answer, or a retry, for the lost one.
                                        {"presumed-abort-and-commit", 1, 6, "Messages", R"(11 \| 1[34])"},
                                        {"presumed-abort-and-commit", 1, 6, "Forced writes", R"(5 \| 7)"},
                                        {"3pc-survives", 1, 5, "Outcome at B", R"((committed|aborted) \| prepared, blocked)"},
                                        {"3pc-splits", 3, 7, total, R"(80.00 EUR \(was 200.00 EUR\) \| 200.00 EUR)"},
                                        {"3pc-splits", 3, 6, "Outcome at A", R"(committed \| pre-committed, blocked)"},
                                        {"3pc-splits", 3, 7, "Outcome at B", R"(aborted \| aborted)"},
                                        {"quorum-3pc", 2, 6, total, R"(200.00 EUR \| 80.00 EUR \(was 200.00 EUR\))"},
                                        {"quorum-3pc", 2, 5, "Outcome at A", R"(pre-committed, blocked \| committed)"},
                                        {"paxos-commit", 1, 7, "Outcome at A", R"(committed \| prepared, blocked)"},
                                        {"raft-failover", 1, 6, "Outcome at A", R"(committed \| committed)"},
                                        {"raft-failover", 1, 6, doubt, R"(\d{3,4} ms \| \d{3,4} ms)"},
                                        {"majority-voting", 1, 4, total, R"(.* \(was .*\) \| [^(]*)"}};
        QFETCH(QString, name);
        QVERIFY2(std::ranges::count(claims, name, &Claim::lesson) > 0, "state what the lesson claims about its comparison");
        auto player = required(lessons::Player::start(required(lessons::open_lesson(name.toStdString()))));
        for (const Claim& claim : claims)
            for (std::size_t page = claim.first_page; page <= claim.last_page && claim.lesson == name; ++page) {
                player.go_to(page - 1);
                const QString shown = row_of(required(lessons::compare_with_protocol(player, player.lesson().compare_with)), claim.row);
                QVERIFY2(QRegularExpression(QRegularExpression::anchoredPattern(claim.pattern)).match(shown).hasMatch(),
                         qPrintable(QString("page %1, %2: %3").arg(page).arg(claim.row, shown)));
            }
    }

    void a_majority_that_can_still_decide_is_blocked_under_neither_raft_nor_paxos() {
        for (const char* protocol : {"raft-2pc", "paxos-commit"}) {
            auto run = required(compared(crash_lesson(), 1, protocol)).second;
            const auto blocked = [](const simulation::MoveRecord& record) { return record.nodes.back().payments.at(0).blocked; };
            QVERIFY2(std::ranges::none_of(run.history(), blocked), protocol);
            const auto crash = std::ranges::find_if(run.history(), [](const auto& record) { return !record.nodes.front().up; });
            run.rewind(static_cast<std::size_t>(crash - run.history().begin()) + 1);
            QVERIFY(run.apply(move_at(simulation::PlannedMove::Kind::crash, "T2")).ok());
            QVERIFY2(blocked(run.history().back()), protocol);
        }
    }

    void a_failure_without_a_counterpart_is_refused() {
        const QString rule = error_text(compared(
            lesson_head(R"(protocol: "3pc" steps { fault: "crash after force PRE-COMMITTED at T" })") + R"(pages { id: "a" until: "end" })",
            0, "2pc"));
        QVERIFY2(rule.endsWith("the fault \"crash after force PRE-COMMITTED at T\" never fires under 2pc"), qPrintable(rule));
        QVERIFY(error_text(compared(crash_lesson(), 0, "9pc")).startsWith("unknown protocol"));

        auto player = player_of(lesson_head() + R"(pages { id: "a" say: "s" })");
        for (bool dropped = false; !dropped;) {
            QVERIFY(player.step());
            for (const auto& offer : player.stepper().offered())
                if (!dropped && offer.move.kind == simulation::PlannedMove::Kind::drop && offer.move.message == events::MessageKind::ack)
                    dropped = player.apply(offer.move).ok();
        }
        QVERIFY(error_text(lessons::compare_with_protocol(player, "2pc-pc")).contains("has no counterpart under 2pc-pc"));
    }

    void the_run_before_an_undo_stands_beside_the_new_one() {
        auto player = player_of(lesson_head() + R"(pages { id: "a" until: "end" })");
        QCOMPARE(error_text(lessons::compare_with_undone(player)), "no move has been undone");
        while (player.undo()) {
        }
        QVERIFY(player.apply(move_at(simulation::PlannedMove::Kind::crash, "B")).ok());
        const auto comparison = required(lessons::compare_with_undone(player));
        QCOMPARE(row_of(comparison, "Balance of shop at B"), "120.00 EUR | 0.00 EUR");
        QCOMPARE(row_of(comparison, "Outcome at B"), "committed | down");
        QCOMPARE(row_of(comparison, "Outcome at T"), "committed | aborted");  // the new run has played on to its timeout
    }
};

INDOUBT_TEST(ComparisonTest);
#include <QRegularExpression>
#include "comparison_test.moc"
