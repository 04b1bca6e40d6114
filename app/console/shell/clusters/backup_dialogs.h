// SPDX-License-Identifier: GPL-3.0-or-later
// Backs up the open cluster, and restores a backup as a new cluster.
#pragma once
#include "client/api/contexts.h"
#include "feed/actions/job_dialog.h"

namespace indoubt::backup {
struct Verdict;
}

namespace indoubt::console::shell {

QString verdictText(const backup::Verdict& verdict);

class BackupDialog : public feed::JobDialog {
    Q_OBJECT
  public:
    BackupDialog(const feed::Context& context, const client::Connection& cluster, QWidget* parent);
};

class RestoreDialog : public feed::JobDialog {
    Q_OBJECT
  public:
    RestoreDialog(const feed::Context& context, const QString& backup, QWidget* parent);

  signals:
    void restored(const indoubt::client::SavedContext& cluster);

  private:
    void restore();

    QLineEdit *m_backup, *m_directory;
    std::optional<client::SavedContext> m_restored;
};

}  // namespace indoubt::console::shell
