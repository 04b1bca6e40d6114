// SPDX-License-Identifier: GPL-3.0-or-later
// Asks for an invitation, or the address, file or directory of a cluster, and saves the connection once the cluster has accepted the token.
#pragma once
#include "client/api/contexts.h"
#include "feed/actions/job_dialog.h"

namespace indoubt::console::shell {

class ConnectDialog : public feed::JobDialog {
    Q_OBJECT
  public:
    ConnectDialog(const feed::Context& context, const QString& target, QWidget* parent);

  signals:
    void reached(const indoubt::client::SavedContext& cluster);

  private:
    void tryConnection();

    QLineEdit *m_target, *m_tokenFile, *m_token, *m_name;
};

}  // namespace indoubt::console::shell
