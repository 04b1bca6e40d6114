// SPDX-License-Identifier: GPL-3.0-or-later
// What the buttons in the head of a payment do: claims and notes. Each is for the payment that it was pressed for.
#include <QPointer>
#include <QPushButton>
#include <QStackedWidget>
#include <map>
#include <memory>
#include <utility>

#include "feed/actions/may_order.h"
#include "feed/text/said.h"
#include "places/desk/case_pane.h"
#include "places/desk/force_dialog.h"
#include "places/desk/hand_over_dialog.h"
#include "places/desk/together.h"
#include "ui/widgets/segmented_control.h"

namespace indoubt::console::desk {

using feed::qs;

bool CasePane::answers() const {
    return m_context.feed->isLive() && m_context.executor->hasClient() && m_context.feed->connection().isEmpty();
}

QString CasePane::whyNotAct() const { return feed::whyNoOrder(m_context); }

// What the buttons do to the payment that is selected, wherever that is shown: each by its name, for whoever types it.
void CasePane::addCommands() {
    enum Claimant { Nobody, Me, Other };
    const auto whyNot = [this](Claimant wanted) {
        const auto t = m_context.feed->newest().find(m_context.selection->xid());
        if (!t) return tr("no payment is selected");
        if (const QString several = whyNotOne(m_context); !several.isEmpty()) return several;
        if (const QString off = whyNotAct(); !off.isEmpty()) return off;
        const Claimant now = t->claimed_by.empty() ? Nobody : t->claimed_by == m_context.session->actor() ? Me : Other;
        if (now == wanted) return QString();
        return now == Nobody ? tr("nobody has claimed it")
               : now == Me   ? tr("you have claimed it")
                             : tr("%1 has claimed it").arg(qs(t->claimed_by));
    };
    const auto add = [&](const char* id, const QString& text, Claimant wanted) {
        const auto run = [this] {
            m_context.navigator->open(QStringLiteral("desk"));
            refresh();
            handOver();
        };
        m_context.commands->add(this,
                                {QLatin1String(id), text, {}, QStringLiteral("Ctrl+Shift+K"), theme::Glyph::None, run, [whyNot, wanted] {
                                     return whyNot(wanted);
                                 }});
    };
    add("payment.claim", tr("Claim this payment"), Nobody);
    add("payment.release", tr("Release this payment"), Me);
    add("payment.take", tr("Take this payment over"), Other);
    const auto note = [this] {
        m_context.navigator->open(QStringLiteral("desk"));
        refresh();
        writeNote();
    };
    m_context.commands->add(this, {QStringLiteral("payment.note"),
                                   tr("Write a note on this payment"),
                                   tr("a remark for whoever has it next"),
                                   {},
                                   theme::Glyph::None,
                                   note,
                                   [this] {
                                       if (const QString several = whyNotOne(m_context); !several.isEmpty()) return several;
                                       return m_context.feed->newest().find(m_context.selection->xid()) ? feed::insideSentence(whyNotAct())
                                                                                                        : tr("no payment is selected");
                                   }});
}

QWidget* CasePane::page() const { return m_stack->currentWidget(); }
QWidget* CasePane::tabs() const { return m_tab; }

void CasePane::openHistory() {
    m_tab->setCurrentIndex(m_tab->count() - 1);
    page()->setFocus(Qt::ShortcutFocusReason);
}

// The button says something else from now on: who types on must not press that, nor who comes back to it from a dialog.
void CasePane::leaveClaim() {
    if (m_claim->window()->focusWidget() == m_claim) page()->setFocus(Qt::OtherFocusReason);
}

// What nobody has is claimed at once; of all else the other one gets a remark.
void CasePane::handOver() {
    const auto owner = [this](const base::Xid& xid) {
        const auto t = m_context.feed->newest().find(xid);
        return t ? t->claimed_by : std::string();
    };
    const std::string from = m_claimant;  // as the button said: "Release" never claims
    const bool mine = from == m_context.session->actor();
    const QString done = mine ? tr("Released: others see that it is free.") : tr("Claimed: others see that you work on it.");
    if (from.empty()) leaveClaim();
    if (from.empty()) return send(remarkOn(m_xid, client::Action::claim, {}, {}, 0), done);
    auto* dialog = new HandOverDialog(m_context, m_xid, from, this);
    connect(dialog, &HandOverDialog::decided, this, [this, owner, from, mine, done, xid = m_xid](const QString& words, qint64 reminderNs) {
        const std::string now = owner(xid);
        const auto action = mine ? events::OrderKind::release_claim : client::Action::claim;
        if (now == from) return send(remarkOn(xid, action, words, {}, reminderNs), done);
        m_context.navigator->say(named(xid, now.empty() ? tr("Not recorded. It has been released since.")
                                                        : tr("Not recorded. %1 has claimed it since.").arg(qs(now))),
                                 true);
    });
    dialog->open();
}

void CasePane::writeNote() {
    auto* dialog = new NoteDialog(m_context, m_xid, this);
    // What could not be recorded stands there again, as it was typed. Without an answer it may be recorded all the same: the same words are
    // sent again as they were, with their key and their time, and are written once. What was refused is refused for good by its key.
    auto unanswered = std::make_shared<std::map<QStringList, client::OrderRequest>>();
    connect(dialog, &NoteDialog::written, this,
            [this, dialog, unanswered, xid = m_xid](const QString& words, const QString& ticket, const QString& due, qint64 reminderNs) {
                const QStringList typed{words, ticket, due};
                const auto [sent, first] = unanswered->try_emplace(typed);
                if (first) sent->second = remarkOn(xid, client::Action::note, words, ticket, reminderNs);
                const auto then = [dialog = QPointer<NoteDialog>(dialog), unanswered,
                                   typed](const base::Result<client::OrderReply>& reply) {
                    const auto is = [&](base::ErrorCode code) { return !reply.ok() && reply.error().code == code; };
                    if (!is(base::ErrorCode::deadline_exceeded) && !is(base::ErrorCode::unavailable)) unanswered->erase(typed);
                    if (dialog && reply.ok()) dialog->deleteLater();
                    if (dialog && !reply.ok()) dialog->open();
                };
                send(sent->second, tr("The note is in the log, under History."), then);
            });
    dialog->open();
}

client::OrderRequest CasePane::remarkOn(const base::Xid& xid, client::Action action, const QString& words, const QString& ticket,
                                        qint64 reminderNs) const {
    client::OrderRequest request;
    request.xid = xid;
    request.action = action;
    request.look_again_ns = reminderNs;
    m_context.session->sign(request, words.toStdString(), ticket.toStdString());
    return request;
}

void CasePane::send(const client::OrderRequest& remark, const QString& done,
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
