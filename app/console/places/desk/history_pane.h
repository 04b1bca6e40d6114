// SPDX-License-Identifier: GPL-3.0-or-later
// The History tab of the payment page. Choosing another attempt, a follow-up or a similar payment opens it. For a held payment, it also
// lists the debtor's recent payments. GUI thread.
#pragma once
#include <memory>

#include "places/desk/payment_history.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/fwd.h"
#include "view/timeline/timeline_model.h"

namespace indoubt::console::desk {

class HistoryPane : public QWidget {
    Q_OBJECT
  public:
    HistoryPane(const feed::Context& context, QWidget* parent);
    void showFor(const view::TransactionPtr& payment, const std::shared_ptr<const view::TimelineModel>& timeline, bool everyEvent);

  private:
    void showEntries();
    void followEvent();
    QList<widgets::CellRow> recentPostings(const events::Payment& payment) const;

    struct Source {
        view::TransactionPtr payment;
        std::shared_ptr<const view::TimelineModel> timeline;
        std::shared_ptr<const view::PaymentStory> story;
        bool everyEvent = false;
        feed::Zone zone = feed::Zone::Local;
        bool operator==(const Source&) const = default;
    };
    feed::Context m_context;
    Source m_source;
    std::vector<HistoryEntry> m_entries;
    widgets::CellsModel *m_rows, *m_postings;
    widgets::DataTable* m_table;
    widgets::TextLabel* m_notice;
    QWidget* m_postingsPane = nullptr;
    bool m_showsEnd = true;
};

}  // namespace indoubt::console::desk
