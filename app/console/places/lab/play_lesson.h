// SPDX-License-Identifier: GPL-3.0-or-later
// Reads and starts a lesson on a worker thread, and then shows it in a lesson window.
#pragma once
#include <functional>

#include "feed/stream/place.h"
#include "lessons/course/lesson.h"

namespace indoubt::console::lab {

// Nothing happens if `receiver` is deleted before the lesson has started.
void playLesson(const feed::Context& context, QObject* receiver, const std::function<base::Result<lessons::Lesson>()>& read,
                const std::function<void(const base::Error&)>& failed);

}  // namespace indoubt::console::lab
