// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=long
// The classroom without HTTP, compared with a player that keeps its state.
#include "lessons/classroom/classroom.h"

#include <random>

#include "lessons/course/bookmark_text.h"
#include "lessons/course/sample_lessons.h"
#include "support/fake_clock.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;

class ClassroomTest : public QObject {
    Q_OBJECT
    FakeClock m_clock;
    std::unique_ptr<lessons::Classroom> m_room;
    lessons::ClassRequest m_student;

    lessons::ClassReply join(const std::string& name, const std::string& code, const char* address = "192.0.2.1") {
        return m_room->handle({.action = "join", .value = code, .name = name, .address = address});
    }
    lessons::Player open(const std::string& lesson) {
        m_room = required(lessons::Classroom::open({lesson}, m_clock));
        m_student = {.token = join("Ana", m_room->code()).token, .lesson = lesson};
        return required(lessons::Player::start(required(lessons::open_lesson(lesson))));
    }
    lessons::ClassReply act(const std::string& action, const std::string& value = {}) {
        m_clock.advance(std::chrono::seconds(1));
        m_student.action = action;
        m_student.value = value;
        lessons::ClassReply reply = m_room->handle(m_student);
        m_student.bookmark = reply.bookmark;
        return reply;
    }
    void reveal(std::size_t page, bool from_this_computer = true) {
        m_room->handle({.token = m_room->trainer_token(),
                        .action = "reveal",
                        .value = std::to_string(page) + " " + m_student.lesson,
                        .from_this_computer = from_this_computer});
    }
    static bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

  private slots:
    void random_actions_give_the_run_of_the_window() {
        const int seed = qEnvironmentVariableIntValue("INDOUBT_CLASSROOM_SEED");
        std::mt19937 dice(static_cast<unsigned>(seed));
        for (const lessons::Lesson& lesson : lessons::course()) {
            lessons::Player model = open(lesson.name);
            for (std::size_t page = 0; page < lesson.pages.size(); ++page) reveal(page);
            m_student.inspecting = true;
            for (int i = 0; i < (seed == 0 ? 20 : 150); ++i) {
                if (model.question_open()) model.next();
                const auto offered = model.stepper().offered();
                const auto move = offered[dice() % offered.size()].move;
                const std::size_t position = model.run().size() - dice() % (model.run().size() / 4 + 1);
                const std::string action =
                    std::array{"next", "next", "back", "undo", "step", "step", "seek", "move", "move", "move"}[dice() % 10];
                if (action == "next") model.next();
                if (action == "back") model.back();
                if (action == "undo") model.undo();
                if (action == "step") model.step();
                if (action == "seek") model.seek(position);
                const bool refused = action == "move" && !model.apply(move);
                const auto reply = act(action, action == "move" ? lessons::move_token(move) : std::to_string(position));
                QVERIFY2(reply.notice.empty() != refused, (lesson.name + ": " + reply.notice).c_str());
                QCOMPARE(std::stoull(reply.trace_hash, nullptr, 16), model.stepper().result().trace_hash);
                QCOMPARE(reply.bookmark, lessons::bookmark_text(model));
            }
            QCOMPARE(has(act("compare").html, "Close comparison"), lessons::compare_with_undone(model).ok());
            QCOMPARE(has(act("compare", "raft-2pc").html, "Close comparison"), lessons::compare_with_protocol(model, "raft-2pc").ok());
        }
    }

    void the_course_is_listed_and_played_by_topic_and_its_results_keep_their_columns() {
        m_room = required(lessons::Classroom::open({}, m_clock));
        m_student = {.token = join("Ana", m_room->code()).token};
        const std::string contents = act("show").html;
        QVERIFY(has(contents, "Start with lesson 1") && has(contents, "31 minutes"));
        QVERIFY(contents.find("<li value=\"18\">") < contents.find("<li value=\"5\">"));
        m_student.lesson = "presumed-abort-and-commit";
        QVERIFY(has(act("show").html, "restart-without-record"));
        QVERIFY(m_room->results().find(",presumed-abort-and-commit/") < m_room->results().find(",vote-timeout/"));
    }

    void no_action_and_no_link_shows_an_answer_before_it_is_revealed() {
        for (const lessons::Lesson& lesson : lessons::course()) {
            lessons::Player model = open(lesson.name);
            model.go_to(lesson.pages.size());
            for (std::size_t page = 0; page < lesson.pages.size(); ++page) {
                if (!lesson.pages[page].question) continue;
                m_student.bookmark = lessons::bookmark_text(model);
                m_student.inspecting = m_student.from_this_computer = true;
                reveal(page, false);
                const std::string why = lessons::escaped(lesson.pages[page].question->answers[0].why);
                for (const auto& [action, value] : {std::pair<std::string, std::string>{"show", ""},
                                                    {"pace", "self"},
                                                    {"answer", "0"},
                                                    {"next", ""},
                                                    {"seek", "499"},
                                                    {"compare", "3pc"},
                                                    {"results", ""},
                                                    {"reveal", std::to_string(page) + " " + lesson.name}}) {
                    const auto reply = act(action, value);
                    QVERIFY2(has(reply.html, lessons::escaped(lesson.pages[page].question->ask)) && reply.file.empty(), action.c_str());
                    for (const char* secret : {why.c_str(), "Correct.", "\"correct", "\"inspector", ">blocked<", "Violated"})
                        QVERIFY2(!has(reply.html, secret), secret);
                }
                const std::string asked = m_student.bookmark;
                act("back");
                QVERIFY(!has(act("compare", "2pc-pa").html, "Close comparison"));
                m_student.bookmark = asked;
                reveal(page);
                QVERIFY(has(act("show").html, why));
                QVERIFY(has(act("answer", "1").notice, "does not count"));
            }
        }
    }

    void a_damaged_link_is_refused_or_opens_a_run() {
        lessons::Player model = open("resolve-without-damage");
        for (int i = 0; i < 4; ++i) model.step();
        const std::string link = lessons::bookmark_text(model);
        for (std::size_t at = 1; at < link.size(); ++at) {
            m_student.bookmark = link.substr(0, at);
            QVERIFY(has(act("step").notice, "The run cannot be opened"));
            m_student.bookmark = std::string(link).replace(at, 1, "B");
            QVERIFY(!act("step").trace_hash.empty());
        }
        auto lying_disk = move_at(simulation::PlannedMove::Kind::crash, "A");
        lying_disk.lost = 1;
        QVERIFY(has(act("move", lessons::move_token(lying_disk)).notice, "not possible") && model.apply(lying_disk).ok());
        m_student.bookmark = lessons::bookmark_text(model);
        QVERIFY(has(act("show").notice, "does not fit"));
    }

    void a_run_has_at_most_500_moves() {
        lessons::Player model = open("block-2pc");
        simulation::PlannedMove cut;
        cut.kind = simulation::PlannedMove::Kind::partition;
        cut.side = {base::NodeId::of("A")};
        for (int i = 0; i < 499; ++i) QVERIFY(model.apply(cut).ok());
        m_student.bookmark = lessons::bookmark_text(model);
        QCOMPARE(act("step").notice, "");
        QVERIFY(has(act("step").notice, "at most 500 moves") && model.step() && model.step());
        m_student.bookmark = lessons::bookmark_text(model);
        QVERIFY(has(act("show").notice, "at most 500 moves"));
    }

    void codes_requests_and_students_are_limited() {
        open("commit");
        for (int i = 0; i < 20; ++i) QVERIFY(has(join("Ben", "wrong").notice, "not the join code"));
        QVERIFY(has(join("Ben", m_room->code()).notice, "Too many"));
        const std::string other = join("Cleo", " " + std::string(m_room->code()).insert(3, " "), "192.0.2.2").token;
        for (int i = 0; i < 51; ++i) QCOMPARE(m_room->handle(m_student).too_fast, i == 50);
        QVERIFY(has(m_room->handle({.token = other}).html, "Cleo"));
        m_clock.advance(std::chrono::seconds(60));
        QVERIFY(!act("show").too_fast);
        for (const std::string& name : {std::string(" "), std::string(" ANA"), std::string(41, 'x')})
            QVERIFY(join(name, m_room->code()).token.empty());
        for (int i = 3; i <= 121; ++i) QCOMPARE(join(std::to_string(i), m_room->code()).token.empty(), i == 121);
        m_room->handle({.token = m_room->trainer_token(), .action = "remove", .value = "Ana", .from_this_computer = true});
        QVERIFY(has(act("show").html, "Join the class") && !join("Ben", m_room->code()).token.empty());
    }
};

INDOUBT_TEST(ClassroomTest);
#include "classroom_test.moc"
