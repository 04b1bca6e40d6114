// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/bar_chart.h"

#include <QKeyEvent>
#include <QPainter>
#include <QScrollArea>
#include <QToolTip>
#include <algorithm>

#include "ui/theme/fonts.h"
#include "ui/theme/theme.h"

namespace indoubt::console::widgets {

namespace {

constexpr int bar_row_height = 34, bar_columns_height = 170, bar_text_height = 20, bar_inset = 4;

// A value that is not zero stays visible.
double barLength(double share, int room) { return share <= 0 ? 0 : std::max(share * room, 2.0); }

QString barDescription(const BarChart::Bar& bar) { return bar.label + u'\n' + bar.detail; }

}  // namespace

BarChart::BarChart(Qt::Orientation orientation, QWidget* parent) : QWidget(parent), m_orientation(orientation) {
    setMouseTracking(true);
    setFocusPolicy(Qt::StrongFocus);
    setProperty("indoubtRing", true);
    setProperty("indoubtEnds", true);
}

void BarChart::setBars(const QList<Bar>& bars) {
    m_bars = bars;
    m_most = 1;
    for (const Bar& bar : bars) m_most = std::max({m_most, bar.value, bar.mark});
    m_highest = static_cast<int>(std::max_element(bars.begin(), bars.end(), [](const Bar& a, const Bar& b) { return a.value < b.value; }) -
                                 bars.begin());
    m_hovered = -1;
    setFixedHeight(m_orientation == Qt::Vertical ? bar_columns_height : bar_row_height * static_cast<int>(bars.size()));
    setVisible(!bars.isEmpty());
    setCurrent(m_current);
}

QRect BarChart::cell(int index) const {
    if (m_orientation == Qt::Horizontal) return {0, index * bar_row_height, width(), bar_row_height};
    const auto edge = [this](int at) { return bar_inset + at * (width() - 2 * bar_inset) / static_cast<int>(m_bars.size()); };
    return {edge(index), bar_text_height, edge(index + 1) - edge(index), height() - 2 * bar_text_height};
}

int BarChart::barAt(QPoint position) const {
    for (int i = 0; i < m_bars.size(); ++i)
        if (cell(i).contains(position)) return i;
    return -1;
}

void BarChart::setCurrent(int index) {
    m_current = std::max(0, std::min(index, static_cast<int>(m_bars.size()) - 1));
    setAccessibleDescription(m_bars.isEmpty() ? QString() : barDescription(m_bars.at(m_current)));
    update();
}

bool BarChart::event(QEvent* event) {
    if (event->type() == QEvent::Leave) {
        m_hovered = -1;
        update();
    }
    if (event->type() != QEvent::ToolTip) return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    if (const int index = barAt(help->pos()); index >= 0)
        QToolTip::showText(help->globalPos(), barDescription(m_bars.at(index)), this, cell(index));
    return true;
}

void BarChart::mouseMoveEvent(QMouseEvent* event) {
    m_hovered = barAt(event->pos());
    setCursor(m_hovered >= 0 && m_bars.at(m_hovered).opens ? Qt::PointingHandCursor : Qt::ArrowCursor);
    update();
}

void BarChart::mousePressEvent(QMouseEvent* event) {
    const int index = barAt(event->pos());
    if (index < 0 || event->button() != Qt::LeftButton) return;
    setCurrent(index);
    if (m_bars.at(index).opens) emit opened(index);
}

void BarChart::keyPressEvent(QKeyEvent* event) {
    switch (m_bars.isEmpty() ? 0 : event->key()) {
        case Qt::Key_Left:
        case Qt::Key_Up:
            setCurrent(m_current - 1);
            break;
        case Qt::Key_Right:
        case Qt::Key_Down:
            setCurrent(m_current + 1);
            break;
        case Qt::Key_Home:
            setCurrent(0);
            break;
        case Qt::Key_End:
            setCurrent(static_cast<int>(m_bars.size()));
            break;
        case Qt::Key_Return:
        case Qt::Key_Enter:
            if (m_bars.at(m_current).opens) emit opened(m_current);
            return;
        default:
            return QWidget::keyPressEvent(event);
    }
    for (QWidget* outer = parentWidget(); outer; outer = outer->parentWidget())
        if (auto* area = qobject_cast<QScrollArea*>(outer)) {
            const QPoint centre = mapTo(area->widget(), cell(m_current).center());
            area->ensureVisible(centre.x(), centre.y());
        }
}

void BarChart::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    const theme::Tokens& tokens = theme::tokensOf(this);
    for (int i = 0; i < m_bars.size(); ++i) {
        if (hasFocus() && i == m_current)
            painter.fillRect(cell(i), tokens.selection);
        else if (i == m_hovered && m_bars.at(i).opens)
            painter.fillRect(cell(i), tokens.rowHover);
        if (m_orientation == Qt::Horizontal)
            paintRow(painter, i);
        else
            paintColumn(painter, i);
    }
}

void BarChart::paintRow(QPainter& painter, int index) const {
    constexpr int gap = 8, thickness = 6, tailWidth = 52;
    const theme::Tokens& tokens = theme::tokensOf(this);
    const Bar& bar = m_bars.at(index);
    const QRect box = cell(index).adjusted(bar_inset, 2, -bar_inset, 0);
    QRect line(box.topLeft(), QSize(box.width(), bar_text_height));
    const auto write = [&](const QString& text, theme::TextRole role, const QColor& ink, Qt::Alignment side) {
        if (text.isEmpty()) return;
        painter.setFont(theme::font(role));
        painter.setPen(ink);
        painter.drawText(line, static_cast<int>(side | Qt::AlignVCenter),
                         painter.fontMetrics().elidedText(text, Qt::ElideMiddle, line.width()));
        line.setRight(line.right() - painter.fontMetrics().horizontalAdvance(text) - gap);
    };
    write(bar.tail, theme::TextRole::Small, tokens.muted, Qt::AlignRight);
    if (std::any_of(m_bars.begin(), m_bars.end(), [](const Bar& one) { return !one.tail.isEmpty(); }))
        line.setRight(std::min(line.right(), box.right() - tailWidth));
    write(bar.text, theme::TextRole::Reference, tokens.text, Qt::AlignRight);
    write(bar.label, theme::TextRole::Body, tokens.text, Qt::AlignLeft);
    const int top = line.bottom() + 2;
    painter.fillRect(QRectF(box.left(), top, barLength(bar.value / m_most, box.width()), thickness), tokens.active);
    if (bar.mark > 0)
        painter.fillRect(QRectF(box.left() + barLength(bar.mark / m_most, box.width()) - 2, top - 2, 2, thickness + 4), tokens.text);
}

void BarChart::paintColumn(QPainter& painter, int index) const {
    const theme::Tokens& tokens = theme::tokensOf(this);
    const Bar& bar = m_bars.at(index);
    const QRect box = cell(index);
    const int foot = box.bottom() + 1;
    const double length = barLength(bar.value / m_most, box.height());
    painter.fillRect(QRectF(box.left() + 3, foot - length, box.width() - 6, length), tokens.active);
    if (bar.mark > 0)
        painter.fillRect(QRectF(box.left() + 1, foot - barLength(bar.mark / m_most, box.height()), box.width() - 2, 2), tokens.text);
    painter.fillRect(QRect(box.left(), foot, box.width(), 1), tokens.border);
    if (index % 3 == 0)
        theme::drawText(painter, QRect(box.left(), foot, 3 * box.width(), bar_text_height), Qt::AlignVCenter, bar.label,
                        theme::TextRole::Axis, tokens.muted);
    if (index != (m_hovered >= 0 ? m_hovered : hasFocus() ? m_current : m_highest)) return;
    painter.setFont(theme::font(theme::TextRole::SmallStrong));
    painter.setPen(tokens.text);
    const int room = painter.fontMetrics().horizontalAdvance(bar.text) + 2;
    const int left = std::max(0, std::min(box.center().x() - room / 2, width() - room));
    painter.drawText(QRect(left, 0, room, bar_text_height), Qt::AlignCenter, bar.text);
}

}  // namespace indoubt::console::widgets
