// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/chip.h"

#include <QPainter>
#include <cmath>

#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "ui/theme/strokes.h"
#include "ui/theme/style_paint.h"
#include "ui/theme/theme.h"

namespace indoubt::console::widgets {

using theme::TextRole;
namespace grid = theme::grid;

Chip::Chip(const QString& text, theme::Glyph glyph, QWidget* parent) : QAbstractButton(parent), m_glyph(glyph) {
    setText(text);
    setShortcut({});  // it paints an & as it is, so none marks a key
    setAccessibleName(text);
    setFocusPolicy(Qt::NoFocus);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setAttribute(Qt::WA_Hover);
}

void Chip::setGlyph(theme::Glyph glyph) {
    m_glyph = glyph;
    updateGeometry();
    update();
}

void Chip::setPressable(bool pressable) {
    m_pressable = pressable;
    setFocusPolicy(pressable ? Qt::TabFocus : Qt::NoFocus);
    updateGeometry();
}

void Chip::setTail(const QString& tail) {
    m_tail = tail;
    setAccessibleName(tail.isEmpty() ? text() : text() + QLatin1Char(' ') + tail);
    updateGeometry();
    update();
}

QSize Chip::sizeHint() const {
    qreal w = theme::tabularWidth(theme::font(strongText() ? TextRole::SmallStrong : TextRole::Small), text()) + 16;
    if (m_glyph != theme::Glyph::None) w += 20;
    if (!m_tail.isEmpty()) w += theme::tabularWidth(theme::font(TextRole::Small), m_tail) + 5;
    return {static_cast<int>(std::ceil(w)), m_pressable || isCheckable() ? grid::minimumTarget : grid::chip};
}

QRect Chip::chipRect() const { return {0, (height() - grid::chip) / 2, width(), grid::chip}; }

QColor Chip::edge(const theme::Tokens& tokens) const {
    return isChecked() ? tokens.accent : m_pressable ? tokens.buttonEdge : tokens.border;
}

void Chip::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const theme::Tokens& t = theme::tokensOf(this);
    const QRectF box = chipRect();
    const bool live = m_pressable || isCheckable();
    const QColor fill = isChecked()            ? t.selection
                        : isDown() && live     ? t.buttonPressed
                        : underMouse() && live ? t.rowHover
                        : strongText()         ? t.surface
                                               : t.panel;
    theme::paint::box(p, box, fill, edge(t), grid::radius);
    qreal x = 8;
    if (m_glyph != theme::Glyph::None) {
        theme::paintGlyph(p, m_glyph, QRectF(x - 1, box.top() + 3, 14, 14), t);
        x += 20 - 1;
    }
    theme::drawTabular(p, QRectF(x, box.top(), box.width() - x, box.height()), Qt::AlignVCenter | Qt::AlignLeft, text(), strongText() ? TextRole::SmallStrong : TextRole::Small, isEnabled() ? t.text : t.onDisabled);
    if (m_tail.isEmpty()) return;
    x += theme::tabularWidth(p.font(), text()) + 5;
    p.setFont(theme::font(TextRole::Small));
    theme::drawTabular(p, QRectF(x, box.top(), box.width() - x, box.height()), Qt::AlignVCenter | Qt::AlignLeft, m_tail);
}

StateChip::StateChip(QWidget* parent) : Chip({}, theme::Glyph::Active, parent) {}

void StateChip::setStatus(theme::PaymentState state, const QString& word, const QString& tail) {
    m_state = state;
    setText(word);
    setGlyph(theme::stateGlyph(state));
    setTail(tail);
}

QColor StateChip::edge(const theme::Tokens& tokens) const {
    // A verdict is no alarm: it keeps the quiet edge.
    return theme::isVerdict(m_state) ? tokens.buttonEdge : tokens.state(m_state);
}

FaultChip::FaultChip(const QString& text, QWidget* parent) : QWidget(parent) {
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setText(text);
}

void FaultChip::setText(const QString& text) {
    m_text = text;
    setAccessibleName(tr("Injected fault: %1").arg(text));
    updateGeometry();
    update();
}

QSize FaultChip::sizeHint() const { return {static_cast<int>(std::ceil(theme::faultTagSize(m_text).width())), grid::chip}; }

void FaultChip::paintEvent(QPaintEvent*) {
    QPainter p(this);
    theme::drawFaultTag(p, theme::tokensOf(this), QPointF(0, 1), m_text);
}

FaultTag::FaultTag(const QString& text, QWidget* parent) : QAbstractButton(parent) {
    setText(text);
    setAccessibleName(tr("Remove the fault: %1").arg(text));
    setCursor(Qt::PointingHandCursor);
    setFocusPolicy(Qt::TabFocus);
    setProperty("indoubtRing", true);
}

static QString withRoomForCross(const QString& text) { return text + QString(5, u' '); }

QSize FaultTag::sizeHint() const { return {static_cast<int>(std::ceil(theme::faultTagSize(withRoomForCross(text())).width())), grid::minimumTarget}; }

void FaultTag::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const theme::Tokens& t = theme::tokensOf(this);
    const QRectF box = theme::drawFaultTag(p, t, QPointF(0, 3), withRoomForCross(text()));
    if (isEnabled()) theme::paintGlyph(p, theme::Glyph::Close, QRectF(box.right() - 17, box.center().y() - 7, 14, 14), t);
}

}  // namespace indoubt::console::widgets
