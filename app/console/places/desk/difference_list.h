// SPDX-License-Identifier: GPL-3.0-or-later
// The open differences between statements and accounts. It always shows the current ones, even while the console shows the past.
#pragma once
#include <vector>

#include "feed/session/poller.h"
#include "feed/stream/place.h"
#include "payments/statements/statement.h"
#include "places/desk/work_list.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/fwd.h"

class QPushButton;

namespace indoubt::console::desk {

class DifferenceList : public WorkList {
    Q_OBJECT
  public:
    DifferenceList(const feed::Context& context, QWidget* parent);
    void refresh() override;

  private:
    static QString differenceText(const statements::DifferenceRow& row);
    void load();
    void showRows();
    void showSelected();
    const statements::DifferenceRow* selected() const;
    std::vector<std::string> ofSameStatement(const statements::DifferenceRow& row) const;
    QString summaryOf(const statements::DifferenceRow& row) const;
    void confirm(bool wholeStatement);

    feed::Context m_context;
    widgets::PaneHead* m_head;
    widgets::CellsModel* m_rows;
    widgets::DataTable* m_table;
    widgets::EmptyState* m_empty;
    widgets::TextLabel* m_summary;
    QPushButton *m_payment, *m_resolveAll, *m_resolve;
    std::vector<statements::DifferenceRow> m_open;
    QString m_problem;  // why the list may be incomplete or out of date
    feed::Poller m_poller{3000, [this] { load(); }};
};

}  // namespace indoubt::console::desk
