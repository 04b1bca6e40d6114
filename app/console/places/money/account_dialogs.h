// SPDX-License-Identifier: GPL-3.0-or-later
// The dialogs that change, freeze or close an account. Each explains the effect of its action first.
#pragma once
#include "feed/stream/place.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/fwd.h"

class QCheckBox;

namespace indoubt::console::imports {
class AccountBox;
}

namespace indoubt::console::money {

// The amount in a field, in minor units. An empty field is 0.
base::Result<std::int64_t> typedMinor(const QLineEdit* field, base::Currency currency);

class ChangeAccountDialog : public widgets::DialogFrame {
    Q_OBJECT
  public:
    ChangeAccountDialog(const feed::Context& context, const view::AccountRow& row, QWidget* parent);

  private:
    QLineEdit* addBound(const QString& label, const char* name, std::int64_t minor);
    void review();
    void carryOut();
    base::Result<events::AccountSettings> wanted() const;  // only the changed settings

    feed::Context m_context;
    const view::AccountRow m_row;
    widgets::SegmentedControl* m_state;
    widgets::TextLabel* m_consequence;
    QCheckBox* m_alone;
    QLineEdit *m_credit, *m_ceiling, *m_dayLimit, *m_paymentLimit, *m_aliases, *m_reason, *m_ticket;
};

// Unfreezes the account if it is frozen.
class FreezeAccountDialog : public widgets::DialogFrame {
    Q_OBJECT
  public:
    FreezeAccountDialog(const feed::Context& context, const view::AccountRow& row, QWidget* parent);
};

class CloseAccountDialog : public widgets::DialogFrame {
    Q_OBJECT
  public:
    CloseAccountDialog(const feed::Context& context, const view::AccountRow& row, QWidget* parent);

  private:
    std::string receiver() const;
    void foresee();  // shows the payments in progress and the scheduled ones
    void review();
    void carryOut();

    feed::Context m_context;
    const view::AccountRow m_row;
    std::vector<view::AccountRow> m_others;
    widgets::TextLabel* m_underWay;
    imports::AccountBox* m_to = nullptr;  // null: the balance is zero
    QLineEdit *m_reason, *m_ticket;
};

}  // namespace indoubt::console::money
