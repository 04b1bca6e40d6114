// SPDX-License-Identifier: GPL-3.0-or-later
// Releases or takes over a claim, with a remark for the other operator. GUI thread.
#pragma once
#include "places/desk/force_dialog.h"

namespace indoubt::console::desk {

class HandOverDialog : public CaseDialog {
    Q_OBJECT
  public:
    // `from` is the current claimant. If that is the current user, the dialog releases the claim. Otherwise it takes the claim over.
    HandOverDialog(const feed::Context& context, const base::Xid& xid, const std::string& from, QWidget* parent);

  signals:
    void decided(const QString& remark, qint64 reminderNs);  // as DueField reads it
};

}  // namespace indoubt::console::desk
