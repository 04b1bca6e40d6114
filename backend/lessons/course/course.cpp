// SPDX-License-Identifier: GPL-3.0-or-later
// Finds lessons and their translations: in the built-in course, or in files.
#include <algorithm>
#include <filesystem>

#include "base/bounded_read.h"
#include "base/nearest.h"
#include "lessons/course/built_in_files.h"
#include "lessons/course/lesson_source.h"

namespace indoubt::lessons {

namespace {

constexpr std::string_view lesson_suffix = ".lesson.textproto";

// Empty: the file cannot have a translation.
std::string translation_path(std::string_view path, const std::string& language) {
    if (!path.ends_with(lesson_suffix)) return {};
    path.remove_suffix(lesson_suffix.size());
    return std::string(path) + "." + language + std::string(lesson_suffix);
}

// Without the number that gives the teaching order. Empty for a translation.
std::string built_in_name(const BuiltInFile& file) {
    const std::string name = lesson_name(std::string(file.name));
    return name.find('.') == std::string::npos ? name.substr(name.find('-') + 1) : std::string();
}

base::Result<Lesson> open_built_in(const BuiltInFile& file, const std::string& language) {
    auto lesson = parse_lesson(file.text, std::string(file.name));
    if (!lesson) return lesson;
    lesson->name = built_in_name(file);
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
    if (name_or_path.find_first_of("/.") != std::string::npos || std::filesystem::exists(name_or_path, ignored))
        return open_file(name_or_path, language);
    const std::string nearest = base::nearest(name_or_path, names);
    if (nearest.empty()) return base::not_found(msg("there is no lesson or file named \"%1\"", name_or_path));
    return base::not_found(msg("there is no lesson or file named \"%1\"; did you mean %2?", name_or_path, nearest));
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
