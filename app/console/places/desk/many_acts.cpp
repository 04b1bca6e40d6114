// SPDX-License-Identifier: GPL-3.0-or-later
// What the buttons for many payments do. Each is for the payments that were shown when it was pressed.
#include <QLineEdit>
#include <QPushButton>
#include <algorithm>

#include "events/order.h"
#include "feed/actions/may_order.h"
#include "feed/queries/vote_time.h"
#include "feed/text/reasons.h"
#include "places/desk/advice_words.h"
#include "places/desk/due_field.h"
#include "places/desk/many_pane.h"
#include "ui/widgets/aimed.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/rest_focus.h"

namespace indoubt::console::desk {

void ManyPane::act(const QString& words) {
    const auto offered = std::find_if(m_offered.begin(), m_offered.end(), [&](const auto& one) { return one.words == words; });
    if (offered == m_offered.end()) return;
    emit ordering();
    if (offered->asks()) return askForAbort(m_payments, words);
    orderAnew(m_payments, words,
              offered->groups.front().order->order == client::Action::refuse  ? feed::reason::asked_to_refuse
              : offered->groups.front().order->order == client::Action::retry ? feed::reason::asked_at_desk
                                                                              : feed::reason::passed_on);
}

// While somebody aims at one of them, one that is no longer needed keeps its place.
void ManyPane::offerBack(const QStringList& nodes) {
    const QStringList offered = m_context.session->faultsAllowed() ? nodes : QStringList();
    const bool aimed = m_back->isVisible() && widgets::isAimedAt(m_back);
    for (auto* button : m_back->findChildren<QPushButton*>()) {
        if (offered.contains(button->property("node").toString())) continue;
        widgets::restFocus(button);
        button->setEnabled(false);
        if (aimed) continue;
        button->setObjectName({});
        button->hide();
        button->deleteLater();
    }
    const auto& view = m_context.feed->view();
    for (const QString& name : offered) {
        auto* button = m_back->findChild<QPushButton*>(QStringLiteral("bringBack.") + name);
        if (!button) {
            button = name == offered.first() ? widgets::primaryButton({}, m_back) : widgets::secondaryButton({}, m_back);
            button->setObjectName(QStringLiteral("bringBack.") + name);
            button->setProperty("node", name);
            connect(button, &QPushButton::clicked, this,
                    [this, button] { m_context.navigator->run(button->property("command").toString()); });
            m_back->layout()->addWidget(button);
            button->show();
        }
        const auto node = base::NodeId::of(name.toStdString());
        const QString command = (isSuspended(view, node) ? QStringLiteral("node.resume.") : QStringLiteral("node.restart.")) + name;
        button->setProperty("command", command);
        button->setText(startLabel(view, node));
        feed::allow(button, feed::whyNotRun(m_context, command));
    }
    m_back->setVisible(aimed || !offered.isEmpty());
}

QWidget* ManyPane::firstBack() const {
    const auto buttons = m_back->findChildren<QPushButton*>();
    const auto first = std::find_if(buttons.begin(), buttons.end(), [](const auto* button) { return button->isEnabled(); });
    return first == buttons.end() ? nullptr : *first;
}

void ManyPane::judgeAnew(const Payments& payments, const QString& words, const std::function<void(const ManyAction&)>& then) {
    const auto look = [view = m_context.feed->newest(), payments, words, wanted = batch::Wanted{std::nullopt, m_context.session->actor()}] {
        const auto actions = actionsOf(feed::summaryOf(view, *payments, wanted));
        const auto now = std::find_if(actions.begin(), actions.end(), [&](const auto& one) { return one.words == words; });
        return now == actions.end() ? std::nullopt : std::optional(*now);
    };
    const auto go = [this, then](const std::optional<ManyAction>& now) {
        if (now) return then(*now);
        m_context.navigator->say(tr("Nothing was ordered: none of them can be ended in this way any more."));
        refresh();
    };
    constexpr std::size_t at_once = 1000;  // within a frame
    if (payments->size() <= at_once) return go(look());
    m_context.executor->background(this, {}, look, go);
}

void ManyPane::orderAnew(const Payments& payments, const QString& words, const std::string& reason) {
    judgeAnew(payments, words, [this, payments, reason](const ManyAction& now) {
        start(payments, now.label(), {std::nullopt, m_context.session->actor()}, now.groups, reason);
    });
}

void ManyPane::askForAbort(const Payments& payments, const QString& words) {
    judgeAnew(payments, words, [this, payments, words](const ManyAction& asked) {
        // Some end while the reason is written. They are in the results, too, and so these are the payments of now.
        const auto order = [this, payments, asked](const std::string& reason, std::int64_t) {
            start(payments, asked.label(), {std::nullopt, m_context.session->actor()}, asked.groups, reason);
        };
        m_asking = askWhy(Why::Order, tr("Abort at the coordinator"),
                          tr("Where the coordinator still collects votes, it decides ABORT itself; every branch follows, nothing is forced "
                             "and no money moves. What has ended by then stays as it is.") +
                              u' ' + feed::givesUpText(*m_context.session),
                          tr("Abort"), order);
        m_askingWords = words;
    });
}

void ManyPane::remark(client::Action action) {
    emit ordering();
    // The list goes on while somebody writes a reason: meant are those of when it was asked for.
    const auto send = [this, action, payments = m_payments](const std::string& reason, std::int64_t reminderNs) {
        const batch::Wanted wanted{action, m_context.session->actor()};
        const auto summary = feed::summaryOf(m_context.feed->view(), *payments, wanted);
        start(payments,
              action == client::Action::claim              ? tr("Claim")
              : action == events::OrderKind::release_claim ? tr("Release")
                                                           : tr("Note"),
              wanted, summary.groups(), reason, reminderNs);
    };
    if (action == client::Action::claim) return send({}, 0);
    if (action == events::OrderKind::release_claim) {
        const auto& view = m_context.feed->view();
        bool toTell = false, promised = false;  // word of how it ends: then a release alone does not end that
        for (const auto& xid : *m_payments)
            if (const auto payment = view.find(xid); payment && payment->to_tell()) (payment->told_hlc != 0 ? promised : toTell) = true;
        QString words =
            tr("Nobody works on them then. Whoever opens one of them next reads this. With a remark they are handed over: what "
               "ends before somebody has claimed it stands under \"to look at again\".");
        if (toTell) words += u' ' + tr("What is over already is in nobody's list then, unless you say when to look at it again.");
        if (promised)
            words += u' ' + tr("Customers who were told that it is not settled stay listed, for everybody, until they know more.");
        askWhy(Why::Release, tr("Release"), words, tr("Release"), send);
        return;
    }
    askWhy(Why::Note, tr("Note"), tr("On each of these payments, under your name. It stays in the log and cannot be taken back."),
           tr("Write it down"), send);
}

void ManyPane::start(const Payments& payments, const QString& what, const batch::Wanted& wanted, std::vector<batch::Group> groups,
                     const std::string& reason, std::int64_t reminderNs) {
    if (busy()) return;
    m_orderedFor = payments;
    m_ordered = what;
    m_remarked = wanted.order && events::is_remark(*wanted.order);
    m_secondInPlace = false;
    m_firstOfTwo = !groups.empty() && groups.front().order && groups.front().order->order == client::Action::refuse;
    m_stop->setEnabled(true);
    m_orders.start(what, wanted, std::move(groups), {wanted.actor, reason, {}, feed::newKey(), reminderNs});
    showRun();
}

widgets::DialogFrame* ManyPane::askWhy(Why why, const QString& title, const QString& words, const QString& act,
                                       const std::function<void(const std::string&, std::int64_t)>& then) {
    auto* dialog = new widgets::DialogFrame(m_context.session->environment(), m_context.session->cluster(), title, this);
    dialog->setObjectName(QStringLiteral("manyWhy"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->addWords(words);
    auto* reason = why != Why::Release ? dialog->addField(tr("Reason")) : dialog->addField(tr("Remark"), false);
    reason->setObjectName(QStringLiteral("manyReason"));
    reason->setMaxLength(120);  // 500 bytes in any script
    const auto* due = why == Why::Order ? nullptr : new DueField(m_context, dialog);
    dialog->setSafeButton(tr("Cancel"));
    dialog->setActButton(act, false);
    dialog->actButton()->setObjectName(QStringLiteral("manyConfirm"));
    connect(dialog, &widgets::DialogFrame::acted, this, [dialog, reason, due, then] {
        const auto lookAgain = due ? due->read() : std::optional<std::int64_t>(0);
        if (!lookAgain) return;
        then(reason->text().trimmed().toStdString(), *lookAgain);
        dialog->accept();
    });
    dialog->open();
    return dialog;
}

}  // namespace indoubt::console::desk
