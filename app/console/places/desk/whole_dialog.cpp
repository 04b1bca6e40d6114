// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/whole_dialog.h"

#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>
#include <QTimer>
#include <QVBoxLayout>
#include <algorithm>

#include "base/reason_code.h"
#include "events/compensation.h"
#include "feed/queries/vote_time.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/desk/request_box.h"
#include "places/desk/rollback_choice.h"
#include "places/desk/words.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"
#include "view/advice/cancellation.h"
#include "view/advice/closing.h"
#include "view/advice/evidence.h"
#include "view/fold/outcomes/booked_result.h"

namespace indoubt::console::desk {

using BankResult = view::BranchResult::Kind;

QString WholeDialog::title(events::Outcome outcome, bool closes) {
    if (closes) return outcome == events::Outcome::commit ? tr("Close as paid") : tr("Close as unpaid");
    return outcome == events::Outcome::commit ? tr("Commit at all banks") : tr("Roll back at all banks");
}

view::WholeOutcome WholeDialog::plan(const view::Transaction& payment) const {
    return (m_closes ? advice::plan_closing : advice::plan_whole)(m_context.feed->view(), payment, m_outcome).report;
}

WholeDialog::WholeDialog(const feed::Context& context, const base::Xid& xid, events::Outcome outcome, QWidget* parent, bool closes)
    : CaseDialog(context, xid, "whole", title(outcome, closes), parent),
      m_outcome(outcome),
      m_closes(closes),
      m_shown(plan(*m_payment)),
      m_banks(new widgets::CellsModel({{"bank", tr("bank"), 150}, {"state", tr("state"), 310}, {"effect", tr("effect"), -1}}, this)) {
    setMinimumWidth(760);
    const QString amount =
        m_payment->payment ? feed::amountText(m_payment->payment->amount.minor, m_payment->payment->amount.currency) : QString();
    addWords(widgets::Markup::of(QStringLiteral("<b>%1</b>, %2, %3<br>%4"), m_reference, amount, feed::partiesText(*m_payment),
                                 feed::localized(m_shown.way)));
    auto* table = new widgets::DataTable("wholeBanks", tr("Banks of this payment"), m_banks, this);
    table->setFocusPolicy(Qt::TabFocus);
    table->setFixedHeight(theme::grid::tableHead + std::clamp(static_cast<int>(m_shown.branches.size()), 1, 8) * theme::grid::row + 1);
    body()->addWidget(table);
    showBanks(m_shown, true);
    if (m_shown.forces && !closes) addRisk();
    if (isAbortedAtCoordinator()) addWords(feed::givesUpText(*context.session));
    addFields();
    connect(this, &DialogFrame::acted, this, &WholeDialog::carryOut);
    connect(context.feed, &feed::Feed::advanced, this, &WholeDialog::review);
    askForApproval();
}

bool WholeDialog::isAbortedAtCoordinator() const {
    return advice::advise(m_context.feed->view(), *m_payment).ground == commit::Ground::abort_at_coordinator;
}

void WholeDialog::addRisk() {
    const bool commits = m_outcome == events::Outcome::commit;
    advice::Forcing forcing{m_outcome, {}};
    for (const view::BranchResult& branch : m_shown.branches) forcing.at.push_back(branch.node);
    const advice::Wrong wrong = advice::wrong_after(*m_payment, commits ? events::Outcome::abort : events::Outcome::commit, forcing);
    addConsequence(theme::Glyph::Check, commits ? tr("If the decision is COMMIT") : tr("If the decision is ABORT"),
                   tr("every bank agrees with it"));
    addConsequence(theme::Glyph::Damage, commits ? tr("If the decision is ABORT") : tr("If the decision is COMMIT"),
                   tr("heuristic damage of %1 is recorded under your name").arg(feed::amountsText(wrong.stake)));
}

void WholeDialog::addFields() {
    addReasonAndTicket();
    beginRow();
    m_informed = addField(tr("What the customer was told"), false);
    if (m_shown.forces && !m_closes) addAmountCheck();
    view::WholeOutcome rollback;
    if (m_outcome == events::Outcome::abort && !m_closes)
        advice::add_next_attempt(m_context.feed->view(), *m_payment, isAbortedAtCoordinator(), rollback);
    askAfterRollback(rollback);
    endRow();
    m_remark = widgets::wrappedLabel("wholeRemark", theme::TextRole::Body, widgets::Ink::Text, this);
    m_remark->hide();
    body()->addWidget(m_remark);
    if (m_closes) return setButtons(tr("Cancel"), title(m_outcome, true), true);
    setButtons(tr("Keep waiting"), m_outcome == events::Outcome::commit ? tr("Commit payment") : tr("Roll back payment"), true);
}

QString WholeDialog::effectAt(base::NodeId bank) const {
    if (!m_payment->payment) return {};
    const bool commits = m_outcome == events::Outcome::commit;
    QStringList effects;
    if (m_closes) {
        const view::Branch* branch = m_payment->branch(bank);
        if (!branch || view::is_booked(*m_payment, *branch) == commits) return tr("no change");
        for (const events::Leg& leg : events::compensation_of(*m_payment->payment, bank, m_outcome).legs) {
            const auto account = m_context.feed->view().account(leg.node, leg.name());
            const bool named = account && !account->holder.empty();
            effects << QStringLiteral("%1: %2").arg(named ? feed::qs(account->holder) : feed::accountText(leg.account, *m_context.session),
                                                    feed::amountText(leg.signed_minor(), leg.amount.currency, true));
        }
        return feed::listed(effects);
    }
    for (const events::Leg& leg : m_payment->payment->legs) {
        if (leg.node != bank || !leg.moves_money()) continue;
        const QString effect = events::takes(leg.kind) ? (commits ? tr("%1 is debited") : tr("the hold of %1 is released"))
                                                       : (commits ? tr("%1 is credited") : tr("%1 is not credited"));
        effects << effect.arg(feed::amountText(leg.amount.minor, leg.amount.currency));
    }
    return feed::listed(effects);
}

void WholeDialog::showBanks(const view::WholeOutcome& report, bool preview) {
    QList<widgets::CellRow> rows;
    for (const view::BranchResult& branch : report.branches) {
        const bool reached = branch.kind == BankResult::done || branch.kind == BankResult::forced;
        const theme::Glyph glyph = reached                                  ? theme::Glyph::Check
                                   : branch.kind == BankResult::unreachable ? theme::Glyph::Crash
                                   : branch.kind == BankResult::contradicts ? theme::Glyph::Damage
                                   : m_closes                               ? theme::Glyph::Heuristic
                                                                            : theme::Glyph::InDoubt;
        rows << widgets::CellRow{{{feed::nodeTitle(m_context.feed->view(), branch.node)},
                                  {.text = feed::localized(branch.text), .glyph = glyph},
                                  {preview || reached ? effectAt(branch.node) : QString()}}};
    }
    m_banks->setRows(rows);
    m_banks->setHead(1, preview ? tr("state") : tr("result"));
}

client::WholeRequest WholeDialog::request(bool preview) const {
    client::WholeRequest asked{m_xid, m_outcome == events::Outcome::commit, preview, m_shown.forces};
    asked.closes = m_closes;
    if (!preview) asked.after_rollback = afterRollback(m_afterRollback);
    m_context.session->sign(asked, m_reason->text().trimmed().toStdString(), m_ticket->text().trimmed().toStdString());
    asked.informed = m_informed->text().trimmed().toStdString();
    return asked;
}

void WholeDialog::askForApproval() {
    setBusy(true, tr("Checking whether approval is required..."));
    m_context.executor->run(
        this, {}, [asked = request(true)](client::OperatorClient& client) { return client::resolve_whole(client, asked); },
        [this](const base::Result<view::WholeOutcome>& preview) {
            setBusy(false);
            if (!preview) return setBlockedWhy(feed::errorText(preview.error()));
            const base::Amount& above = preview->approval_above;
            m_asks = !above.currency.empty();
            if (!m_asks) return;
            const view::Users& people = m_context.session->people();
            m_remark->setText(
                tr("Amounts above %1 require four-eyes approval. Approvers: %2.")
                    .arg(feed::amountText(above.minor, above.currency), approversText(people, m_context.session->actor(), people.owner)));
            m_remark->show();
            setActButton(m_closes                               ? tr("Request approval")
                         : m_outcome == events::Outcome::commit ? tr("Request COMMIT")
                                                                : tr("Request ROLLBACK"));
        });
}

// What was read must be what is done.
void WholeDialog::review() {
    const auto payment = m_context.feed->view().find(m_xid);
    if (m_sent || !payment) return;
    const view::WholeOutcome now = plan(*payment);
    showBanks(now, true);
    if (!now.refusal.empty())
        setBlockedWhy(tr("This is no longer possible: %1.").arg(feed::localized(now.refusal)));
    else if (now.forces != m_shown.forces || now.way.empty())
        setBlockedWhy(tr("The evidence has changed. Close this dialog and read the new advice."));
}

void WholeDialog::carryOut() {
    m_sent = true;
    setBusy(true, m_asks ? tr("Requesting approval...") : tr("Resolving the branches..."));
    const auto call = [check = request(true), asked = request(false),
                       asks = m_asks](client::OperatorClient& client) -> base::Result<view::WholeOutcome> {
        auto preview = client::resolve_whole(client, check);
        if (!preview) return preview;
        if (preview->refusal.empty() && preview->approval_above.currency.empty() == asks)
            return base::failed_precondition(msg("the need for approval has changed; open the dialog again"));
        return client::resolve_whole(client, asked);
    };
    m_context.executor->run(this, windowTitle(), call, [this](const base::Result<view::WholeOutcome>& answer) {
        setBusy(false);
        emit m_context.selection->storyOutdated();
        if (answer) return showResult(*answer);
        const base::Error& error = answer.error();
        const bool unknown = error.code == base::ErrorCode::deadline_exceeded || error.code == base::ErrorCode::unavailable;
        if (error.reason != base::ReasonCode::approval_pending)
            return setBlockedWhy(unknown ? tr("The result is unknown; check the payment. %1").arg(feed::errorText(error))
                                         : notCarriedOut(error));
        m_context.navigator->say((m_closes ? tr("Approval requested for %1; the case is still open.")
                                           : tr("Approval requested for %1; nothing has been forced yet."))
                                     .arg(m_reference) +
                                 cancellationText());
        accept();
    });
}

QString WholeDialog::cancellationText() const {
    return chosenAfterRollback() == events::AfterRollback::cancel ? u' ' + tr("No new attempt can be paid.") : QString();
}

void WholeDialog::showResult(const view::WholeOutcome& result) {
    showBanks(result, false);
    for (QLineEdit* field : findChildren<QLineEdit*>()) field->setEnabled(false);
    if (m_afterRollback) m_afterRollback->setEnabled(false);
    m_remark->setText(!result.refusal.empty() ? tr("Stopped: %1.").arg(feed::localized(result.refusal))
                      : !result.way.empty()
                          ? tr("Not finished. The intent is logged, and the cluster completes it unless the evidence changes.") +
                                (m_closes ? u' ' + feed::localized(result.way) : QString())
                      : m_closes       ? tr("Done. The case is closed.")
                      : m_shown.forces ? tr("Done. The decision is still unknown, so the customer must not pay again yet.")
                                       : tr("Done. Nothing was forced."));
    m_remark->setText(m_remark->text() + cancellationText());
    m_remark->show();
    setActButton(actButton()->text(), false);
    actButton()->setEnabled(false);
    actButton()->hide();
    disconnect(this, &DialogFrame::acted, this, &WholeDialog::carryOut);
    setSafeButton(tr("Close"));
    safeButton()->setFocus(Qt::OtherFocusReason);
}

}  // namespace indoubt::console::desk
