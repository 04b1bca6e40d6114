// SPDX-License-Identifier: GPL-3.0-or-later
// Lists the payments behind a risk bar of the daily report. The payment list cannot show them, because some have never started.
#pragma once
#include <stop_token>

#include "client/report/day_assessed.h"
#include "feed/stream/place.h"
#include "places/watch/table_pane.h"
#include "ui/widgets/document_window.h"

namespace indoubt::console::watch {

class AssessedWindow : public widgets::DocumentWindow {
    Q_OBJECT
  public:
    AssessedWindow(const feed::Context& context, const QString& title, const report::CalendarDay& day,
                   const summary::RiskSelection& selection, QWidget* parent);
    ~AssessedWindow() override;

  private:
    void take(const base::Result<report::AssessedList>& list);
    const summary::AssessedPayment* selected() const;
    void showSelected();
    void openSelected();

    feed::Context m_context;
    summary::RiskResult m_result;
    std::stop_source m_stop;
    std::vector<summary::AssessedPayment> m_payments;
    widgets::CellsModel* m_rows = nullptr;
    widgets::DataTable* m_table = nullptr;
    widgets::TextLabel* m_status = nullptr;
    QPushButton* m_open = nullptr;
};

}  // namespace indoubt::console::watch
