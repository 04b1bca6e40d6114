// SPDX-License-Identifier: GPL-3.0-or-later
// Ctrl+N: what kind of payment, from whom, to whom, how much, fee, reference, on which day, and by which protocol. Checks as one types; submits off the GUI thread and then selects the
// payment. It names cluster and environment, as every dialog that acts.
#pragma once
#include <array>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "client/api/type_calls.h"
#include "feed/stream/place.h"
#include "ui/widgets/dialog_frame.h"

class QComboBox;

namespace indoubt::console::imports {
class AccountBox;
}
namespace indoubt::console::shell {

class DayField;
class RepeatField;

struct PaymentDraft {
    view::AccountRow from, to, fee;       // fee.account empty: no fee
    std::int64_t amountMinor = 0, feeMinor = 0;
    std::string reference;
    std::string day = {};                 // YYYY-MM-DD, if it is to be paid on a later one
};
// The same of another type, whose legs the cluster makes.
base::Result<events::Payment> paymentOf(const PaymentDraft& draft, const client::PaymentType& type, const view::View& view, const std::string& key);
// The payment a draft becomes: debit amount; credit amount minus fee; fee. Same participant twice makes one branch.
base::Result<events::Payment> paymentOf(const PaymentDraft& draft, const view::View& view, const std::string& key);

class NewPaymentDialog : public widgets::DialogFrame {
    Q_OBJECT
  public:
    // Who pays and who is paid.
    using Accounts = std::array<std::pair<base::NodeId, std::string>, 2>;
    // `usual`: how the cluster's payments commit that name no protocol. `last`: preselected, but only in a sandbox or a drill.
    NewPaymentDialog(const feed::Context& context, const events::ProtocolChoice& usual, QWidget* parent, const Accounts& last = {});
    Accounts accounts() const;
    // For a cluster's first deposit or payment: shows only the accounts, the amount and a proposed reference.
    void shorten(bool deposit);

  signals:
    void submitted(const base::Xid& xid);  // taken, not yet decided
    void scheduled(const QString& reference, const QString& day);  // kept until then
    void heldForReview(const QString& reference);
    void fileWanted();                     // many at once: the dialog has closed

  private:
    void addFields();
    void fillAccounts(const Accounts& last);
    void proposeForFault(const std::vector<int>& items);
    void addExternalBanks(const Accounts& last);
    bool isExternal(const QComboBox* box) const;
    void showExternalFields();
    QString externalProblem() const;
    view::AccountRow chosen(const QComboBox* box) const;
    void fillProtocols();
    void askTypes();
    void showType();
    void proposeWallet();
    QString warning(const PaymentDraft& draft) const;  // of accounts that will not take part
    const client::PaymentType* type() const;  // null: a transfer, with the legs that are chosen here
    void showNameCheck();
    void review();
    void submit();
    void send(const std::shared_ptr<events::Payment>& payment, const std::string& answered);
    feed::Context m_context;
    events::ProtocolChoice m_usual;
    std::vector<view::AccountRow> m_accounts;
    imports::AccountBox *m_from, *m_to, *m_feeTo;
    QComboBox *m_type, *m_protocol;
    std::vector<client::PaymentType> m_types;  // those in m_type behind the transfer
    QLineEdit *m_amount, *m_fee, *m_reference, *m_expires;
    std::map<const QComboBox*, QLineEdit*> m_externalNames;  // External accounts cannot be listed, so their names are typed.
    QLineEdit* m_currency;                                   // needed if both accounts are external
    DayField* m_day;
    RepeatField* m_repeat;
    widgets::TextLabel *m_sum, *m_nameCheck;
    QLineEdit* m_payeeName;
    std::string m_key;                     // one intent, one key: a second press after a time-out pays once
    bool m_depositOnly = false;
};

}  // namespace indoubt::console::shell
