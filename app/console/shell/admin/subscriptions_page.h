// SPDX-License-Identifier: GPL-3.0-or-later
// The page of Watch that lists the subscriptions with their state and lag, and changes them.
#pragma once
#include <QWidget>
#include <map>
#include <vector>

#include "feed/session/poller.h"
#include "feed/stream/place.h"
#include "messaging/outbox/subscription.h"
#include "ui/widgets/fwd.h"

class QPushButton;

namespace indoubt::console::watch {

class SubscriptionsPage : public QWidget {
    Q_OBJECT
  public:
    SubscriptionsPage(const feed::Context& context, QWidget* parent);
    void refresh();
    bool isEmpty() const { return m_list.empty(); }
    QList<QWidget*> regions() const;

  signals:
    void refreshed();

  private:
    void ask();
    void addButtons();
    void showButtons();
    void showList();
    feed::Context m_context;
    widgets::PaneHead* m_head;
    widgets::CellsModel* m_rows;
    widgets::DataTable* m_table;
    widgets::EmptyState* m_empty;
    std::vector<outbox::Subscription> m_list;
    std::map<outbox::SubscriptionAction, QPushButton*> m_buttons;
    QString m_problem;
    feed::Poller m_poller{100, [this] { ask(); }};
};

}  // namespace indoubt::console::watch
