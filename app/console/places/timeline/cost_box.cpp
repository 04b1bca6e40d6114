// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/timeline/cost_box.h"

#include <QPainter>
#include <cmath>

#include "feed/text/localized.h"
#include "ui/theme/fonts.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/theme.h"

namespace indoubt::console::timeline {
namespace {

using theme::TextRole;

constexpr int costHeight = 24;

double wide(TextRole role, const QString& text) { return theme::tabularWidth(theme::font(role), text); }

}  // namespace

Cost costOf(const view::TimelineModel& model) {
    Cost cost;
    const view::TimelineCost& c = model.cost;
    cost.known = c.traced && c.messages_due > 0;
    cost.messages = {static_cast<int>(c.messages), static_cast<int>(c.messages_due), static_cast<int>(c.extra_messages)};
    cost.forced = {static_cast<int>(c.forced_writes), static_cast<int>(c.forced_writes_due), static_cast<int>(c.extra_forced)};
    cost.delays = {static_cast<int>(c.delays), static_cast<int>(c.delays_due), 0};
    for (const auto& [name, count] : c.extra)
        cost.beyond << (count == 1 ? feed::localized(name) : QStringLiteral("%1 %2").arg(count).arg(feed::localized(name)));
    return cost;
}

CostBox::CostBox(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("costBox"));
    setFixedHeight(costHeight);
}

QList<CostBox::Cell> CostBox::cells() const {
    const Cost& c = m_cost;
    const auto cell = [&](bool met, const QString& name, const CostLine& line) {
        return Cell{met, name, QString::number(line.seen + line.extra), !met ? tr("(normally %1)").arg(line.expected) : QString()};
    };
    QList<Cell> list{cell(c.messages.met(), tr("messages"), c.messages), cell(c.forced.met(), tr("forced writes"), c.forced)};
    // How many delays it takes is a matter of a calm run, and messages that overtake each other may save one.
    if (c.messages.extra == 0) list << cell(c.delays.seen <= c.delays.expected, tr("delays"), c.delays);
    return list;
}

double CostBox::cellWidth(const Cell& cell) const {
    return 12 + (cell.tick ? 20 : 0) + wide(TextRole::Small, cell.name) + 7 + wide(TextRole::Strong, cell.number) +
           (cell.remark.isEmpty() ? 0 : 6 + wide(TextRole::Small, cell.remark)) + 12;
}

void CostBox::setCost(const Cost& cost) {
    m_cost = cost;
    setVisible(cost.known);
    QStringList words;
    for (const Cell& cell : cells()) words << QStringLiteral("%1 %2 %3").arg(cell.name, cell.number, cell.remark).trimmed();
    setAccessibleName(tr("Cost: %1").arg(feed::listed(words)));
    setToolTip(
        tr("Messages between nodes, forced writes and message delays. A check mark means that the count is normal for this protocol.") +
        (cost.beyond.isEmpty() ? QString() : QStringLiteral("\n") + tr("Extra: %1").arg(feed::listed(cost.beyond))));
    updateGeometry();
    update();
}

QSize CostBox::sizeHint() const {
    double w = 24 + wide(TextRole::Caps, tr("COST"));
    for (const Cell& cell : cells()) w += cellWidth(cell);
    return {static_cast<int>(std::ceil(w)) + 2, costHeight};
}

void CostBox::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const theme::Tokens& t = theme::tokensOf(this);
    p.setRenderHint(QPainter::Antialiasing);
    p.setPen(QPen(t.border, 1));
    p.setBrush(t.panel);
    p.drawRoundedRect(QRectF(0.5, 0.5, width() - 1, height() - 1), 4, 4);
    double x = 12;
    p.setFont(theme::font(TextRole::Caps));
    p.setPen(t.muted);
    p.drawText(QRectF(x, 0, width(), height()), Qt::AlignLeft | Qt::AlignVCenter, tr("COST"));
    x += wide(TextRole::Caps, tr("COST")) + 12;
    for (const Cell& cell : cells()) {
        p.fillRect(QRectF(std::round(x), 1, 1, height() - 2), t.border);
        double at = x + 12;
        if (cell.tick) {
            theme::paintGlyph(p, theme::Glyph::Check, QRectF(at - 2, height() / 2.0 - 8, 16, 16), t, t.text);
            at += 20;
        }
        const auto put = [&](TextRole role, const QColor& ink, const QString& text) {
            p.setFont(theme::font(role));
            p.setPen(ink);
            theme::drawTabular(p, QRectF(at, 0, width(), height()), Qt::AlignLeft | Qt::AlignVCenter, text);
            at += wide(role, text);
        };
        put(TextRole::Small, t.muted, cell.name);
        at += 7;
        put(TextRole::Strong, t.text, cell.number);
        at += 6;
        put(TextRole::Small, t.muted, cell.remark);
        x += cellWidth(cell);
    }
}

}  // namespace indoubt::console::timeline
