// SPDX-License-Identifier: GPL-3.0-or-later
// Below the queue: payments that are over, and whose customers still wait for word. The switch above the queue says whose: all, each with
// whoever has claimed it, one's own, or those that nobody has. They leave with a note that says what the customer was told, or with the
// claim of whoever has told them nothing before. It hides where there are none. GUI thread.
#pragma once
#include <vector>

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
    struct Counts {
        int all = 0, mine = 0, free = 0;
    };
    Counts refresh(Whose whose, bool shown);  // how many there are, also while they are not shown

  signals:
    void allChosen(const std::vector<indoubt::base::Xid>& payments);  // to be looked at together

  private:
    void followSelection();
    feed::Context m_context;
    widgets::DataTable* m_table;
    widgets::CellsModel* m_model;
    QPushButton* m_all;             // where there are several
    std::vector<base::Xid> m_xids;  // by their rows
    bool m_following = false;
};

}  // namespace indoubt::console::desk
