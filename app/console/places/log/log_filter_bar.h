// SPDX-License-Identifier: GPL-3.0-or-later
// The row above the Log's table: the filter field, the pinned filters and the number of events.
#pragma once
#include <memory>

#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/typed_text.h"

class QPushButton;

namespace indoubt::console::log {

class LogQuery;

class LogFilterBar : public widgets::Surface {
    Q_OBJECT
  public:
    LogFilterBar(const feed::Context& context, LogQuery& query, widgets::DataTable* results, QWidget* parent);
    ~LogFilterBar() override;
    widgets::FilterField* field() const { return m_field; }
    void setFilter(const QString& filter);
    void addTerm(const QString& term, bool negated = false);      // "node:B"
    void keepFilter(const QString& name, const QString& filter);  // an empty filter removes the pin
    void showCounts(const widgets::Markup& counts);

  protected:
    void resizeEvent(QResizeEvent* event) override;

  private:
    void pinFilter();
    void showPins();

    LogQuery& m_query;
    widgets::FilterField* m_field;
    std::unique_ptr<widgets::FilterLanguage> m_language;
    QPushButton *m_pin, *m_clear;
    QHBoxLayout* m_pins;
    widgets::TextLabel* m_counts;
};

}  // namespace indoubt::console::log
