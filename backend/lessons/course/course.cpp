// SPDX-License-Identifier: GPL-3.0-or-later
// Finds lessons and their translations: in the built-in course, or in files.
#include <algorithm>
#include <charconv>
#include <filesystem>
#include <iterator>

#include "base/bounded_read.h"
#include "base/nearest.h"
#include "indoubt/v1/lesson.pb.h"
#include "lessons/course/built_in_files.h"
#include "lessons/course/lesson_source.h"
#include "lessons/course/topics.h"

namespace indoubt::lessons {

namespace {

constexpr std::string_view lesson_suffix = ".lesson.textproto";

// Empty: the file cannot have a translation.
std::string translation_path(std::string_view path, const std::string& language) {
    if (!path.ends_with(lesson_suffix)) return {};
    path.remove_suffix(lesson_suffix.size());
    return std::string(path) + "." + language + std::string(lesson_suffix);
}

// Without its number. Empty for a translation.
std::string built_in_name(const BuiltInFile& file) {
    const std::string name = lesson_name(std::string(file.name));
    return name.find('.') == std::string::npos ? name.substr(name.find('-') + 1) : std::string();
}

base::Result<Lesson> open_built_in(const BuiltInFile& file, const std::string& language) {
    auto lesson = parse_lesson(file.text, std::string(file.name));
    if (!lesson) return lesson;
    lesson->name = built_in_name(file);
    std::from_chars(file.name.data(), file.name.data() + file.name.size(), lesson->number);
    const auto names = suggested_path();
    if (const auto at = std::ranges::find(names, lesson->name); at != names.end()) {
        if (at != names.begin()) lesson->previous = *std::prev(at);
        if (std::next(at) != names.end()) lesson->next = *std::next(at);
    }
    const std::string path = translation_path(file.name, language);
    for (const BuiltInFile& other : built_in_files())
        if (other.name == path) return translated(std::move(lesson).value(), other.text, path, language);
    return lesson;
}

base::Result<Lesson> open_file(const std::string& path, const std::string& language) {
    const auto text = base::read_file(path, lesson_bytes_max);
    if (!text) return text.error();
    auto lesson = parse_lesson(*text, path);
    const std::string other = translation_path(path, language);
    std::error_code ignored;
    if (!lesson || !std::filesystem::exists(other, ignored)) return lesson;
    const auto translation = base::read_file(other, lesson_bytes_max);
    if (!translation) return translation.error();
    return translated(std::move(lesson).value(), *translation, other, language);
}

base::Result<Lesson> with_named_challenge(const Lesson& solution, const std::string& language) {
    const TextFile& file = solution.source->file;
    const std::string& name = solution.source->message->solution().challenge();
    const FieldPath field{{"solution"}, {"challenge"}};
    const auto files = built_in_files();
    const auto built_in = name.empty() ? files.end() : std::ranges::find(files, name, built_in_name);
    const auto beside = std::filesystem::path(file.name()).parent_path() / (name + std::string(lesson_suffix));
    std::error_code ignored;
    const bool is_beside = name.find('/') == std::string::npos && std::filesystem::exists(beside, ignored);
    if (built_in == files.end() && !is_beside)
        return file.invalid(field, msg("there is no built-in challenge \"%1\" and no file %1.lesson.textproto in this directory", name));
    if (built_in != files.end() && is_beside)
        return file.invalid(field, msg("\"%1\" names both a built-in lesson and a file in this directory; rename the file", name));
    auto challenge = is_beside ? open_file(beside, language) : open_built_in(*built_in, language);
    return challenge ? with_solution(std::move(challenge).value(), solution) : challenge;
}

}  // namespace

base::Result<Lesson> open_lesson(const std::string& name_or_path, const std::string& language) {
    std::vector<std::string> names;
    for (const BuiltInFile& file : built_in_files()) {
        const std::string name = built_in_name(file);
        if (name.empty()) continue;
        if (name == name_or_path) return open_built_in(file, language);
        names.push_back(name);
    }
    std::error_code ignored;
    if (name_or_path.find_first_of("/.") != std::string::npos || std::filesystem::exists(name_or_path, ignored)) {
        auto lesson = open_file(name_or_path, language);
        if (lesson && lesson->source->message->has_solution()) return with_named_challenge(*lesson, language);
        if (!lesson || !name_or_path.ends_with(".solution.textproto")) return lesson;
        return lesson->source->file.invalid({}, msg("the file's name says that it is a solution, but it contains none"));
    }
    const std::string nearest = base::nearest(name_or_path, names);
    if (nearest.empty()) return base::not_found(msg("there is no lesson or file named \"%1\"", name_or_path));
    return base::not_found(msg("there is no lesson or file named \"%1\"; did you mean %2?", name_or_path, nearest));
}

base::Result<Lesson> open_solution(const std::string& path, const std::string& challenge, const std::string& language) {
    auto rules = open_lesson(challenge, language);
    if (!rules) return rules;
    auto solution = open_file(path, language);
    if (!solution) return solution;
    if (rules->source->message->has_solution() || solution->source->message->solution().challenge() != rules->name)
        return solution->source->file.invalid({{"solution"}}, msg("this file is not a solution of the challenge \"%1\"", rules->name));
    return with_solution(std::move(rules).value(), *solution);
}

base::Result<Lesson> blank_lesson(const events::ProtocolChoice& protocol, unsigned participants, unsigned faults,
                                  const std::string& title) {
    v1::Lesson lesson;
    lesson.set_title(title);
    v1::Scenario& scenario = *lesson.mutable_scenario();
    scenario.set_protocol(protocol.name);
    scenario.set_cooperative(protocol.cooperative);
    scenario.set_faults(faults);
    v1::Scenario::Pay& pay = *scenario.add_steps()->mutable_pay();
    pay.set_reference("P1");
    pay.set_currency("EUR");
    for (unsigned i = 0; i < participants; ++i) {
        auto& bank = *scenario.add_participants();
        bank.set_node(std::string(1, static_cast<char>('A' + i)));
        auto& account = *bank.add_accounts();
        account.set_account(std::string(1, static_cast<char>('a' + i)));
        account.set_currency("EUR");
        account.set_balance(i == 0 ? "2000.00" : "0.00");
        auto& leg = *pay.add_legs();
        leg.set_kind(i == 0 ? "debit" : "credit");
        leg.set_node(bank.node());
        leg.set_account(account.account());
        leg.set_amount(std::to_string(100 * (i == 0 ? participants - 1 : 1)));
    }
    auto& page = *lesson.add_pages();
    page.set_id("start");
    page.set_say(title);
    auto blank = parse_lesson(lesson.Utf8DebugString(), "stepper");
    if (blank) blank->pages.front().say.clear();
    return blank;
}

bool has_managers(const commit::Protocol& protocol) {
    return protocol.declared.keepers == commit::Keepers::managers || protocol.refuted.faults > 0;
}

bool can_cooperate(const commit::Protocol& protocol) {
    return !has_managers(protocol) && protocol.declared.termination == commit::Declared::none;
}

// CourseTest makes sure that every built-in file opens.
std::vector<Lesson> course(const std::string& language) {
    std::vector<Lesson> lessons;
    for (const BuiltInFile& file : built_in_files()) {
        if (built_in_name(file).empty()) continue;
        if (auto lesson = open_built_in(file, language)) lessons.push_back(std::move(lesson).value());
    }
    return lessons;
}

}  // namespace indoubt::lessons
