// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/order_pages.h"

#include <algorithm>
#include <limits>
#include <set>
#include <utility>

#include "client/api/operator_client.h"

namespace indoubt::client {

Result<OrderList> each_order(OperatorClient& client, OrderQuestion question, const std::function<void(const view::GivenOrder&)>& visit,
                             const std::stop_token& stop) {
    constexpr std::size_t page_size = 2000;
    std::size_t left = question.limit == 0 ? std::numeric_limits<std::size_t>::max() : question.limit;
    // Several nodes can have an action with the same time, so each page starts at the last time of the previous one.
    std::set<std::pair<base::NodeId, std::uint64_t>> at_last_time;
    OrderList all;
    for (bool advanced = true; advanced && left > 0 && !stop.stop_requested();) {
        question.limit = std::min(left, page_size) + at_last_time.size();
        const auto page = client.orders(question);
        if (!page) return page.error();
        all.complete_until = view::earlier_of(all.complete_until, page->complete_until);
        all.coverage = page->coverage;
        all.more = page->more;
        advanced = false;
        for (const view::GivenOrder& order : page->orders) {
            if (std::exchange(question.until_hlc, order.hlc + 1) != order.hlc + 1) at_last_time.clear();
            if (left == 0 || !at_last_time.emplace(order.node, order.lsn).second) continue;
            visit(order);
            --left;
            advanced = page->more;
        }
    }
    return all;
}

}  // namespace indoubt::client
