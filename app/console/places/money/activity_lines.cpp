// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/activity_lines.h"

#include <QCoreApplication>

#include "feed/text/localized.h"
#include "feed/text/series_words.h"
#include "feed/text/wording.h"
#include "payments/types/words.h"
#include "ui/widgets/data_table.h"
#include "view/queries/payment_status.h"

namespace indoubt::console::money {
namespace {

struct ActivityLines {
    Q_DECLARE_TR_FUNCTIONS(ActivityLines)
};

// What the account's own amount does not say about the payment.
QString activityRemark(const advice::ActivityRow& row) {
    if (!row.payment || !row.payment->payment) return {};
    const events::Payment& payment = *row.payment->payment;
    if (payment.recurrence) return feed::seriesText(*payment.recurrence);
    if (!events::other_amounts(payment).empty()) return feed::qs(events::amounts_text(payment));
    QStringList words;
    if (!row.amount) words << feed::amountText(payment.amount.minor, payment.amount.currency);
    if (!payment.follows.empty()) words << feed::localized(types::title(payment.type));
    return feed::listed(words);
}

}  // namespace

widgets::DataTable* makePaymentTable(const char* name, const QString& title, ListModel* model, const feed::Context& context,
                                     QWidget* parent) {
    auto* table = new widgets::DataTable(name, title, model, parent);
    table->setStretchMinimum(80);
    QObject::connect(table, &widgets::DataTable::rowChosen, table, [context, model](const QModelIndex& index) {
        if (const Line* line = model->line(index.row()); line && !line->xid.empty()) context.selection->selectPayment(base::Xid(line->xid));
    });
    QObject::connect(table, &widgets::DataTable::rowActivated, table, [context, model](const QModelIndex& index) {
        if (const Line* line = model->line(index.row()); line && !line->xid.empty())
            context.navigator->openPayment(QStringLiteral("desk"), base::Xid(line->xid));
    });
    return table;
}

feed::PaymentPages* makeAccountQuery(const feed::Context& context, QObject* parent) {
    auto* query = new feed::PaymentPages(context, parent, view::Scope::payments);
    query->setCounting(false);
    query->refreshSlowly();
    return query;
}

std::vector<view::TransactionPtr> paymentsOf(const feed::PaymentPages& query) {
    std::vector<view::TransactionPtr> payments;
    for (int i = 0; query.answered() && i < query.size(); ++i) payments.push_back(query.at(i));
    return payments;
}

Line activityLine(const advice::ActivityRow& row, const feed::Context& context) {
    using widgets::Tone;
    const std::int64_t now = context.feed->nowHlc();
    const events::Party& other = row.counterparty;
    Line line;
    line.xid = row.xid;
    Cell status, amount{ActivityLines::tr("no posting"), Tone::Muted};
    if (row.reversal)
        status = {ActivityLines::tr("reversal")};
    else if (row.listed)
        status = {feed::statusWord(*row.payment, now), Tone::Text, feed::statusGlyph(*row.payment, now)};
    if (row.amount) amount = amountCell(row.amount->minor, row.amount->currency, true);
    // An external account has no postings here, so only the status says that it was booked.
    if (!row.balance_minor && !view::is_paid(view::status_of(*row.payment, now))) amount.tone = Tone::Muted;
    line.cells = {
        {.text = feed::datedText(row.hlc, context.session->zone(), feed::Precision::Minutes), .tone = Tone::Muted, .number = row.hlc},
        {row.payment ? feed::referenceText(*row.payment) : feed::qs(row.xid.short_text()), Tone::Reference},
        {.text = other.name.empty() && !other.account.empty() ? feed::accountText(other.account, *context.session) : feed::qs(other.name),
         .tail = activityRemark(row)},
        status,
        amount};
    return line;
}

}  // namespace indoubt::console::money
