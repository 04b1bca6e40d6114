// SPDX-License-Identifier: GPL-3.0-or-later
// Any bytes as a lesson, a scenario or a translation. An error names the file, and a lesson that plays can be saved and opened again.
#include <cstdlib>

#include "lessons/course/player.h"

using namespace indoubt;

namespace {

void must(bool good) {
    if (!good) std::abort();
}

template <class T>
bool accepted(const base::Result<T>& result) {
    must(result.ok() || result.error().message.starts_with("file:"));
    return result.ok();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view text(reinterpret_cast<const char*>(data), size);
    static const lessons::Lesson original = lessons::course().at(0);
    accepted(lessons::translated(original, text, "file", "zh_CN"));
    const auto lesson = lessons::parse_lesson(text, "file");
    if (!accepted(lesson)) return 0;
    auto player = lessons::Player::start(*lesson);
    if (!accepted(player)) return 0;
    player->go_to(lesson->pages.size() - 1);
    must(lessons::parse_lesson(player->lesson_text(), "file").ok());
    return 0;
}
