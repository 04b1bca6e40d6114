// SPDX-License-Identifier: GPL-3.0-or-later
// Two people decide, and may never see each other: whoever may approve a forced outcome is told that somebody asks for it, wherever they
// are in the console, and whoever has asked is told the answer and its reason. What stands open is told at each start, and what was
// answered while the console was closed, too: the cluster's orders name the requests that were made in a terminal meanwhile, a week back at
// the first start. GUI thread.
#pragma once
#include <QObject>
#include <map>
#include <set>
#include <utility>

#include "feed/stream/place.h"

namespace indoubt::console::shell {

class Notifications;

class ApprovalNotifier : public QObject {
    Q_OBJECT
  public:
    ApprovalNotifier(const feed::Context& context, Notifications* news);  // its parent

  private:
    using Asked = std::map<base::Xid, std::int64_t>;  // when, as ForceRequest has it
    using Met = std::set<std::pair<base::Xid, std::int64_t>>;
    using Payments = std::vector<view::TransactionPtr>;  // open, and somebody's request stands
    void showAwaited(const Payments& toApprove);
    void followMine(const Payments& toApprove);
    void recallMine();
    void askForOlder();
    void takeOlder(const client::OrderList& answer);
    void keepMine() const;
    void tellAnswerOf(const base::Xid& xid, std::int64_t asked);
    void tellAnswer(const view::Transaction& payment, std::int64_t asked);

    feed::Context m_context;
    Notifications* m_notifications;
    base::Xid m_open;         // the payment that the Desk showed at the last look
    QString m_key;            // where it is remembered what this person has asked for on this cluster
    Asked m_asked;            // and has no answer yet, as of the last look
    std::int64_t m_from = 0;  // what was asked for up to then has been told
    Met m_met;                // since the start, and before it while not every log had answered
    int m_looksToAsk = 0;     // until the cluster is asked for others; 0: no more
    bool m_heardAll = false;  // each log has answered that question
};

}  // namespace indoubt::console::shell
