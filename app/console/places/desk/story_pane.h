// SPDX-License-Identifier: GPL-3.0-or-later
// The story of the selected payment in the order of time. Choosing an attempt, a follow-up or a similar payment selects it. For a held
// payment it also lists the debtor's recent payments. GUI thread.
#pragma once
#include <memory>

#include "feed/stream/place.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::desk {

class StoryPane : public QWidget {
    Q_OBJECT
  public:
    StoryPane(const feed::Context& context, QWidget* parent);
    void refresh();

  private:
    void showSteps();
    void fitHeight();
    QList<widgets::CellRow> recentPostings(const events::Payment& payment) const;

    feed::Context m_context;
    widgets::CellsModel *m_steps, *m_postings;
    widgets::DataTable* m_table;
    widgets::PaneHead* m_head = nullptr;
    widgets::TextLabel* m_notice;
    QWidget* m_postingsPane = nullptr;
};

}  // namespace indoubt::console::desk
