// SPDX-License-Identifier: GPL-3.0-or-later
// Paints the figure of a stepper's run in the colours of the theme.
#pragma once
#include <QWidget>

#include "lessons/figure/figure.h"

namespace indoubt::console::teaching {

class FigureView : public QWidget {
    Q_OBJECT
  public:
    explicit FigureView(QWidget* parent);
    // Supplies the catalog and the font metrics, and takes the size of the figure.
    void draw(const simulation::Stepper& stepper, lessons::FigureOptions options);
    const lessons::Figure& figure() const { return m_figure; }

  protected:
    void paintEvent(QPaintEvent* event) override;

  private:
    lessons::Figure m_figure;
};

}  // namespace indoubt::console::teaching
