// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/payment_lists.h"

#include <algorithm>
#include <chrono>
#include <limits>
#include <utility>
#include <vector>

#include "client/api/channel.h"
#include "client/api/convert.h"
#include "view/filter/filter.h"

namespace indoubt::client {
namespace {

constexpr auto page_deadline = std::chrono::seconds(60);
constexpr auto export_deadline = std::chrono::hours(24);  // the reader sets the pace
constexpr std::size_t default_list_rows = 1000;

// The service may run in another time zone than the user.
std::string utc_filter(const std::string& filter) {
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    return view::filter_in_utc(filter, view::local_zone, std::chrono::duration_cast<std::chrono::nanoseconds>(now).count());
}

template <class Request>
Request list_request_of(const PageRequest& asked) {
    Request request;
    request.set_filter(utc_filter(asked.filter));
    request.set_limit(asked.limit);
    request.set_order_by(std::string(view::word(asked.order.field)));
    request.set_ascending(!asked.order.descending);
    request.set_actor(asked.actor);
    request.set_payments(asked.scope == view::Scope::payments);
    for (const Xid& xid : asked.watched) to_message(xid, *request.add_watched());
    return request;
}

// Delivers the first `limit` rows. `matched` of the result is the total, if that is known.
Result<TransactionList> read_payment_pages(OperatorClient& client, PageRequest request, std::size_t limit, std::size_t page_size,
                                           const TakePayments& take, const std::stop_token& stop) {
    TransactionList all;
    for (std::size_t rows = 0;;) {
        request.limit = std::min(page_size, limit - rows);
        auto page = client.page(request, stop);
        if (!page) return page;
        if (request.from.empty()) {
            all.matched = page->matched;
            all.now_hlc = page->now_hlc;
        }
        all.coverage = std::move(page->coverage);
        all.complete_until = view::earlier_of(all.complete_until, page->complete_until);
        rows += page->transactions.size();
        if (page->next.empty() && !all.matched) all.matched = rows;
        if ((!page->transactions.empty() && !take(page->transactions)) || page->next.empty() || rows >= limit) return all;
        request.from = std::move(page->next);
    }
}

}  // namespace

Result<TransactionList> page_of_payments(Target& target, const PageRequest& asked, const std::stop_token& stop) {
    auto request = list_request_of<v1::ListTransactionsRequest>(asked);
    request.set_page_token(asked.from);
    request.set_wanted(static_cast<v1::ListTransactionsRequest::Wanted>(asked.wanted));
    auto reply = target.ask(&Stub::ListTransactions, request, page_deadline, nullptr, stop);
    // An error must refer to the filter as it was typed.
    if (!reply && reply.error().code == base::ErrorCode::invalid_argument && request.filter() != asked.filter) {
        request.set_filter(asked.filter);
        reply = target.ask(&Stub::ListTransactions, request, page_deadline, nullptr, stop);
    }
    if (!reply) return reply.error();
    TransactionList page;
    if (auto read = read_all(reply->transactions(), page.transactions); !read) return read.error();
    if (reply->counted()) page.matched = reply->matched();
    page.now_hlc = reply->now_hlc();
    page.coverage = from_message(reply->coverage());
    page.complete_until = from_message(reply->complete_until());
    page.next = reply->next_page_token();
    return page;
}

Result<TransactionList> stream_payments(Target& target, const PageRequest& asked, const TakePayments& take, const std::stop_token& stop) {
    TransactionList all;
    std::uint64_t delivered = 0;
    bool stopped = false;
    const auto take_part = [&](const v1::ExportTransactionsReply& part) -> Result<> {
        all.now_hlc = part.now_hlc();
        all.coverage = from_message(part.coverage());
        all.complete_until = from_message(part.complete_until());
        std::vector<view::TransactionPtr> rows;
        if (auto read = read_all(part.transactions(), rows); !read) return read;
        delivered += rows.size();
        stopped = !rows.empty() && !take(rows);
        if (stopped) return base::unavailable(msg("the export was interrupted"));
        return base::Ok{};
    };
    const auto done =
        target.read(&Stub::ExportTransactions, list_request_of<v1::ExportTransactionsRequest>(asked), export_deadline, take_part, stop);
    if (!done && !stopped) return done.error();
    all.matched = delivered;
    return all;
}

Result<TransactionList> list_by_pages(OperatorClient& client, const std::string& filter, std::size_t limit, const std::string& actor,
                                      view::Scope scope) {
    if (limit == 0) limit = default_list_rows;
    std::vector<view::TransactionPtr> rows;
    const auto keep = [&rows](const std::vector<view::TransactionPtr>& page) {
        rows.insert(rows.end(), page.begin(), page.end());
        return true;
    };
    auto list = read_payment_pages(client, {.filter = filter, .actor = actor, .scope = scope}, limit, limit, keep, {});
    if (list) list->transactions = std::move(rows);
    return list;
}

Result<TransactionList> export_by_pages(OperatorClient& client, PageRequest request, const TakePayments& take,
                                        const std::stop_token& stop) {
    const std::size_t limit = request.limit == 0 ? std::numeric_limits<std::size_t>::max() : request.limit;
    request.from.clear();
    request.wanted = PageRequest::Wanted::rows;
    std::uint64_t delivered = 0;
    const auto count = [&](const std::vector<view::TransactionPtr>& page) {
        delivered += page.size();
        return take(page);
    };
    auto list = read_payment_pages(client, std::move(request), limit, default_list_rows, count, stop);
    if (list) list->matched = delivered;
    return list;
}

}  // namespace indoubt::client
