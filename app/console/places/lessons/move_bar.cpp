// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lessons/move_bar.h"

#include <QApplication>
#include <algorithm>
#include <utility>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/lessons/move_row.h"
#include "places/lessons/projector.h"

namespace indoubt::console::teaching {

namespace {

constexpr int barHeight = 32, barGap = 8, clusterMovesWidth = 460;

}  // namespace

MoveBar::MoveBar(const lessons::Player& player, QWidget* parent)
    : QWidget(parent),
      m_player(player),
      m_selector(projectorButton("lesson.node", {}, this)),
      m_partition(projectorButton("lesson.partition", tr("Partition…"), this)),
      m_inspect(projectorButton("lesson.inspect", tr("Inspect"), this)) {
    setFixedHeight(barHeight);
    m_selector->setFont(projectorFont(true));
    m_selector->setMenu(projectorMenu(m_selector));
    connect(m_selector->menu(), &QMenu::aboutToShow, this, &MoveBar::fillNodeMenu);
    connect(m_partition, &QPushButton::clicked, this, &MoveBar::partitionRequested);
    connect(m_inspect, &QPushButton::clicked, this, &MoveBar::inspectorToggled);
}

void MoveBar::refresh(base::NodeId node, bool inspecting) {
    m_node = node;
    m_selector->setText(widgets::buttonText(tr("Moves of %1").arg(feed::qs(node.name()))));
    m_inspect->setText(inspecting ? tr("Close inspector") : tr("Inspect"));
    arrange();
}

bool MoveBar::losesFocus() const { return m_moves && m_moves->isAncestorOf(QApplication::focusWidget()); }

void MoveBar::resizeEvent(QResizeEvent*) { arrange(); }

void MoveBar::fillNodeMenu() {
    m_selector->menu()->clear();
    for (const simulation::NodeSituation& node : m_player.stepper().situation().lanes()) {
        const QString name = feed::qs(node.node.name()) + QStringLiteral("  ") + feed::localized(events::stored_name(node.title));
        m_selector->menu()->addAction(widgets::buttonText(name), this, [this, id = node.node] { emit nodeSelected(id); });
    }
}

void MoveBar::arrange() {
    if (m_moves) {
        m_moves->hide();
        m_moves->deleteLater();  // One of its buttons may be sending a signal.
    }
    const bool hidden = m_player.question_open();
    const auto place = [hidden](QPushButton* button, int left) {
        button->setGeometry(left, (barHeight - moveHeight) / 2, button->sizeHint().width(), moveHeight);
        button->setVisible(!hidden);
    };
    place(m_selector, 0);
    place(m_inspect, width() - m_inspect->sizeHint().width());
    place(m_partition, m_inspect->x() - barGap - m_partition->sizeHint().width());
    m_moves = new QWidget(this);
    if (hidden) {
        m_moves->setGeometry(rect());
        auto* note = projectorLabel("lesson.movesHidden", projectorFont(), m_moves);
        note->setInk(widgets::Ink::Muted);
        note->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
        note->setText(tr("The possible moves appear with the answer."));
        note->resize(size());
    } else {
        const int left = m_selector->width() + barGap;
        m_moves->setGeometry(left, 0, m_partition->x() - barGap - left, barHeight);
        addMoves();
    }
    m_moves->show();
}

void MoveBar::addMoves() {
    std::vector<simulation::OfferedMove> ofNode, ofCluster;
    for (simulation::OfferedMove& offered : m_player.stepper().offered())
        if (offered.move.node == m_node || offered.move.node.empty())
            (offered.move.node.empty() ? ofCluster : ofNode).push_back(std::move(offered));
    const auto addRow = [this](std::vector<simulation::OfferedMove> moves, int left, int right, const QString& name) {
        auto* row = new MoveRow(std::move(moves), QRect(left, 0, right - left, barHeight), m_moves);
        row->setAccessibleName(name);
        connect(row, &MoveRow::chosen, this, &MoveBar::chosen);
        return row;
    };
    int split = m_moves->width();
    MoveRow* cluster = addRow(std::move(ofCluster), 0, std::min(clusterMovesWidth, split / 2), tr("Moves of the whole cluster"));
    cluster->resize(cluster->childrenRect().width(), barHeight);
    split -= cluster->width();
    cluster->move(split, 0);
    addRow(std::move(ofNode), 0, split - barGap, tr("Moves of %1").arg(feed::qs(m_node.name())))->lower();

    QWidget* previous = m_selector;
    for (auto* button : m_moves->findChildren<QPushButton*>()) setTabOrder(std::exchange(previous, button), button);
}

}  // namespace indoubt::console::teaching
