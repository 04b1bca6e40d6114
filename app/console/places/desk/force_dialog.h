// SPDX-License-Identifier: GPL-3.0-or-later
// What a person writes or confirms in a dialog: a note, a NO vote, a forced outcome at one branch, its forgetting. Bound to the xid
// they were opened for; if the evidence changes while they are open, the act is blocked and says why.
#pragma once
#include "feed/stream/place.h"
#include "places/desk/case_facts.h"
#include "ui/widgets/dialog_frame.h"
#include "view/queries/payment_story.h"

class QLineEdit;

namespace indoubt::console::desk {

// The common part of these dialogs. The object names of the dialog, its fields and its act button begin with `name`.
class CaseDialog : public widgets::DialogFrame {
    Q_OBJECT
  public:
    events::AfterRollback chosenAfterRollback() const;

  signals:
    void confirmed(const QString& reason, const QString& ticket);

  protected:
    CaseDialog(const feed::Context& context, const base::Xid& xid, const char* name, const QString& title, QWidget* parent);
    QLineEdit* addInput(const char* part, const QString& label, bool required = true);
    void addReasonAndTicket();  // begins a row
    void askAfterRollback(const view::WholeOutcome& rollback);
    void addAmountCheck();  // the act needs the payment's amount to be typed
    void setButtons(const QString& safe, const QString& act, bool dangerous);
    void confirmWith(const QLineEdit* reason, const QLineEdit* ticket = nullptr);  // the act emits confirmed() and closes the dialog

    const feed::Context m_context;
    const base::Xid m_xid;
    const view::TransactionPtr m_payment;  // when the dialog was opened; null: not in the view
    const QString m_reference, m_name;
    QLineEdit *m_reason = nullptr, *m_ticket = nullptr;
    QComboBox* m_afterRollback = nullptr;  // null: there is nothing to choose
};

class RefuseDialog : public CaseDialog {
    Q_OBJECT
  public:
    RefuseDialog(const feed::Context& context, const base::Xid& xid, base::NodeId branch, QWidget* parent);
};

// A remark on a payment; it changes nothing but the log.
class NoteDialog : public CaseDialog {
    Q_OBJECT
  public:
    NoteDialog(const feed::Context& context, const base::Xid& xid, QWidget* parent);

  signals:
    // `due`: the typed text; reminderNs is the time that DueField reads from it now. The receiver closes the dialog.
    void written(const QString& words, bool informed, const QString& ticket, const QString& due, qint64 reminderNs);
};

// Takes a forced branch off the lists; who did so says what was compared, or how the damage was made good.
class ForgetDialog : public CaseDialog {
    Q_OBJECT
  public:
    ForgetDialog(const feed::Context& context, const base::Xid& xid, base::NodeId branch, QWidget* parent);
};

class ForceDialog : public CaseDialog {
    Q_OBJECT
  public:
    ForceDialog(const feed::Context& context, const base::Xid& xid, const Force& force, QWidget* parent);

  signals:
    void carriedOut();

  private:
    void review();
    void askUsers();
    void showApproval(bool changed = false);  // since somebody read it here
    void carryOut();
    void sayAsked();
    void addBooks(const WhatIf& what, const QString& coordinator);
    Force m_force;
    commit::Verdict m_verdict = commit::Verdict::undetermined;
    bool m_asks = false;  // a second person has to approve it, as the button and these words say
    widgets::TextLabel* m_second;
    QLineEdit* m_told;
};

// Shows what is booked at one branch so that its accounts match the decision. This is no payment of its own (events/compensation.h).
class CompensateDialog : public CaseDialog {
    Q_OBJECT
  public:
    CompensateDialog(const feed::Context& context, const base::Xid& xid, base::NodeId branch, QWidget* parent);

  private:
    void addBookings(const std::vector<events::Leg>& owed);
    void review();
    std::vector<events::Leg> owed() const;
    base::NodeId m_branch;
    std::vector<events::Leg> m_owed;
};

}  // namespace indoubt::console::desk
