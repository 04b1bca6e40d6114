// SPDX-License-Identifier: GPL-3.0-or-later
// lesson run FOLDER: grades the solutions that a class has handed in.
#include <filesystem>
#include <set>

#include "base/shown_text.h"
#include "cli/common/render.h"
#include "cli/common/report_file.h"
#include "cli/lab/lesson_class.h"
#include "lessons/course/lesson_check.h"

namespace indoubt::cli {

namespace {

struct SolutionMark {
    std::string challenge, reason;  // Without a reason, the challenge is solved.
};

SolutionMark mark_of(const std::filesystem::path& file, const std::string& challenge) {
    if (std::error_code ignored; !is_regular_file(file, ignored)) return {{}, "this is not a regular file"};
    const auto lesson = challenge.empty() ? lessons::open_lesson(file) : lessons::open_solution(file, challenge);
    if (!lesson) return {{}, "not a valid solution: " + lesson.error().message.english()};
    const auto check = lessons::check_lesson(*lesson);
    if (!check) return {lesson->name, check.error().message.english()};
    if (!check->graded) return {{}, "this file is not a solution"};
    // A student could hand in an easier challenge beside the solution.
    static const std::vector<lessons::Lesson> built_in = lessons::course();
    if (challenge.empty() && std::ranges::count(built_in, lesson->name, &lessons::Lesson::name) == 0)
        return {lesson->name, "this challenge is not built in; give its file with --challenge"};
    return {lesson->name, check->failures.empty() ? "" : check->failures.front().english()};
}

// Hidden files are left out, because macOS and version control add them.
base::Result<std::set<std::filesystem::path>> handed_in(const std::string& folder, const std::vector<std::string>& own_files) {
    constexpr std::size_t files_max = 10'000;
    std::set<std::filesystem::path> files;
    std::error_code error, ignored;
    for (std::filesystem::recursive_directory_iterator entry(folder, error), end; !error && entry != end; entry.increment(error)) {
        const auto is_entry = [&](const std::string& own) { return std::filesystem::equivalent(own, *entry, ignored); };
        if (entry->path().filename().string().starts_with('.'))
            entry.disable_recursion_pending();
        else if ((entry->is_symlink(ignored) || !entry->is_directory(ignored)) && std::ranges::none_of(own_files, is_entry))
            files.insert(*entry);
        if (files.size() > files_max) return base::invalid_argument(fmt::format("{} has more than {} files", folder, files_max));
    }
    if (error) return base::invalid_argument(fmt::format("cannot read all of {}: {}", folder, error.message()));
    if (files.empty()) return base::invalid_argument(folder + " is a directory without any files to mark");
    return files;
}

}  // namespace

void mark_solutions(Context& context, const std::string& folder, const std::string& challenge, const std::string& csv_file) {
    if (!challenge.empty() && !context.take(lessons::open_lesson(challenge))) return;
    const auto files = handed_in(folder, {challenge, csv_file});
    if (!context.take(files)) return;
    auto report = ReportFile::open(csv_file, "--output", OutputFormat::csv);
    if (!context.take(report)) return;
    Json list = Json::array();
    Table table({{"FILE", Align::left, 0}, {"CHALLENGE"}, {"RESULT"}, {"REASON", Align::left, 0}});
    const base::CsvStyle style = context.csv_style_for(true);
    std::string csv = style.header({"file", "challenge", "result", "reason"});
    std::size_t solved = 0;
    for (const std::filesystem::path& file : *files) {
        SolutionMark mark = mark_of(file, challenge);
        if (const std::size_t at = mark.reason.find(file.string() + ":"); at != std::string::npos)
            mark.reason.erase(at, file.string().size() + 1);
        const std::string name = base::shown(file.lexically_relative(folder).string()), reason = base::shown(mark.reason);
        const std::string result = reason.empty() ? "solved" : "not solved";
        solved += reason.empty() ? 1U : 0U;
        list.push_back({{"file", name}, {"challenge", mark.challenge}, {"solved", reason.empty()}, {"reason", reason}});
        table.row({name, mark.challenge, result, reason});
        csv += style.line({name, mark.challenge, result, reason});
    }
    if (report->wanted() && !context.take(report->write(csv))) return;
    if (solved < files->size()) context.fail_expectation();
    if (context.json) return context.print({{"files", list}, {"solved", solved}});
    table.print();
    say("{} of {} solved\n", solved, files->size());
}

}  // namespace indoubt::cli
