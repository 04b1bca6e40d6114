// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/vote_marks.h"

#include <QCoreApplication>
#include <QPainter>

#include "ui/theme/fonts.h"
#include "ui/theme/paths.h"

namespace indoubt::console::theme {

// The names of messages are not translated.
QString voteWord(VoteMark mark) {
    switch (mark) {
        case VoteMark::None:
            break;
        case VoteMark::Yes:
            return QStringLiteral("YES");
        case VoteMark::No:
            return QStringLiteral("NO");
        case VoteMark::ReadOnly:
            return QStringLiteral("RO");
        case VoteMark::Awaited:
            return QStringLiteral("…");
        case VoteMark::Late:
            return QCoreApplication::translate("VoteMark", "late");
        case VoteMark::Unknown:
            return QStringLiteral("?");
        case VoteMark::NotNeeded:
            return QStringLiteral("–");
    }
    return {};
}

qreal voteMarkWidth(VoteMark mark) {
    const bool framed = mark == VoteMark::No || mark == VoteMark::Late;
    return tabularWidth(font(TextRole::AxisStrong), voteWord(mark)) + (framed ? 10 : 0);
}

void paintVoteMark(QPainter& painter, VoteMark mark, QPointF centre, const Tokens& tokens) {
    if (mark == VoteMark::None) return;
    constexpr qreal height = 16;
    QRectF box(0, 0, voteMarkWidth(mark), height);
    box.moveCenter(centre);
    const Saved saved(painter);
    if (mark == VoteMark::No || mark == VoteMark::Late) {
        painter.setPen(mark == VoteMark::No ? QPen(tokens.text) : QPen(tokens.inDoubt, 1, Qt::DashLine));
        painter.setBrush(mark == VoteMark::No ? tokens.text : tokens.inDoubtTint);
        painter.drawRoundedRect(box, height / 2, height / 2);
    }
    const bool cast = mark == VoteMark::Yes || mark == VoteMark::ReadOnly;
    const QColor ink = cast ? tokens.active : mark == VoteMark::No ? tokens.surface : mark == VoteMark::Late ? tokens.text : tokens.muted;
    drawTabular(painter, box, Qt::AlignCenter, voteWord(mark), TextRole::AxisStrong, ink);
}

}  // namespace indoubt::console::theme
