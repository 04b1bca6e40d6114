// SPDX-License-Identifier: GPL-3.0-or-later
// Damage is made good: every account that is wrong, by how much, and what is booked there so that it says what was decided. Bound to
// the xid it was opened for. Why this is no payment of its own: events/compensation.h.
#pragma once
#include "feed/stream/place.h"
#include "places/desk/force_dialog.h"

namespace indoubt::console::desk {

class CompensateDialog : public CaseDialog {
    Q_OBJECT
  public:
    CompensateDialog(const feed::Context& context, const base::Xid& xid, base::NodeId branch, QWidget* parent);

  private:
    void addBookings(const std::vector<events::Leg>& owed);
    void review();
    std::vector<events::Leg> owed() const;
    base::NodeId m_branch;
    std::vector<events::Leg> m_owed;
};

}  // namespace indoubt::console::desk
