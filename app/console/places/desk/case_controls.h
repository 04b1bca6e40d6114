// SPDX-License-Identifier: GPL-3.0-or-later
// Adds to a payment's header who works on it and when it is due, with the buttons and commands to claim it and to add a note. GUI thread.
#pragma once
#include <QObject>
#include <functional>
#include <string>

#include "feed/stream/place.h"
#include "places/timeline/payment_head.h"
#include "ui/widgets/fwd.h"

class QPushButton;

namespace indoubt::console::desk {

class CaseControls : public QObject {
    Q_OBJECT
  public:
    CaseControls(const feed::Context& context, timeline::PaymentHead* head);
    void showFor(const view::Transaction& payment);

  signals:
    void focusLeaving();  // The claim button has the focus and is about to mean something else.

  private:
    void showDue(const view::Transaction& payment);
    void showClaim(const view::Transaction& payment);
    QString whyNotAct() const;  // empty: the user may act now
    void addCommands();
    void leaveClaim();
    void handOver();
    void writeNote();
    QString named(const base::Xid& xid, const QString& text) const;
    client::OrderRequest remarkOn(const base::Xid& xid, client::Action action, const QString& words, const QString& ticket,
                                  qint64 reminderNs) const;
    void send(const client::OrderRequest& remark, const QString& done,
              const std::function<void(const base::Result<client::OrderReply>&)>& then = {});

    feed::Context m_context;
    QWidget* m_head;
    base::Xid m_xid;
    std::string m_claimant;  // as the button shows it; empty: unclaimed
    widgets::Chip *m_due, *m_claimed, *m_forced, *m_waits;
    QPushButton *m_claim, *m_note, *m_confirm;
};

}  // namespace indoubt::console::desk
