// SPDX-License-Identifier: GPL-3.0-or-later
// The registered instruments, with the buttons for trades and variation margin. GUI thread.
#pragma once
#include "feed/session/poller.h"
#include "feed/stream/place.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::money {

class SecuritiesPage : public feed::Page {
    Q_OBJECT
  public:
    SecuritiesPage(const feed::Context& context, QWidget* parent);
    void activate() override { m_poller.poll(); }
    QList<QWidget*> regions() const override { return {m_pane->body()}; }

  private:
    void read();

    const feed::Context m_context;
    feed::Poller m_poller;
    widgets::CellsModel* m_rows;
    widgets::Pane* m_pane;
    widgets::EmptyState* m_empty;
};

}  // namespace indoubt::console::money
