// SPDX-License-Identifier: GPL-3.0-or-later
// Asks for the protocol and the size of a cluster to open in the stepper without a lesson.
#pragma once
#include "events/record.h"
#include "ui/widgets/dialog_frame.h"

namespace indoubt::console::lab {

class BlankStepperDialog : public widgets::DialogFrame {
    Q_OBJECT
  public:
    explicit BlankStepperDialog(QWidget* parent);

  signals:
    void chosen(const indoubt::events::ProtocolChoice& protocol, unsigned participants, unsigned faults);
};

}  // namespace indoubt::console::lab
