// SPDX-License-Identifier: GPL-3.0-or-later
// The header of a payment wherever it is shown alone: its reference, amount and status, and below them the parties with what is booked.
// GUI thread.
#pragma once
#include "feed/invariants/invariants.h"
#include "feed/invariants/invariants_badge.h"
#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"
#include "ui/widgets/pane_head.h"

class QBoxLayout;

namespace indoubt::console::timeline {

class PaymentHead : public widgets::Surface {
    Q_OBJECT
  public:
    PaymentHead(const feed::Context& context, QWidget* parent);
    // `absent` is shown if there is no payment. Update the added chips first, because this places them.
    void setPayment(const view::TransactionPtr& payment, const QString& absent = {});
    void addChip(QWidget* chip);      // It follows the status, or gets a line of its own where it does not fit.
    void addButton(QWidget* button);  // It precedes Report.
    void hideButtons();
    void showInvariants(bool always);  // Otherwise only a violation is shown.
    void openInvariants();
    bool hasHeightForWidth() const override {
        return false;
    }  // It sets its own height, or the window would scroll instead of shrinking the page.

  protected:
    bool event(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    QWidget* makeButtons();
    QBoxLayout* makeParties();
    void showParties();
    void placeChips();

    feed::Context m_context;
    view::TransactionPtr m_payment;
    feed::PaymentInvariants* m_invariants;
    feed::InvariantsBadge* m_badge;
    widgets::ElidedLabel *m_reference, *m_payer = nullptr, *m_payee = nullptr, *m_debit = nullptr, *m_credit = nullptr, *m_rest = nullptr,
                                       *m_xid = nullptr;
    widgets::AmountLabel* m_amount;
    widgets::StateChip* m_state;
    QWidget *m_buttons, *m_parties;
    QBoxLayout* m_beside;
    QLayout* m_below;
    QList<QWidget*> m_chips;
    bool m_showsChecks = false, m_hasButtons = true;
};

}  // namespace indoubt::console::timeline
