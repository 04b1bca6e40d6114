// SPDX-License-Identifier: GPL-3.0-or-later
// Creates a follow-up of a payment. It asks for the amount, and for a reason if money goes back, and shows the resulting legs and fees. GUI
// thread.
#pragma once
#include "client/api/type_calls.h"
#include "feed/stream/place.h"
#include "payments/types/fill.h"
#include "ui/widgets/dialog_frame.h"

namespace indoubt::console::timeline {

class LegsPreview;

QString doneText(const events::Payment& payment);  // "captured 80.00 EUR", "returned 120.00 EUR (AC04)"
QString reasonCodeText(const std::string& code);   // "AC04, the account is closed"

// A user who may not submit payments requests approval instead.
class FollowDialog : public widgets::DialogFrame {
    Q_OBJECT
  public:
    FollowDialog(const feed::Context& context, client::ChainedPayment before, types::Type type, QWidget* parent);

  signals:
    void answered();  // after any answer, because the remaining amount may have changed

  private:
    void addCode();
    base::Result<events::Payment> wanted() const;  // without legs, as it is submitted
    std::optional<types::Account> accountOf(const events::Party& party) const;
    void review();
    void carryOut(const std::string& answeredKey = {});

    feed::Context m_context;
    client::ChainedPayment m_before;
    types::Type m_type;
    QLineEdit *m_amount = nullptr, *m_code = nullptr;  // null: this type does not ask for it
    QLineEdit* m_reason = nullptr;                     // only for a request
    LegsPreview* m_legs;
    widgets::TextLabel* m_words;
};

}  // namespace indoubt::console::timeline
