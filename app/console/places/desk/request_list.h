// SPDX-License-Identifier: GPL-3.0-or-later
// The open requests for a cancellation, a return or a refund. GUI thread.
#pragma once
#include <vector>

#include "feed/session/poller.h"
#include "feed/stream/place.h"
#include "places/desk/work_list.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/data_table.h"
#include "view/queries/payment_story.h"

namespace indoubt::console::desk {

class RequestList : public WorkList {
    Q_OBJECT
  public:
    RequestList(const feed::Context& context, QWidget* parent);
    void refresh() override;

  private:
    void load();
    void showRows();
    const view::OpenRequest* selected() const;  // null if there is none
    void showButtons();

    feed::Context m_context;
    feed::Poller m_poller{1000, [this] { load(); }};
    std::vector<view::OpenRequest> m_open;
    widgets::CellsModel* m_rows;
    widgets::DataTable* m_table;
    widgets::EmptyState* m_empty;
    QPushButton *m_show, *m_decline, *m_approve;
};

}  // namespace indoubt::console::desk
