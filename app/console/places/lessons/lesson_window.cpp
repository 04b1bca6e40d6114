// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lessons/lesson_window.h"

#include <utility>

namespace indoubt::console::teaching {

LessonWindow::LessonWindow(lessons::Player player, QWidget* parent) : QWidget(parent, Qt::Window), m_player(std::move(player)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(QString::fromStdString(m_player.lesson().title));
}

}  // namespace indoubt::console::teaching
