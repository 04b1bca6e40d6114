// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/force_dialog.h"

#include <QLineEdit>
#include <QTimer>
#include <QVBoxLayout>
#include <algorithm>

#include "base/reason_code.h"
#include "base/written_amount.h"
#include "events/notes.h"
#include "feed/queries/story_reader.h"
#include "places/desk/due_field.h"
#include "places/desk/request_box.h"
#include "places/desk/rollback_choice.h"
#include "places/desk/verdict_delegate.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/desk/words.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/controls.h"
#include "view/advice/cancellation.h"
#include "view/fold/accounts/external.h"
#include "view/queries/approval_threshold.h"
#include "ui/widgets/data_table.h"
#include "view/queries/payment_status.h"

namespace indoubt::console::desk {

using feed::qs;
using widgets::Markup;

CaseDialog::CaseDialog(const feed::Context& context, const base::Xid& xid, const char* name, const QString& title, QWidget* parent)
    : DialogFrame(context.session->environment(), context.session->cluster(), title, parent), m_context(context), m_xid(xid),
      m_payment(xid == context.selection->xid() ? feed::selectedRow(context) : context.feed->view().find(xid)), m_reference(referenceOf(m_payment, xid)), m_name(QLatin1String(name)) {
    setObjectName(m_name + QStringLiteral("Dialog"));
    setAttribute(Qt::WA_DeleteOnClose);
}

QLineEdit* CaseDialog::addInput(const char* part, const QString& label, bool required) {
    auto* field = addField(label, required);
    field->setObjectName(m_name + QLatin1String(part));
    return field;
}

void CaseDialog::addReasonAndTicket() {
    beginRow();
    m_reason = addInput("Reason", tr("Reason"));
    m_ticket = addInput("Ticket", tr("Ticket"), false);
    m_ticket->setMaximumWidth(220);
}

void CaseDialog::addAmountCheck() {
    if (!m_payment || !m_payment->payment) return;
    const auto& amount = m_payment->payment->amount;
    auto* typed = addTypeToContinue(tr("Confirm amount (%1)").arg(qs(amount.currency.code())), qs(base::decimal_text(amount.minor, amount.currency.minor_digits(), true)), [amount](const QString& text) {
        const auto read = base::typed_amount(text.toStdString(), amount.currency);
        return read.ok() && read->minor == amount.minor;
    });
    typed->setObjectName(m_name + QStringLiteral("Amount"));
}

// Only the story knows that the payment is cancelled already.
void CaseDialog::askAfterRollback(const view::WholeOutcome& rollback) {
    const auto& story = m_context.selection->story();
    if (story && story->payment->xid == m_xid && view::cancel_state_of(*story->payment) != view::CancelState::none) return;
    m_afterRollback = addRollbackChoice(*this, rollback);
}

events::AfterRollback CaseDialog::chosenAfterRollback() const { return afterRollback(m_afterRollback); }

void CaseDialog::setButtons(const QString& safe, const QString& act, bool dangerous) {
    setSafeButton(safe);
    setActButton(act, dangerous);
    actButton()->setObjectName(m_name + QStringLiteral("Confirm"));
}

void CaseDialog::confirmWith(const QLineEdit* reason, const QLineEdit* ticket) {
    connect(this, &DialogFrame::acted, this, [this, reason, ticket] {
        emit confirmed(reason->text().trimmed(), ticket ? ticket->text().trimmed() : QString());
        accept();
    });
}

RefuseDialog::RefuseDialog(const feed::Context& context, const base::Xid& xid, base::NodeId branch, QWidget* parent)
    : CaseDialog(context, xid, "refuse", tr("Ask %1 to vote NO").arg(feed::nodeTitle(context.feed->view(), branch)), parent) {
    addWords(tr("With a NO vote, %1 can only abort. Nothing is forced and no money moves.").arg(m_reference));
    view::WholeOutcome rollback;
    if (m_payment) advice::add_next_attempt(context.feed->view(), *m_payment, false, rollback);
    auto* reason = addInput("Reason", tr("Reason"), false);
    askAfterRollback(rollback);
    setFirstFocus(reason);
    setButtons(tr("Keep waiting"), tr("Vote NO"), true);
    confirmWith(reason);
}

NoteDialog::NoteDialog(const feed::Context& context, const base::Xid& xid, QWidget* parent)
    : CaseDialog(context, xid, "note", tr("Note"), parent) {
    addWords(Markup::of(tr("The note is recorded on <b>%1</b> under the name %2. It cannot be removed."),
                        m_reference, context.session->person()));
    auto* words = addInput("Words", tr("Note"));
    words->setMaxLength(120);  // 500 bytes in any script
    auto* informed = widgets::checkBox("noteInformed", tr("Customer informed of this"), this);
    body()->addWidget(informed);
    auto* ticket = addField(tr("Ticket"), false);
    auto* due = view::is_request(xid) ? nullptr : new DueField(context, this);  // A reminder belongs to an attempt.
    setButtons(tr("Cancel"), tr("Add note"), false);
    connect(this, &DialogFrame::acted, this, [this, words, informed, ticket, due] {
        const auto lookAgain = due ? due->read() : 0;
        if (!lookAgain) return;
        const QString text = words->text().trimmed();
        emit written(text, informed->isChecked(), ticket->text().trimmed(), due ? due->typed() : QString(), *lookAgain);
        hide();  // it goes when the note is recorded
    });
}

ForgetDialog::ForgetDialog(const feed::Context& context, const base::Xid& xid, base::NodeId branch, QWidget* parent)
    : CaseDialog(context, xid, "forget", (view::is_external(context.feed->view(), branch) ? tr("Forget the branch at %1") : tr("Forget the forced branch at %1")).arg(feed::nodeTitle(context.feed->view(), branch)), parent) {
    const auto* forced = m_payment ? m_payment->branch(branch) : nullptr;
    const bool damage = forced && forced->damage;
    addWords(Markup::of(tr("<b>%1</b> will be removed from the queues of forced outcomes. The operator actions and this reason "
                           "stay in the log."), m_reference));
    if (damage) {
        addConsequence(theme::Glyph::Damage, tr("It contradicts the decision"), tr("%1 at risk: state how it was compensated").arg(feed::amountsText(m_payment->damages())));
        if (view::is_external(context.feed->view(), branch))
            addConsequence(theme::Glyph::Damage, tr("Before you forget it"), tr("correct the external accounts; forgetting posts no entries"));
        else addConsequence(theme::Glyph::Damage, tr("Once it is forgotten"), tr("it can no longer be compensated here; forgetting posts no "
                                                                            "entries"));
    }
    auto* reason = addInput("Reason", tr("Reason"));
    setButtons(tr("Cancel"), tr("Forget"), damage);
    confirmWith(reason);
}

ForceDialog::ForceDialog(const feed::Context& context, const base::Xid& xid, const Force& force, QWidget* parent)
    : CaseDialog(context, xid, "force", (force.outcome == events::Outcome::commit ? tr("Force COMMIT at %1") : tr("Force ROLLBACK at %1")).arg(feed::nodeTitle(context.feed->view(), force.branch)), parent), m_force(force) {
    const auto& view = context.feed->view();
    setMinimumWidth(860);  // the books beside each other, and all of it on a screen of 720 lines
    QString target;
    if (m_payment && m_payment->payment)
        target += QStringLiteral(", %1, %2").arg(feed::amountText(m_payment->payment->amount.minor, m_payment->payment->amount.currency), feed::partiesText(*m_payment));
    target += QStringLiteral(", XID ") + qs(xid.short_text());
    addWords(Markup::of(QStringLiteral("<b>%1</b>%2<br>%3"), m_reference, target, tr("This is a heuristic decision, made without the "
                                                                                     "coordinator. It cannot be undone, only "
                                                                                     "compensated.")));
    if (m_payment) {
        addWords(forceEffects(view, *m_payment, force, *context.session).join(u'\n'));
        const auto what = whatIf(view, *m_payment, force);
        auto add = [&](events::Outcome decision, const QString& condition) {
            addConsequence(what.agrees(decision) ? theme::Glyph::Check : theme::Glyph::Damage, condition, consequenceText(view, *m_payment, m_force, decision));
        };
        QStringList evidence;
        for (const auto& row : evidenceRows(view, *m_payment, context.feed->nowHlc(), *context.session)) evidence << row.cells[0].plate + u' ' + row.cells[2].text;
        addWords(tr("Evidence as of %1: %2.").arg(feed::timeText(context.feed->nowHlc(), context.session->zone(), feed::Precision::Seconds), evidence.join(QStringLiteral("; "))));
        const QString T = qs(xid.coordinator.name());
        addBooks(what, T);
        add(events::Outcome::abort, tr("If %1 decided ABORT").arg(T));
        add(events::Outcome::commit, tr("If %1 decided COMMIT").arg(T));
        m_verdict = advice::advise(view, *m_payment).verdict;
    }
    addReasonAndTicket();
    beginRow();
    m_told = addField(tr("What the customer was told"), false);
    addAmountCheck();
    view::WholeOutcome rollback;
    if (m_payment && force.outcome == events::Outcome::abort) advice::add_next_attempt(view, *m_payment, false, rollback);
    askAfterRollback(rollback);
    endRow();
    setSafeButton(tr("Keep waiting"));
    m_second = new widgets::TextLabel;
    m_second->setWordWrap(true);
    body()->addWidget(m_second);
    showApproval();
    actButton()->setObjectName(QStringLiteral("forceConfirm"));
    connect(this, &DialogFrame::acted, this, &ForceDialog::carryOut);
    connect(context.feed, &feed::Feed::advanced, this, &ForceDialog::review);
    if (context.executor->hasClient()) askUsers();
}

// The limit may be another one than when the window was opened.
void ForceDialog::askUsers() {
    setBusy(true, tr("Checking whether approval is required..."));
    m_context.executor->run(this, {}, [](client::OperatorClient& c) { return c.people(); }, [this](const base::Result<view::Users>& people) {
        if (!people.ok()) {
            setBusy(true, tr("Cannot check whether approval is required: %1").arg(feed::localized(people.error().message)));
            return QTimer::singleShot(1000, this, &ForceDialog::askUsers);
        }
        m_context.session->setUsers(*people);
        showApproval();
        setBusy(false);
    });
}

// Above a set amount the button only asks, and whoever presses it knows who answers.
void ForceDialog::showApproval(bool changed) {
    const view::Users& people = m_context.session->people();
    const auto transaction = m_context.feed->newest().find(m_xid);
    const auto above = transaction ? view::second_above(people.second_above, *transaction) : std::nullopt;
    const bool commits = m_force.outcome == events::Outcome::commit;
    m_asks = above.has_value();
    if (above) {
        m_second->setText(tr("Amounts above %1 require four-eyes approval. Approvers: %2.")
                              .arg(feed::amountText(above->minor, above->currency), approversText(people, m_context.session->actor(), people.owner)));
        setActButton(commits ? tr("Request COMMIT") : tr("Request ROLLBACK"));
    } else {
        m_second->setText(changed ? tr("Approval is no longer required: the outcome will be forced immediately.") : QString());
        setActButton(commits ? tr("Force COMMIT") : tr("Force ROLLBACK"));
    }
    m_second->setVisible(!m_second->text().isEmpty());
}

// Every account with what it would hold after either decision.
void ForceDialog::addBooks(const WhatIf& what, const QString& coordinator) {
    const bool mixed = std::any_of(what.lines.begin(), what.lines.end(), [&](const auto& line) { return line.currency != what.currency; });
    auto* model = new widgets::CellsModel({{"account", mixed ? tr("posted balance") : tr("posted balance, %1").arg(qs(what.currency.code())), -1},
                                           {"now", tr("now", "a balance"), 96, Qt::AlignRight},
                                           {"if_commit", tr("if %1 decided COMMIT").arg(coordinator), 184, Qt::AlignRight},  // a verdict is never cut
                                           {"if_abort", tr("if %1 decided ABORT").arg(coordinator), 184, Qt::AlignRight}},
                                          this);
    const auto rows = whatIfRows(what);
    model->setRows(rows);
    auto* table = new widgets::DataTable("forceBooks", tr("Balances after each decision"), model, this);
    for (int column = 2; column < 4; ++column) table->setItemDelegateForColumn(column, new VerdictDelegate(table));
    table->setFocusPolicy(Qt::TabFocus);
    table->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    table->setFixedHeight(theme::grid::tableHead + static_cast<int>(rows.size()) * theme::grid::row + 1);
    body()->addWidget(table);
    if (!what.known) addWords(tr("The table is incomplete: some accounts of this payment are unknown."));
}

// The evidence is read again with every event: a decision that arrives meanwhile makes forcing pointless.
void ForceDialog::review() {
    const auto& view = m_context.feed->view();
    const auto transaction = view.find(m_xid);
    if (!transaction) return;
    const auto* branch = transaction->branch(m_force.branch);
    if (!branch || branch->phase != view::BranchPhase::prepared || branch->heuristic != events::Heuristic::none)
        return setBlockedWhy(tr("Cannot force an outcome: this branch is no longer in doubt."));
    const auto verdict = advice::advise(view, *transaction).verdict;
    if (m_verdict == commit::Verdict::undetermined && verdict == commit::Verdict::safe_to_commit) setBlockedWhy(tr("The evidence has changed: it is now safe to commit. Close this dialog and deliver the decision."));
    else if (m_verdict == commit::Verdict::undetermined && verdict == commit::Verdict::safe_to_roll_back) setBlockedWhy(tr("The evidence has changed: it is now safe to roll back. Close this dialog and deliver the decision."));
}

// The usual way, and no failure. The Desk shows the request from then on, with the same words.
void ForceDialog::sayAsked() {
    const auto& view = m_context.feed->newest();
    const auto transaction = view.find(m_xid);
    const view::Users& people = m_context.session->people();
    const QString facts = transaction ? feed::branchesText(events::text(view::evidence_of(*transaction, view.nodes()))) : QString();
    m_context.navigator->say(tr("Approval requested for %1; nothing has been forced yet. Approvers: %2. The request expires if this "
                                "evidence changes: %3.")
                                 .arg(referenceOf(transaction, m_xid), approversText(people, m_context.session->actor(), people.owner), facts));
}

void ForceDialog::carryOut() {
    client::OrderRequest request;
    request.xid = m_xid;
    request.action = m_force.outcome == events::Outcome::commit ? client::Action::force_commit : client::Action::force_rollback;
    request.branch = m_force.branch;
    request.after_rollback = afterRollback(m_afterRollback);
    m_context.session->sign(request, m_reason->text().trimmed().toStdString(), m_ticket->text().trimmed().toStdString());
    if (const QString informed = m_told->text().trimmed(); !informed.isEmpty()) request.informed = {base::verbatim(informed.toStdString())};
    disconnect(m_context.feed, &feed::Feed::advanced, this, &ForceDialog::review);
    setBusy(true, m_asks ? tr("Requesting approval...") : tr("Forcing the outcome..."));
    // Reasons take minutes to write. What the button says is held against the limit once more before anything is sent.
    struct Answer {
        std::optional<view::Users> changed;  // then nothing was sent
    };
    const auto carry = [request, asks = m_asks, transaction = m_context.feed->newest().find(m_xid)](client::OperatorClient& c) -> base::Result<Answer> {
        const auto people = c.people();
        if (!people.ok()) return people.error();
        if (transaction && view::second_above(people->second_above, *transaction).has_value() != asks) return Answer{*people};
        const auto reply = c.order(request);
        return reply.ok() ? base::Result<Answer>(Answer{}) : reply.error();
    };
    m_context.executor->run(this, windowTitle(), carry, [this](const base::Result<Answer>& answer) {
        if (answer.ok() && answer->changed) {
            m_context.session->setUsers(*answer->changed);
            showApproval(true);
            setBusy(false);
            connect(m_context.feed, &feed::Feed::advanced, this, &ForceDialog::review);
            return review();
        }
        setBusy(false);
        if (!answer.ok() && answer.error().reason != base::ReasonCode::approval_pending) return setBlockedWhy(notCarriedOut(answer.error()));
        if (answer.ok()) emit carriedOut();
        else sayAsked();
        accept();
    });
}

}  // namespace indoubt::console::desk
