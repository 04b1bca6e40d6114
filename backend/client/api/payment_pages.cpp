// SPDX-License-Identifier: GPL-3.0-or-later
// Pages of payments, each a call of its own that can be given up.
#include <chrono>

#include "client/api/channel.h"
#include "client/api/convert.h"
#include "client/api/sources.h"
#include "view/filter/filter.h"

namespace indoubt::client {
namespace {

using namespace std::chrono_literals;
constexpr auto longest = 15s;                         // the service looks for a few seconds, and may have others before this one
constexpr std::uint64_t passed_over_at_once = 10000;  // of an older service, see below

}  // namespace

Result<TransactionList> page_of_payments(Target& target, const PageRequest& asked, const std::stop_token& stop) {
    v1::ListTransactionsRequest request;
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    // The service may run in another zone than whoever wrote the filter.
    request.set_filter(
        view::filter_in_utc(asked.filter, view::local_zone, std::chrono::duration_cast<std::chrono::nanoseconds>(now).count()));
    request.set_limit(asked.limit);
    request.set_page_token(asked.from);
    request.set_within_ms(asked.within_ms);
    if (!asked.below.empty()) to_message(asked.below, *request.mutable_below());
    for (;;) {
        const auto reply = target.ask(&Stub::ListTransactions, request, longest, nullptr, stop);
        if (!reply) return reply.error();
        TransactionList page;
        if (auto read = read_all(reply->transactions(), page.transactions); !read) return read.error();
        page.next = reply->next_page_token();
        // An older service knows no `below` and begins with the newest: what stands above is passed over here.
        const std::size_t listed = page.transactions.size();
        if (!asked.below.empty())
            std::erase_if(page.transactions, [&](const auto& transaction) { return !(transaction->xid < asked.below); });
        if (page.transactions.empty() && listed > 0 && !page.next.empty()) {
            request.set_page_token(page.next);
            request.set_limit(passed_over_at_once);
            continue;
        }
        page.matched = reply->matched();
        page.now_hlc = reply->now_hlc();
        page.indexed_hlc = reply->indexed_hlc();
        page.looked_back_hlc = reply->looked_back_hlc();
        page.complete = !reply->incomplete();
        page.missing = missing_of(*reply);
        page.coverage = from_message(reply->coverage());
        return page;
    }
}

}  // namespace indoubt::client
