// SPDX-License-Identifier: GPL-3.0-or-later
// Adds or removes a user, changes their permissions, or replaces their token.
#pragma once
#include <vector>

#include "client/api/operator_client.h"
#include "feed/actions/job_dialog.h"

class QCheckBox;
class QComboBox;

namespace indoubt::console::shell {

class UserDialog : public feed::JobDialog {
    Q_OBJECT
  public:
    using Change = view::UserChange::Change;
    UserDialog(const feed::Context& context, Change change, const view::Person& user, QWidget* parent);

  signals:
    void saved();  // The dialog stays open if it has written a file, to show where.

  private:
    static QString titleOf(Change change, const view::Person& user);
    void addPermissions();
    void addFile();
    bool invites() const;
    void save();

    const Change m_change;
    const view::Person m_user;
    QLineEdit *m_name = nullptr, *m_tokenFile = nullptr, *m_reason = nullptr;
    QComboBox* m_kind = nullptr;
    std::vector<std::pair<view::Permission, QCheckBox*>> m_permissions;
};

}  // namespace indoubt::console::shell
