// SPDX-License-Identifier: GPL-3.0-or-later
// Paints the figure of a stepper's run in the colours of the theme. Its plot scrolls sideways while the heads of the lanes stay.
#pragma once
#include <QWidget>

#include "lessons/figure/figure.h"

class QScrollBar;

namespace indoubt::console::teaching {

class FigureView : public QWidget {
    Q_OBJECT
  public:
    explicit FigureView(QWidget* parent);
    // Supplies the catalog and the font metrics, and takes the size of the figure. The stepper must stay valid.
    void draw(const simulation::Stepper& stepper, lessons::FigureOptions options);
    const lessons::Figure& figure() const { return m_figure; }

  signals:
    void nodeClicked(indoubt::base::NodeId node);
    void messageClicked(std::size_t send);

  protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;

  private:
    void redraw();

    const simulation::Stepper* m_stepper = nullptr;
    lessons::FigureOptions m_options;
    lessons::Figure m_figure;
    QScrollBar* m_scrollBar;
};

}  // namespace indoubt::console::teaching
