// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lessons/stage.h"

#include <QApplication>
#include <algorithm>
#include <map>
#include <utility>

#include "feed/text/wording.h"
#include "places/lessons/figure_view.h"
#include "places/lessons/move_row.h"
#include "places/lessons/projector.h"

namespace indoubt::console::teaching {

namespace {

constexpr int movesWidth = 370, movesGap = 8, narrowestFigure = 560;
constexpr int clusterRowHeight = 32;  // for the moves that belong to no lane
constexpr int figureTop = 8;          // With the axis of the figure, this makes room for that row.

}  // namespace

Stage::Stage(const lessons::Player& player, QWidget* parent) : QScrollArea(parent), m_player(player), m_figure(new FigureView(this)) {
    setObjectName(QStringLiteral("lesson.stage"));
    setAccessibleName(tr("Nodes and their possible moves"));
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::ClickFocus);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    setMinimumHeight(200);
    setBackgroundRole(QPalette::Base);
    setWidget(new QWidget);
    m_figure->setParent(widget());
}

void Stage::refresh(std::size_t currentFrom) {
    m_currentFrom = currentFrom;
    arrange();
}

void Stage::resizeEvent(QResizeEvent* event) {
    QScrollArea::resizeEvent(event);
    arrange();
}

void Stage::arrange() {
    lessons::FigureOptions options;
    options.width = std::max(viewport()->width() - movesWidth - movesGap, narrowestFigure);
    options.height = viewport()->height() - figureTop;
    options.current_from = m_currentFrom;
    options.hide_answer = m_player.question_open();
    m_figure->draw(m_player.stepper(), options);
    m_figure->move(0, figureTop);

    if (m_moves) {
        // Otherwise the focus would pass to a button that the next Enter presses by accident.
        if (m_moves->isAncestorOf(QApplication::focusWidget())) setFocus();
        m_moves->hide();
        m_moves->deleteLater();  // One of its buttons may be sending a signal.
    }
    m_moves = new QWidget(widget());
    m_moves->setGeometry(m_figure->width() + movesGap, 0, movesWidth, figureTop + m_figure->height());
    if (options.hide_answer) {
        auto* note = projectorLabel("lesson.movesHidden", projectorFont(), m_moves);
        note->setInk(widgets::Ink::Muted);
        note->setAlignment(Qt::AlignCenter);
        note->setText(tr("The possible moves appear with the answer."));
        note->resize(m_moves->size());
    } else {
        addMoves();
    }
    m_moves->show();
    widget()->resize(m_moves->geometry().right() + 1, m_moves->height());
}

void Stage::addMoves() {
    std::map<base::NodeId, std::vector<simulation::OfferedMove>> byNode;
    for (simulation::OfferedMove& offered : m_player.stepper().offered()) byNode[offered.move.node].push_back(std::move(offered));

    auto* partition = projectorButton("lesson.partition", tr("Partition…"), m_moves);
    partition->setGeometry(0, 3, partition->sizeHint().width(), moveHeight);
    connect(partition, &QPushButton::clicked, this, &Stage::partitionRequested);
    const int left = partition->width() + 4;
    addRow(std::move(byNode[{}]), QRect(left, 0, movesWidth - left, clusterRowHeight), tr("Moves of the whole cluster"));
    for (const lessons::LaneBox& lane : m_figure->figure().lanes)
        addRow(std::move(byNode[lane.node]), QRect(0, figureTop + qRound(lane.top), movesWidth, qRound(lane.height)),
               tr("Moves of %1").arg(feed::qs(lane.node.name())));

    QWidget* previous = this;
    for (auto* button : m_moves->findChildren<QPushButton*>()) setTabOrder(std::exchange(previous, button), button);
}

void Stage::addRow(std::vector<simulation::OfferedMove> moves, const QRect& room, const QString& name) {
    auto* row = new MoveRow(std::move(moves), room, m_moves);
    row->setAccessibleName(name);
    connect(row, &MoveRow::chosen, this, &Stage::chosen);
}

}  // namespace indoubt::console::teaching
