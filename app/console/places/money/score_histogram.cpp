// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/score_histogram.h"

#include <QMouseEvent>
#include <QPainter>
#include <cmath>

#include "feed/text/wording.h"
#include "ui/theme/fonts.h"
#include "ui/theme/theme.h"

namespace indoubt::console::money {

namespace {
constexpr qreal score_handle_height = 24, score_handle_reach = 12;
constexpr qreal score_axis_foot = 0.3;  // in decades; it gives a single payment a visible bar
}  // namespace

ScoreHistogram::ScoreHistogram(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("risk.histogram"));
    setAccessibleName(tr("Payments by risk score"));
    setMouseTracking(true);
    setMinimumHeight(150);
    makeBins();
}

void ScoreHistogram::setScores(const std::map<std::int64_t, risk::Tally>& scores) {
    m_scores = scores;
    makeBins();
}

void ScoreHistogram::setThresholds(const risk::Thresholds& thresholds) {
    m_thresholds = thresholds;
    if (m_dragging == Handle::None) makeBins();  // The axis stays still during a drag.
    update();
}

void ScoreHistogram::makeBins() {
    std::int64_t top = m_thresholds.reject + m_thresholds.reject / 4;
    if (const auto blocked = m_scores.lower_bound(risk::points_max); blocked != m_scores.begin())
        top = std::max(top, std::prev(blocked)->first);
    m_step = top <= 30 ? 1 : top <= 200 ? 5 : top <= 400 ? 10 : 25;
    const std::int64_t last = top / m_step + 1;
    m_bins.assign(static_cast<std::size_t>(last + 1), {});
    for (const auto& [score, tally] : m_scores)
        m_bins[static_cast<std::size_t>(std::clamp<std::int64_t>(score / m_step, 0, last))] += tally;
    const std::uint64_t most = std::max<std::uint64_t>(std::ranges::max(m_bins, {}, &risk::Tally::payments).payments, 10);
    m_decades = static_cast<int>(std::ceil(std::log10(static_cast<double>(most))));
    update();
}

QRectF ScoreHistogram::plot() const { return QRectF(rect()).adjusted(68, 8 + score_handle_height, -16, -44); }

qreal ScoreHistogram::xOf(std::int64_t score) const {
    return plot().left() + plot().width() * static_cast<qreal>(score) / static_cast<qreal>(m_step * std::ssize(m_bins));
}

qreal ScoreHistogram::yOf(double count) const {
    return plot().bottom() - plot().height() * (std::log10(count) + score_axis_foot) / (m_decades + score_axis_foot);
}

qreal ScoreHistogram::binAt(qreal x) const { return (x - xOf(0)) / (xOf(m_step) - xOf(0)); }

QString ScoreHistogram::handleText(Handle handle) const {
    return handle == Handle::Review ? tr("Review %1").arg(m_thresholds.review) : tr("Reject %1").arg(m_thresholds.reject);
}

// The handles point away from each other, so that both can be reached when the thresholds are equal.
QRectF ScoreHistogram::handleBox(Handle handle) const {
    const qreal wide = QFontMetricsF(theme::font(theme::TextRole::AxisStrong)).horizontalAdvance(handleText(handle)) + 16;
    const qreal left = handle == Handle::Review ? xOf(m_thresholds.review) - wide : xOf(m_thresholds.reject);
    return {std::min(std::max(left, 1.0), width() - wide - 1), plot().top() - score_handle_height, wide, score_handle_height};
}

ScoreHistogram::Handle ScoreHistogram::handleAt(QPointF point) const {
    const qreal review = xOf(m_thresholds.review), reject = xOf(m_thresholds.reject);
    const Handle nearer = point.x() < (review + reject) / 2 ? Handle::Review : Handle::Reject;
    const bool onLine = std::abs(point.x() - (nearer == Handle::Review ? review : reject)) <= score_handle_reach;
    return onLine || handleBox(nearer).contains(point) ? nearer : Handle::None;
}

void ScoreHistogram::paintAxes(QPainter& painter) const {
    const theme::Tokens& t = theme::tokensOf(this);
    const QRectF area = plot();
    qint64 count = 1;
    for (int decade = 0; decade <= m_decades; ++decade, count *= 10) {
        const qreal y = yOf(static_cast<double>(count));
        painter.fillRect(QRectF(area.left(), y, area.width(), 1), t.divider);
        painter.drawText(QRectF(0, y - 8, area.left() - 8, 16), Qt::AlignRight | Qt::AlignVCenter, theme::groupedNumber(count));
    }
    painter.fillRect(QRectF(area.left(), area.bottom(), area.width(), 1), t.border);
    const std::int64_t last = m_step * (std::ssize(m_bins) - 1), every = m_step * (xOf(2 * m_step) - xOf(0) < 36 ? 4 : 2);
    const auto label = [&](std::int64_t score, const QString& text) {
        painter.drawText(QRectF(xOf(score) - 24, area.bottom() + 4, 48, 16), Qt::AlignCenter, text);
    };
    for (std::int64_t score = 0; score + every <= last; score += every) label(score, QString::number(score));
    label(last, QString::number(last) + u'+');
}

void ScoreHistogram::paintLegend(QPainter& painter) const {
    const theme::Tokens& t = theme::tokensOf(this);
    QRectF line(plot().left(), height() - 20, plot().width(), 16);
    painter.drawText(line, Qt::AlignRight | Qt::AlignVCenter, tr("Payments by score, logarithmic"));
    for (const auto& [colour, text] : {std::pair(t.faint, tr("Good or unlabelled")), std::pair(t.blocked, tr("Fraud"))}) {
        painter.fillRect(QRectF(line.left(), line.top() + 3, 10, 10), colour);
        painter.drawText(line.adjusted(16, 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter, text);
        line.setLeft(line.left() + painter.fontMetrics().horizontalAdvance(text) + 32);
    }
}

void ScoreHistogram::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    const theme::Tokens& t = theme::tokensOf(this);
    const QRectF area = plot();
    const qreal review = xOf(m_thresholds.review), reject = xOf(m_thresholds.reject);
    painter.fillRect(rect(), t.surface);
    painter.fillRect(QRectF(review, area.top(), reject - review, area.height()), t.chartFill(t.inDoubt));
    painter.fillRect(QRectF(reject, area.top(), area.right() - reject, area.height()), t.chartFill(t.blocked));
    painter.setFont(theme::font(theme::TextRole::Axis));
    painter.setPen(t.muted);
    paintAxes(painter);
    paintLegend(painter);
    const qreal half = (xOf(m_step) - xOf(0) - 3) / 2;
    std::int64_t score = 0;
    for (const risk::Tally& bin : m_bins) {
        qreal left = xOf(std::exchange(score, score + m_step)) + 2;
        for (const auto& [count, colour] : {std::pair(bin.payments - bin.fraud, t.faint), std::pair(bin.fraud, t.blocked)}) {
            if (count > 0)
                painter.fillRect(QRectF(QPointF(left, yOf(static_cast<double>(count))), QPointF(left + half, area.bottom())), colour);
            left += half;
        }
    }
    painter.setFont(theme::font(theme::TextRole::AxisStrong));
    painter.setPen(t.onAccent);
    for (const auto& [handle, left] : {std::pair(Handle::Review, review - 2), std::pair(Handle::Reject, reject)}) {
        const QColor colour = handle == m_dragging ? t.accentPressed : t.accent;
        painter.fillRect(QRectF(left, area.top(), 2, area.height()), colour);
        painter.fillRect(handleBox(handle), colour);
        painter.drawText(handleBox(handle), Qt::AlignCenter, handleText(handle));
    }
}

void ScoreHistogram::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return;
    m_dragging = handleAt(event->position());
    m_grip = event->position().x() - xOf(m_dragging == Handle::Review ? m_thresholds.review : m_thresholds.reject);
    update();
}

void ScoreHistogram::mouseMoveEvent(QMouseEvent* event) {
    const std::int64_t last = std::ssize(m_bins) - 1;
    if (m_dragging == Handle::None) {
        setCursor(handleAt(event->position()) == Handle::None ? Qt::ArrowCursor : Qt::SizeHorCursor);
        const auto bin = std::clamp<std::int64_t>(static_cast<std::int64_t>(binAt(event->position().x())), 0, last);
        const risk::Tally& tally = m_bins[static_cast<std::size_t>(bin)];
        const QString scores =
            QString::number(bin * m_step) + (bin == last ? QStringLiteral("+") : QStringLiteral("..%1").arg((bin + 1) * m_step - 1));
        return setToolTip(tr("Score %1: %2 fraud, %3 good, %4 unlabelled")
                              .arg(scores, feed::countText(tally.fraud), feed::countText(tally.good), feed::countText(tally.unlabelled())));
    }
    const std::int64_t score =
        std::clamp<std::int64_t>(qRound64(binAt(event->position().x() - m_grip)) * m_step, 1, std::min(last * m_step, risk::points_max));
    risk::Thresholds moved = m_thresholds;
    if (m_dragging == Handle::Review)
        moved.review = std::min(score, moved.reject);
    else
        moved.reject = std::max(score, moved.review);
    if (moved != m_thresholds) emit dragged(moved);
}

void ScoreHistogram::mouseReleaseEvent(QMouseEvent*) {
    m_dragging = Handle::None;
    makeBins();
}

}  // namespace indoubt::console::money
