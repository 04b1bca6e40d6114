// SPDX-License-Identifier: GPL-3.0-or-later
// A page's question and its answers. Once the question is closed, each answer says whether it is correct, and why.
#pragma once
#include <QWidget>

#include "lessons/course/player.h"

namespace indoubt::console::teaching {

class QuestionPanel : public QWidget {
    Q_OBJECT
  public:
    // Shows the player's current question, which must exist.
    QuestionPanel(const lessons::Player& player, QWidget* parent);

  signals:
    void answered(std::size_t choice);
};

}  // namespace indoubt::console::teaching
