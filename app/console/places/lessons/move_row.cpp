// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lessons/move_row.h"

#include <QHBoxLayout>
#include <algorithm>
#include <utility>

#include "feed/text/localized.h"
#include "places/lessons/projector.h"
#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"

namespace indoubt::console::teaching {

namespace {

using simulation::OfferedMove;
using MoveKind = simulation::PlannedMove::Kind;

constexpr int moveGap = 4;

bool isAlternative(const OfferedMove& offered) { return offered.move.kind == MoveKind::drop || offered.move.kind == MoveKind::duplicate; }

QString labelOf(const OfferedMove& offered) { return feed::localized(offered.label); }

}  // namespace

MoveRow::MoveRow(std::vector<OfferedMove> moves, const QRect& room, QWidget* parent) : QWidget(parent), m_moves(std::move(moves)) {
    setGeometry(room);
    int left = 0;
    const auto place = [&](QWidget* control) {
        control->setGeometry(left, (room.height() - moveHeight) / 2, control->sizeHint().width(), moveHeight);
        left += control->width() + moveGap;
    };
    auto* more = projectorButton("lesson.more", tr("More"), this);
    more->setMenu(projectorMenu(more));
    const auto leading = leadingMoves();
    for (const OfferedMove* offered : leading) {
        QWidget* control = controlFor(*offered);
        const bool mayNeedMenu = offered != leading.back() || !more->menu()->isEmpty();
        if (left + control->sizeHint().width() + (mayNeedMenu ? moveGap + more->sizeHint().width() : 0) <= room.width()) {
            place(control);
        } else {
            delete control;
            addToOverflow(more->menu(), *offered);
        }
    }
    if (more->menu()->isEmpty()) {
        delete more;
    } else {
        place(more);
        more->raise();  // The order of the children is the tab order.
    }
}

std::vector<const OfferedMove*> MoveRow::leadingMoves() const {
    std::vector<const OfferedMove*> leading;
    for (const OfferedMove& offered : m_moves) {
        const auto delivers = [&](const OfferedMove& other) { return other.move.kind == MoveKind::deliver && other.sent == offered.sent; };
        if (!isAlternative(offered) || std::ranges::none_of(m_moves, delivers)) leading.push_back(&offered);
    }
    // What remains of them drops a message that cannot be delivered, which is seldom of interest.
    std::ranges::stable_partition(leading, [](const OfferedMove* offered) { return !isAlternative(*offered); });
    return leading;
}

std::vector<const OfferedMove*> MoveRow::alternativesTo(const OfferedMove& offered) const {
    std::vector<const OfferedMove*> alternatives;
    if (offered.move.kind != MoveKind::deliver) return alternatives;
    for (const OfferedMove& other : m_moves)
        if (isAlternative(other) && other.sent == offered.sent) alternatives.push_back(&other);
    return alternatives;
}

QWidget* MoveRow::controlFor(const OfferedMove& offered) {
    auto* button = projectorButton("lesson.move", labelOf(offered), this);
    if (offered.mistaken) button->setIcon(theme::glyphIcon(theme::Glyph::FaultTag));
    button->setAccessibleName(labelOf(offered));
    button->setAccessibleDescription(feed::localized(offered.description));
    connect(button, &QPushButton::clicked, this, [this, &offered] { emit chosen(offered.move); });
    if (alternativesTo(offered).empty()) return button;

    auto* chip = new QWidget(this);
    auto* arrow = projectorButton("lesson.messageMenu", {}, chip);
    arrow->setIcon(theme::glyphIcon(theme::Glyph::ChevronDown));
    arrow->setAccessibleName(tr("Drop or duplicate %1").arg(labelOf(offered)));
    auto* layout = theme::tight<QHBoxLayout>(chip);
    for (QPushButton* part : {button, arrow}) {
        part->setFixedHeight(moveHeight);
        layout->addWidget(part);
    }
    arrow->raise();
    auto* menu = projectorMenu(chip);
    addMessageEntries(menu, offered);
    const auto open = [menu, chip] { menu->popup(chip->mapToGlobal(chip->rect().bottomLeft())); };
    chip->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(chip, &QWidget::customContextMenuRequested, menu, open);
    connect(arrow, &QPushButton::clicked, menu, open);
    return chip;
}

void MoveRow::addEntry(QMenu* menu, const QString& text, const OfferedMove& offered) {
    connect(menu->addAction(widgets::buttonText(text)), &QAction::triggered, this, [this, &offered] { emit chosen(offered.move); });
}

void MoveRow::addMessageEntries(QMenu* menu, const OfferedMove& delivery) {
    addEntry(menu, tr("Deliver"), delivery);
    for (const OfferedMove* other : alternativesTo(delivery))
        addEntry(menu, other->move.kind == MoveKind::drop ? tr("Drop") : tr("Duplicate"), *other);
}

void MoveRow::addToOverflow(QMenu* menu, const OfferedMove& offered) {
    if (alternativesTo(offered).empty()) return addEntry(menu, labelOf(offered), offered);
    auto* submenu = projectorMenu(menu);
    submenu->setTitle(widgets::buttonText(labelOf(offered)));
    addMessageEntries(submenu, offered);
    menu->addMenu(submenu);
}

}  // namespace indoubt::console::teaching
