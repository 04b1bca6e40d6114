// SPDX-License-Identifier: GPL-3.0-or-later
// What is selected, once for all panes: a payment, a node, an event. A pinned pane keeps its own copy and does not connect.
// GUI thread only.
#pragma once
#include <QObject>
#include <memory>

#include "events/event.h"
#include "view/queries/payment_story.h"

namespace indoubt::console::feed {

class Selection : public QObject {
    Q_OBJECT
  public:
    using QObject::QObject;
    const base::Xid& xid() const { return m_xid; }          // empty: none
    base::NodeId node() const { return m_node; }             // empty: none
    const events::EventRef& event() const { return m_event; }  // seq 0: none
    const QString& account() const { return m_account; }

    void selectPayment(const base::Xid& xid);                // keeps the node, drops the event
    void selectNode(base::NodeId node);
    void selectAccount(base::NodeId node, const QString& account);
    void selectEvent(const events::EventRef& event, const base::Xid& xid);  // an event of no payment keeps the payment
    void clear() { selectPayment({}); }

    // Of the selected payment; a StoryReader sets it. Without one, `unknown` says that a cluster has it, but has not told it yet.
    const std::shared_ptr<const view::PaymentStory>& story() const { return m_story; }
    bool storyUnknown() const { return m_storyUnknown; }
    void setStory(std::shared_ptr<const view::PaymentStory> story, bool unknown = false);

  signals:
    void changed();          // any of the below, once per call
    void paymentChanged();
    void nodeChanged();
    void eventChanged();
    void accountChanged();
    void storyChanged();
    void storyOutdated();  // This window has cancelled a payment, or made or answered a request, which the feed may not show.

  private:
    base::Xid m_xid;
    base::NodeId m_node;
    events::EventRef m_event;
    QString m_account;
    std::shared_ptr<const view::PaymentStory> m_story;
    bool m_storyUnknown = false;
};

}  // namespace indoubt::console::feed
