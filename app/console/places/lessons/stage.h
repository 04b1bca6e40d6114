// SPDX-License-Identifier: GPL-3.0-or-later
// The figure of a player's run, the possible moves of the selected node, and the inspector.
#pragma once
#include <QWidget>
#include <optional>

#include "lessons/course/player.h"

class QScrollArea;

namespace indoubt::console::teaching {

class FigureView;
class Inspector;
class MoveBar;

class Stage : public QWidget {
    Q_OBJECT
  public:
    Stage(const lessons::Player& player, QWidget* parent);
    // Shows the player's current state. With `followRun`, it selects the node that moves next, unless another one is being inspected.
    void refresh(bool followRun);
    void selectNextNode();
    void toggleInspector();

  signals:
    void chosen(const indoubt::simulation::PlannedMove& move);
    void partitionRequested();

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void select(base::NodeId node);
    void showSelection();
    void drawFigure();

    const lessons::Player& m_player;
    base::NodeId m_node;
    std::optional<std::size_t> m_message;  // a send event in the trace
    std::optional<double> m_scroll;        // is kept while only the selection changes
    bool m_inspecting = false;
    QScrollArea* m_area;
    FigureView* m_figure;
    Inspector* m_inspector;
    MoveBar* m_moves;
};

}  // namespace indoubt::console::teaching
