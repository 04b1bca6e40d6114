// SPDX-License-Identifier: GPL-3.0-or-later
// The rows of `indoubtctl audit`: one press on thousands of payments is one, so that so many rows may need far more orders.
#pragma once
#include <functional>

#include "client/api/operator_client.h"
#include "view/audit/bulk_actions.h"

namespace indoubt::cli {

using AskOrders = std::function<base::Result<client::OrderList>(const client::OrderQuestion&)>;

// `found` answers `question`. Older orders join it until there are as many rows as orders were asked for, and each of these is whole. The
// rows may be more.
base::Result<std::vector<view::BulkAction>> enough_rows(const AskOrders& ask, client::OrderQuestion question, client::OrderList& found);

}  // namespace indoubt::cli
