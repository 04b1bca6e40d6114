// SPDX-License-Identifier: GPL-3.0-or-later
// The list below the queue of finished payments whose customers have not been informed. The switch above the queue selects all (with their
// owners), the user's own, or the unclaimed ones. A payment leaves the list with a "customer informed" note, or on release if the customer
// was never informed before. The pane is hidden when empty. GUI thread.
#pragma once
#include <array>
#include <vector>

#include "feed/queries/payment_pages.h"
#include "feed/stream/place.h"
#include "places/desk/queue_model.h"
#include "ui/widgets/fwd.h"
#include "ui/widgets/pane_head.h"

class QPushButton;

namespace indoubt::console::desk {

class ToTellPane : public widgets::Pane {
    Q_OBJECT
  public:
    ToTellPane(const feed::Context& context, QWidget* parent);
    void refresh(Whose whose, bool shown);
    void setActive(bool active);  // false: the Desk is hidden, and no queries are sent
    const feed::PaymentPages& query(Whose whose) const { return *m_queries.at(static_cast<std::size_t>(whose)); }

  signals:
    void allChosen(const std::vector<indoubt::base::Xid>& payments);  // to be looked at together
    void changed();                                                   // a query has another answer

  private:
    feed::PaymentPages& listed() const { return *m_queries.at(static_cast<std::size_t>(m_whose)); }
    void chooseAll();
    void followSelection();
    feed::Context m_context;
    widgets::DataTable* m_table;
    widgets::CellsModel* m_model;
    QPushButton* m_all;                              // where there are several
    std::vector<base::Xid> m_xids;                   // by their rows
    std::array<feed::PaymentPages*, 3> m_queries{};  // by Whose
    Whose m_whose = Whose::All;
    bool m_following = false;
};

}  // namespace indoubt::console::desk
