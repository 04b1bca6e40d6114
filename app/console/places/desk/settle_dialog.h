// SPDX-License-Identifier: GPL-3.0-or-later
// Says how a transaction ends that another program has left prepared at databases: at all of them, with a reason.
#pragma once
#include "places/desk/case_facts.h"
#include "ui/widgets/dialog_frame.h"

namespace indoubt::console::desk {

class SettleDialog : public widgets::DialogFrame {
    Q_OBJECT
  public:
    SettleDialog(const feed::Context& context, const base::Xid& xid, events::Outcome outcome, QWidget* parent);

  signals:
    void confirmed(const QString& reason, const QString& ticket);
};

}  // namespace indoubt::console::desk
