// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lab/play_lesson.h"

#include <utility>

#include "places/lessons/lesson_window.h"

namespace indoubt::console::lab {

void playLesson(const feed::Context& context, QObject* receiver, const std::function<base::Result<lessons::Lesson>()>& read,
                const std::function<void(const base::Error&)>& failed) {
    const auto start = [read]() -> base::Result<lessons::Player> {
        auto lesson = read();
        if (!lesson.ok()) return lesson.error();
        return lessons::Player::start(std::move(*lesson));
    };
    context.executor->background(receiver, {}, start, [session = context.session, failed](base::Result<lessons::Player>& player) {
        if (!player.ok()) return failed(player.error());
        // The window has no parent, so that it stays open when the Lab is rebuilt for another language or another sandbox.
        auto* window = new teaching::LessonWindow(std::move(*player));
        QObject::connect(session, &QObject::destroyed, window, [window] { delete window; });
        window->show();
    });
}

}  // namespace indoubt::console::lab
