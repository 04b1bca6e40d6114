// SPDX-License-Identifier: GPL-3.0-or-later
// The scores of a backtest as bars on a logarithmic scale, with two thresholds that the user can drag.
#pragma once
#include "payments/risk/backtest.h"
#include "ui/plots/chart.h"

namespace indoubt::console::money {

class ScoreHistogram : public plots::Chart {
    Q_OBJECT
  public:
    explicit ScoreHistogram(QWidget* parent);
    void setScores(const std::map<std::int64_t, risk::Tally>& scores);
    void setThresholds(const risk::Thresholds& thresholds);
    qreal xOf(std::int64_t score) const;

  signals:
    void dragged(const indoubt::risk::Thresholds& thresholds);

  protected:
    void build(const theme::Tokens& tokens) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent*) override;

  private:
    enum class Handle : std::uint8_t { None, Review, Reject };
    void makeBins();
    qreal binAt(qreal x) const;
    Handle handleAt(QPointF point) const;
    QString handleText(Handle handle) const;
    QRectF handleBox(Handle handle) const;
    void buildAxes();
    void buildLegend(const theme::Tokens& tokens);

    std::map<std::int64_t, risk::Tally> m_scores;
    std::vector<risk::Tally> m_bins;  // The last one also has all higher scores.
    std::int64_t m_step = 1;          // points per bin
    int m_decades = 1;
    risk::Thresholds m_thresholds;
    Handle m_dragging = Handle::None;
    qreal m_grip = 0;  // the distance from the threshold to the pointer
};

}  // namespace indoubt::console::money
