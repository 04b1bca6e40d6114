// SPDX-License-Identifier: GPL-3.0-or-later
// What a payment continues and what continues it, as one line: "authorised 120.00 → captured 80.00 → refunded 30.00, left 50.00 EUR". And a
// button for each type that can follow now, also for those of a user's own. The cluster is asked, for it knows older ones than the view.
#pragma once
#include <QTimer>
#include <QWidget>
#include <utility>
#include <vector>

#include "client/api/type_calls.h"
#include "feed/stream/place.h"

class QHBoxLayout;

namespace indoubt::console::timeline {

class FollowUps : public QWidget {
    Q_OBJECT
  public:
    FollowUps(const feed::Context& context, QWidget* parent);
    // For the Desk: it follows the selection while `parent` is in sight, and has its buttons in its own line.
    static FollowUps* ofSelection(const feed::Context& context, QWidget* parent);
    QWidget* buttons() const { return m_buttons; }  // for the payment's head; whoever shows them takes them over
    void setPayment(const view::TransactionPtr& payment);
    // By that type and no other, at whichever payment of its chain has paid something that is left; or it says that there is none.
    void goOn(const base::Xid& xid, const std::string& type);

  signals:
    void buttonsChanged();

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void resizeEvent(QResizeEvent*) override;

  private:
    void followSelection();
    void ask();
    void look();  // whether somebody else has continued it meanwhile
    void showChain();
    void fitChain();
    void showButtons();
    void begin(const client::ChainedPayment& before, const std::string& type);
    QString leftText() const;
    const client::ChainedPayment* own() const;

    feed::Context m_context;
    base::Xid m_xid;
    bool m_paid = false;
    bool m_alone = false;    // nobody has taken its buttons over
    bool m_opening = false;  // the cluster is asked for the type of a dialog
    std::vector<client::ChainedPayment> m_chain;
    std::vector<std::pair<base::Xid, std::string>> m_offered;  // which payment a button continues, and by which type
    std::uint64_t m_begun = 0;                                 // payments of the view that were looked at
    QTimer m_again;
    QHBoxLayout *m_line, *m_row;
    QWidget *m_words, *m_buttons;
    QWidget* m_more = nullptr;             // stands for the links that have no room
    std::vector<QList<QWidget*>> m_links;  // oldest first, each with the arrow behind it
    bool m_cut = false;                    // older ones than these are left out
};

}  // namespace indoubt::console::timeline
