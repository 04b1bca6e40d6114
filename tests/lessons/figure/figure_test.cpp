// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/figure/figure.h"

#include <algorithm>
#include <string>
#include <vector>

#include "base/prng.h"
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
    for (const DiagramArrow& arrow : make_diagram(stepper, 0, false).arrows)
        if (arrow.label.english().starts_with(message)) found.push_back(arrow.fate);
    return found;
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
        for (std::uint64_t seed = 0; seed < 16; ++seed) {
            const auto& [protocol, faults] = clusters[seed % clusters.size()];
            Stepper stepper = transfer(protocol, 5 - 2 * faults, faults);
            base::Prng random(seed);
            FigureOptions options = projector(seed < 8 ? "en" : "zh_CN");
            for (std::size_t move = 0; move < 90; ++move) {
                const auto offered = stepper.offered();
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
                QVERIFY2(figure.height == 400, (where + "too high").c_str());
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
        const Diagram diagram = make_diagram(player.stepper(), 0, false);
        const auto lost = std::ranges::find(diagram.arrows, Fate::lost, &DiagramArrow::fate);
        const auto restart = std::ranges::find(diagram.marks, Symbol::restart, &DiagramMark::symbol);
        QVERIFY(lost != diagram.arrows.end() && restart != diagram.marks.end());
        QVERIFY(lost->arrives < restart->at);
    }

    void retries_that_arrive_together_are_drawn_once_when_they_are_past() {
        Stepper stepper = transfer("2pc-pa", 2);
        while (fates(stepper, "COMMIT").empty()) QVERIFY(stepper.apply(stepper.default_move().value()).ok());
        for (int i = 0; i < 3; ++i) QVERIFY(make(stepper, Kind::timer, "A"));
        for (int i = 0; i < 3; ++i) QVERIFY(make(stepper, Kind::deliver, "T"));
        QVERIFY(make(stepper, Kind::crash, "B"));
        QCOMPARE(fates(stepper, "INQUIRY"), std::vector(3, Fate::delivered));
        const Diagram diagram = make_diagram(stepper, stepper.history().size() - 1, false);
        QCOMPARE(std::ranges::count_if(diagram.arrows, [](const DiagramArrow& arrow) { return arrow.label == "INQUIRY"; }), 1);
    }

    void a_long_run_says_that_its_beginning_is_left_out() {
        Stepper stepper = transfer("2pc-pa", 2);
        FigureOptions options = projector();
        QVERIFY(says(draw_figure(stepper, options), "payment P1") && !says(draw_figure(stepper, options), "Earlier steps"));
        for (int i = 0; i < 30; ++i) QVERIFY(make(stepper, Kind::crash, "B") && make(stepper, Kind::restart, "B"));
        options.current_from = 59;
        const Figure figure = draw_figure(stepper, options);
        QVERIFY(says(figure, "Earlier steps are not shown") && says(figure, "restarts") && !says(figure, "payment P1"));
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
        QVERIFY(!fates(stepper, "RAFT-APPEND").empty());
    }

    void the_course_shows_what_its_lessons_are_about() {
        const std::vector<std::pair<std::string, std::string>> topics{{"no-vote", "votes NO"},
                                                                      {"coordinator-crash", "blocked"},
                                                                      {"3pc-splits", "wrongly suspects"},
                                                                      {"3pc-splits", "partition"},
                                                                      {"raft-failover", "leader"},
                                                                      {"raft-failover", "Replica"},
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
