// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/actions/support_requests.h"

#include <QCoreApplication>
#include <QLineEdit>

#include "client/api/payment_calls.h"
#include "events/notes.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/widgets/dialog_frame.h"

namespace indoubt::console::feed {
namespace {

struct SupportRequests {
    Q_DECLARE_TR_FUNCTIONS(SupportRequests)
};

auto reportOf(const Context& context, const QString& done) {
    return [context, done](const base::Result<view::RequestReply>& reply) {
        emit context.selection->storyOutdated();
        if (!reply) return context.navigator->say(errorText(reply.error()), true);
        const bool failed = reply->state == view::CancelState::cancelling || reply->state == view::CancelState::too_late;
        context.navigator->say(done.arg(localized(reply->text)), failed);
    };
}

}  // namespace

QString whyNoRequest(const Context& context) {
    return whyNoOrder(context, context.session->whyNot(&view::Person::submit).isEmpty() ? &view::Person::submit : &view::Person::resolve);
}

void requestApproval(const Context& context, const events::SupportRequest& asked, const std::string& reason, const std::string& ticket,
                     QWidget* parent) {
    client::ApprovalQuestion question{asked};
    context.session->sign(question, reason, ticket);
    context.executor->run(
        parent, SupportRequests::tr("request approval"),
        [question](client::OperatorClient& client) { return client::request_approval(client, question); },
        reportOf(context, SupportRequests::tr("Approval requested. %1")));
}

bool isOwnRequest(const Session& session, const view::GivenOrder& request) {
    return qs(request.actor).compare(session.person(), Qt::CaseInsensitive) == 0;
}

QString requestText(const view::GivenOrder& request) {
    return SupportRequests::tr("%1 requests approval to %2. Reason: %3")
        .arg(qs(request.actor), localized(events::wanted_text(*request.facts.support_request)), ended(localized(request.reason)));
}

QString whyNoAnswerTo(const Context& context, const view::GivenOrder& request, bool approves) {
    if (isOwnRequest(*context.session, request))
        return approves ? SupportRequests::tr("You cannot approve your own request.") : whyNoRequest(context);
    const QString why = whyNoOrder(context, &view::Person::approve);
    return why.isEmpty() && approves ? context.session->whyNot(&view::Person::submit) : why;
}

void askToAnswer(const Context& context, const view::OpenRequest& request, bool approves, QWidget* parent) {
    const bool own = isOwnRequest(*context.session, request.note);
    const QString action = approves ? SupportRequests::tr("Approve")
                           : own    ? SupportRequests::tr("Withdraw")
                                    : SupportRequests::tr("Decline");
    auto* dialog = new widgets::DialogFrame(context.session->environment(), context.session->cluster(),
                                            SupportRequests::tr("%1: %2").arg(action, referenceText(*request.payment)), parent->window());
    dialog->setObjectName(QStringLiteral("supportAnswerDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->addWords(qs(events::amounts_text(*request.payment->payment)) + QStringLiteral("  ·  ") + partiesText(*request.payment));
    dialog->addWords(requestText(request.note));
    if (!request.note.ticket.empty()) dialog->addWords(SupportRequests::tr("Ticket: %1").arg(qs(request.note.ticket)));
    if (approves) dialog->addWords(SupportRequests::tr("It is carried out at once. Both names are recorded in the audit log."));
    auto* reason = dialog->addField(SupportRequests::tr("Reason"), !approves && !own);
    reason->setObjectName(QStringLiteral("supportAnswerReason"));
    dialog->setActButton(action, approves);
    QObject::connect(dialog, &widgets::DialogFrame::acted, parent, [=, id = request.asked().id] {
        client::RequestAnswer answer{id, approves};
        context.session->sign(answer, reason->text().trimmed().toStdString());
        context.executor->run(
            parent, action, [answer](client::OperatorClient& client) { return client::answer_request(client, answer); },
            reportOf(context, QStringLiteral("%1")));
        dialog->accept();
    });
    dialog->open();
}

}  // namespace indoubt::console::feed
