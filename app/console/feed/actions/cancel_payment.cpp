// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/actions/cancel_scheduled.h"

#include <QCoreApplication>
#include <QLineEdit>

#include "client/api/closing_calls.h"
#include "client/api/operator_client.h"
#include "events/loan.h"
#include "events/series.h"
#include "feed/text/days.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::feed {
namespace {

struct CancelScheduled {
    Q_DECLARE_TR_FUNCTIONS(CancelScheduled)
};

widgets::DialogFrame* cancellationDialog(const Context& context, const QString& name, QWidget* parent) {
    auto* dialog = new widgets::DialogFrame(context.session->environment(), context.session->cluster(),
                                            CancelScheduled::tr("Cancel %1").arg(name), parent->window());
    dialog->setObjectName(QStringLiteral("withdrawDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    return dialog;
}

void askForReason(const Context& context, widgets::DialogFrame* dialog, const std::string& key, QWidget* parent,
                  const std::function<void()>& cancelled) {
    dialog->beginRow();
    auto* reason = dialog->addField(CancelScheduled::tr("Reason"));
    auto* ticket = dialog->addField(CancelScheduled::tr("Ticket"), false);
    dialog->endRow();
    QObject::connect(dialog, &widgets::DialogFrame::acted, parent, [=] {
        client::WithdrawOrder order;
        order.payment = key;
        context.session->sign(order, reason->text().trimmed().toStdString(), ticket->text().trimmed().toStdString());
        context.executor->run(
            parent, CancelScheduled::tr("cancel the payment"),
            [order](client::OperatorClient& client) { return client.withdraw_scheduled(order); },
            [context, cancelled](const base::Result<client::ParkedPayment>& answer) {
                if (answer) return cancelled();
                context.navigator->say(CancelScheduled::tr("The payment was not cancelled. %1").arg(errorText(answer.error())), true);
            });
        dialog->accept();
    });
    dialog->open();
}

// The service knows the interest, because it includes that of the instalments that were closed as unpaid.
void addWriteOff(const Context& context, widgets::DialogFrame& dialog, const std::string& loan) {
    auto* words = dialog.addWords(CancelScheduled::tr("Calculating the interest..."));
    context.executor->run(
        words, {}, [loan](client::OperatorClient& client) { return client::quote_payoff(client, {loan}); },
        [words, &dialog](const base::Result<rpcs::Payoff>& quote) {
            words->setText(
                quote ? localized(events::write_off_text({quote->due_interest_minor, quote->accrued_interest_minor}, quote->currency))
                      : CancelScheduled::tr("Cancelling the loan writes off its interest, whose amount is unknown. %1")
                            .arg(errorText(quote.error())));
            dialog.fitHeight();
        });
}

}  // namespace

void askToCancel(const Context& context, const events::Payment& payment, const std::string& due, QWidget* parent) {
    auto* dialog = cancellationDialog(context, referenceText(payment.refs), parent);
    const auto name = [&](const events::Party& party) {
        return party.name.empty() ? accountText(party.account, *context.session) : qs(party.name);
    };
    dialog->addWords(
        CancelScheduled::tr(
            "The payment of %1 from %2 to %3 is scheduled for %4. If you cancel it, it will not be made. No money is on hold for it.")
            .arg(qs(events::amounts_text(payment)), name(payment.debtor), name(payment.creditor), dayText(due)));
    if (payment.recurrence) dialog->addWords(CancelScheduled::tr("All later payments of this standing order or loan are cancelled too."));
    if (events::is_instalment(payment)) addWriteOff(context, *dialog, payment.refs.reference);
    dialog->setSafeButton(CancelScheduled::tr("Keep payment"));
    dialog->setActButton(CancelScheduled::tr("Cancel payment"));
    askForReason(context, dialog, payment.idempotency_key, parent, [context, reference = referenceText(payment.refs)] {
        context.navigator->say(CancelScheduled::tr("%1 was cancelled and will not be paid.").arg(reference));
    });
}

void askToCancelLoan(const Context& context, const std::string& name, QWidget* parent, const std::function<void()>& cancelled) {
    auto* dialog = cancellationDialog(context, qs(name), parent);
    addWriteOff(context, *dialog, name);
    dialog->setSafeButton(CancelScheduled::tr("Keep loan"));
    dialog->setActButton(CancelScheduled::tr("Cancel loan"));
    askForReason(context, dialog, events::loan_key(name), parent, cancelled);
}

}  // namespace indoubt::console::feed
