// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/segmented_control.h"

#include <QCursor>
#include <QPainter>
#include <QPainterPath>
#include <QWheelEvent>
#include <cmath>

#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "ui/theme/style_paint.h"
#include "ui/theme/theme.h"
#include "ui/widgets/accessible.h"

namespace indoubt::console::widgets {
namespace {

QFont segmentFont(bool chosen) {
    QFont f = theme::font(theme::TextRole::Small);
    if (chosen) f.setWeight(QFont::Medium);
    return f;
}

}  // namespace

SegmentedControl::SegmentedControl(const QStringList& labels, QWidget* parent) : QTabBar(parent) {
    setDrawBase(false);
    setExpanding(false);
    setUsesScrollButtons(false);
    setElideMode(Qt::ElideNone);
    setAttribute(Qt::WA_Hover);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setProperty("indoubtRing", true);
    setAccessibleName(labels.join(QStringLiteral(", ")));
    describe(this, QAccessible::PageTabList);
    for (const QString& text : labels) setLabel(addTab({}), text);
}

// QTabBar reads an ampersand as a mnemonic, and a label can be the name of a file.
QString SegmentedControl::label(int index) const { return tabText(index).replace(QLatin1String("&&"), QLatin1String("&")); }

void SegmentedControl::setLabel(int index, const QString& text) {
    const bool shown = !text.isEmpty();
    if (label(index) == text && isTabVisible(index) == shown) return;
    setTabEnabled(index, shown);  // The arrow keys skip only tabs that are disabled.
    setTabVisible(index, shown);
    setTabText(index, QString(text).replace(u'&', QLatin1String("&&")));
}

QSize SegmentedControl::tabSizeHint(int index) const {
    return {static_cast<int>(std::ceil(theme::tabularWidth(segmentFont(true), label(index)))) + 21, theme::grid::buttonCompact};
}

QSize SegmentedControl::sizeHint() const {
    int width = 1;
    for (int i = 0; i < count(); ++i) width += isTabVisible(i) ? tabSizeHint(i).width() : 0;
    return {width, theme::grid::buttonCompact};
}

void SegmentedControl::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const theme::Tokens& t = theme::tokensOf(this);
    const QRectF frame(0, 0, sizeHint().width(), height());
    const auto segment = [this](int index) { return tabRect(index).adjusted(0, 0, 1, 0); };
    const int hovered = underMouse() ? tabAt(mapFromGlobal(QCursor::pos())) : -1;
    p.setRenderHint(QPainter::Antialiasing);
    QPainterPath round;
    round.addRoundedRect(frame, theme::grid::radius, theme::grid::radius);
    p.fillPath(round, isEnabled() ? t.surface : t.disabled);
    p.save();
    p.setClipPath(round);
    for (int i = 0; i < count(); ++i) {
        if (!isTabVisible(i)) continue;
        const QRect box = segment(i);
        const bool chosen = i == currentIndex(), on = isEnabled();
        if (chosen && isEnabled()) {
            p.fillRect(box, t.selection);
        } else if (i == hovered && on) {
            p.fillRect(box, t.rowHover);
        }
        p.setFont(segmentFont(chosen));
        p.setPen(!on ? t.onDisabled : chosen ? t.text : t.muted);
        theme::drawTabular(p, box, Qt::AlignCenter, label(i));
    }
    p.restore();
    theme::paint::box(p, frame, {}, isEnabled() ? t.buttonEdge : t.border, theme::grid::radius);
    for (int i = 1; i < count(); ++i)
        if (isTabVisible(i)) p.fillRect(QRect(segment(i).left(), 1, 1, height() - 2), t.buttonEdge);
    if (isEnabled() && currentIndex() >= 0) {
        const QRect box = segment(currentIndex());
        p.setClipPath(round);
        p.fillRect(QRect(box.left(), height() - 2, box.width(), 2), t.accent);
    }
}

// Scrolling over the control must not change a choice such as Commit or Roll back.
void SegmentedControl::wheelEvent(QWheelEvent* event) { event->ignore(); }

}  // namespace indoubt::console::widgets
