// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plots/chart.h"

#include <qcustomplot.h>

#include "ui/theme/theme.h"
#include "ui/widgets/accessible.h"

namespace indoubt::console::plots {

Chart::Chart(QWidget* parent) : QWidget(parent), m_plot(new QCustomPlot(this)) {
    // Unless a subclass describes the chart, the texts in it do.
    widgets::describe(this, QAccessible::Chart, [this] {
        QStringList texts;
        for (int i = 0; i < m_plot->itemCount(); ++i)
            if (const auto* item = qobject_cast<const QCPItemText*>(m_plot->item(i))) texts << item->text();
        return accessibleDescription().isEmpty() ? texts.join(QStringLiteral(", ")) : accessibleDescription();
    });
    m_plot->setAttribute(Qt::WA_TransparentForMouseEvents);
    m_plot->setFocusPolicy(Qt::NoFocus);
    m_plot->setNotAntialiasedElements(QCP::aeAll);
    m_plot->axisRect()->setAutoMargins(QCP::msNone);
    m_plot->addLayer(QStringLiteral("items"), m_plot->layer(QStringLiteral("axes")));
    m_plot->xAxis->grid()->setVisible(false);
    if (const auto* theme = theme::Theme::installed()) connect(theme, &theme::Theme::changed, this, &Chart::rebuild);
}

void Chart::rebuild() {
    const theme::Tokens& tokens = theme::tokensOf(this);
    m_plot->clearPlottables();
    m_plot->clearItems();
    m_plot->setGeometry(rect());
    m_plot->setViewport(rect());
    m_plot->setBackground(QBrush(tokens.surface));
    build(tokens);
    if (isVisible()) m_plot->replot(QCustomPlot::rpQueuedRefresh);
}

void Chart::setAxes(const QMargins& margins, const Axis& x, const Axis& y) {
    const theme::Tokens& tokens = theme::tokensOf(this);
    m_plot->axisRect()->setMargins(margins);
    m_plot->axisRect()->setOuterRect(rect());
    for (const auto& [axis, wanted] : {std::pair(m_plot->xAxis, &x), std::pair(m_plot->yAxis, &y)}) {
        const auto ticker = QSharedPointer<QCPAxisTickerText>::create();
        ticker->setTicks(wanted->ticks);
        axis->setTicker(ticker);
        axis->setScaleType(wanted->logarithmic ? QCPAxis::stLogarithmic : QCPAxis::stLinear);
        axis->setRange(wanted->low, wanted->high);
        axis->setTickLength(0);
        axis->setTickPen(Qt::NoPen);
        axis->setSubTicks(false);
        axis->setTickLabelFont(theme::font(theme::TextRole::Axis));
        axis->setTickLabelColor(tokens.muted);
        axis->setBasePen(wanted == &x && !x.ticks.isEmpty() ? QPen(tokens.border, 1) : QPen(Qt::NoPen));
    }
    m_plot->yAxis->grid()->setPen(QPen(tokens.divider, 1));
    m_plot->yAxis->grid()->setZeroLinePen(QPen(tokens.border, 1));
}

QRectF Chart::area() const { return m_plot->axisRect()->rect(); }

QPointF Chart::pixelOf(double x, double y) const { return {m_plot->xAxis->coordToPixel(x), m_plot->yAxis->coordToPixel(y)}; }

double Chart::xAt(double pixel) const { return m_plot->xAxis->pixelToCoord(pixel); }

void Chart::addBars(const QVector<double>& x, const QVector<double>& heights, double width, const QColor& colour) {
    auto* bars = new QCPBars(m_plot->xAxis, m_plot->yAxis);
    const double base = m_plot->yAxis->range().lower;
    QVector<double> above = heights;
    for (double& height : above) height = std::max(height - base, 0.0);
    bars->setBaseValue(base);
    bars->setData(x, above, true);
    bars->setWidth(width);
    bars->setPen(Qt::NoPen);
    bars->setBrush(colour);
}

void Chart::addSteps(const QVector<double>& x, const QVector<double>& y, const QPen& pen) {
    QCPGraph* graph = m_plot->addGraph();
    graph->setLineStyle(QCPGraph::lsStepLeft);
    graph->setAdaptiveSampling(false);
    graph->setData(x, y, true);
    graph->setPen(pen);
}

void Chart::addLine(const QLineF& line, const QPen& pen) {
    auto* item = new QCPItemLine(m_plot);
    item->start->setCoords(line.p1());
    item->end->setCoords(line.p2());
    item->setPen(pen);
}

void Chart::addBand(double fromX, double toX, const QColor& colour) {
    addBox({QPointF(pixelOf(fromX, 1).x(), area().top()), QPointF(pixelOf(toX, 1).x(), area().bottom())}, colour);
    m_plot->item()->setLayer(QStringLiteral("background"));
}

void Chart::addBox(const QRectF& box, const QColor& colour) {
    auto* item = new QCPItemRect(m_plot);
    for (const auto& [position, pixel] : {std::pair(item->topLeft, box.topLeft()), std::pair(item->bottomRight, box.bottomRight())}) {
        position->setType(QCPItemPosition::ptAbsolute);
        position->setCoords(pixel);
    }
    item->setLayer(QStringLiteral("items"));
    item->setClipToAxisRect(false);
    item->setPen(Qt::NoPen);
    item->setBrush(colour);
}

QCPItemText* Chart::addText(QPointF anchor, Qt::Alignment alignment, const QString& text, const QColor& colour, theme::TextRole role) {
    auto* item = new QCPItemText(m_plot);
    item->position->setType(QCPItemPosition::ptAbsolute);
    item->position->setCoords(anchor);
    item->setLayer(QStringLiteral("items"));
    item->setClipToAxisRect(false);
    item->setPositionAlignment(alignment.testAnyFlags(Qt::AlignVertical_Mask) ? alignment : alignment | Qt::AlignVCenter);
    item->setText(text);
    item->setFont(theme::font(role));
    item->setColor(colour);
    return item;
}

}  // namespace indoubt::console::plots
