// SPDX-License-Identifier: GPL-3.0-or-later
// The base of a chart with two axes, which QCustomPlot draws. A subclass describes its content in build(), and receives the mouse events.
#pragma once
#include <QMap>
#include <QPen>
#include <QWidget>

#include "ui/theme/fonts.h"
#include "ui/theme/tokens.h"

class QCPItemText;
class QCustomPlot;

namespace indoubt::console::plots {

class Chart : public QWidget {
  public:
    explicit Chart(QWidget* parent);
    QPointF pixelOf(double x, double y) const;
    double xAt(double pixel) const;

  protected:
    struct Axis {
        double low = 0, high = 1;
        QMap<double, QString> ticks = {};  // On the vertical axis, each has a grid line.
        bool logarithmic = false;
    };

    // Runs after each change of the size or the theme, and in rebuild(). It must begin with setAxes().
    virtual void build(const theme::Tokens& tokens) = 0;
    void rebuild();

    void setAxes(const QMargins& margins, const Axis& x, const Axis& y);
    QRectF area() const;  // inside the margins
    QCustomPlot* plot() const { return m_plot; }

    // These take values of the axes.
    void addBars(const QVector<double>& x, const QVector<double>& heights, double width, const QColor& colour);
    void addSteps(const QVector<double>& x, const QVector<double>& y, const QPen& pen);
    void addLine(const QLineF& line, const QPen& pen);
    void addBand(double fromX, double toX, const QColor& colour);  // behind everything else

    // These take pixels, and may lie in the margins.
    void addBox(const QRectF& box, const QColor& colour);
    // It is centred vertically, unless `alignment` says otherwise.
    QCPItemText* addText(QPointF anchor, Qt::Alignment alignment, const QString& text, const QColor& colour,
                         theme::TextRole role = theme::TextRole::Axis);

    void resizeEvent(QResizeEvent*) override { rebuild(); }
    void showEvent(QShowEvent*) override { rebuild(); }

  private:
    QCustomPlot* m_plot;
};

}  // namespace indoubt::console::plots
