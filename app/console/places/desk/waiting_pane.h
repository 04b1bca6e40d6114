// SPDX-License-Identifier: GPL-3.0-or-later
// The payments that wait for locks held by one payment. Hidden if there are none.
#pragma once
#include <vector>

#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::desk {

class WaitingPane : public widgets::Pane {
    Q_OBJECT
  public:
    WaitingPane(const feed::Context& context, QWidget* parent);
    void showFor(const view::Transaction& transaction, std::int64_t nowHlc);

  private:
    feed::Context m_context;
    widgets::DataTable* m_table;
    widgets::CellsModel* m_model;
    std::vector<base::Xid> m_xids;  // in row order
};

}  // namespace indoubt::console::desk
