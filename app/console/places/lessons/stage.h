// SPDX-License-Identifier: GPL-3.0-or-later
// The figure of a player's run, with the possible moves beside each lane.
#pragma once
#include <QScrollArea>

#include "lessons/course/player.h"

class QPushButton;

namespace indoubt::console::teaching {

class FigureView;

class Stage : public QScrollArea {
    Q_OBJECT
  public:
    Stage(const lessons::Player& player, QWidget* parent);
    // Shows the player's current state. The moves from `currentFrom` on are emphasised.
    void refresh(std::size_t currentFrom);

  signals:
    void chosen(const indoubt::simulation::PlannedMove& move);
    void partitionRequested();

  protected:
    void resizeEvent(QResizeEvent* event) override;

  private:
    void arrange();
    void addMoves();
    void addRow(std::vector<simulation::OfferedMove> moves, const QRect& room, const QString& name);

    const lessons::Player& m_player;
    std::size_t m_currentFrom = 0;
    FigureView* m_figure;
    QWidget* m_moves = nullptr;  // is replaced after every move
};

}  // namespace indoubt::console::teaching
