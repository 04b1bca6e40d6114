// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/case_controls.h"

#include <QPointer>
#include <map>
#include <memory>
#include <utility>

#include "client/api/operator_client.h"
#include "client/report/confirmation.h"
#include "events/order.h"
#include "feed/actions/may_order.h"
#include "feed/queries/story_reader.h"
#include "feed/text/days.h"
#include "feed/text/reasons.h"
#include "places/desk/case_facts.h"
#include "places/desk/force_dialog.h"
#include "places/desk/hand_over_dialog.h"
#include "places/desk/together.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/controls.h"
#include "view/fold/accounts/external.h"
#include "view/queries/payment_status.h"

namespace indoubt::console::desk {

using feed::qs;

CaseControls::CaseControls(const feed::Context& context, timeline::PaymentHead* head)
    : QObject(head),
      m_context(context),
      m_head(head),
      m_due(new widgets::Chip({}, theme::Glyph::Clock, head)),
      m_claimed(new widgets::Chip({}, theme::Glyph::None, head)),
      m_forced(new widgets::Chip({}, theme::Glyph::Heuristic, head)),
      m_waits(new widgets::Chip({}, theme::Glyph::Lock, head)),
      m_claim(widgets::namedButton("claim", tr("Claim"), head, true)),
      m_note(widgets::namedButton("note", tr("Add note..."), head, true)),
      m_confirm(widgets::namedButton("confirmation", tr("Confirmation"), head, true)) {
    m_due->setObjectName(QStringLiteral("caseDue"));
    m_claimed->setObjectName(QStringLiteral("claimedBy"));
    m_forced->setObjectName(QStringLiteral("caseForced"));
    for (QWidget* chip : {m_forced, m_due, m_claimed, m_waits}) head->addChip(chip);
    m_note->setAccessibleName(tr("Add a note to this payment"));
    m_confirm->setToolTip(tr("Open a page that confirms this payment to its payer or payee"));
    connect(m_confirm, &QPushButton::clicked, this, [this] { m_context.navigator->run(QStringLiteral("report.confirmation")); });
    head->addButton(m_confirm);  // It comes and goes there without moving another button.
    head->addButton(m_claim);
    head->addButton(m_note);
    connect(m_claim, &QPushButton::clicked, this, &CaseControls::handOver);
    connect(m_note, &QPushButton::clicked, this, &CaseControls::writeNote);
    addCommands();
}

void CaseControls::showFor(const view::Transaction& payment) {
    m_xid = payment.xid;
    feed::allow(m_note, whyNotAct(), tr("Add a permanent note to this payment's history"));
    m_forced->setVisible(payment.heuristic != events::Heuristic::none);
    m_forced->setText((view::ended_externally(payment) ? tr("outside Indoubt: %1") : tr("forced: %1")).arg(forcedOutcomes(payment)));
    const std::size_t waiting = m_context.feed->view().waiting_behind(payment.xid).size();
    m_waits->setVisible(waiting > 0);
    m_waits->setText(feed::counted(waiting, tr("blocks 1 payment"), tr("blocks %1 payments")));
    m_confirm->setVisible(report::why_no_confirmation(payment, report::Recipient::payer).empty());
    showDue(payment);
    showClaim(payment);
}

void CaseControls::showDue(const view::Transaction& t) {
    if (t.stored) {
        m_due->setText(tr("due %1").arg(feed::dayText(t.stored->due)));
        return m_due->setVisible(t.next_due_ns() != 0 && view::cancel_state_of(t) == view::CancelState::none);
    }
    const std::int64_t now = m_context.feed->nowHlc();
    const auto zone = m_context.session->zone();
    const std::int64_t reminder = t.look_again_ns;
    const bool onceFinished = t.open() && reminder == 0 && (!t.claimed_by.empty() || t.informed_hlc != 0);
    m_due->setVisible(t.to_tell() || onceFinished || reminder != 0 || (t.open() && t.next_due_ns() != 0));
    m_due->setText(t.to_tell()      ? tr("reminder: inform the customer")
                   : onceFinished   ? tr("reminder when finished")
                   : reminder == 0  ? tr("due %1").arg(feed::dueText(t.next_due_ns(), now, zone))
                   : reminder < now ? tr("reminder due since %1").arg(feed::momentText(reminder, now, zone, feed::Precision::Minutes))
                                    : tr("reminder %1").arg(feed::hourText(reminder, now, zone)));
}

void CaseControls::showClaim(const view::Transaction& t) {
    const bool mine = t.claimed_by == m_context.session->actor(), free = t.claimed_by.empty();
    const bool handed = t.order && t.order->facts.kind == (free ? events::NoteKind::release : events::NoteKind::claim);
    m_claimed->setVisible(!free || handed);
    m_claimed->setText(mine   ? tr("claimed by you")
                       : free ? tr("released by %1").arg(handed ? qs(t.order->actor) : QString())
                              : tr("claimed by %1").arg(qs(t.claimed_by)));
    m_claimed->setToolTip(handed ? feed::reasonText(t.order->facts, t.order->reason) : QString());
    m_claim->setVisible(!t.stored);
    const QString whyNot = whyNotAct();
    const bool can = whyNot.isEmpty();
    if (std::exchange(m_claimant, t.claimed_by) != t.claimed_by) leaveClaim();
    m_claim->setEnabled(can);
    m_claim->setText(free ? tr("Claim") : mine ? tr("Release...") : tr("Take over..."));
    m_claim->setToolTip(!can   ? whyNot
                        : mine ? tr("Show other users that you are no longer working on this payment")
                               : tr("Show other users that you are working on this payment"));
    m_claim->setAccessibleName(free ? tr("Claim this payment") : mine ? tr("Release this payment") : tr("Take over this payment"));
}

// A reply names its payment if another one is shown by now.
QString CaseControls::named(const base::Xid& xid, const QString& text) const {
    const auto t = xid == m_context.selection->xid() ? nullptr : m_context.feed->newest().find(xid);
    return t ? tr("%1: %2").arg(feed::referenceText(*t), text) : text;
}

QString CaseControls::whyNotAct() const { return feed::whyNoOrder(m_context, &view::Person::resolve); }

// Each button is also a named command that acts on the selected payment, so that the user can type it.
void CaseControls::addCommands() {
    enum Claimant { Nobody, Me, Other };
    const auto whyNot = [this](Claimant wanted) {
        const auto t = m_context.feed->newest().find(m_context.selection->xid());
        if (!t) return tr("no payment is selected");
        if (const QString several = whyNotOne(m_context); !several.isEmpty()) return several;
        if (const QString off = whyNotAct(); !off.isEmpty()) return off;
        const Claimant now = t->claimed_by.empty() ? Nobody : t->claimed_by == m_context.session->actor() ? Me : Other;
        if (now == wanted) return QString();
        return now == Nobody ? tr("it is unclaimed")
               : now == Me   ? tr("you have claimed it")
                             : tr("%1 has claimed it").arg(qs(t->claimed_by));
    };
    const auto add = [&](const char* id, const QString& text, Claimant wanted) {
        const auto run = [this] {
            m_context.navigator->openPayment(QStringLiteral("desk"), m_context.selection->xid());
            handOver();
        };
        const auto why = [whyNot, wanted] { return whyNot(wanted); };
        m_context.commands->add(this, {QLatin1String(id), text, tr("what is selected on the Desk"), QStringLiteral("Ctrl+Shift+K"),
                                       theme::Glyph::None, run, why});
    };
    add("payment.claim", tr("Claim"), Nobody);
    add("payment.release", tr("Release claim..."), Me);
    add("payment.take", tr("Take over..."), Other);
    const auto note = [this] {
        m_context.navigator->openPayment(QStringLiteral("desk"), m_context.selection->xid());
        writeNote();
    };
    const auto whyNoNote = [this] {
        if (const QString several = whyNotOne(m_context); !several.isEmpty()) return several;
        return feed::selectedRow(m_context) ? feed::insideSentence(whyNotAct()) : tr("no payment is selected");
    };
    m_context.commands->add(
        this,
        {QStringLiteral("payment.note"), m_note->text(), tr("what is selected on the Desk"), {}, theme::Glyph::None, note, whyNoNote});
}

// Further keystrokes, or the return from a dialog, must not press a button whose meaning has changed.
void CaseControls::leaveClaim() {
    if (m_claim->window()->focusWidget() == m_claim) emit focusLeaving();
}

// An unclaimed payment is claimed at once. A release or a take-over asks for a remark.
void CaseControls::handOver() {
    const auto owner = [this](const base::Xid& xid) {
        const auto t = m_context.feed->newest().find(xid);
        return t ? t->claimed_by : std::string();
    };
    const std::string from = m_claimant;  // as the button said: "Release" never claims
    const bool mine = from == m_context.session->actor();
    const QString done = mine ? tr("Payment released.") : tr("Payment claimed.");
    if (from.empty()) leaveClaim();
    if (from.empty()) return send(remarkOn(m_xid, client::Action::claim, {}, {}, 0), done);
    auto* dialog = new HandOverDialog(m_context, m_xid, from, m_head);
    connect(dialog, &HandOverDialog::decided, this, [this, owner, from, mine, done, xid = m_xid](const QString& words, qint64 reminderNs) {
        const std::string now = owner(xid);
        const auto action = mine ? events::OrderKind::release_claim : client::Action::claim;
        if (now == from) return send(remarkOn(xid, action, words, {}, reminderNs), done);
        m_context.navigator->say(named(xid, now.empty() ? tr("Not recorded. The payment was released in the meantime.")
                                                        : tr("Not recorded. %1 claimed the payment in the meantime.").arg(qs(now))),
                                 true);
    });
    dialog->open();
}

void CaseControls::writeNote() {
    auto* dialog = new NoteDialog(m_context, m_xid, m_head);
    // If the note is not recorded, the dialog opens again. A note without a reply may have been recorded, so the same text is sent again
    // with the same key. A rejected note gets a new key.
    auto unanswered = std::make_shared<std::map<QStringList, client::OrderRequest>>();
    connect(dialog, &NoteDialog::written, this,
            [this, dialog, unanswered, xid = m_xid](const QString& words, bool informed, const QString& ticket, const QString& due,
                                                    qint64 reminderNs) {
                const QStringList typed{words, QString::number(int{informed}), ticket, due};
                const auto [sent, first] = unanswered->try_emplace(typed);
                if (first) sent->second = remarkOn(xid, client::Action::note, informed ? QString() : words, ticket, reminderNs);
                if (informed) sent->second.informed = {base::verbatim(words.toStdString())};
                const auto then = [dialog = QPointer<NoteDialog>(dialog), unanswered,
                                   typed](const base::Result<client::OrderReply>& reply) {
                    const auto is = [&](base::ErrorCode code) { return !reply.ok() && reply.error().code == code; };
                    if (!is(base::ErrorCode::deadline_exceeded) && !is(base::ErrorCode::unavailable)) unanswered->erase(typed);
                    if (dialog && reply.ok()) dialog->deleteLater();
                    if (dialog && !reply.ok()) dialog->open();
                };
                send(sent->second, tr("Note added to History."), then);
            });
    dialog->open();
}

client::OrderRequest CaseControls::remarkOn(const base::Xid& xid, client::Action action, const QString& words, const QString& ticket,
                                            qint64 reminderNs) const {
    client::OrderRequest request;
    request.xid = xid;
    request.action = action;
    request.look_again_ns = reminderNs;
    m_context.session->sign(request, words.toStdString(), ticket.toStdString());
    return request;
}

void CaseControls::send(const client::OrderRequest& remark, const QString& done,
                        const std::function<void(const base::Result<client::OrderReply>&)>& then) {
    m_context.executor->run(
        this, done, [remark](client::OperatorClient& c) { return c.order(remark); },
        [this, xid = remark.xid, done, then](const base::Result<client::OrderReply>& reply) {
            m_context.navigator->say(named(xid, reply.ok() ? done : tr("Not recorded. %1").arg(feed::errorText(reply.error()))),
                                     !reply.ok());
            if (then) then(reply);
        });
}

}  // namespace indoubt::console::desk
