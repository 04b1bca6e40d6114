// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/payment_actions.h"

#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>
#include <utility>
#include <variant>

#include "client/api/operator_client.h"
#include "client/api/risk_calls.h"
#include "events/loan.h"
#include "feed/actions/cancel_payment.h"
#include "feed/actions/may_order.h"
#include "feed/actions/support_requests.h"
#include "feed/text/localized.h"
#include "feed/text/series_words.h"
#include "feed/text/wording.h"
#include "places/desk/together.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/rest_focus.h"
#include "view/advice/cancellation.h"
#include "view/queries/payment_status.h"

namespace indoubt::console::desk {

PaymentActions::PaymentActions(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context) {
    const std::array<std::pair<const char*, QString>, action_count> names{{{"review.release", tr("Release for payment...")},
                                                                           {"review.reject", tr("Reject payment...")},
                                                                           {"payment.cancel", tr("Cancel payment...")},
                                                                           {"payment.fraud", tr("Mark as fraud...")},
                                                                           {"payment.good", tr("Mark as good...")},
                                                                           {"support.approve", tr("Approve the request...")},
                                                                           {"support.decline", tr("Decline the request...")}}};
    widgets::letFocusRest(this);
    auto* lines = theme::tight<QVBoxLayout>(this, 8);
    m_marks = new QWidget(parent);
    widgets::letFocusRest(m_marks);
    auto* markLines = theme::tight<QVBoxLayout>(m_marks);
    for (std::size_t i = 0; i < action_count; ++i) {
        const auto action = static_cast<Action>(i);
        const auto& [id, label] = names.at(i);
        const bool marks = action == MarkFraud || action == MarkGood;  // These apply to nearly every payment, and are seldom wanted.
        QPushButton* button = m_buttons.at(i) = marks ? widgets::linkButton(label, this) : widgets::secondaryButton(label, this);
        button->setObjectName(QLatin1String(id));
        (marks ? markLines : lines)->addWidget(button, 0, marks ? Qt::AlignLeft : Qt::Alignment());
        connect(button, &QPushButton::clicked, this, [this, action] { confirm(action); });
        const auto why = [this, action] {
            if (m_context.selection->xid().empty()) return tr("no payment is selected");
            if (QString several = whyNotOne(m_context); !several.isEmpty()) return several;
            return applies(action) ? feed::insideSentence(whyNot(action)) : tr("it does not apply to the selected payment");
        };
        context.commands->add(this, {QLatin1String(id), label, {}, {}, theme::Glyph::None, [this, action] { confirm(action); }, why});
    }
    refresh();
}

view::TransactionPtr PaymentActions::payment() const {
    const auto& story = m_context.selection->story();
    return story && story->payment->payment ? story->payment : nullptr;
}

std::optional<view::OpenRequest> PaymentActions::request() const {
    const auto& story = m_context.selection->story();
    const auto open = payment() ? advice::open_support_requests(story->actions, story->now_hlc) : std::vector<view::GivenOrder>();
    return open.empty() ? std::nullopt : std::optional(view::OpenRequest{open.front(), story->payment});
}

bool PaymentActions::applies(Action action) const {
    const view::TransactionPtr row = payment();
    if (!row) return false;
    const view::PaymentStatus status = view::status_of(*row, 0);
    if (action == Release || action == Reject) return status == view::PaymentStatus::held;
    const auto open = request();
    if (action == Cancel) return advice::is_worth_cancelling(*row) && !(open && feed::mayOnlyRequestCancellation(m_context, *row));
    if (action == Approve || action == Decline) return open && (action == Decline || !feed::isOwnRequest(*m_context.session, open->note));
    // A reviewer's rejection counts as fraud, and a later label is not part of the request.
    if (row->stored) return action == MarkGood && status == view::PaymentStatus::rejected && row->stored->ended_by;
    const events::Payment& content = *row->payment;
    if (row->open() || !content.follows.empty() || events::is_of_loan(content) || events::is_payoff(content)) return false;
    return (action == MarkGood) == (row->label == events::FraudLabel::fraud);
}

QString PaymentActions::whyNot(Action action) const {
    const bool reviews = action == Release || action == Reject;
    if (action == Cancel) return feed::whyNoRequest(m_context);
    if (const auto open = request(); open && (action == Approve || action == Decline))
        return feed::whyNoAnswerTo(m_context, open->note, action == Approve);
    QString why = feed::whyNoOrder(m_context, reviews ? &view::Person::approve : &view::Person::act);
    if (why.isEmpty() && reviews && payment()->payment->by == m_context.session->actor())
        return tr("You submitted this payment, so another user must review it.");
    return why;
}

void PaymentActions::refresh() {
    bool any = false, anyMark = false;
    for (std::size_t i = 0; i < action_count; ++i) {
        const auto action = static_cast<Action>(i);
        const bool offered = applies(action);
        if (!offered) widgets::restFocus(m_buttons.at(i));
        m_buttons.at(i)->setVisible(offered);
        if (offered) feed::allow(m_buttons.at(i), whyNot(action));
        (action == MarkFraud || action == MarkGood ? anyMark : any) |= offered;
    }
    if (applies(Cancel))
        m_buttons.at(Cancel)->setText(feed::mayOnlyRequestCancellation(m_context, *payment()) ? tr("Request cancellation...")
                                                                                              : tr("Cancel payment..."));
    if (const auto open = request())
        m_buttons.at(Decline)->setText(feed::isOwnRequest(*m_context.session, open->note) ? tr("Withdraw the request...")
                                                                                          : tr("Decline the request..."));
    setVisible(any);
    m_marks->setVisible(anyMark);
}

QString PaymentActions::effectOf(Action action) const {
    if (action == Release) return tr("The payment starts as soon as it is due. The banks still check the funds and limits.");
    if (action == Reject) return tr("A rejection is final, and the risk rules count the payment as fraud.");
    return action == MarkFraud ? tr("The risk rules count the payment as fraud from now on. No money is moved.")
                               : tr("The risk rules no longer count the payment as fraud. No money is moved.");
}

// The dialog is bound to the payment that it was opened for.
void PaymentActions::confirm(Action action) {
    if (!applies(action)) return;
    const view::TransactionPtr row = payment();
    const events::Payment& content = *row->payment;
    if (action == Cancel) return feed::askToCancel(m_context, row, this);
    if (const auto open = request(); open && (action == Approve || action == Decline))
        return feed::askToAnswer(m_context, *open, action == Approve, this);
    const std::array labels{tr("Release payment"), tr("Reject payment"), QString(), tr("Mark as fraud"), tr("Mark as good")};
    auto* dialog = new widgets::DialogFrame(m_context.session->environment(), m_context.session->cluster(),
                                            tr("%1: %2").arg(labels.at(action), feed::referenceText(*row)), window());
    dialog->setObjectName(QStringLiteral("reviewDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    const auto party = [this](const events::Party& one) {
        const QString account = feed::accountText(one.account, *m_context.session);
        return one.name.empty() ? account : QStringLiteral("%1 (%2)").arg(feed::qs(one.name), account);
    };
    dialog->addWords(tr("%1 from %2 to %3.").arg(feed::qs(events::amounts_text(content)), party(content.debtor), party(content.creditor)));
    const bool reviews = action == Release || action == Reject;
    if (reviews && !content.remark.empty()) dialog->addWords(tr("Remark of the submitter: %1").arg(feed::localized(content.remark)));
    if (reviews && content.recurrence && content.recurrence->number > 1)
        dialog->addWords(tr("A release applies only to this payment of the standing order. A rejection ends the whole order."));
    else if (reviews && content.recurrence)
        dialog->addWords(tr("Your decision applies to the whole standing order (%1).").arg(feed::seriesText(*content.recurrence)));
    dialog->addWords(effectOf(action));
    dialog->beginRow();
    auto* reason = dialog->addField(tr("Reason"));
    auto* ticket = reviews ? dialog->addField(tr("Ticket"), false) : nullptr;
    dialog->endRow();
    dialog->setSafeButton(tr("Decide later"));
    dialog->setActButton(labels.at(action));
    connect(dialog, &widgets::DialogFrame::acted, this, [=, this] {
        send(action, *row, reason->text().trimmed(), ticket ? ticket->text().trimmed() : QString());
        dialog->accept();
    });
    dialog->open();
}

void PaymentActions::send(Action action, const view::Transaction& row, const QString& reason, const QString& ticket) {
    client::WithdrawOrder order;
    order.payment = row.payment->idempotency_key;
    m_context.session->sign(order, reason.toStdString(), ticket.toStdString());
    const auto marked = row.stored ? std::variant<base::Xid, std::string>(order.payment) : row.xid;
    const auto call = [=](client::OperatorClient& client) -> base::Result<> {
        if (action == MarkFraud || action == MarkGood)
            return client.risk().mark(marked, action == MarkFraud ? events::FraudLabel::fraud : events::FraudLabel::good,
                                      {order.actor, order.reason, order.idempotency_key});
        const auto decided = client.decide_review(order, action == Release);
        return decided ? base::Result<>(base::Ok{}) : decided.error();
    };
    const std::array results{tr("%1 was released."), tr("%1 was rejected."), QString(), tr("%1 was marked as fraud."),
                             tr("%1 was marked as good.")};
    m_context.executor->run(this, tr("review the payment"), call,
                            [this, done = results.at(action).arg(feed::referenceText(row))](const base::Result<>& answer) {
                                m_context.navigator->say(answer ? done : feed::errorText(answer.error()), !answer);
                            });
}

}  // namespace indoubt::console::desk
