// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/actions/cancel_scheduled.h"

#include <QCoreApplication>
#include <QLineEdit>

#include "client/api/operator_client.h"
#include "events/loan.h"
#include "events/series.h"
#include "feed/text/days.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/widgets/dialog_frame.h"

namespace indoubt::console::feed {
namespace {

struct CancelScheduled {
    Q_DECLARE_TR_FUNCTIONS(CancelScheduled)
};

void sendCancellation(const Context& context, const client::WithdrawOrder& order, QWidget* parent) {
    context.executor->run(
        parent, CancelScheduled::tr("cancel the payment"),
        [order](client::OperatorClient& client) { return client.withdraw_scheduled(order); },
        [context](const base::Result<client::ParkedPayment>& answer) {
            if (!answer)
                return context.navigator->say(CancelScheduled::tr("The payment was not cancelled. %1").arg(errorText(answer.error())),
                                              true);
            context.navigator->say(CancelScheduled::tr("%1 was cancelled and will not be paid.").arg(referenceText(answer->payment->refs)));
        });
}

}  // namespace

void askToCancel(const Context& context, const events::Payment& payment, const std::string& due, QWidget* parent) {
    auto* dialog = new widgets::DialogFrame(context.session->environment(), context.session->cluster(),
                                            CancelScheduled::tr("Cancel %1").arg(referenceText(payment.refs)), parent->window());
    dialog->setObjectName(QStringLiteral("withdrawDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    const auto name = [&](const events::Party& party) {
        return party.name.empty() ? accountText(party.account, *context.session) : qs(party.name);
    };
    dialog->addWords(
        CancelScheduled::tr(
            "The payment of %1 from %2 to %3 is scheduled for %4. If you cancel it, it will not be made. No money is on hold for it.")
            .arg(qs(events::amounts_text(payment)), name(payment.debtor), name(payment.creditor), dayText(due)));
    if (payment.recurrence) dialog->addWords(CancelScheduled::tr("All later payments of this standing order or loan are cancelled too."));
    if (events::is_instalment(payment))
        dialog->addWords(localized(events::write_off_text(payment, businessToday().toString(Qt::ISODate).toStdString())));
    dialog->beginRow();
    auto* reason = dialog->addField(CancelScheduled::tr("Reason"));
    auto* ticket = dialog->addField(CancelScheduled::tr("Ticket"), false);
    dialog->endRow();
    dialog->setSafeButton(CancelScheduled::tr("Keep payment"));
    dialog->setActButton(CancelScheduled::tr("Cancel payment"));
    QObject::connect(dialog, &widgets::DialogFrame::acted, parent, [=, key = payment.idempotency_key] {
        client::WithdrawOrder order;
        order.payment = key;
        context.session->sign(order, reason->text().trimmed().toStdString(), ticket->text().trimmed().toStdString());
        sendCancellation(context, order, parent);
        dialog->accept();
    });
    dialog->open();
}

}  // namespace indoubt::console::feed
