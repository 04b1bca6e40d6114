// SPDX-License-Identifier: GPL-3.0-or-later
// The rows of `indoubtctl audit`. A bulk action on thousands of payments is one row, so a page may need far more operator actions than it
// has rows.
#pragma once
#include <functional>

#include "client/api/replies.h"
#include "view/audit/bulk_actions.h"

namespace indoubt::cli {

using AskOrders = std::function<base::Result<client::OrderList>(const client::OrderQuestion&)>;

// `found` is the answer to `question`. Older actions are appended to it until there are `question.limit` complete rows. The result may have
// more rows than that.
base::Result<std::vector<view::BulkAction>> enough_rows(const AskOrders& ask, client::OrderQuestion question, client::OrderList& found);

}  // namespace indoubt::cli
