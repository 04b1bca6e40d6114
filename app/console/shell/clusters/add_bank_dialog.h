// SPDX-License-Identifier: GPL-3.0-or-later
// Adds a bank to the configuration of the cluster that runs in this console.
#pragma once
#include "feed/actions/job_dialog.h"

namespace indoubt::console::shell {

class AddBankDialog : public feed::JobDialog {
    Q_OBJECT
  public:
    AddBankDialog(const feed::Context& context, const QString& directory, base::NodeId node, QWidget* parent);

  signals:
    void added();  // The cluster must be restarted.
};

}  // namespace indoubt::console::shell
