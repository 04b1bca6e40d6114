// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/audit/bulk_actions.h"

#include <algorithm>
#include <map>
#include <set>

#include "base/strings.h"
#include "base/wide_sum.h"
#include "events/display_text.h"
#include "events/stake.h"
#include "view/audit/order_result.h"

namespace indoubt::view {

namespace {

std::string counted(std::size_t count) { return base::decimal_text(static_cast<std::int64_t>(count), 0, true); }

// How many payments of its bulk action had been rejected by then; 0: not recorded.
std::size_t refused_until(const GivenOrder& order) { return order.facts.rejection.bulk ? order.facts.rejection.number : 0; }

void count_in(BulkAction& press, const std::vector<GivenOrder>& orders) {
    std::set<base::Xid> payments;
    events::Sums money;
    std::map<Text, std::size_t> results;
    for (const std::uint32_t place : press.orders) {
        const GivenOrder& order = orders[place];
        press.all = std::max(press.all, refused_until(order));
        if (!payments.insert(order.xid).second) continue;
        if (!order.amount.currency.empty()) events::add(money, order.amount);
        ++results[shown_result(order)];
    }
    press.payments = payments.size();
    press.all = std::max(press.all, press.payments);
    for (const auto& [currency, minor] : money) press.money.push_back({minor, currency});
    press.results.assign(results.begin(), results.end());
    std::stable_sort(press.results.begin(), press.results.end(), [](const auto& a, const auto& b) { return a.second > b.second; });
}

}  // namespace

std::vector<BulkAction> bulk_actions_in(const std::vector<GivenOrder>& orders) {
    std::map<std::pair<std::string, std::string>, std::set<base::Xid>> payments;
    std::set<std::pair<std::string, std::string>> counted;  // bulk actions of which perhaps only one payment is listed
    for (const GivenOrder& order : orders) {
        if (order.press.empty()) continue;
        payments[{order.press, order.action.english()}].insert(order.xid);
        if (refused_until(order) > 1) counted.insert({order.press, order.action.english()});
    }
    std::vector<BulkAction> bulk_actions;
    std::map<std::pair<std::string, std::string>, std::size_t> known;
    for (std::size_t place = 0; place < orders.size(); ++place) {
        const std::pair<std::string, std::string> key{orders[place].press, orders[place].action.english()};
        const bool many = !key.first.empty() && (payments[key].size() > 1 || counted.contains(key));
        const auto [at, fresh] = many ? known.try_emplace(key, bulk_actions.size()) : std::pair(known.end(), true);
        if (fresh) bulk_actions.emplace_back();
        (fresh ? bulk_actions.back() : bulk_actions[at->second]).orders.push_back(static_cast<std::uint32_t>(place));
    }
    for (const auto& [key, place] : known) count_in(bulk_actions[place], orders);
    return bulk_actions;
}

std::string subject_of(const BulkAction& press) {
    const bool whole = press.all <= press.payments;
    std::string text = counted(std::max(press.all, press.payments)) + " payments";
    if (!whole) text += ", " + counted(press.payments) + " listed";
    for (std::size_t i = 0; i < press.money.size(); ++i)
        text += (i == 0 ? (whole ? ", " : ": ") : i + 1 == press.money.size() ? " and " : ", ") + base::total_text(press.money[i]);
    return text;
}

std::string result_of(const BulkAction& press) {
    if (press.results.size() == 1) return events::display_text(press.results.front().first);
    return base::join(press.results, ", ", [](const auto& one) { return counted(one.second) + " " + events::display_text(one.first); });
}

}  // namespace indoubt::view
