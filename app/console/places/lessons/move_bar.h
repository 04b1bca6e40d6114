// SPDX-License-Identifier: GPL-3.0-or-later
// One row of buttons: the possible moves of the selected node, and those of the whole cluster.
#pragma once
#include <QWidget>

#include "lessons/course/player.h"

class QPushButton;

namespace indoubt::console::teaching {

class MoveBar : public QWidget {
    Q_OBJECT
  public:
    MoveBar(const lessons::Player& player, QWidget* parent);
    void refresh(base::NodeId node, bool inspecting);
    bool losesFocus() const;  // refresh() would delete the button that has the focus

  signals:
    void chosen(const indoubt::simulation::PlannedMove& move);
    void nodeSelected(indoubt::base::NodeId node);
    void partitionRequested();
    void inspectorToggled();

  protected:
    void resizeEvent(QResizeEvent* event) override;

  private:
    void fillNodeMenu();
    void arrange();
    void addMoves();

    const lessons::Player& m_player;
    base::NodeId m_node;
    QPushButton *m_selector, *m_partition, *m_inspect;
    QWidget* m_moves = nullptr;  // is replaced after every move
};

}  // namespace indoubt::console::teaching
