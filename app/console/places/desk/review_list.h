// SPDX-License-Identifier: GPL-3.0-or-later
// The payments that the risk rules hold, with the reasons for the selected one and the buttons to release or reject it.
#pragma once
#include <optional>
#include <vector>

#include "feed/stream/place.h"
#include "places/desk/work_list.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/fwd.h"

class QPushButton;

namespace indoubt::console::desk {

class ReviewList : public WorkList {
    Q_OBJECT
  public:
    ReviewList(const feed::Context& context, QWidget* parent);
    void refresh() override;

  private:
    QWidget* makeDetails();
    void showRows();
    void showSelected();
    QList<widgets::CellRow> recentPostings(const events::Payment& payment) const;
    QString summaryOf(const view::ScheduledRow& held) const;
    std::optional<view::ScheduledRow> selected() const;
    void confirm(bool release);
    void decide(const client::WithdrawOrder& decision, bool release);

    feed::Context m_context;
    widgets::PaneHead* m_head;
    widgets::CellsModel *m_rows, *m_rules = nullptr, *m_postings = nullptr;
    widgets::DataTable* m_table;
    widgets::EmptyState* m_empty;
    widgets::TextLabel* m_summary = nullptr;
    QWidget* m_details;
    QPushButton *m_release, *m_reject;
    std::vector<view::ScheduledRow> m_held;
    std::pair<std::uint64_t, std::int64_t> m_version;  // the version of the scheduled payments, and the point in time
    bool m_loading = false;
};

}  // namespace indoubt::console::desk
