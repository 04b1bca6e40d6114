// SPDX-License-Identifier: GPL-3.0-or-later
// lesson list, lesson run NAME|FILE, lesson export NAME|FILE|--all --output FILE.html.
#include <fmt/format.h>

#include <filesystem>

#include "cli/common/context.h"
#include "cli/common/render.h"
#include "cli/common/report_file.h"
#include "cli/common/table_options.h"
#include "cli/lab/lesson_class.h"
#include "lessons/course/lesson_check.h"
#include "lessons/course/topics.h"
#include "lessons/figure/built_in_catalog.h"
#include "lessons/figure/html_export.h"
#include "lessons/figure/lettering.h"

namespace indoubt::cli {

namespace {

struct LessonOptions {
    std::string lesson, language = "en", output, challenge;
    bool all = false;
};

void list_lessons(Context& context, const LessonOptions& options) {
    const std::vector<lessons::Lesson> course = lessons::course(options.language);
    Json list = Json::array();
    for (const auto& lesson : course)
        list.push_back({{"name", lesson.name},
                        {"title", lesson.title},
                        {"summary", lesson.summary},
                        {"minutes", lesson.minutes},
                        {"cites", lesson.cites},
                        {"challenge", lesson.challenge.has_value()}});
    if (context.json) return context.print({{"lessons", list}});
    Table table({{"NAME"}, {"MINUTES", Align::right}, {"TITLE", Align::left, 0}, {"TOPIC", Align::left, 0}});
    for (const lessons::Topic& topic : lessons::by_topic(course)) {
        const std::string title = lessons::translated(topic.title, lessons::built_in_catalog(options.language));
        for (const lessons::Lesson* lesson : topic.lessons)
            table.row({lesson->name, std::to_string(lesson->minutes), lesson->title, title});
    }
    table.print();
}

std::string in_language(const lessons::Lesson& lesson, const Text& text) {
    return lessons::translated(text, lessons::built_in_catalog(lesson.language));
}

void print_lesson(const lessons::Lesson& lesson, const lessons::LessonCheck& check) {
    say("{}  {}\n", lesson.title, lesson.scenario.setup.protocol.name);
    if (!lesson.summary.empty() && lesson.summary != lesson.pages.front().say) say("{}\n", Lines{lesson.summary});
    if (!lesson.cites.empty()) say("Source: {}\n", lesson.cites);
    std::size_t moves = 0;
    for (std::size_t i = 0; i < lesson.pages.size(); ++i) {
        const lessons::Page& page = lesson.pages[i];
        say("\nPage {} of {}: {}\n", i + 1, lesson.pages.size(), page.id);
        for (const Text& move : check.pages[i].moves) say("  {:>3}. {}\n", ++moves, in_language(lesson, move));
        if (!page.say.empty()) say("  {}\n", Lines{page.say});
        if (page.question) {
            say("  Question: {}\n", page.question->ask);
            for (const auto& answer : page.question->answers)
                say("    [{}] {}{}\n", answer.correct ? "x" : " ", answer.text, answer.why.empty() ? "" : " - " + answer.why);
        }
        for (const auto& one : check.pages[i].expectations)
            say("  {}  {}{}\n", one.holds ? "as expected" : "NOT AS EXPECTED", one.text, one.found.empty() ? "" : ": " + one.found);
    }
    const char* success = check.graded ? "solved" : "passed";
    say("\n{}, trace {:016x}\n", check.failures.empty() ? success : "FAILED", check.trace_hash);
}

Json lesson_json(const lessons::Lesson& lesson, const lessons::LessonCheck& check) {
    Json pages = Json::array();
    for (std::size_t i = 0; i < lesson.pages.size(); ++i) {
        Json question, moves = Json::array(), expectations = Json::array();
        for (const Text& move : check.pages[i].moves) moves.push_back(in_language(lesson, move));
        if (const auto& asked = lesson.pages[i].question) {
            question = {{"ask", asked->ask}, {"answers", Json::array()}};
            for (const auto& answer : asked->answers)
                question["answers"].push_back({{"text", answer.text}, {"correct", answer.correct}, {"why", answer.why}});
        }
        for (const auto& one : check.pages[i].expectations)
            expectations.push_back({{"text", one.text}, {"holds", one.holds}, {"found", one.found}});
        pages.push_back({{"id", lesson.pages[i].id},
                         {"moves", moves},
                         {"caption", in_language(lesson, check.pages[i].caption)},
                         {"question", question},
                         {"expectations", expectations}});
    }
    return {{"name", lesson.name},
            {"title", lesson.title},
            {"protocol", lesson.scenario.setup.protocol.name},
            {"pages", pages},
            {"violated", check.violated},
            {"failures", check.failures},
            {"passed", check.failures.empty()},
            {"solved", check.graded ? Json(check.failures.empty()) : Json()},
            {"trace_hash", fmt::format("{:016x}", check.trace_hash)}};
}

// A lesson without a translation keeps its own texts, which may well be written in the chosen language.
base::Result<lessons::Lesson> lesson_in_language(const Context& context, const LessonOptions& options) {
    auto lesson = options.challenge.empty() ? lessons::open_lesson(options.lesson, options.language)
                                            : lessons::open_solution(options.lesson, options.challenge, options.language);
    if (!lesson || lesson->language == options.language) return lesson;
    context.message(fmt::format("note: {} has no {} translation, so its own texts are used", options.lesson, options.language));
    lesson->language = options.language;
    return lesson;
}

void run_lesson(Context& context, const LessonOptions& options) {
    if (std::error_code ignored;
        std::filesystem::is_directory(options.lesson, ignored) && (!options.challenge.empty() || !lessons::open_lesson(options.lesson)))
        return mark_solutions(context, options.lesson, options.challenge, options.output);
    if (!options.output.empty())
        return context.fail(base::invalid_argument("--output: only the marks of a folder can be written to a file"));
    const auto lesson = lesson_in_language(context, options);
    if (!context.take(lesson)) return;
    const auto check = lessons::check_lesson(*lesson);
    if (!context.take(check)) return;
    context.json ? context.print(lesson_json(*lesson, *check)) : print_lesson(*lesson, *check);
    std::fflush(stdout);  // the failures come last, also where both streams go to one file
    for (const Text& failure : check->failures) tell("{}\n", failure);
    if (!check->failures.empty()) context.fail_expectation();
}

void export_lesson(Context& context, const LessonOptions& options) {
    if (options.output.empty()) return context.fail(base::invalid_argument("--output: a file name is required"));
    if (std::error_code ignored; std::filesystem::equivalent(options.lesson, options.output, ignored))
        return context.fail(base::invalid_argument("--output: " + options.output + " is the lesson file itself; choose another name"));
    if (options.all == !options.lesson.empty())
        return context.fail(base::invalid_argument("name one lesson, or give --all for the course"));
    std::vector<lessons::Lesson> chosen;
    if (options.all) {
        chosen = lessons::course(options.language);
    } else {
        auto lesson = lesson_in_language(context, options);
        if (!context.take(lesson)) return;
        chosen.push_back(std::move(lesson).value());
    }
    const base::Catalog* catalog = lessons::built_in_catalog(options.language);
    const auto html = options.all ? lessons::course_html(chosen, catalog) : lessons::lesson_html(chosen.front(), catalog);
    if (!context.take(html)) return;
    auto file = ReportFile::open(options.output, "--output", OutputFormat::html, true);
    if (!context.take(file) || !context.take(file->write(*html))) return;
    std::size_t pages = 0;
    for (const lessons::Lesson& lesson : chosen) pages += lesson.pages.size();
    if (context.json)
        return context.print({{"name", options.all ? "course" : chosen.front().name}, {"pages", pages}, {"output", options.output}});
    say("wrote {} to {}\n", counted(pages, "page"), options.output);
}

}  // namespace

void add_lesson_commands(CLI::App& app, Context& context) {
    auto* group = add_group(app, "lesson", "list, run, export and serve lessons on commit protocols");
    auto options = std::make_shared<LessonOptions>();
    auto* list = group->add_subcommand("list", "list the built-in lessons in teaching order");
    auto* run = group->add_subcommand("run", "play a lesson and check its expectations, or grade a solution or a folder of solutions");
    auto* save = group->add_subcommand("export", "write a lesson or the whole course as one HTML file that works offline");
    for (auto* command : {run, save})
        command->add_option("lesson", options->lesson, "the name of a built-in lesson, or a lesson, scenario or solution file")
            ->type_name("NAME|FILE")
            ->required(command == run);
    run->add_option("--challenge", options->challenge, "accept only a solution of this challenge, and grade it by these rules")
        ->type_name("NAME|FILE");
    run->add_option("--output", options->output, "also write the marks of a folder to this CSV file")->type_name("FILE");
    add_spreadsheet_options(*run, context, nullptr);
    add_lesson_serve(*group, context);
    save->add_flag("--all", options->all, "export the whole course, with a table of contents");
    save->add_option("--output", options->output, "the HTML file to write")->type_name("FILE")->required();
    for (auto* command : {list, run, save})
        command->add_option("--language", options->language, "the language of the lesson's texts (default: en)")
            ->type_name("LANGUAGE")
            ->check(CLI::IsMember({"en", "zh_CN"}));
    run->footer(
        "Exit code 1: a move is impossible, a page is never reached, a fault never fires, an expectation fails, an invariant is "
        "violated unexpectedly, or a solution does not solve its challenge.");
    list->callback([&context, options] { list_lessons(context, *options); });
    run->callback([&context, options] { run_lesson(context, *options); });
    save->callback([&context, options] { export_lesson(context, *options); });
}

}  // namespace indoubt::cli
