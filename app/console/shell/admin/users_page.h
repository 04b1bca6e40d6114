// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the cluster's users, their permissions and the four-eyes approval threshold for forced outcomes. Every user can read it, and an
// administrator changes the users and the threshold of each currency.
#pragma once
#include "client/api/sharing.h"
#include "feed/session/poller.h"
#include "shell/admin/admin_page.h"

namespace indoubt::console::shell {

class UsersPage : public AdminPage {
    Q_OBJECT
  public:
    UsersPage(const feed::Context& context, QWidget* parent);

  private:
    void addUserButton(view::UserChange::Change change, const char* name, const QString& text);
    const view::Person* selectedUser() const;  // null for the cluster owner
    void refresh() override;
    void readInvitations();
    void showUsers();
    widgets::Cell stateOf(const view::Person& user) const;

    List m_users;
    widgets::TextLabel* m_limits;
    std::optional<client::OpenInvitations> m_invitations;  // empty while they are unknown
    feed::Poller m_poller{feed::Poller::pauseMostMs, [this] { readInvitations(); }};
};

}  // namespace indoubt::console::shell
