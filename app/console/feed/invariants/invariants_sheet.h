// SPDX-License-Identifier: GPL-3.0-or-later
// The invariants: what each demands, and what was found. Follows what it shows as long as it is open.
#pragma once
#include "feed/invariants/invariants.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::feed {

class InvariantsSheet : public widgets::DialogFrame {
    Q_OBJECT
  public:
    // Goes when `invariants` goes.
    InvariantsSheet(Invariants* invariants, QWidget* parent);

  private:
    void refresh();
    Invariants* m_invariants;
    widgets::CellsModel* m_model;
};

}  // namespace indoubt::console::feed
