// SPDX-License-Identifier: GPL-3.0-or-later
// A window in which a class follows a lesson on a projector and tries moves of its own. It deletes itself when it is closed.
#pragma once
#include <QWidget>

#include "lessons/course/player.h"

namespace indoubt::console::teaching {

class LessonWindow : public QWidget {
    Q_OBJECT
  public:
    explicit LessonWindow(lessons::Player player, QWidget* parent = nullptr);

    const lessons::Player& player() const { return m_player; }

  private:
    lessons::Player m_player;
};

}  // namespace indoubt::console::teaching
