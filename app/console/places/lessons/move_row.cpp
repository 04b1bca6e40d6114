// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lessons/move_row.h"

#include <QHBoxLayout>
#include <QPainter>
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

constexpr int moveGap = 4, lineGap = 2;

bool isAlternative(const OfferedMove& offered) { return offered.move.kind == MoveKind::drop || offered.move.kind == MoveKind::duplicate; }

QString labelOf(const OfferedMove& offered) { return feed::localized(offered.label); }

// Places controls from left to right, line by line.
struct Flow {
    int width = 0, lines = 1;
    int x = 0, line = 0;

    QRect take(int wanted) {
        if (x > 0 && x + wanted > width) {
            x = 0;
            ++line;
        }
        const QRect place(x, line * (moveHeight + lineGap), wanted, moveHeight);
        x += wanted + moveGap;
        return place;
    }
    bool fits() const { return line < lines && x - moveGap <= width; }
};

}  // namespace

MoveRow::MoveRow(std::vector<OfferedMove> moves, const QRect& room, QWidget* parent) : QWidget(parent), m_moves(std::move(moves)) {
    setGeometry(room);
    Flow flow{room.width(), std::max(1, (room.height() - 4) / (moveHeight + lineGap))};
    auto* more = projectorButton("lesson.more", tr("More"), this);
    more->setMenu(projectorMenu(more));
    QList<QWidget*> controls;
    const auto leading = leadingMoves();
    for (const OfferedMove* offered : leading) {
        QWidget* control = controlFor(*offered);
        Flow tried = flow;
        const QRect place = tried.take(control->sizeHint().width());
        Flow withMenu = tried;
        if (offered != leading.back() || !more->menu()->isEmpty()) withMenu.take(more->sizeHint().width());
        if (tried.fits() && withMenu.fits()) {
            control->setGeometry(place);
            controls << control;
            flow = tried;
        } else {
            delete control;
            addToOverflow(more->menu(), *offered);
        }
    }
    if (more->menu()->isEmpty()) {
        delete more;
    } else {
        more->setGeometry(flow.take(more->sizeHint().width()));
        more->raise();  // The order of the children is the tab order.
        controls << more;
    }
    const int used = (flow.line + 1) * (moveHeight + lineGap) - lineGap;
    for (QWidget* control : std::as_const(controls)) control->move(control->x(), control->y() + (room.height() - used) / 2);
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

// A rule separates the row from that of the lane above.
void MoveRow::paintEvent(QPaintEvent*) {
    if (y() > 0) QPainter(this).fillRect(0, 0, width(), 1, theme::tokensOf(this).border);
}

}  // namespace indoubt::console::teaching
