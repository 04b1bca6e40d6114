// SPDX-License-Identifier: GPL-3.0-or-later
// What several services have answered, as one answer.
#include <algorithm>
#include <map>
#include <optional>
#include <string>

#include "client/api/merged_parts.h"

namespace indoubt::client {

ClusterInfo merged(std::vector<ClusterInfo>&& parts) {
    ClusterInfo all = std::move(parts.front());
    for (std::size_t i = 1; i < parts.size(); ++i) append(all.nodes, std::move(parts[i].nodes));
    return all;
}

// A page token is a sort key, so every service continues from the same token. The page ends where the first service's page does.
TransactionList merged_page(std::vector<TransactionList>&& parts, const PageRequest& request) {
    if (parts.size() == 1) return std::move(parts.front());
    TransactionList all;
    view::FilterContext context;
    for (const TransactionList& part : parts) context.now_hlc = all.now_hlc = std::max(all.now_hlc, part.now_hlc);
    const auto key = [&](const view::TransactionPtr& payment) { return view::key_of(*payment, request.order.field, context); };
    const auto before = [&](const auto& a, const auto& b) { return view::comes_before(key(a), key(b), request.order.descending); };
    std::map<Xid, view::TransactionPtr> found;
    view::TransactionPtr last;
    for (const TransactionList& part : parts) {
        all.complete_until = view::earlier_of(all.complete_until, part.complete_until);
        for (const auto& payment : part.transactions)
            if (auto& known = found[payment->xid]; !known || better(*payment, *known)) known = payment;
        if (part.next.empty() || part.transactions.empty() || (last && !before(part.transactions.back(), last))) continue;
        last = part.transactions.back();
        all.next = part.next;
    }
    for (const auto& [xid, payment] : found)
        if (!last || xid == last->xid || !before(last, payment)) all.transactions.push_back(payment);
    std::ranges::sort(all.transactions, before);
    // Services may know the same payments, so the total is known only if all matches are listed.
    const auto lists_all = [](const TransactionList& part) { return part.matched == part.transactions.size(); };
    if (std::ranges::all_of(parts, lists_all)) all.matched = found.size();
    if (request.limit != 0 && all.transactions.size() > request.limit) {
        all.transactions.resize(request.limit);
        all.next = view::page_token(key(all.transactions.back()));
    }
    return all;
}

OrderReply merged(std::vector<OrderReply>&& parts) {
    OrderReply all;
    for (const OrderReply& part : parts) add_clause(all.text, part.text);
    return all;
}

OrderList merged(std::vector<OrderList>&& parts) {
    OrderList all;
    for (OrderList& part : parts) {
        append(all.orders, std::move(part.orders));
        all.more = all.more || part.more;
    }
    std::stable_sort(all.orders.begin(), all.orders.end(), [](const auto& a, const auto& b) { return a.hlc > b.hlc; });
    return all;
}

AccountList merged(std::vector<AccountList>&& parts) {
    AccountList all;
    for (AccountList& part : parts) {
        append(all.accounts, std::move(part.accounts));
        append(all.at_minor, std::move(part.at_minor));
        all.matched += part.matched;
    }
    return all;
}

}  // namespace indoubt::client
