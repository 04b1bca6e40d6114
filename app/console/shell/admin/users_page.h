// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the cluster's users and applications, and the four-eyes approval threshold for forced outcomes. Every user can read it, and an
// administrator changes it.
#pragma once
#include "client/api/sharing.h"
#include "feed/session/poller.h"
#include "rpcs/applications.h"
#include "shell/admin/admin_page.h"
#include "ui/widgets/cards.h"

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
    void addApplications();
    const rpcs::Application* selectedApplication() const;
    void readApplications();
    void showApplications(const QString& problem);

    List m_users, m_applications;
    std::vector<rpcs::Application> m_knownApplications;
    widgets::PaneHead* m_applicationsHead = nullptr;
    widgets::EmptyState* m_noApplications = nullptr;
    widgets::TextLabel* m_limits;
    std::optional<client::OpenInvitations> m_invitations;  // empty while they are unknown
    feed::Poller m_poller{feed::Poller::pauseMostMs, [this] { readInvitations(); }};
    feed::Poller m_applicationPoller{1000, [this] { readApplications(); }};
};

}  // namespace indoubt::console::shell
