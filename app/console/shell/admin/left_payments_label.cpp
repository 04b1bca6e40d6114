// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/admin/left_payments_label.h"

#include <algorithm>
#include <cstddef>
#include <ranges>

#include "feed/text/days.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"

namespace indoubt::console::shell {

LeftPaymentsLabel::LeftPaymentsLabel(const feed::Context& context, const client::Submitter& submitter, widgets::DialogFrame* dialog)
    : TextLabel(tr("Looking for scheduled and held payments...")) {
    setWordWrap(true);
    context.executor->run(
        this, {}, [submitter](client::OperatorClient& client) { return client::left_payments(client, submitter); },
        [this, dialog, kind = submitter.kind](const base::Result<client::ScheduledList>& left) {
            setText(left ? textOf(*left, kind)
                         : tr("The scheduled and held payments are unknown: %1").arg(feed::localized(left.error().message)));
            dialog->fitHeight();
        });
}

QString LeftPaymentsLabel::textOf(const client::ScheduledList& left, client::Submitter::Kind kind) {
    constexpr std::size_t listed_max = 8;
    const bool isComplete = left.missing.empty() && std::ranges::all_of(left.coverage, &client::Coverage::reached);
    QStringList lines;
    if (left.payments.empty())
        lines << (isComplete ? tr("No payments are left scheduled or held.") : tr("No scheduled or held payments were found."));
    else if (kind == client::Submitter::Kind::user)
        lines << tr("The user's scheduled payments and standing orders continue, and their held payments can still be released:");
    else
        lines << tr("The application's held and scheduled payments end unpaid when they are released or fall due:");
    for (const client::ParkedPayment& stored : left.payments | std::views::take(listed_max)) lines << lineOf(stored);
    if (left.payments.size() > listed_max) lines << tr("and %1 more").arg(feed::countText(left.payments.size() - listed_max));
    if (!isComplete) lines << tr("There may be others, because a node is unavailable or has lost records.");
    return lines.join(u'\n');
}

QString LeftPaymentsLabel::lineOf(const client::ParkedPayment& stored) {
    const events::Payment& payment = *stored.payment;
    const QString reference = feed::referenceText(payment.refs);
    const QString name = reference.isEmpty() ? feed::qs(payment.idempotency_key) : reference;
    const QString amount = feed::amountText(payment.amount.minor, payment.amount.currency);
    if (client::is_held(stored)) return tr("%1: %2, held for review").arg(name, amount);
    const QString line = payment.recurrence ? tr("%1: %2, recurring, next on %3") : tr("%1: %2, scheduled for %3");
    return line.arg(name, amount, feed::dayText(stored.due));
}

}  // namespace indoubt::console::shell
