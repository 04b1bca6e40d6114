// SPDX-License-Identifier: GPL-3.0-or-later
// The dialogs that change, freeze or close an account. Each explains the effect of its action first.
#pragma once
#include "feed/stream/place.h"
#include "places/imports/account_box.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/fwd.h"

class QCheckBox;

namespace indoubt::console::money {

// The amount in a field, in minor units. An empty field is 0.
base::Result<std::int64_t> typedMinor(const QLineEdit* field, base::Currency currency, bool isLimit = false);

class AccountDialog : public widgets::DialogFrame {
    Q_OBJECT
  protected:
    // In `title`, %1 stands for the holder.
    AccountDialog(const feed::Context& context, const view::AccountRow& row, const char* name, const QString& title, QWidget* parent);
    void addReasonAndAction(const QString& action);
    void save(const events::AccountSettings& settings);  // An error keeps the dialog open.

    const feed::Context m_context;
    const view::AccountRow m_row;
    QLineEdit *m_reason = nullptr, *m_ticket = nullptr;
};

class ChangeAccountDialog : public AccountDialog {
    Q_OBJECT
  public:
    ChangeAccountDialog(const feed::Context& context, const view::AccountRow& row, QWidget* parent);

  private:
    QLineEdit* addBound(const QString& label, const char* name, std::int64_t minor);
    void review();
    base::Result<events::AccountSettings> wanted() const;  // only the changed settings

    widgets::SegmentedControl* m_state;
    widgets::TextLabel* m_consequence;
    QCheckBox* m_alone;
    QLineEdit *m_credit, *m_ceiling, *m_dayLimit, *m_paymentLimit, *m_aliases;
};

// Unfreezes the account if it is frozen.
class FreezeAccountDialog : public AccountDialog {
    Q_OBJECT
  public:
    FreezeAccountDialog(const feed::Context& context, const view::AccountRow& row, QWidget* parent);
};

class CloseAccountDialog : public AccountDialog {
    Q_OBJECT
  public:
    CloseAccountDialog(const feed::Context& context, const view::AccountRow& row, QWidget* parent);

  private:
    std::string receiver() const;
    void foresee();  // shows the payments in progress and the scheduled ones
    void review();
    void carryOut();

    std::vector<view::AccountRow> m_others;
    widgets::TextLabel* m_underWay;
    imports::AccountBox* m_to = nullptr;  // null: the balance is zero
};

}  // namespace indoubt::console::money
