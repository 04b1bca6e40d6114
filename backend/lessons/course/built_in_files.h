// SPDX-License-Identifier: GPL-3.0-or-later
// The files of resources/lessons, which the build compiles into the programs (packaging/cmake/embed_lessons.cmake).
#pragma once
#include <string_view>
#include <vector>

namespace indoubt::lessons {

struct BuiltInFile {
    std::string_view name, text;  // "03-coordinator-crash.lesson.textproto"
};

std::vector<BuiltInFile> built_in_files();  // sorted by name

}  // namespace indoubt::lessons
