// SPDX-License-Identifier: GPL-3.0-or-later
// Asks which nodes a partition cuts off from the others. It deletes itself when it is closed.
#pragma once
#include "ui/widgets/dialog_frame.h"
#include "verify/simulation/stepper.h"

namespace indoubt::console::teaching {

class PartitionDialog : public widgets::DialogFrame {
    Q_OBJECT
  public:
    PartitionDialog(const simulation::Situation& situation, QWidget* parent);

  signals:
    void chosen(const indoubt::simulation::PlannedMove& move);

  private:
    simulation::PlannedMove m_move;
};

}  // namespace indoubt::console::teaching
