// SPDX-License-Identifier: GPL-3.0-or-later
// Raft in the stepper, compared with the paper.
#include "lessons/course/comparison.h"
#include "lessons/course/lesson_check.h"
#include "lessons/course/playback.h"
#include "lessons/course/sample_lessons.h"
#include "lessons/figure/diagram.h"
#include "lessons/figure/html_export.h"
#include "support/rotation.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;

class RaftTeachingTest : public QObject {
    Q_OBJECT
    using Kind = simulation::PlannedMove::Kind;

    static void finish(lessons::Player& player) {
        while (player.step()) {
        }
    }
    static lessons::Player idle_group(unsigned faults) {
        auto player = required(lessons::Player::start(required(lessons::blank_lesson({"raft-2pc", false}, 2, faults, "Raft"))));
        finish(player);
        return player;
    }
    static bool choose(lessons::Player& player, const char* label) {
        for (const auto& offered : player.stepper().offered())
            if (offered.label == label) return player.apply(offered.move).ok();
        return false;
    }
    static QStringList sent_by(const lessons::Player& player, const char* node) {
        const lessons::Diagram diagram = lessons::make_diagram(player.stepper(), {});
        QStringList labels;
        for (const auto& arrow : diagram.arrows)
            if (diagram.lanes[arrow.from].node.name() == node) labels << QString::fromStdString(arrow.label.english());
        return labels;
    }
    // What is drawn for each replica: the terms of its entries, and its commit index.
    static QString drawn_logs(const lessons::Player& player) {
        lessons::FigureOptions options;
        options.width = 1256;
        lessons::Figure figure = lessons::draw_figure(player.stepper(), options);
        std::ranges::stable_sort(figure.labels, {}, [](const auto& label) { return label.at.x; });
        QString text;
        for (const lessons::LaneBox& lane : figure.lanes)
            for (const lessons::Label& label : figure.labels) {
                if (label.at.x < figure.width - figure.logs_width || label.at.y < lane.top || label.at.y > lane.top + lane.height) continue;
                const QString words = QString::fromStdString(label.text);
                text += words.startsWith("term ") ? words.mid(5) : words.size() == 1 ? "/" + words + " " : "";
            }
        return text.trimmed();
    }

    static void make_random_move(simulation::Stepper& stepper, base::Prng& random) {
        auto offers = stepper.offered();
        std::erase_if(offers, [](const auto& one) { return one.move.kind == Kind::order; });
        auto move = random.chance(850) ? stepper.default_move() : std::nullopt;
        if (!move) move = offers[random.below(offers.size())].move;
        if (random.chance(40)) {
            move = move_at(Kind::partition, "");
            for (const auto& node : stepper.situation().nodes)
                if (random.chance(400)) move->side.push_back(node.node);
        }
        (void)stepper.apply(*move);  // A side may be empty.
    }
    static std::vector<base::NodeId> connected_majority(const simulation::Stepper& stepper) {
        auto replicas = stepper.situation().nodes;
        std::erase_if(replicas, [](const auto& node) { return node.role == simulation::NodeSituation::Role::participant; });
        for (const auto& one : replicas) {
            std::vector<base::NodeId> side;
            for (const auto& other : replicas)
                if (other.up && !std::ranges::contains(one.unreachable, other.node)) side.push_back(other.node);
            if (2 * side.size() > replicas.size()) return side;
        }
        return {};
    }
    // One of them leads, and all of them are in its term.
    static bool is_led(const simulation::Stepper& stepper, const std::vector<base::NodeId>& majority) {
        std::set<std::uint64_t> terms;
        bool has_leader = false;
        for (const auto& node : stepper.situation().nodes) {
            if (!std::ranges::contains(majority, node.node)) continue;
            terms.insert(node.term);
            has_leader = has_leader || node.raft_role == simulation::RaftRole::leader;
        }
        return has_leader && terms.size() == 1;
    }
    // It makes no failure and no wrong suspicion: pending work first, and otherwise any timeout of a replica.
    static bool advance_election(simulation::Stepper& stepper, const std::vector<base::NodeId>& majority, base::Prng& random) {
        std::vector<simulation::PlannedMove> timeouts;
        for (const auto& [move, label, description, sent, mistaken] : stepper.offered()) {
            if (!std::ranges::contains(majority, move.node) || mistaken) continue;
            if (move.kind == Kind::deliver || move.kind == Kind::sync) return stepper.apply(move).ok();
            if (move.kind == Kind::report || (move.kind == Kind::timer && move.group)) timeouts.push_back(move);
        }
        return !timeouts.empty() && stepper.apply(timeouts[random.below(timeouts.size())]).ok();
    }

  private slots:
    void the_leader_of_an_idle_group_is_replaced_and_takes_a_second_payment() {
        for (const unsigned faults : {1U, 2U}) {
            auto player = idle_group(faults);
            QVERIFY(player.apply(move_at(Kind::crash, "T")).ok());
            QVERIFY(!choose(player, "Submit payment X1"));
            QVERIFY(choose(player, "Time out: no heartbeat from T") && player.undo());
            finish(player);
            QCOMPARE(std::ranges::count_if(player.stepper().situation().nodes, &simulation::NodeSituation::leader), 1);
            QVERIFY(choose(player, "Submit payment X1"));
            finish(player);
            QCOMPARE(player.stepper().situation().nodes.back().accounts.at(0).balance.minor, 10100);
            QVERIFY(lessons::violations_to_show(player.stepper()).empty());
            QCOMPARE(required(lessons::check_lesson(lesson_of(player.lesson_text()))).trace_hash, player.stepper().result().trace_hash);
        }
    }

    void an_idle_leader_that_is_cut_off_with_one_follower_is_replaced() {
        auto player = idle_group(2);
        auto cut = move_at(Kind::partition, "");
        cut.side = {base::NodeId::of("T"), base::NodeId::of("T2")};
        QVERIFY(player.apply(cut).ok());
        QVERIFY(choose(player, "Time out: no heartbeat from T") && player.undo());
        QStringList titles;
        while (player.step())
            for (const lessons::Label& label : lessons::draw_figure(player.stepper(), {}).labels) titles << label.text.c_str();
        for (const char* role : {"Follower", "Pre-candidate", "Candidate", "Leader"}) QVERIFY2(titles.contains(role), role);
        QVERIFY(choose(player, "Submit payment X1"));
        finish(player);
        QCOMPARE(player.stepper().situation().nodes.back().accounts.at(0).balance.minor, 10100);
    }

    void a_connected_majority_can_always_elect_a_leader() {
        int majorities = 0;
        for (std::uint64_t run = 0; run < 60; ++run) {
            const std::uint64_t seed = run < 30 ? run : rotation() * 100 + run;
            base::Prng random(seed);
            auto stepper = required(lessons::replayed(idle_group(1 + seed % 2).lesson().scenario, {}));
            for (auto left = random.below(150); left > 0; --left) make_random_move(stepper, random);
            const std::vector<base::NodeId> majority = connected_majority(stepper);
            if (majority.empty()) continue;
            ++majorities;
            for (int made = 0; made < 600 && !is_led(stepper, majority); ++made)
                QVERIFY2(advance_election(stepper, majority, random), qPrintable(QString("no move with seed %1").arg(seed)));
            QVERIFY2(is_led(stepper, majority), qPrintable(QString("no leader with seed %1").arg(seed)));
        }
        QVERIFY(majorities > 20);
    }

    void a_restarted_follower_sends_no_heartbeats() {
        auto player = idle_group(1);
        QVERIFY(player.apply(move_at(Kind::crash, "T2")).ok() && player.apply(move_at(Kind::restart, "T2")).ok());
        QVERIFY(sent_by(player, "T2").contains("leader probe"));
        do QVERIFY(sent_by(player, "T2").filter("heartbeat").isEmpty());
        while (player.step());
    }

    // The paper's terms are higher by one from entry 2 on, and its (c) does not show entry 3 at S2.
    void the_logs_are_those_of_figure_8() {
        auto player = required(lessons::Player::start(required(lessons::open_lesson("raft-figure-8"))));
        for (const auto& [id, logs] : {std::pair{"a", "11/1 11/1 1/1 1/1 1/1"},
                                       {"b", "11/– 11/1 1/1 1/1 12/–"},
                                       {"c", "113/0 113/1 11/1 1/1 12/–"},
                                       {"d", "113/– 124/1 124/1 124/1 124/3"}}) {
            while (player.lesson().pages[player.page()].id != id) QVERIFY(player.next());
            QCOMPARE(drawn_logs(player), logs);
        }
        for (const char* label : {"pre-vote request", "vote request"}) QVERIFY(sent_by(player, "T5").contains(label));
        for (const char* label : {"pre-vote denied", "vote denied", "pre-vote granted", "vote granted"})
            QVERIFY2(sent_by(player, "T2").contains(label), label);
    }

    void a_comparison_with_paxos_shows_both_takeovers_on_half_a_projector() {
        auto player = required(lessons::Player::start(required(lessons::open_lesson("raft-failover"))));
        player.go_to(player.lesson().pages.size());
        const auto runs = required(lessons::compare_with_protocol(player, "paxos-commit"));
        lessons::FigureOptions options;
        options.width = 1256;
        options.height = 270;
        options.overview = true;
        options.current_from = lessons::lesson_moves_max;
        for (const auto& [run, own] : {std::pair{&runs.first, "vote granted"}, {&runs.second, "1B, ballot 1"}}) {
            const lessons::Figure figure = lessons::draw_figure(*run, options);
            QVERIFY(figure.height == options.height && figure.scroll_max == 0 && figure.messages.size() <= 20);
            for (const char* label : {"PREPARE", "crashes", "takes the lead", "COMMIT", own})
                QVERIFY2(std::ranges::count(figure.labels, label, &lessons::Label::text) > 0, label);
        }
    }

    void the_export_shows_the_overwritten_entry() {
        const QString html =
            QString::fromStdString(required(lessons::lesson_html(required(lessons::open_lesson("raft-minority")), nullptr)));
        const QStringList pages = html.split("<section");
        QCOMPARE(pages.at(4).count(">COMMIT</text>"), 2);
        QCOMPARE(pages.last().count(">COMMIT</text>"), 0);
        QVERIFY(pages.last().contains(">Commit index</text>") && pages.last().contains(">Entry 2</text>"));
    }
};

INDOUBT_TEST(RaftTeachingTest);
#include "raft_teaching_test.moc"
