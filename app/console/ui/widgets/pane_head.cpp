// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/pane_head.h"

#include <QHBoxLayout>
#include <QPainter>
#include <QSpacerItem>
#include <QSplitter>
#include <QVBoxLayout>

#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::widgets {

using theme::TextRole;
namespace grid = theme::grid;

namespace {
constexpr int remark_gap = 8, remark_end = 4;  // before and after the remark
}

PaneHead::PaneHead(const QString& title, QWidget* parent)
    : QWidget(parent),
      m_lead(new QSpacerItem(0, 0, QSizePolicy::Fixed)),
      m_layout(theme::padded<QHBoxLayout>(this, {0, 0, grid::cellPad, 1}, 8)),
      m_right(new ElidedLabel({}, TextRole::Small, Ink::Muted)) {
    setFixedHeight(grid::paneHead);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_layout->addSpacerItem(m_lead);
    m_layout->addStretch(1);
    m_right->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_right->hide();
    m_layout->addWidget(m_right, 0, Qt::AlignVCenter);
    setTitle(title);
}

void PaneHead::setTitle(const QString& title) {
    m_title = title;
    setAccessibleName(title);
    measure();
}

void PaneHead::setRemark(const QString& remark) {
    if (m_remark == remark) return;
    m_remark = remark;
    measure();
}

void PaneHead::setRight(const QString& text) {
    m_right->setText(text);
    m_right->setVisible(!text.isEmpty());
}

void PaneHead::addLeft(QWidget* control) {
    // Before the stretch, which is followed by the right text and the right controls.
    m_layout->insertWidget(m_layout->indexOf(m_right) - 1, control, 0, Qt::AlignVCenter);
}

void PaneHead::addRight(QWidget* control) { m_layout->addWidget(control, 0, Qt::AlignVCenter); }

void PaneHead::measure() {
    const int title = QFontMetrics(theme::font(TextRole::Caps)).horizontalAdvance(m_title.toUpper());
    const int remark = m_remark.isEmpty()
                           ? remark_end
                           : remark_gap + static_cast<int>(theme::tabularWidth(theme::font(TextRole::Small), m_remark)) + 1 + remark_end;
    m_lead->changeSize(grid::pad + title + remark, 0, m_remark.isEmpty() ? QSizePolicy::Fixed : QSizePolicy::Maximum);  // a remark gives way, the title does not
    m_layout->invalidate();
    update();
}

QSize PaneHead::sizeHint() const { return {m_layout->sizeHint().width(), grid::paneHead}; }
QSize PaneHead::minimumSizeHint() const { return {80, grid::paneHead}; }

void PaneHead::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const theme::Tokens& t = theme::tokensOf(this);
    p.fillRect(rect(), t.panel);
    p.fillRect(QRect(0, height() - 1, width(), 1), t.border);
    const QString title = m_title.toUpper();
    const QRect area(grid::pad, 0, width() - grid::pad, height() - 1);
    theme::drawText(p, area, Qt::AlignVCenter | Qt::AlignLeft, title, TextRole::Caps, t.text);
    if (m_remark.isEmpty()) return;
    const int x = grid::pad + QFontMetrics(p.font()).horizontalAdvance(title) + remark_gap;
    // Whatever stands first after the lead limits the remark.
    int end = width() - grid::cellPad;
    for (int i = 0; i < m_layout->count(); ++i)
        if (const QWidget* w = m_layout->itemAt(i)->widget(); w != nullptr && w->isVisible()) {
            end = std::min(end, w->x() - remark_end);
        }
    p.setFont(theme::font(TextRole::Small));
    p.setPen(t.muted);
    const qreal room = std::max(0, end - x);
    theme::drawTabular(p, QRectF(x, 0, room, height() - 1), Qt::AlignVCenter | Qt::AlignLeft, theme::elidedTabular(p.font(), m_remark, room));
}

Pane::Pane(const QString& title, QWidget* body, QWidget* parent) : Surface(parent), m_head(new PaneHead(title, this)), m_body(body) {
    auto* layout = theme::tight<QVBoxLayout>(this);
    layout->addWidget(m_head);
    layout->addWidget(m_body, 1);
    setAccessibleName(title);
}

void Surface::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.fillRect(rect(), theme::tokensOf(this).surface);
}

Rule::Rule(Qt::Orientation orientation, bool divider, QWidget* parent) : QWidget(parent), m_divider(divider) {
    if (orientation == Qt::Horizontal)
        setFixedHeight(1);
    else
        setFixedWidth(1);
}

void Rule::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const theme::Tokens& t = theme::tokensOf(this);
    p.fillRect(rect(), m_divider ? t.divider : t.border);
}

QSplitter* splitter(Qt::Orientation orientation, const char* name, std::initializer_list<QWidget*> parts, const QList<int>& sizes, QWidget* parent) {
    auto* made = new QSplitter(orientation, parent);
    made->setObjectName(QLatin1String(name));
    for (QWidget* part : parts) made->addWidget(part);
    made->setSizes(sizes);
    return made;
}

}  // namespace indoubt::console::widgets
