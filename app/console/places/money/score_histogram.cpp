// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/score_histogram.h"

#include <QMouseEvent>
#include <cmath>

#include "feed/text/wording.h"
#include "ui/theme/fonts.h"
#include "ui/theme/theme.h"

namespace indoubt::console::money {

namespace {
constexpr qreal score_handle_height = 24, score_handle_reach = 12;
constexpr qreal score_axis_foot = 0.5;  // It gives a single payment a visible bar
}  // namespace

ScoreHistogram::ScoreHistogram(QWidget* parent) : Chart(parent) {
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
    rebuild();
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
    rebuild();
}

qreal ScoreHistogram::xOf(std::int64_t score) const { return pixelOf(static_cast<double>(score), 1).x(); }

qreal ScoreHistogram::binAt(qreal x) const { return xAt(x) / static_cast<double>(m_step); }

QString ScoreHistogram::handleText(Handle handle) const {
    return handle == Handle::Review ? tr("Review %1").arg(m_thresholds.review) : tr("Reject %1").arg(m_thresholds.reject);
}

// The handles point away from each other, so that both can be reached when the thresholds are equal.
QRectF ScoreHistogram::handleBox(Handle handle) const {
    const qreal wide = QFontMetricsF(theme::font(theme::TextRole::AxisStrong)).horizontalAdvance(handleText(handle)) + 16;
    const qreal left = handle == Handle::Review ? xOf(m_thresholds.review) - wide : xOf(m_thresholds.reject);
    return {std::min(std::max(left, 1.0), width() - wide - 1), area().top() - score_handle_height, wide, score_handle_height};
}

ScoreHistogram::Handle ScoreHistogram::handleAt(QPointF point) const {
    const qreal review = xOf(m_thresholds.review), reject = xOf(m_thresholds.reject);
    const Handle nearer = point.x() < (review + reject) / 2 ? Handle::Review : Handle::Reject;
    const bool onLine = std::abs(point.x() - (nearer == Handle::Review ? review : reject)) <= score_handle_reach;
    return onLine || handleBox(nearer).contains(point) ? nearer : Handle::None;
}

void ScoreHistogram::buildAxes() {
    constexpr QMargins margins(68, 32, 16, 44);
    const std::int64_t last = m_step * (std::ssize(m_bins) - 1);
    Axis scores{0, static_cast<double>(last + m_step)}, counts{score_axis_foot, std::pow(10.0, m_decades), {}, true};
    const std::int64_t every = m_step * ((width() - margins.left() - margins.right()) / std::ssize(m_bins) < 18 ? 4 : 2);
    for (std::int64_t score = 0; score + every <= last; score += every) scores.ticks[static_cast<double>(score)] = QString::number(score);
    scores.ticks[static_cast<double>(last)] = QString::number(last) + u'+';
    for (qint64 count = 1; static_cast<double>(count) <= counts.high; count *= 10)
        counts.ticks[static_cast<double>(count)] = theme::groupedNumber(count);
    setAxes(margins, scores, counts);
}

void ScoreHistogram::buildLegend(const theme::Tokens& tokens) {
    QPointF at(area().left(), height() - 12);
    addText({area().right(), at.y()}, Qt::AlignRight, tr("Payments by score, logarithmic"), tokens.muted);
    for (const auto& [colour, text] : {std::pair(tokens.faint, tr("Good or unlabelled")), std::pair(tokens.blocked, tr("Fraud"))}) {
        addBox({at.x(), at.y() - 5, 10, 10}, colour);
        addText(at + QPointF(16, 0), Qt::AlignLeft, text, tokens.muted);
        at.rx() += QFontMetricsF(theme::font(theme::TextRole::Axis)).horizontalAdvance(text) + 32;
    }
}

void ScoreHistogram::build(const theme::Tokens& tokens) {
    buildAxes();
    buildLegend(tokens);
    const auto step = static_cast<double>(m_step), reject = static_cast<double>(m_thresholds.reject);
    addBand(static_cast<double>(m_thresholds.review), reject, tokens.chartFill(tokens.inDoubt));
    addBand(reject, step * static_cast<double>(m_bins.size()), tokens.chartFill(tokens.blocked));
    for (const bool fraud : {false, true}) {
        QVector<double> scores, counts;
        for (const risk::Tally& bin : m_bins) {
            scores << (static_cast<double>(scores.size()) + (fraud ? 0.72 : 0.28)) * step;
            counts << static_cast<double>(fraud ? bin.fraud : bin.payments - bin.fraud);
        }
        addBars(scores, counts, 0.44 * step, fraud ? tokens.blocked : tokens.faint);
    }
    for (const auto& [handle, left] :
         {std::pair(Handle::Review, xOf(m_thresholds.review) - 2), std::pair(Handle::Reject, xOf(m_thresholds.reject))}) {
        const QColor colour = handle == m_dragging ? tokens.accentPressed : tokens.accent;
        addBox({left, area().top(), 2, area().height()}, colour);
        addBox(handleBox(handle), colour);
        addText(handleBox(handle).center(), Qt::AlignHCenter, handleText(handle), tokens.onAccent, theme::TextRole::AxisStrong);
    }
}

void ScoreHistogram::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return;
    m_dragging = handleAt(event->position());
    m_grip = event->position().x() - xOf(m_dragging == Handle::Review ? m_thresholds.review : m_thresholds.reject);
    rebuild();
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
