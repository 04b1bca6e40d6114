// SPDX-License-Identifier: GPL-3.0-or-later
// A claim that is released or taken over, with a remark for the other one. GUI thread.
#pragma once
#include "places/desk/force_dialog.h"

namespace indoubt::console::desk {

class HandOverDialog : public CaseDialog {
    Q_OBJECT
  public:
    // `from`: whoever has the payment; the one who asks releases it, everybody else takes it over.
    HandOverDialog(const feed::Context& context, const base::Xid& xid, const std::string& from, QWidget* parent);

  signals:
    void decided(const QString& remark, qint64 reminderNs);  // as DueField reads it
};

}  // namespace indoubt::console::desk
