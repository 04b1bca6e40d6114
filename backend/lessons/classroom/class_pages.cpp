// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/classroom/class_pages.h"

#include <fmt/format.h>

#include <algorithm>

#include "lessons/classroom/blank_stepper.h"

namespace indoubt::lessons {

namespace {

void each_question(const Course& course, const std::function<void(const Lesson&, const QuestionId&, const Question&)>& visit) {
    for (const Player& player : course)
        for (std::size_t page = 0; page < player.lesson().pages.size(); ++page)
            if (const auto& question = player.lesson().pages[page].question)
                visit(player.lesson(), {player.lesson().name, page}, *question);
}

std::vector<const Lesson*> challenges_of(const Course& course) {
    std::vector<const Lesson*> challenges;
    for (const Player& player : course)
        if (player.lesson().challenge) challenges.push_back(&player.lesson());
    return challenges;
}

Text solved_text(const Solution& solution) { return solution.from_link ? msg("Solved from a link") : msg("Solved"); }

std::string lesson_list(const Controls& out, const Course& course, const Student* student) {
    return out.contents(topics_of(course), [&](const Lesson& lesson) {
        const std::string mark = student && student->solved.contains(lesson.name)
                                     ? " " + out.text("b", "solved", solved_text(student->solved.at(lesson.name)))
                                     : "";
        return run_link(lesson.name, {}, escaped(lesson.title)) + mark;  // A summary can give an answer away.
    });
}

std::string invitation(const Controls& out, const Roster& roster, const JoinAddress& address) {
    std::string path, lines = out.text("p", "remark", msg("Open this address, or scan the QR code."));
    for (std::size_t y = 0; y < address.qr.size(); ++y)
        for (std::size_t x = 0; x < address.qr.size(); ++x)
            if (address.qr[y][x] == '1') path += fmt::format("M{} {}h1v1h-1z", x, y);
    for (const std::string& url : address.urls) lines += element("p", url == address.urls.front() ? "large" : "remark", escaped(url));
    lines += out.text("p", "large", msg("%1: %2", msg("Join code"), roster.code()));
    if (address.local_only) lines += out.text("p", "violation", msg("Only browsers on this computer can join."));
    return element("section", "invitation",
                   fmt::format(R"(<svg viewBox="0 0 {0} {0}" aria-hidden="true"><path d="{1}"/></svg>)", address.qr.size(), path) +
                       element("div", "", lines));
}

// The questions that a student is looking at.
std::string current_questions(const Controls& out, const Course& course, const Roster& roster) {
    const auto students = roster.students();
    std::string html;
    each_question(course, [&](const Lesson& lesson, const QuestionId& id, const Question& question) {
        const bool revealed = roster.is_revealed(id);
        const auto is_current = [&](const Student* one) { return QuestionId(one->lesson, one->page) == id; };
        if (std::ranges::none_of(students, is_current)) return;
        const auto counts = roster.tally(id, question.answers.size());
        html += element("div", "question",
                        element("p", "remark", escaped(lesson.title)) + element("h3", "", escaped(question.ask)) +
                            out.tally(question, counts, students.size()) +
                            (revealed ? out.reasons(question, {}) : out.reveal_button(id.first, id.second, counts)));
    });
    return html.empty() ? out.text("p", "remark", msg("No student is at a question.")) : element("div", "questions", html);
}

std::string student_table(const Controls& out, const Course& course, const Roster& roster) {
    const auto challenges = challenges_of(course);
    std::string head = out.text("th", "", msg("Name")) + out.text("th", "", msg("Latest run")) + out.text("th", "", msg("Answers given")),
                rows;
    for (const Lesson* challenge : challenges) head += element("th", "", escaped(challenge->title));
    for (const Student* student : roster.students()) {
        const auto at = std::ranges::find_if(course, [&](const Player& player) { return player.lesson().name == student->lesson; });
        std::string cells = element("th", "", element("bdi", "", escaped(student->name)));
        const std::string title = at == course.end() ? out.html_of(msg("Blank stepper")) : escaped(at->lesson().title);
        cells += element("td", "", student->lesson.empty() ? "–" : run_link(student->lesson, student->bookmark, title));
        cells += element("td", "", std::to_string(student->choices.size()));
        for (const Lesson* challenge : challenges) {
            const auto solution = student->solved.find(challenge->name);
            cells += element("td", "",
                             solution == student->solved.end()
                                 ? "–"
                                 : run_link(challenge->name, solution->second.bookmark, out.html_of(solved_text(solution->second))));
        }
        const std::string asks = out.confirmation(msg("Remove %1 and their results?", student->name));
        rows += element("tr", "", cells + element("td", "", out.button(msg("Remove"), "remove", student->name, asks)));
    }
    return rows.empty() ? "" : element("div", "scrolling", element("table", "students", element("tr", "", head + "<td></td>") + rows));
}

}  // namespace

std::vector<Topic> topics_of(const Course& course) {
    std::vector<const Lesson*> lessons;
    for (const Player& player : course) lessons.push_back(&player.lesson());
    return by_topic(lessons);
}

std::string join_page(const Controls& out) {
    return out.header(msg("A course on commit protocols"), {}) +
           element("form", "join",
                   element("label", "",
                           out.html_of(msg("Join code")) + R"(<input name="code" inputmode="numeric" autocomplete="off" required>)") +
                       element("label", "", out.html_of(msg("Your name")) + R"(<input name="name" autocomplete="name" required>)") +
                       out.text("p", "remark", msg("Your trainer sees your name, your answers and your moves.")) +
                       out.text("button", "primary", msg("Join the class")));
}

std::string student_page(const Controls& out, const Course& course, const Student& student) {
    return out.header(msg("A course on commit protocols"), element("bdi", "remark", escaped(student.name)) + blank_stepper_menu(out)) +
           lesson_list(out, course, &student);
}

std::string trainer_page(const Controls& out, const Course& course, const Roster& roster, const JoinAddress& address) {
    const std::string pace = "<input type=\"checkbox\"" + action_attributes("pace", roster.self_paced() ? "trainer" : "self") +
                             (roster.self_paced() ? " checked> " : "> ");
    return out.header(msg("Your class"), element("label", "", pace + out.html_of(msg("Self-paced: answering reveals the answer"))) +
                                             out.button(msg("Export the results"), "results") + blank_stepper_menu(out)) +
           invitation(out, roster, address) + out.text("h2", "", msg("Questions")) + current_questions(out, course, roster) +
           out.text("h2", "", msg("Students: %1", roster.students().size())) + student_table(out, course, roster) +
           out.text("h2", "", msg("Lessons")) + lesson_list(out, course, nullptr);
}

std::string results_csv(const Course& course, const Roster& roster, const base::CsvStyle& style) {
    const auto challenges = challenges_of(course);
    base::CsvCells head{"student", "answered", "correct", "solved"};
    for (const Lesson* challenge : challenges) head.emplace_back(challenge->name);
    each_question(course, [&](const Lesson& lesson, const QuestionId& id, const Question&) {
        head.emplace_back(lesson.name + "/" + lesson.pages[id.second].id);
    });
    std::string csv = style.header(head);
    for (const Student* student : roster.students()) {
        base::CsvCells cells;
        std::size_t correct = 0;
        for (const Lesson* challenge : challenges) {
            const auto solution = student->solved.find(challenge->name);
            cells.emplace_back(solution == student->solved.end() ? "" : solution->second.from_link ? "solved from a link" : "solved");
        }
        each_question(course, [&](const Lesson&, const QuestionId& id, const Question& question) {
            std::string& cell = cells.emplace_back().text;
            const auto choice = student->choices.find(id);
            if (choice == student->choices.end()) return;
            const bool is_correct = question.answers[choice->second].correct;
            correct += is_correct ? 1 : 0;
            cell = fmt::format("{} ({})", is_correct ? "correct" : "incorrect", choice->second + 1);
        });
        cells.insert(cells.begin(), {student->name, base::csv_count(student->choices.size()), base::csv_count(correct),
                                     base::csv_count(student->solved.size())});
        csv += style.line(cells);
    }
    return csv;
}

}  // namespace indoubt::lessons
