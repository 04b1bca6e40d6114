// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lessons/comparison_view.h"

#include <QEvent>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

#include "feed/text/localized.h"
#include "places/lessons/figure_view.h"
#include "places/lessons/projector.h"
#include "ui/theme/metrics.h"

namespace indoubt::console::teaching {

namespace {

constexpr int tableWidth = 450, runTitleHeight = 26, narrowestRun = 480;

}  // namespace

ComparisonView::ComparisonView(lessons::Comparison comparison, QWidget* parent) : QWidget(parent), m_comparison(std::move(comparison)) {
    setObjectName(QStringLiteral("lesson.comparison"));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    setMinimumHeight(200);
    auto* runs = new QWidget;
    auto* stack = theme::tight<QVBoxLayout>(runs);
    for (std::size_t i = 0; i < m_figures.size(); ++i) {
        const QString name = feed::localized(i == 0 ? m_comparison.first_title : m_comparison.second_title);
        auto* title = projectorLabel("comparison.title", projectorFont(captionPx, true), runs);
        title->setText(name);
        title->setWordWrap(false);
        title->setFixedHeight(runTitleHeight);
        m_figures[i] = new FigureView(runs);
        m_figures[i]->setAccessibleName(name);
        stack->addWidget(title);
        stack->addWidget(m_figures[i]);
    }
    m_runs = scrolling(runs, this);
    m_runs->viewport()->installEventFilter(this);
    QScrollArea* table = scrolling(makeTable(), this);
    table->setFixedWidth(tableWidth);
    auto* layout = theme::tight<QHBoxLayout>(this, 16);
    layout->addWidget(m_runs, 1);
    layout->addWidget(table);
}

QWidget* ComparisonView::makeTable() {
    auto* table = new QWidget;
    table->setAccessibleName(tr("Results of both runs"));
    auto* grid = theme::tight<QGridLayout>(table, 5);
    grid->setHorizontalSpacing(10);
    auto rows = lessons::comparison_rows(m_comparison);
    rows.insert(rows.begin(), {{}, m_comparison.first_title, m_comparison.second_title});
    int line = 0;
    for (const lessons::ComparisonRow& row : rows) {
        int column = 0;
        for (const Text* text : {&row.name, &row.first, &row.second}) {
            auto* cell = projectorLabel("comparison.cell", projectorFont(column > 0 && row.first != row.second), table);
            cell->setText(feed::localized(*text));
            cell->setAlignment(Qt::AlignTop | Qt::AlignLeft);
            grid->setColumnStretch(column, 1);
            grid->addWidget(cell, line, column++);
        }
        auto* rule = new QFrame(table);
        rule->setFrameShape(QFrame::HLine);
        rule->setFixedHeight(1);
        grid->addWidget(rule, line + 1, 0, 1, column);
        line += 2;
    }
    grid->setRowStretch(line, 1);
    return table;
}

bool ComparisonView::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize) drawFigures();
    return QWidget::eventFilter(watched, event);
}

// The runs share the height by their numbers of lanes. If one needs more than its share, the other gets the rest.
void ComparisonView::drawFigures() {
    const auto draw = [this](FigureView* view, const simulation::Stepper& run, int height) {
        lessons::FigureOptions options;
        options.width = std::max(m_runs->viewport()->width(), narrowestRun);
        options.height = height;
        options.current_from = run.history().size();
        view->draw(run, options);
        return view->height();
    };
    const auto lanes = [](const simulation::Stepper& run) { return static_cast<int>(run.situation().nodes.size()); };
    const int room = m_runs->maximumViewportSize().height() - 2 * runTitleHeight;
    const int share = room * lanes(m_comparison.first) / (lanes(m_comparison.first) + lanes(m_comparison.second));
    const int first = draw(m_figures[0], m_comparison.first, share);
    const int second = draw(m_figures[1], m_comparison.second, room - first);
    if (first + second > room) draw(m_figures[0], m_comparison.first, room - second);
}

}  // namespace indoubt::console::teaching
