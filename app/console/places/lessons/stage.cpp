// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lessons/stage.h"

#include <QApplication>
#include <QHBoxLayout>
#include <QVBoxLayout>
#include <algorithm>

#include "places/lessons/figure_view.h"
#include "places/lessons/inspector.h"
#include "places/lessons/move_bar.h"
#include "places/lessons/projector.h"
#include "ui/theme/metrics.h"

namespace indoubt::console::teaching {

Stage::Stage(const lessons::Player& player, QWidget* parent)
    : QWidget(parent),
      m_player(player),
      m_area(scrolling(new FigureView(this), this)),
      m_figure(qobject_cast<FigureView*>(m_area->widget())),
      m_inspector(new Inspector(this)),
      m_moves(new MoveBar(player, this)) {
    setObjectName(QStringLiteral("lesson.stage"));
    setAccessibleName(tr("Nodes and their possible moves"));
    setFocusPolicy(Qt::ClickFocus);
    m_area->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_area->setMinimumHeight(200);
    m_area->viewport()->installEventFilter(this);
    auto* views = theme::tight<QHBoxLayout>(nullptr, 8);
    views->addWidget(m_area, 1);
    views->addWidget(m_inspector);
    auto* layout = theme::tight<QVBoxLayout>(this, 2);
    layout->addLayout(views, 1);
    layout->addWidget(m_moves);

    connect(m_moves, &MoveBar::chosen, this, &Stage::chosen);
    connect(m_moves, &MoveBar::partitionRequested, this, &Stage::partitionRequested);
    connect(m_moves, &MoveBar::inspectorToggled, this, &Stage::toggleInspector);
    connect(m_moves, &MoveBar::nodeSelected, this, &Stage::select);
    connect(m_figure, &FigureView::nodeClicked, this, &Stage::select);
    connect(m_figure, &FigureView::messageClicked, this, [this](std::size_t send) {
        if (m_player.question_open()) return;
        m_message = send;
        m_inspecting = true;
        select(m_player.stepper().trace()[send].message()->to);
    });
}

void Stage::refresh(bool followRun) {
    const simulation::Stepper& stepper = m_player.stepper();
    const std::size_t made = stepper.history().size();
    const auto next = m_player.upcoming_move();
    if (followRun && !m_inspecting && next && !next->node.empty()) m_node = next->node;
    const auto nodes = stepper.situation().lanes();
    if (std::ranges::count(nodes, m_node, &simulation::NodeSituation::node) == 0) m_node = nodes.front().node;
    m_message.reset();
    if (made > 0 && stepper.history().back().offered.sent >= 0) m_message = stepper.history().back().offered.sent;
    m_scroll.reset();
    showSelection();
}

void Stage::selectNextNode() {
    const auto& lanes = m_figure->figure().lanes;
    const auto lane = std::ranges::find(lanes, m_node, &lessons::LaneBox::node);
    select(lanes[static_cast<std::size_t>(lane - lanes.begin() + 1) % lanes.size()].node);
}

void Stage::toggleInspector() {
    m_inspecting = !m_inspecting;
    showSelection();
}

void Stage::select(base::NodeId node) {
    m_node = node;
    const lessons::Figure& figure = m_figure->figure();
    m_scroll = figure.scroll < figure.scroll_max ? std::optional(figure.scroll) : std::nullopt;
    showSelection();
}

void Stage::showSelection() {
    // The focus would otherwise pass to a button that the next Enter presses by accident.
    if (m_moves->losesFocus() || (m_player.question_open() && isAncestorOf(QApplication::focusWidget()))) setFocus();
    m_moves->refresh(m_node, m_inspecting);
    const bool inspects = m_inspecting && !m_player.question_open();
    if (inspects) m_inspector->inspect(m_player.stepper(), m_node, m_message);
    m_inspector->setVisible(inspects);
    drawFigure();
}

bool Stage::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize) drawFigure();
    return QWidget::eventFilter(watched, event);
}

void Stage::drawFigure() {
    lessons::FigureOptions options = lessons::options_for(m_player);
    options.width = m_area->viewport()->width();
    options.height = m_area->viewport()->height();
    options.scroll = m_scroll;
    if (!options.hide_answer) options.selected_node = m_node;
    if (m_inspector->isVisible()) options.selected_message = m_message;
    m_figure->draw(m_player.stepper(), options);
}

}  // namespace indoubt::console::teaching
