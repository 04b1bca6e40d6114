// SPDX-License-Identifier: GPL-3.0-or-later
// The notification channels, and the subscriptions with their state and lag.
#pragma once
#include <vector>

#include "feed/session/poller.h"
#include "messaging/outbox/subscription.h"
#include "shell/admin/admin_page.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::shell {

class ChannelsPane;

class IntegrationsPage : public AdminPage {
    Q_OBJECT
  public:
    IntegrationsPage(const feed::Context& context, QWidget* parent);

  private:
    QPushButton* addSubscriptionButton(outbox::SubscriptionAction action);
    const outbox::Subscription* selected() const;
    void refresh() override;
    void ask();
    void showList(const QString& problem);
    void showSelection();

    ChannelsPane* m_channels;
    widgets::PaneHead* m_head;
    List m_subscriptions;
    widgets::EmptyState* m_empty;
    QPushButton *m_add, *m_pause, *m_resume, *m_skip;
    widgets::TextLabel* m_blocking;
    std::vector<outbox::Subscription> m_list;
    feed::Poller m_poller{100, [this] { ask(); }};
};

}  // namespace indoubt::console::shell
