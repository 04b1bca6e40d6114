// SPDX-License-Identifier: GPL-3.0-or-later
// What several services have answered, as one answer.
#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "client/api/merged_parts.h"

namespace indoubt::client {
namespace {

// Pages go on at each service by itself: `next` holds a line for each that has more, "1 TOKEN". Nothing: this one has no more.
std::optional<std::string> token_of(std::string_view joined, std::size_t service) {
    if (joined.empty()) return std::string();
    const std::string begin = std::to_string(service) + " ";
    while (!joined.empty()) {
        const std::size_t end = std::min(joined.find('\n'), joined.size());
        const std::string_view line = joined.substr(0, end);
        if (line.starts_with(begin)) return std::string(line.substr(begin.size()));
        joined.remove_prefix(std::min(end + 1, joined.size()));
    }
    return std::nullopt;
}

}  // namespace

ClusterInfo merged(std::vector<ClusterInfo>&& parts) {
    ClusterInfo all = std::move(parts.front());
    for (std::size_t i = 1; i < parts.size(); ++i) append(all.nodes, std::move(parts[i].nodes));
    return all;
}

TransactionList merged(std::vector<TransactionList>&& parts) {
    TransactionList all;
    std::map<Xid, view::TransactionPtr> found;
    for (TransactionList& part : parts) {
        // Payments that a service counted but did not list may differ from those of the others.
        if (parts.size() > 1 && part.matched > part.transactions.size()) all.complete = false;
        for (auto& transaction : part.transactions) {
            auto& known = found[transaction->xid];
            if (!known || better(*transaction, *known)) known = std::move(transaction);
        }
        append(all.coverage, std::move(part.coverage));
        all.matched = std::max(all.matched, part.matched);
        all.now_hlc = std::max(all.now_hlc, part.now_hlc);
        if (part.indexed_hlc != 0) all.indexed_hlc = all.indexed_hlc == 0 ? part.indexed_hlc : std::min(all.indexed_hlc, part.indexed_hlc);
        all.looked_back_hlc = std::max(all.looked_back_hlc, part.looked_back_hlc);  // less far is what is true of all
        all.complete = all.complete && part.complete;
        if (all.missing.empty()) all.missing = std::move(part.missing);
    }
    for (auto& [xid, transaction] : found) all.transactions.push_back(std::move(transaction));
    all.matched = std::max<std::uint64_t>(all.matched, all.transactions.size());
    std::stable_sort(all.transactions.begin(), all.transactions.end(),
                     [](const auto& a, const auto& b) { return a->begun_hlc > b->begun_hlc; });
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

Result<TransactionList> page_of_all(const std::vector<std::unique_ptr<OperatorClient>>& services, const PageRequest& request,
                                    const std::stop_token& stop) {
    std::vector<TransactionList> pages;
    std::string next;
    std::optional<base::Error> failed;
    for (std::size_t i = 0; i < services.size(); ++i) {
        const auto token = token_of(request.from, i);
        if (!token) continue;
        PageRequest own = request;
        own.from = *token;
        auto page = services[i]->page(own, stop);
        if (!page) {
            if (page.error().code == base::ErrorCode::invalid_argument || stop.stop_requested()) return page.error();
            failed = page.error();
            continue;
        }
        if (!page->next.empty()) next += (next.empty() ? "" : "\n") + std::to_string(i) + " " + page->next;
        pages.push_back(std::move(page).value());
    }
    if (failed && pages.empty()) return *failed;
    TransactionList all = merged(std::move(pages));
    all.next = std::move(next);
    if (failed) {
        all.complete = false;
        all.missing = failed->message;
    }
    return all;
}

}  // namespace indoubt::client
