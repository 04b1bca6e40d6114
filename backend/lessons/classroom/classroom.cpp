// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/classroom/classroom.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "lessons/classroom/blank_stepper.h"
#include "lessons/course/bookmark_text.h"
#include "lessons/course/challenge.h"
#include "lessons/course/playback.h"
#include "lessons/figure/built_in_catalog.h"
#include "lessons/figure/lettering.h"
#include "net/security/token.h"
#include "verify/simulation/seed.h"

namespace indoubt::lessons {

namespace {

Course::const_iterator find_lesson(const Course& course, const std::string& name) {
    return std::ranges::find_if(course, [&](const Player& player) { return player.lesson().name == name; });
}

base::Result<> add_lesson(Course& course, const std::string& name_or_path, const std::string& language) {
    auto lesson = open_lesson(name_or_path, language);
    if (!lesson) return lesson.error();
    if (lesson->challenge && lesson->pages.size() > lesson->challenge->pages)
        return base::invalid_argument(msg("%1 is a solution; serve its challenge instead", name_or_path));
    if (find_lesson(course, lesson->name) != course.end())
        return base::invalid_argument(msg("two lessons have the name \"%1\"", lesson->name));
    auto player = Player::start(std::move(lesson).value());
    if (!player) return player.error();
    if (player->script().size() > classroom_moves_max)
        return base::invalid_argument(
            msg("%1: %2", name_or_path, msg("a run in the classroom can have at most %1 moves", classroom_moves_max)));
    course.push_back(std::move(player).value());
    return base::Ok{};
}

base::Result<> make_move(Player& player, const base::Result<simulation::PlannedMove>& move) {
    if (!move) return move.error();
    return needs_a_file(player.stepper(), *move) ? base::failed_precondition(msg("this move is not possible now")) : player.apply(*move);
}

base::Result<simulation::PlannedMove> partition_of(const Player& player, const std::string& names) {
    simulation::PlannedMove move;
    move.kind = simulation::PlannedMove::Kind::partition;
    const auto& nodes = player.stepper().situation().nodes;
    for (const simulation::NodeSituation& node : nodes)
        if ((" " + names + " ").find(" " + node.node.name() + " ") != std::string::npos) move.side.push_back(node.node);
    if (move.side.empty() || move.side.size() == nodes.size())
        return base::invalid_argument(msg("a partition needs at least one node on each side"));
    std::ranges::sort(move.side);
    return move;
}

}  // namespace

// One request and its reply.
class Classroom::Exchange {
  public:
    Exchange(Classroom& room, const ClassRequest& request)
        : m_room(room),
          m_request(request),
          m_out(built_in_catalog(request.language)),
          m_course(m_out.catalog() ? room.m_chinese : room.m_english),
          m_is_trainer(request.from_this_computer && security::same_token(request.token, room.m_trainer_token)) {}
    Exchange(const Exchange&) = delete;
    ~Exchange() {
        const std::scoped_lock lock(m_room.m_mutex);
        if (m_is_playing) m_room.m_playing.erase(m_request.token);
    }

    ClassReply reply() {
        if (!admit()) return m_reply;
        if (m_is_trainer) direct_class();
        if (const auto lesson = find_lesson(m_course, m_request.lesson); lesson != m_course.end())
            play(*lesson);
        else if (const auto blank = open_blank_stepper(m_request.lesson, m_out))
            play(*blank);
        else
            show_home();
        return std::move(m_reply);
    }

  private:
    bool asks(const char* action) const { return m_request.action == action; }
    Student* student() const { return m_room.m_roster.find(m_request.token); }  // The trainer may remove one at any time.

    // The value of the action, or a number beyond all limits.
    std::size_t number() const {
        std::size_t parsed = SIZE_MAX;
        std::from_chars(m_request.value.data(), m_request.value.data() + m_request.value.size(), parsed);
        return parsed;
    }

    void notify(const Text& text) { m_reply.notice = translated(text, m_out.catalog()); }

    bool admit() {
        if (m_is_trainer) return true;
        const std::scoped_lock lock(m_room.m_mutex);
        if (Student* known = student()) {
            m_is_playing = !known->requests.reached(m_room.m_clock.now()) && m_room.m_playing.insert(m_request.token).second;
            ++known->requests.count;
            m_reply.too_fast = !m_is_playing;
        } else if (!asks("join")) {
            m_reply.html = join_page(m_out);
        } else if (const auto token = m_room.m_roster.join(m_request.value, m_request.name, m_request.address, m_room.m_clock.now())) {
            m_reply.token = *token;
        } else {
            notify(token.error().message);
        }
        return m_is_playing;
    }

    void direct_class() {
        const std::scoped_lock lock(m_room.m_mutex);
        if (asks("reveal")) m_room.m_roster.reveal({m_request.value.substr(m_request.value.find(' ') + 1), number()});
        if (asks("pace")) m_room.m_roster.set_self_paced(m_request.value == "self");
        if (asks("remove")) m_room.m_roster.remove(m_request.value);
        if (!asks("results")) return;
        m_reply.file_name = "results.csv";
        m_reply.file = results_csv(m_course, m_room.m_roster, {.spreadsheet = true});
    }

    void show_home() {
        if (!m_request.lesson.empty()) notify(msg("This class has no such lesson."));
        const std::scoped_lock lock(m_room.m_mutex);
        if (m_is_trainer) m_reply.html = trainer_page(m_out, m_course, m_room.m_roster, m_room.m_address);
        if (const Student* known = student()) m_reply.html = student_page(m_out, m_course, *known);
        m_reply.waits = m_is_trainer;
    }

    base::Result<Player> resume(const Player& start) const {
        auto bookmark = m_request.bookmark.empty() ? start.bookmark() : parse_bookmark(start, m_request.bookmark);
        if (!bookmark) return bookmark.error();
        if (std::max(bookmark->own.size(), bookmark->before_undo.size()) > classroom_moves_max)
            return base::invalid_argument(msg("a run in the classroom can have at most %1 moves", classroom_moves_max));
        return start.resumed(std::move(bookmark).value());
    }

    void play(const Player& start) {
        auto player = resume(start);
        if (!player) {
            notify(msg("The run cannot be opened: %1", player.error().message));
            player = start.resumed(start.bookmark());
        } else if (!keep_answers_hidden(*player)) {
            if (const auto done = act(*player); !done) notify(done.error().message);
        }
        keep_answers_hidden(*player);
        m_reply.bookmark = bookmark_text(*player);
        RunView view = view_of(*player);
        std::vector<const Lesson*> path;
        for (const Topic& topic : topics_of(m_course)) path.insert(path.end(), topic.lessons.begin(), topic.lessons.end());
        const auto at = std::ranges::find(path, &start.lesson());
        if (at > path.begin() && at != path.end()) view.previous = at[-1]->name;
        if (path.end() - at > 1) view.next = at[1]->name;
        exchange_with_roster(*player, view);
        m_reply.node = view.node.name();
        m_reply.waits = player->question_open();
        if (!player->question_open()) m_reply.trace_hash = fmt::format("{:016x}", simulation::trace_hash(player->stepper().trace()));
        if (m_reply.html.empty()) m_reply.html = run_page(m_out, *player, view);
    }

    // Later pages give an answer away, so a student stops at the first question that is not revealed. True: the run was taken back there.
    bool keep_answers_hidden(Player& player) {
        std::set<std::size_t> hidden;
        {
            const std::scoped_lock lock(m_room.m_mutex);
            for (std::size_t page = 0; page < player.lesson().pages.size(); ++page)
                if (player.lesson().pages[page].question && !m_room.m_roster.is_revealed({m_request.lesson, page}, student()))
                    hidden.insert(page);
        }
        m_hides_answers = !m_is_trainer && !hidden.empty();
        const bool stopped = m_hides_answers && player.stop_at(*hidden.begin());
        if (stopped) notify(msg("The run continues once the answer to this question is revealed."));
        if (player.question_open() && !hidden.contains(player.page())) player.next();
        return stopped;
    }

    base::Result<> act(Player& player) {
        if (asks("back")) player.back();
        if (asks("seek")) player.seek(number());
        if (asks("return")) player.go_to(player.page());
        if (asks("answer")) return answer(player);
        if (player.question_open()) return base::Ok{};
        if (asks("undo")) player.undo();
        if (asks("compare")) return compare(player);
        if (asks("check") && player.lesson().challenge) check(player);
        if (asks("save") && player.lesson().challenge) {
            m_reply.file_name = player.lesson().name + ".solution.textproto";
            m_reply.file = solution_text(player);
        }
        if (!asks("next") && !asks("step") && !asks("move") && !asks("partition")) return base::Ok{};
        if (player.stepper().history().size() >= classroom_moves_max)
            return base::failed_precondition(msg("a run in the classroom can have at most %1 moves", classroom_moves_max));
        if (asks("move")) return make_move(player, parse_move_token(player.lesson(), m_request.value));
        if (asks("partition")) return make_move(player, partition_of(player, m_request.value));
        asks("next") ? player.next() : player.step();
        return base::Ok{};
    }

    base::Result<> answer(const Player& player) {
        const std::scoped_lock lock(m_room.m_mutex);
        Student* known = student();
        if (known && player.question_open() && number() < player.lesson().pages[player.page()].question->answers.size() &&
            m_room.m_roster.answer(*known, {m_request.lesson, player.page()}, number()))
            return base::Ok{};
        return base::failed_precondition(msg("The question is closed, so this answer does not count."));
    }

    base::Result<> compare(const Player& player) {
        if (m_hides_answers)
            return base::failed_precondition(msg("A comparison shows how the run ends, so it opens after the lesson's last answer."));
        const auto& undone = player.moves_before_undo();
        if (m_request.value.empty())
            if (const auto possible = player.resumed({0, undone.size(), undone}); !possible) return possible.error();
        const auto runs = m_request.value.empty() ? compare_with_undone(player) : compare_with_protocol(player, m_request.value);
        if (!runs) return runs.error();
        m_reply.html = comparison_page(m_out, player, *runs);
        return base::Ok{};
    }

    void check(Player& player) {
        player.seek(player.run().size());
        if (keep_answers_hidden(player)) return;
        const std::vector<Text> failures = grade(player);
        m_reply.succeeded = failures.empty();
        notify(failures.empty() ? msg("Solved. Choose Next move to see how the run ends.") : failures.front());
    }

    // The selection follows the run, as in the console, unless the student is working at one node.
    RunView view_of(const Player& player) const {
        const simulation::Stepper& stepper = player.stepper();
        RunView view;
        view.width = m_request.width;
        view.height = m_request.height;
        view.inspecting = m_request.inspecting;
        view.is_trainer = m_is_trainer;
        if (asks("scroll")) view.scroll = static_cast<double>(number());
        view.node = stepper.situation().lanes().front().node;
        for (const simulation::NodeSituation& node : stepper.situation().lanes())
            if (node.node.name() == (asks("node") ? m_request.value : m_request.node)) view.node = node.node;
        if (player.question_open()) return view;
        const bool follows = !view.inspecting && (asks("next") || asks("back") || asks("step") || asks("undo") || asks("seek") ||
                                                  (m_request.node.empty() && !asks("node")));
        if (const auto next = player.upcoming_move(); follows && next && !next->node.empty()) view.node = next->node;
        if (!stepper.history().empty() && stepper.history().back().offered.sent >= 0) view.message = stepper.history().back().offered.sent;
        if (asks("message") && number() < stepper.trace().size() && stepper.trace()[number()].kind == events::EventKind::send) {
            view.message = number();
            view.node = stepper.trace()[number()].message()->to;
        }
        return view;
    }

    // Records the student's run, and reads the answers to the page's question.
    void exchange_with_roster(const Player& player, RunView& view) {
        const QuestionId id{m_request.lesson, player.page()};
        const std::scoped_lock lock(m_room.m_mutex);
        if (m_is_trainer && !m_room.m_address.urls.empty()) view.class_url = m_room.m_address.urls.front();
        view.self_paced = m_room.m_roster.self_paced();
        if (m_is_trainer && player.question_open()) {
            view.tally = m_room.m_roster.tally(id, player.lesson().pages[id.second].question->answers.size());
            view.students = m_room.m_roster.students().size();
        }
        Student* known = student();
        if (!known) return;
        std::tie(known->lesson, known->page) = id;
        known->bookmark = m_reply.bookmark;
        if (m_reply.succeeded) {
            const Solution solution{m_reply.bookmark, m_request.from_link};
            Solution& kept = known->solved.try_emplace(m_request.lesson, solution).first->second;
            if (kept.from_link && !solution.from_link) kept = solution;
        }
        if (const auto choice = known->choices.find(id); choice != known->choices.end()) view.choice = choice->second;
    }

    Classroom& m_room;
    const ClassRequest& m_request;
    const Controls m_out;
    const Course& m_course;
    const bool m_is_trainer;
    bool m_is_playing = false, m_hides_answers = false;
    ClassReply m_reply;
};

base::Result<std::unique_ptr<Classroom>> Classroom::open(const std::vector<std::string>& names_or_paths, const base::Clock& clock) {
    const auto random = security::make_identity();
    if (!random) return random.error();
    const auto token = security::make_token();
    if (!token) return token.error();
    std::unique_ptr<Classroom> room(new Classroom(fmt::format("{:06}", *random % 1'000'000), *token, clock));
    std::vector<std::string> names = names_or_paths;
    if (names.empty())
        for (const Lesson& lesson : course()) names.push_back(lesson.name);
    for (const std::string& name : names) {
        if (const auto added = add_lesson(room->m_english, name, "en"); !added) return added.error();
        if (const auto added = add_lesson(room->m_chinese, name, "zh_CN"); !added) return added.error();
    }
    return room;
}

void Classroom::set_address(JoinAddress address) {
    const std::scoped_lock lock(m_mutex);
    m_address = std::move(address);
}

void Classroom::set_self_paced(bool self_paced) {
    const std::scoped_lock lock(m_mutex);
    m_roster.set_self_paced(self_paced);
}

void Classroom::reveal(const QuestionId& question) {
    const std::scoped_lock lock(m_mutex);
    m_roster.reveal(question);
}

std::vector<std::string> Classroom::lesson_names() const {
    std::vector<std::string> names;
    for (const Player& player : m_english) names.push_back(player.lesson().name);
    return names;
}

std::string Classroom::results(const base::CsvStyle& style) const {
    const std::scoped_lock lock(m_mutex);
    return m_roster.students().empty() ? "" : results_csv(m_english, m_roster, style);
}

ClassReply Classroom::handle(const ClassRequest& request) { return Exchange(*this, request).reply(); }

}  // namespace indoubt::lessons
