// SPDX-License-Identifier: GPL-3.0-or-later
// A payment's follow-up chain as one line: "authorised 120.00 → captured 80.00 → refunded 30.00, left 50.00 EUR". It has a button for each
// type that can follow now, including user-defined types. The chain comes from the cluster, because the view may lack older payments.
#pragma once
#include <QTimer>
#include <QWidget>
#include <utility>
#include <vector>

#include "client/api/type_calls.h"
#include "feed/stream/place.h"

class QBoxLayout;

namespace indoubt::console::timeline {

class FollowUps : public QWidget {
    Q_OBJECT
  public:
    FollowUps(const feed::Context& context, QWidget* parent);
    QWidget* buttons() const { return m_buttons; }  // in a column; the caller that shows them takes ownership
    void setPayment(const view::TransactionPtr& payment);
    // Starts a follow-up of exactly this type, on whichever payment of the chain has a remaining amount, or reports that there is none.
    void goOn(const base::Xid& xid, const std::string& type);

  signals:
    void buttonsChanging();

  protected:
    void resizeEvent(QResizeEvent*) override;

  private:
    void ask();
    void look();  // checks for follow-ups made by others meanwhile
    void showChain();
    void fitChain();
    void showButtons();
    void begin(const client::ChainedPayment& before, const std::string& type);
    QString leftText() const;
    const client::ChainedPayment* own() const;

    feed::Context m_context;
    base::Xid m_xid;
    bool m_paid = false;
    bool m_requests = false;  // The buttons request approval, because the user may not submit payments.
    bool m_opening = false;   // a dialog's payment type is being fetched
    std::vector<client::ChainedPayment> m_chain;
    std::vector<std::pair<base::Xid, std::string>> m_offered;  // which payment a button continues, and by which type
    std::uint64_t m_begun = 0;                                 // the number of payments in the view already checked
    QTimer m_again;
    QBoxLayout *m_line, *m_row;
    QWidget *m_words, *m_buttons;
    QWidget* m_more = nullptr;             // replaces the links that do not fit
    std::vector<QList<QWidget*>> m_links;  // oldest first, each with the arrow after it
    bool m_cut = false;                    // older ones than these are left out
};

}  // namespace indoubt::console::timeline
