// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/figure/figure.h"

#include <algorithm>
#include <string>
#include <tuple>
#include <vector>

#include "base/prng.h"
#include "lessons/course/comparison.h"
#include "lessons/course/playback.h"
#include "lessons/course/player.h"
#include "lessons/figure/built_in_catalog.h"
#include "lessons/figure/diagram.h"
#include "support/test_main.h"

namespace figure_test {

using namespace indoubt;
using namespace indoubt::lessons;
using simulation::Stepper;
using Kind = simulation::PlannedMove::Kind;

// A font unlike the one that the figure assumes by default: 10 px for an ASCII character, 18 px for any other.
double fixed_width(const std::string& text, bool) {
    double width = 0;
    for (const char c : text) width += (c & 0x80) == 0 ? 10 : (c & 0xC0) == 0xC0 ? 18 : 0;
    return width;
}

FigureOptions projector(const std::string& language = "en") {
    FigureOptions options;
    options.width = 900;
    options.height = 400;
    options.catalog = built_in_catalog(language);
    options.text_width = fixed_width;
    return options;
}

// Empty if every label is inside the figure and clear of the others.
std::string layout_defect(const Figure& figure) {
    for (const Label& a : figure.labels) {
        const double right = a.at.x + fixed_width(a.text, a.bold);
        if (a.at.x < 0 || right > figure.width || a.at.y < 16 || a.at.y + 4 > figure.height) return "clipped: " + a.text;
        for (const Label& b : figure.labels)
            if (&a != &b && b.at.x >= a.at.x && b.at.x < right && std::abs(a.at.y - b.at.y) < 20) return a.text + " overlaps " + b.text;
    }
    return {};
}

bool says(const Figure& figure, const std::string& part) {
    return std::ranges::any_of(figure.labels, [&](const Label& label) { return label.text.find(part) != std::string::npos; });
}

// Only the labels of the last move are bold in the plot, which begins at 261 px.
bool labels_last_move(const Figure& figure) {
    return std::ranges::any_of(figure.labels, [](const Label& label) { return label.bold && label.at.x > 261; });
}

Stepper transfer(const std::string& protocol, int participants, int faults = 0) {
    std::string text = "protocol: \"" + protocol + "\" faults: " + std::to_string(faults) + " stepwise: true\n", legs;
    for (int i = 0; i < participants; ++i) {
        const std::string node = "node: \"" + std::string(1, static_cast<char>('A' + i)) + "\" ",
                          account = "account: \"n" + std::to_string(i) + "\" ";
        text += "participants { " + node + "title: \"A bank with a very long name indeed\" accounts { " + account +
                "holder: \"Mara Lindholm\" currency: \"EUR\" balance: \"500.00\" } }\n";
        legs += "legs { " + node + account +
                (i == 0 ? "kind: \"debit\" amount: \"" + std::to_string(30 * (participants - 1)) + "\" }"
                        : "kind: \"credit\" amount: \"30\" }");
    }
    text += "steps { pay { reference: \"P1\" currency: \"EUR\" " + legs + " } }";
    return Stepper::start(simulation::parse_scenario(text, "transfer", {}).value()).value();
}

bool make(Stepper& stepper, Kind kind, std::string_view node) {
    for (const auto& offered : stepper.offered())
        if (offered.move.kind == kind && offered.move.node == base::NodeId::of(node)) return stepper.apply(offered.move).ok();
    return false;
}

std::vector<Fate> fates(const Stepper& stepper, const std::string& message) {
    std::vector<Fate> found;
    for (const DiagramArrow& arrow : make_diagram(stepper, {}).arrows)
        if (arrow.label.english().starts_with(message)) found.push_back(arrow.fate);
    return found;
}

// Empty if nothing is drawn to the left of what an earlier move has drawn.
std::string order_defect(const Stepper& stepper, const Diagram& diagram) {
    std::vector<std::tuple<std::size_t, double, std::string>> drawn;
    for (const DiagramMark& mark : diagram.marks) drawn.emplace_back(mark.moves, mark.at, mark.label.english());
    for (const DiagramArrow& arrow : diagram.arrows) {
        const auto sending = std::ranges::count_if(stepper.history(), [&](const auto& record) { return record.first_event <= arrow.send; });
        if (arrow.send) drawn.emplace_back(sending, arrow.sent, "sending " + arrow.label.english());
        if (arrow.fate == Fate::delivered || arrow.fate == Fate::duplicate)
            drawn.emplace_back(arrow.moves, arrow.arrives, arrow.label.english());
    }
    for (const auto& [move, at, what] : drawn)
        for (const auto& [later_move, later_at, later] : drawn)
            if (move < later_move && later_at < at - 0.001) return later + " is drawn before " + what;
    return {};
}

// Empty if every message passes the height of a partition's line only where that line has not begun or has ended.
std::string partition_defect(const Diagram& diagram) {
    for (const DiagramBand& band : diagram.bands)
        for (const DiagramArrow& arrow : diagram.arrows) {
            if (band.style != BandStyle::partition || (arrow.from <= band.lane) == (arrow.to <= band.lane)) continue;
            if (arrow.barrier && arrow.barrier->lane == band.lane && !arrow.barrier->lifted) continue;
            const double leaves = arrow.barrier ? arrow.barrier->lifted.value_or(arrow.sent) : arrow.sent;
            if (arrow.arrives > band.begin && (band.open || leaves < band.end)) return arrow.label.english() + " crosses the partition";
        }
    return {};
}

class FigureTest : public QObject {
    Q_OBJECT

  private slots:
    void every_page_of_the_course_fits_a_projector() {
        QVERIFY(!course().empty());
        for (const std::string language : {"en", "zh_CN"}) {
            for (const Lesson& lesson : course(language)) {
                Player player = Player::start(lesson).value();
                FigureOptions options = projector(language);
                const auto check = [&] {
                    const Figure figure = draw_figure(player.stepper(), options);
                    const std::string where =
                        lesson.name + " " + language + ", move " + std::to_string(player.stepper().history().size()) + ": ";
                    QVERIFY2(layout_defect(figure).empty(), (where + layout_defect(figure)).c_str());
                    QVERIFY2(figure.width == 900 && figure.height == 400, (where + "too large").c_str());
                    QVERIFY2(labels_last_move(figure) || player.stepper().history().empty(), (where + "no label").c_str());
                };
                for (std::size_t page = 0; page < lesson.pages.size(); ++page) {
                    player.go_to(page);
                    for (const bool hide : {true, false}) {
                        options.hide_answer = hide;
                        check();
                    }
                    options.current_from = player.stepper().history().size();
                }
            }
        }
    }

    void random_runs_with_six_lanes_stay_readable() {
        const std::vector<std::pair<std::string, int>> clusters{{"2pc-pa", 0}, {"3pc", 0}, {"paxos-commit", 1}, {"raft-2pc", 1}};
        for (std::uint64_t seed = 0; seed < 24; ++seed) {
            const bool adds_payments = seed >= 16;  // Each payment adds a line to the heads.
            const auto& [protocol, faults] = clusters[seed % clusters.size()];
            Stepper stepper = transfer(protocol, 5 - 2 * faults, faults);
            base::Prng random(seed);
            FigureOptions options = projector(seed < 8 ? "en" : "zh_CN");
            for (std::size_t move = 0; move < 90; ++move) {
                auto offered = stepper.offered();
                std::erase_if(offered, [](const auto& one) { return one.move.kind == Kind::order; });  // It adds a line to a head.
                if (!adds_payments) std::erase_if(offered, [](const auto& one) { return one.move.kind == Kind::pay; });
                auto next = random.chance(750) ? stepper.default_move() : std::nullopt;
                if (!next) next = offered[random.below(offered.size())].move;
                if (random.chance(20)) {
                    next = simulation::PlannedMove{};
                    next->kind = Kind::partition;
                    next->side = {base::NodeId::of("B")};
                }
                QVERIFY(stepper.apply(*next).ok());
                options.current_from = move - random.below(move + 1);
                const Figure figure = draw_figure(stepper, options);
                const std::string where = "seed " + std::to_string(seed) + ", move " + std::to_string(move) + ": ";
                QCOMPARE(figure.lanes.size(), std::size_t{6});
                QCOMPARE(where + order_defect(stepper, make_diagram(stepper, options)), where);
                const bool has_more_lines = stepper.situation().nodes.front().payments.size() > 1;
                QVERIFY2(figure.height == 400 || has_more_lines, (where + "too high").c_str());
                QVERIFY2(layout_defect(figure).empty(), (where + layout_defect(figure)).c_str());
                QVERIFY2(labels_last_move(figure), (where + "no label for " + stepper.history().back().offered.label.english()).c_str());
                if (stepper.history().back().offered.move.kind == Kind::crash) QVERIFY(says(figure, seed < 8 ? "crashes" : "崩溃"));
            }
        }
    }

    void an_open_question_hides_states_and_the_decision_of_a_crashed_node() {
        Stepper stepper = transfer("2pc-pa", 2);
        while (fates(stepper, "COMMIT").empty()) QVERIFY(stepper.apply(stepper.default_move().value()).ok());
        QVERIFY(make(stepper, Kind::drop, "A") && make(stepper, Kind::drop, "B") && make(stepper, Kind::crash, "T"));
        FigureOptions options = projector();
        const Figure shown = draw_figure(stepper, options);
        options.hide_answer = true;
        const Figure hidden = draw_figure(stepper, options);
        for (const char* word : {"blocked", "COMMIT", "committed", "prepared"}) {
            QVERIFY2(says(shown, word), word);
            QVERIFY2(!says(hidden, word) && hidden.description.find(word) == std::string::npos, word);
        }
        for (const Shape& shape : hidden.shapes)
            for (const Ink ink : {Ink::blocked, Ink::commit}) QVERIFY(shape.stroke != ink && shape.fill != ink);
        QVERIFY(says(hidden, "down") && says(hidden, "30.00 on hold"));
    }

    void pending_lost_and_duplicate_messages_differ() {
        Stepper stepper = transfer("2pc-pa", 2);
        QCOMPARE(fates(stepper, "PREPARE"), (std::vector{Fate::pending, Fate::pending}));
        QVERIFY(make(stepper, Kind::drop, "B"));
        QVERIFY(says(draw_figure(stepper, projector()), "PREPARE lost"));
        QVERIFY(make(stepper, Kind::duplicate, "A"));
        QCOMPARE(fates(stepper, "PREPARE"), (std::vector{Fate::lost, Fate::delivered, Fate::pending}));
        QVERIFY(make(stepper, Kind::deliver, "A"));
        QCOMPARE(fates(stepper, "PREPARE"), (std::vector{Fate::lost, Fate::delivered, Fate::duplicate}));
        QVERIFY(says(draw_figure(stepper, projector()), "PREPARE (duplicate)"));
    }

    void a_message_to_a_crashed_node_is_lost_before_its_restart() {
        Player player = Player::start(open_lesson("coordinator-crash").value()).value();
        player.go_to(4);
        const Diagram diagram = make_diagram(player.stepper(), {});
        const auto lost = std::ranges::find(diagram.arrows, Fate::lost, &DiagramArrow::fate);
        const auto restart = std::ranges::find(diagram.marks, Symbol::restart, &DiagramMark::symbol);
        QVERIFY(lost != diagram.arrows.end() && restart != diagram.marks.end());
        QVERIFY(lost->arrives < restart->at);
    }

    void retries_and_timeouts_without_effect_are_folded() {
        Stepper stepper = transfer("2pc-pa", 2);
        while (fates(stepper, "COMMIT").empty()) QVERIFY(stepper.apply(stepper.default_move().value()).ok());
        const auto timeouts = [&] { return std::ranges::count(make_diagram(stepper, {}).marks, Symbol::timeout, &DiagramMark::symbol); };
        for (int i = 0; i < 4; ++i) QVERIFY(make(stepper, Kind::timer, "A"));
        QCOMPARE(timeouts(), 2);  // The last move is always drawn.
        for (int i = 0; i < 4; ++i) QVERIFY(make(stepper, Kind::deliver, "T"));
        QVERIFY(make(stepper, Kind::crash, "B"));
        QCOMPARE(fates(stepper, "INQUIRY"), std::vector{Fate::delivered});
        QCOMPARE(timeouts(), 1);
        QVERIFY(says(draw_figure(stepper, projector()), "without idle repetitions"));
    }

    void a_retry_that_gets_through_is_drawn_with_its_timeout() {
        Stepper stepper = transfer("2pc-pa", 2);
        while (fates(stepper, "COMMIT").empty()) QVERIFY(stepper.apply(stepper.default_move().value()).ok());
        QVERIFY(make(stepper, Kind::drop, "B") && make(stepper, Kind::timer, "T"));
        while (const auto move = stepper.default_move()) QVERIFY(stepper.apply(*move).ok());
        QCOMPARE(fates(stepper, "COMMIT"), (std::vector{Fate::lost, Fate::delivered, Fate::delivered}));
        QCOMPARE(std::ranges::count(make_diagram(stepper, {}).marks, Symbol::timeout, &DiagramMark::symbol), 1);
    }

    void a_long_run_scrolls() {
        Stepper stepper = transfer("2pc-pa", 2);
        FigureOptions options = projector();
        QCOMPARE(draw_figure(stepper, options).scroll_max, 0.0);
        for (int i = 0; i < 30; ++i) QVERIFY(make(stepper, Kind::crash, "B") && make(stepper, Kind::restart, "B"));
        options.current_from = 59;
        const Figure newest = draw_figure(stepper, options);
        QVERIFY(newest.scroll > 0 && labels_last_move(newest) && !says(newest, "payment P1"));
        for (int part = 9; part >= 0; --part) {
            options.scroll = newest.scroll_max * part / 10;
            const Figure figure = draw_figure(stepper, options);
            QCOMPARE(layout_defect(figure), "");
            for (const Shape& shape : figure.shapes)
                for (const Point& point : shape.points) QVERIFY(point.x <= figure.width);
        }
        QVERIFY(says(draw_figure(stepper, options), "payment P1"));
    }

    void every_page_draws_the_moves_in_their_order_and_no_message_through_a_partition() {
        for (const Lesson& lesson : course()) {
            Player player = Player::start(lesson).value();
            for (std::size_t page = 0; page < lesson.pages.size(); ++page) {
                player.go_to(page);
                const std::string where = lesson.name + ", page " + std::to_string(page + 1) + ": ";
                const Diagram diagram = make_diagram(player.stepper(), options_for(player));
                QVERIFY2(order_defect(player.stepper(), diagram).empty(), (where + order_defect(player.stepper(), diagram)).c_str());
                QVERIFY2(partition_defect(diagram).empty(), (where + partition_defect(diagram)).c_str());
            }
        }
    }

    void the_fencing_lesson_shows_the_stall_then_the_abort_and_then_the_commit() {
        Player player = Player::start(open_lesson("fencing").value()).value();
        player.go_to(2);
        QVERIFY(violations_to_show(player.stepper()).empty());
        player.go_to(3);
        const Diagram diagram = make_diagram(player.stepper(), {});
        const auto at = [&](const char* label) {
            const auto mark = std::ranges::find_if(diagram.marks, [&](const DiagramMark& one) { return one.label == label; });
            return mark == diagram.marks.end() ? -1 : mark->at;
        };
        const auto stall = std::ranges::find(diagram.bands, BandStyle::stalled, &DiagramBand::style);
        QVERIFY(stall != diagram.bands.end() && stall->begin < at("logs ABORT") && at("logs ABORT") < at("logs COMMIT"));
        QCOMPARE(stall->end, at("logs COMMIT"));
    }

    void only_the_rejection_among_the_replies_of_etcd_has_a_colour() {
        Player player = Player::start(open_lesson("etcd-takeover").value()).value();
        player.go_to(3);
        int rejections = 0;
        for (const DiagramArrow& arrow : make_diagram(player.stepper(), {}).arrows) {
            const bool rejected = arrow.label == "ETCD-REPLY: rejected";
            rejections += rejected ? 1 : 0;
            if (arrow.label.english().starts_with("ETCD")) QCOMPARE(arrow.ink, rejected ? Ink::blocked : Ink::text);
        }
        QCOMPARE(rejections, 1);
    }

    void every_suggested_comparison_has_its_first_failure_in_view() {
        for (const Lesson& lesson : course()) {
            if (lesson.compare_with.empty()) continue;
            Player player = Player::start(lesson).value();
            player.go_to(lesson.pages.size() - 1);
            const Comparison comparison = compare_with_protocol(player, lesson.compare_with).value();
            FigureOptions options = projector();
            options.overview = true;
            for (const Stepper* run : {&comparison.first, &comparison.second}) {
                options.current_from = run->history().size();
                const bool crashes = std::ranges::count(run->trace(), events::EventKind::crash, &events::Event::kind) > 0;
                QVERIFY2(says(draw_figure(*run, options), "crashes") == crashes, lesson.name.c_str());
            }
        }
    }

    void heartbeats_are_drawn_only_as_the_last_move() {
        Stepper stepper = transfer("raft-2pc", 2, 1);
        while (const auto move = stepper.default_move()) QVERIFY(stepper.apply(*move).ok());
        QVERIFY(make(stepper, Kind::crash, "B"));
        const auto heartbeats = std::ranges::count_if(stepper.trace(), [&](const events::Event& event) {
            const events::Message* message = event.message();
            return &event >= &stepper.trace()[stepper.history().front().first_event] && event.kind == events::EventKind::send &&
                   message->kind == events::MessageKind::raft_append && message->agreement->entries.empty();
        });
        QVERIFY(heartbeats > 0);
        QVERIFY(fates(stepper, "heartbeat").empty());
        QVERIFY(!fates(stepper, "append entry 2").empty());
    }

    void the_course_shows_what_its_lessons_are_about() {
        const std::vector<std::pair<std::string, std::string>> topics{{"no-vote", "votes NO"},
                                                                      {"coordinator-crash", "blocked"},
                                                                      {"3pc-splits", "wrongly suspects"},
                                                                      {"3pc-splits", "partition"},
                                                                      {"raft-failover", "Leader"},
                                                                      {"raft-failover", "Follower"},
                                                                      {"fractured-read", "audit reads 130.00"},
                                                                      {"saga-retry", "120.00 in transit"},
                                                                      {"paxos-commit", "Acceptor"},
                                                                      {"fencing", "Backup"},
                                                                      {"deadlock", "waiting for a lock"},
                                                                      {"deadlock", "lock timeout"},
                                                                      {"heuristic-decision", "forced by operator"},
                                                                      {"heuristic-decision", "heuristic damage"}};
        for (const auto& [name, topic] : topics) {
            Player player = Player::start(open_lesson(name).value()).value();
            FigureOptions options = projector();
            bool found = false;
            for (std::size_t page = 0; page < player.lesson().pages.size(); ++page) {
                player.go_to(page);
                found = found || says(draw_figure(player.stepper(), options), topic);
                options.current_from = player.stepper().history().size();
            }
            QVERIFY2(found, (name + ": " + topic).c_str());
        }
    }
};

}  // namespace figure_test

using figure_test::FigureTest;
INDOUBT_TEST(FigureTest);
#include "figure_test.moc"
