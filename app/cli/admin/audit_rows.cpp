// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/admin/audit_rows.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

namespace indoubt::cli {

namespace {

constexpr std::size_t step_least = 200;  // minimum number of actions per query
// concurrent bulk actions interleave, so one unrelated action does not prove that a bulk action has ended
constexpr std::size_t in_turn = 100;

// Whether the first `rows` rows are complete: none of the oldest actions read belongs to a bulk action among them.
bool are_whole(const std::vector<view::BulkAction>& bulk_actions, std::size_t rows, const std::vector<view::GivenOrder>& orders) {
    if (bulk_actions.size() < rows) return false;
    std::set<std::pair<std::string, std::string>> shown;
    for (std::size_t i = 0; i < rows; ++i)
        if (const auto& order = orders[bulk_actions[i].orders.front()]; !order.press.empty()) shown.emplace(order.press, order.action);
    return std::none_of(orders.end() - static_cast<std::ptrdiff_t>(std::min(in_turn, orders.size())), orders.end(),
                        [&](const view::GivenOrder& order) {
                            return shown.contains({order.press, order.action});
                        });
}

}  // namespace

base::Result<std::vector<view::BulkAction>> enough_rows(const AskOrders& ask, client::OrderQuestion question, client::OrderList& found) {
    std::set<std::pair<base::NodeId, std::uint64_t>> known;
    for (const auto& order : found.orders) known.emplace(order.node, order.lsn);
    const std::size_t rows = question.limit;
    for (;;) {
        auto bulk_actions = view::bulk_actions_in(found.orders);
        if (!found.more || found.orders.empty() || are_whole(bulk_actions, rows, found.orders)) return bulk_actions;
        // Each step regroups all actions, so doubling the number read keeps the total cost low for a bulk action of any size.
        question.limit = std::max(step_least, found.orders.size());
        question.until_hlc = found.orders.back().hlc + 1;
        auto older = ask(question);
        if (!older) return older.error();
        found.complete_until = view::earlier_of(found.complete_until, older->complete_until);
        const std::size_t before = found.orders.size();
        for (auto& order : older->orders)
            if (known.emplace(order.node, order.lsn).second) found.orders.push_back(std::move(order));
        found.more = older->more && found.orders.size() > before;
    }
}

}  // namespace indoubt::cli
