// SPDX-License-Identifier: GPL-3.0-or-later
// Labelled bars, each with a mark for a value to compare with. A click or Enter opens a bar, and the arrow keys move between them.
#pragma once
#include <QList>
#include <QWidget>

namespace indoubt::console::widgets {

class BarChart : public QWidget {
    Q_OBJECT
  public:
    struct Bar {
        QString label;
        double value = 0, mark = 0;    // a mark at zero is not drawn
        QString text = {}, tail = {};  // the value, and muted text after it
        QString detail = {};           // for the tooltip and screen readers
        bool opens = false;
    };

    // Horizontal bars show their labels and values. Vertical ones show every third label, and the value of the highest or current bar.
    BarChart(Qt::Orientation orientation, QWidget* parent);
    void setBars(const QList<Bar>& bars);
    const QList<Bar>& bars() const { return m_bars; }
    QRect cell(int index) const;

  signals:
    void opened(int index);

  protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

  private:
    int barAt(QPoint position) const;  // -1: none
    void setCurrent(int index);
    void paintRow(QPainter& painter, int index) const;
    void paintColumn(QPainter& painter, int index) const;

    Qt::Orientation m_orientation;
    QList<Bar> m_bars;
    double m_most = 1;
    int m_current = 0, m_hovered = -1, m_highest = 0;
};

}  // namespace indoubt::console::widgets
