// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/labels.h"

#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>
#include <algorithm>
#include <cmath>

#include "ui/theme/metrics.h"
#include "ui/theme/style.h"
#include "ui/theme/style_paint.h"
#include "ui/theme/theme.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::widgets {

using theme::TextRole;

namespace {

const QColor& inkOf(Ink ink, const theme::Tokens& t) { return ink == Ink::Text ? t.text : t.muted; }

}  // namespace

TextLabel::TextLabel(const QString& text, TextRole role, Ink ink, QWidget* parent) : QLabel(text, parent), m_ink(ink) {
    setFont(theme::font(role));
    setTextFormat(Qt::PlainText);
    recolour();
    if (const theme::Theme* installed = theme::Theme::installed()) connect(installed, &theme::Theme::changed, this, &TextLabel::recolour);
}

void TextLabel::setText(const QString& text) {
    setTextFormat(Qt::PlainText);
    QLabel::setText(text);
}

void TextLabel::setMarkup(const Markup& markup) {
    if (textFormat() == Qt::RichText && text() == markup.html()) return;
    setTextFormat(Qt::RichText);
    QLabel::setText(markup.html());
}

void TextLabel::setInk(Ink ink) {
    m_ink = ink;
    recolour();
}

void TextLabel::setRole(TextRole role) { setFont(theme::font(role)); }

void TextLabel::recolour() {
    m_busy = true;
    QPalette p;  // this one role only: all others keep following the window
    p.setColor(QPalette::WindowText, inkOf(m_ink, theme::tokensOf(this)));
    setPalette(p);
    m_busy = false;
}

void TextLabel::changeEvent(QEvent* event) {
    QLabel::changeEvent(event);
    // Our own setPalette comes by here too; so does entering a pinned subtree.
    if ((event->type() == QEvent::PaletteChange || event->type() == QEvent::ParentChange) && !m_busy) recolour();
}

ElidedLabel::ElidedLabel(const QString& text, TextRole role, Ink ink, QWidget* parent) : QWidget(parent), m_role(role), m_ink(ink) {
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    setText(text);
}

void ElidedLabel::setText(const QString& text) {
    if (m_text == text && !text.isEmpty()) return;
    // All digits have the same width, so a number that changes needs no new layout.
    const bool sameWidth = std::ranges::equal(m_text, text, [](QChar a, QChar b) { return a == b || (a.isDigit() && b.isDigit()); });
    m_text = text;
    setAccessibleName(text);
    if (!sameWidth) updateGeometry();
    update();
}

void ElidedLabel::setAlignment(Qt::Alignment alignment) {
    m_alignment = alignment;
    update();
}

void ElidedLabel::setElide(Qt::TextElideMode mode) {
    m_mode = mode;
    update();
}

QSize ElidedLabel::sizeHint() const {
    const QFontMetricsF metrics(theme::font(m_role));
    return {static_cast<int>(std::ceil(theme::tabularWidth(theme::font(m_role), m_text))) + 1, static_cast<int>(std::ceil(metrics.height()))};
}

QSize ElidedLabel::minimumSizeHint() const {
    const QFontMetricsF metrics(theme::font(m_role));
    return {std::min(sizeHint().width(), static_cast<int>(metrics.averageCharWidth() * 6)), sizeHint().height()};
}

void ElidedLabel::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.setFont(theme::font(m_role));
    const theme::Tokens& t = theme::tokensOf(this);
    p.setPen(isEnabled() ? inkOf(m_ink, t) : t.onDisabled);
    if (const bool link = testAttribute(Qt::WA_SetCursor) && cursor().shape() == Qt::PointingHandCursor; link && (m_alignment & Qt::AlignLeft)) {
        const int below = std::min(height(), (height() + p.fontMetrics().height()) / 2) - 1;
        p.fillRect(QRectF(0, below, theme::tabularWidth(p.font(), m_text), 1), QBrush(t.muted, Qt::Dense4Pattern));
    }
    theme::drawTabular(p, rect(), static_cast<int>(m_alignment), theme::elidedTabular(p.font(), m_text, width(), m_mode));
}

bool ElidedLabel::event(QEvent* event) {
    if (event->type() == QEvent::ToolTip && toolTip().isEmpty()) {
        auto* help = static_cast<QHelpEvent*>(event);
        if (sizeHint().width() > width())
            QToolTip::showText(help->globalPos(), m_text, this);
        else
            QToolTip::hideText();
        return true;
    }
    return QWidget::event(event);
}

KeyHint::KeyHint(const QString& key, QWidget* parent) : QWidget(parent), m_key(key) {
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setAccessibleName(tr("key %1").arg(key));
}

QSizeF KeyHint::size(const QString& key) {
    return {std::max(16.0, std::ceil(QFontMetricsF(theme::font(TextRole::Axis)).horizontalAdvance(key)) + 9), 16};
}

QSize KeyHint::sizeHint() const { return size(m_key).toSize(); }

void KeyHint::paint(QPainter& p, const QRectF& box, const QString& key, const theme::Tokens& t) {
    p.save();
    theme::paint::box(p, box, t.panel, t.border, 3.5);
    theme::drawTabular(p, box, Qt::AlignCenter, key, TextRole::Axis, t.muted);
    p.restore();
}

void KeyHint::paintEvent(QPaintEvent*) {
    QPainter p(this);
    paint(p, rect(), m_key, theme::tokensOf(this));
}

GlyphLabel::GlyphLabel(theme::Glyph glyph, int size, QWidget* parent) : QWidget(parent), m_glyph(glyph), m_size(size) {
    setFixedSize(size, size);
    setGlyph(glyph);
}

void GlyphLabel::setGlyph(theme::Glyph glyph) {
    m_glyph = glyph;
    setAccessibleName(theme::glyphWord(glyph));
    update();
}

void GlyphLabel::paintEvent(QPaintEvent*) {
    QPainter p(this);
    theme::paintGlyph(p, m_glyph, rect(), theme::tokensOf(this));
}

namespace {

QPushButton* button(const QString& text, theme::ButtonKind kind, QWidget* parent) {
    auto* made = new QPushButton(buttonText(text), parent);
    theme::setButtonKind(made, kind);
    made->setAutoDefault(false);
    made->setFocusPolicy(Qt::StrongFocus);
    made->setAccessibleName(text);
    return made;
}

}  // namespace

TextLabel* wrappedLabel(const char* name, theme::TextRole role, Ink ink, QWidget* parent) {
    auto* label = new TextLabel({}, role, ink, parent);
    label->setObjectName(QLatin1String(name));
    label->setWordWrap(true);
    return label;
}

QPushButton* primaryButton(const QString& text, QWidget* parent) { return button(text, theme::ButtonKind::Primary, parent); }

QPushButton* secondaryButton(const QString& text, QWidget* parent, bool compact) {
    QPushButton* made = button(text, theme::ButtonKind::Secondary, parent);
    if (compact) theme::setCompact(made);
    return made;
}

QPushButton* linkButton(const QString& text, QWidget* parent) {
    QPushButton* made = button(text, theme::ButtonKind::Link, parent);
    made->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    return made;
}

QPushButton* quietButton(const QString& text, QWidget* parent) {
    QPushButton* made = button(text, theme::ButtonKind::Quiet, parent);
    theme::setCompact(made);
    return made;
}

QPushButton* iconButton(theme::Glyph glyph, const QString& name, QWidget* parent) {
    QPushButton* made = button({}, theme::ButtonKind::Icon, parent);
    made->setIcon(theme::glyphIcon(glyph));
    made->setAccessibleName(name);
    made->setToolTip(name);
    made->setFixedSize(theme::grid::minimumTarget, theme::grid::minimumTarget);
    return made;
}

}  // namespace indoubt::console::widgets
