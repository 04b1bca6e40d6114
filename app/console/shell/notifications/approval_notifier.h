// SPDX-License-Identifier: GPL-3.0-or-later
// Notifications for four-eyes approval. An approver is notified of each request. A user who has requested a forced outcome is notified of
// the answer and its reason. Each start notifies of open requests and of answers that came while the console was closed. The audit log
// supplies requests that were made in a terminal meanwhile, up to a week back at the first start. GUI thread.
#pragma once
#include <QObject>
#include <map>
#include <set>
#include <utility>

#include "feed/session/poller.h"
#include "feed/stream/place.h"
#include "view/queries/payment_story.h"

namespace indoubt::console::shell {

class Notifications;

class ApprovalNotifier : public QObject {
    Q_OBJECT
  public:
    ApprovalNotifier(const feed::Context& context, Notifications* news);  // its parent

  private:
    using Asked = std::map<base::Xid, std::int64_t>;  // the time of each request, as in ForceRequest
    using Met = std::set<std::pair<base::Xid, std::int64_t>>;
    using Payments = std::vector<view::TransactionPtr>;  // open payments with a pending request
    void showAwaited(const Payments& toApprove);
    void askForSupportRequests();
    void followMine(const Payments& toApprove);
    void recallMine();
    void askForOlder();
    void takeOlder(const client::OrderList& answer);
    void keepMine() const;
    void tellAnswerOf(const base::Xid& xid, std::int64_t asked);
    void tellAnswer(const view::Transaction& payment, std::int64_t asked);

    feed::Context m_context;
    Notifications* m_notifications;
    feed::Poller m_poller{5000, [this] { askForSupportRequests(); }};
    std::vector<view::OpenRequest> m_supportRequests;
    base::Xid m_open;         // the payment that the Desk showed at the last check
    QString m_key;            // the settings key for this user's requests on this cluster
    Asked m_asked;            // this user's unanswered requests, as of the last check
    std::int64_t m_from = 0;  // requests up to this time have been notified
    Met m_met;                // requests seen since the start, and earlier ones until every log has answered
    int m_looksToAsk = 0;     // checks until the next query for other requests; 0: no more
    bool m_heardAll = false;  // every log has answered that query
};

}  // namespace indoubt::console::shell
