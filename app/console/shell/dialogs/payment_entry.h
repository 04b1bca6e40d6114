// SPDX-License-Identifier: GPL-3.0-or-later
// Opens the dialog for a new payment, and reports the payment's outcome in the notice after the dialog has closed.
#pragma once
#include "shell/dialogs/new_payment_dialog.h"

namespace indoubt::console::shell {

class ActionNotice;
class PlaceStack;

class PaymentEntry : public QObject {
    Q_OBJECT
  public:
    PaymentEntry(const feed::Context& context, ActionNotice* notice, const PlaceStack* places, NewPaymentDialog::Accounts last,
                 QObject* parent);
    NewPaymentDialog* open(const events::ProtocolChoice& usual);
    const NewPaymentDialog::Accounts& lastAccounts() const { return m_last; }

  signals:
    void fileWanted();

  private:
    void reportOutcome(const base::Xid& xid);

    feed::Context m_context;
    ActionNotice* m_notice;
    const PlaceStack* m_places;
    NewPaymentDialog::Accounts m_last;
};

}  // namespace indoubt::console::shell
