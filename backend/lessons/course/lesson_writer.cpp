// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/course/lesson_writer.h"

#include <google/protobuf/text_format.h>

#include <set>

#include "indoubt/v1/lesson.pb.h"
#include "lessons/course/lesson_source.h"
#include "verify/simulation/scenario_messages.h"

namespace indoubt::lessons {

namespace {

void write_page(const Page& page, v1::Lesson::Page& out) {
    out.set_id(page.id);
    for (const auto& move : page.moves) *out.add_moves() = simulation::message_of(move);
    out.set_until(page.until);
    out.set_say(page.say);
    if (!page.question) return;
    out.mutable_question()->set_ask(page.question->ask);
    for (const Answer& answer : page.question->answers) {
        auto* written = out.mutable_question()->add_answers();
        written->set_text(answer.text);
        written->set_correct(answer.correct);
        written->set_why(answer.why);
    }
}

}  // namespace

std::string write_lesson(const Lesson& lesson, std::size_t pages, std::span<const simulation::PlannedMove> further_moves) {
    v1::Lesson out;
    out.set_title(lesson.title);
    out.set_summary(lesson.summary);
    out.set_minutes(lesson.minutes);
    out.set_compare_with(lesson.compare_with);
    out.set_explored(!lesson.scenario.moves.empty() && !lesson.scenario.stepwise);
    v1::Scenario& scenario = *out.mutable_scenario();
    scenario = *lesson.scenario.source;
    scenario.set_name(lesson.scenario.name);
    scenario.clear_moves();
    scenario.clear_expect();
    scenario.clear_stepwise();
    scenario.clear_play_on();

    std::set<std::string> ids;
    for (std::size_t i = 0; i < pages; ++i) {
        v1::Lesson::Page& page = *out.add_pages();
        write_page(lesson.pages[i], page);
        if (!lesson.pages[i].expectations.empty() && lesson.source)
            *page.mutable_expect() = lesson.source->message->pages(static_cast<int>(i)).expect();
        ids.insert(page.id());
    }
    if (pages == 0) write_page({"start", lesson.title, {}, {}, {}, {}}, *out.add_pages());
    std::size_t number = 0;
    for (const auto& move : further_moves) {
        std::string id;
        do id = "move-" + std::to_string(++number);
        while (ids.contains(id));
        write_page({id, {}, {}, {move}, {}, {}}, *out.add_pages());
    }

    google::protobuf::TextFormat::Printer printer;
    printer.SetUseUtf8StringEscaping(true);
    std::string text;
    printer.PrintToString(out, &text);
    return "# proto-file: proto/indoubt/v1/lesson.proto\n# proto-message: indoubt.v1.Lesson\n" + text;
}

}  // namespace indoubt::lessons
