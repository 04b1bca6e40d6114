// SPDX-License-Identifier: GPL-3.0-or-later
// The tables of the account page, and the cells that they have in common. GUI thread.
#pragma once
#include <vector>

#include "feed/queries/payment_pages.h"
#include "places/money/list_model.h"
#include "view/advice/account_activity.h"

namespace indoubt::console::money {

// Each line that names a payment opens it on the Desk.
widgets::DataTable* makePaymentTable(const char* name, const QString& title, ListModel* model, const feed::Context& context,
                                     QWidget* parent);
feed::PaymentPages* makeAccountQuery(const feed::Context& context, QObject* parent);
std::vector<view::TransactionPtr> paymentsOf(const feed::PaymentPages& query);  // empty until the query is answered

// The time, reference, counterparty, status and amount.
Line activityLine(const advice::ActivityRow& row, const feed::Context& context);

}  // namespace indoubt::console::money
