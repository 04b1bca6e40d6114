// SPDX-License-Identifier: GPL-3.0-or-later
// Two runs, one above the other, each with its results.
#pragma once
#include <QWidget>
#include <array>

#include "lessons/course/comparison.h"

class QScrollArea;

namespace indoubt::console::teaching {

class FigureView;

class ComparisonView : public QWidget {
    Q_OBJECT
  public:
    ComparisonView(lessons::Comparison comparison, QWidget* parent);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void drawFigures();

    lessons::Comparison m_comparison;
    QScrollArea* m_runs = nullptr;
    std::array<FigureView*, 2> m_figures{};
};

}  // namespace indoubt::console::teaching
