// SPDX-License-Identifier: GPL-3.0-or-later
// What never changes about the payments of a selection: their sum, references and amounts. It is read once, so that it also covers the
// payments that the view has evicted or evicts later.
#pragma once
#include <cstddef>
#include <optional>
#include <stop_token>
#include <unordered_map>
#include <vector>

#include "feed/actions/many_orders.h"
#include "feed/queries/payment_source.h"

namespace indoubt::console::desk {

inline constexpr std::size_t evicted_rows_listed = 500;  // the others are counted and summed

struct SelectionFacts {
    std::optional<events::Sums> money;                                   // absent: not every payment could be read
    std::unordered_map<base::Xid, batch::Member, base::IdHash> members;  // of those in memory, and of the first evicted ones

    std::optional<events::Sums> moneyWithout(const events::Sums& part) const;
};

// `search` is the query that the payments were selected from, if any. Worker thread.
SelectionFacts readSelectionFacts(client::OperatorClient& client, const view::View& view, const feed::Awaited& awaited,
                                  const std::vector<base::Xid>& payments, const std::optional<feed::PaymentSource>& search,
                                  const std::stop_token& stop);

}  // namespace indoubt::console::desk
