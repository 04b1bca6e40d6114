// SPDX-License-Identifier: GPL-3.0-or-later
// Leads from the names of a payment to the pages of their accounts. GUI thread.
#pragma once
#include <functional>
#include <vector>

#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QMenu;

namespace indoubt::console::feed {

enum class Side : std::uint8_t { Payer, Payee };

const events::Leg* legOf(const events::Payment& payment, Side side);  // null: that account was never resolved
void openCustomer(const Context& context, base::NodeId node, const std::string& account);

// In all of these, the payment may be null.
void addCustomerActions(QMenu& menu, const Context& context, const view::TransactionPtr& payment);
void offerCustomersInMenu(widgets::DataTable* table, const Context& context, const std::function<view::TransactionPtr(int row)>& payment);

// For rows that name parties but have no legs, such as those of a file.
using Parties = std::vector<events::Party>;
void offerPartiesInMenu(widgets::DataTable* table, const Context& context, const std::function<Parties(int row)>& parties);

}  // namespace indoubt::console::feed
