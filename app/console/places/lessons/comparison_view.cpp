// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lessons/comparison_view.h"

#include <QEvent>
#include <QVBoxLayout>
#include <utility>

#include "feed/text/localized.h"
#include "places/lessons/figure_view.h"
#include "places/lessons/projector.h"
#include "ui/theme/metrics.h"

namespace indoubt::console::teaching {

namespace {

constexpr int runLineHeight = 25;

}  // namespace

ComparisonView::ComparisonView(lessons::Comparison comparison, QWidget* parent) : QWidget(parent), m_comparison(std::move(comparison)) {
    setObjectName(QStringLiteral("lesson.comparison"));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    setMinimumHeight(200);
    auto* runs = new QWidget;
    auto* stack = theme::tight<QVBoxLayout>(runs);
    for (std::size_t i = 0; i < m_figures.size(); ++i) {
        const auto addLine = [&](const char* name, const QFont& font, const Text& text) {
            auto* line = projectorLabel(name, font, runs);
            line->setText(feed::localized(text));
            line->setWordWrap(false);
            line->setFixedHeight(runLineHeight);
            stack->addWidget(line);
        };
        const Text& title = i == 0 ? m_comparison.first_title : m_comparison.second_title;
        addLine("comparison.title", projectorFont(captionPx, true), title);
        addLine("comparison.summary", projectorFont(), lessons::run_summary(i == 0 ? m_comparison.first : m_comparison.second));
        m_figures[i] = new FigureView(runs);
        m_figures[i]->setAccessibleName(feed::localized(title));
        stack->addWidget(m_figures[i]);
    }
    m_runs = scrolling(runs, this);
    m_runs->viewport()->installEventFilter(this);
    theme::tight<QVBoxLayout>(this)->addWidget(m_runs);
}

bool ComparisonView::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize) drawFigures();
    return QWidget::eventFilter(watched, event);
}

// The runs share the height by their numbers of lanes. If one needs more than its share, the other gets the rest.
void ComparisonView::drawFigures() {
    const auto draw = [this](FigureView* view, const simulation::Stepper& run, int height) {
        lessons::FigureOptions options;
        options.width = m_runs->viewport()->width();
        options.overview = true;
        options.height = height;
        options.current_from = run.history().size();
        view->draw(run, options);
        return view->height();
    };
    const auto lanes = [](const simulation::Stepper& run) { return static_cast<int>(run.situation().lanes().size()); };
    const int room = m_runs->maximumViewportSize().height() - 4 * runLineHeight;
    const int share = room * lanes(m_comparison.first) / (lanes(m_comparison.first) + lanes(m_comparison.second));
    const int first = draw(m_figures[0], m_comparison.first, share);
    const int second = draw(m_figures[1], m_comparison.second, room - first);
    if (first + second > room) draw(m_figures[0], m_comparison.first, room - second);
}

}  // namespace indoubt::console::teaching
