// SPDX-License-Identifier: GPL-3.0-or-later
// An account's history from its participant's log.
#include <algorithm>
#include <iterator>
#include <numeric>
#include <unordered_set>

#include "base/text.h"
#include "service/convert/convert.h"
#include "service/grpc/handlers.h"
#include "service/history/log_cursor.h"
#include "service/history/past.h"

namespace indoubt::operators {
namespace {

constexpr std::size_t payments_of_a_page = 500;  // a megabyte at most
constexpr std::size_t payments_per_batch = 10'000;

// An unreadable log has no position, and must not be mistaken for a log that ends here.
bool reads(const LogPlaces& places, NodeId node) {
    return std::ranges::any_of(places, [node](const LogPlace& place) { return place.node == node; });
}

bool earlier(const view::Posting& a, const view::Posting& b) { return a.hlc != b.hlc ? a.hlc < b.hlc : a.xid < b.xid; }

}  // namespace

grpc::Status older_bookings(Host& host, const view::AccountRow& row, std::int64_t before_hlc, v1::GetAccountHistoryReply& reply) {
    if (const auto up = host.records(row.node, 1, 0); !up) return to_status(up.error());
    LogCursor cursor(host);
    cursor.go_behind(before_hlc - 1);
    const LogPlaces places = cursor.places();
    if (!reads(places, row.node)) return to_status(base::unavailable(msg("the log of node %1 cannot be read now", row.node.name())));
    const auto past = host.past_account(row.node, row.account, payments_of_a_page, lsn_at(places, row.node));
    if (!past.missing.empty())
        return to_status(base::unavailable(
            msg("the log of node %1 cannot be searched now; if it is still being indexed, try again in a few seconds", row.node.name())));
    const view::View alone = fold_account(row, past);
    std::unordered_set<Xid, base::IdHash> listed;
    for (const auto& posting : alone.postings(row.node, row.account)) {
        if (posting.hlc < past.older_hlc || posting.hlc >= before_hlc) continue;  // it belongs to another page
        to_message(posting, *reply.add_postings());
        if (!listed.insert(posting.xid).second) continue;
        if (const auto payment = alone.find(posting.xid)) to_message(*payment, *reply.add_transactions());
    }
    to_message(row, *reply.mutable_account());
    reply.set_older_hlc(past.older_hlc);
    reply.set_complete(past.older_hlc == 0);
    return grpc::Status::OK;
}

void complete_history(Host& host, view::AccountRow& row, std::vector<view::Posting>& postings, std::size_t newest) {
    // Payments that were open at the start were restated with their old postings, but the later postings of other payments were not.
    if (row.known_hlc != 0) std::erase_if(postings, [&](const auto& posting) { return posting.hlc < row.known_hlc; });
    const auto past = host.past_account(row.node, row.account, std::clamp(newest, payments_of_a_page, payments_per_batch), 0);
    // If there is a gap between the index and the view, postings may be missing, so the history before the view is unknown.
    const bool joined = past.indexed_hlc == 0 || (row.known_hlc != 0 && past.indexed_hlc >= row.known_hlc);
    if (!past.missing.empty() || !joined) return;
    const view::View alone = fold_account(row, past);
    const auto known = alone.account(row.node, row.account);
    auto listed = alone.postings(row.node, row.account);
    // The view may have postings that are not on disk yet, or that are older than this page. The log may also be ahead of the view.
    std::erase_if(
        listed, [&](const auto& posting) { return posting.hlc < past.older_hlc || (row.known_hlc != 0 && posting.hlc > row.changed_hlc); });
    const std::int64_t last = listed.empty() ? 0 : listed.back().hlc;
    if (row.known_hlc == 0) std::erase_if(postings, [&](const auto& posting) { return posting.hlc <= last; });
    for (auto* some : {&postings, &listed}) std::stable_sort(some->begin(), some->end(), earlier);
    std::vector<view::Posting> all;
    std::set_union(postings.begin(), postings.end(), listed.begin(), listed.end(), std::back_inserter(all), earlier);
    const auto add = [](std::int64_t sum, const view::Posting& posting) { return sum + posting.amount_minor; };
    std::int64_t balance = row.posted_minor - std::accumulate(all.begin(), all.end(), std::int64_t{0}, add);
    const bool whole = past.complete && past.older_hlc == 0 && known && known->opened && known->opening_minor == balance;
    row.opening_minor = row.known_minor = balance;
    row.known_hlc = whole ? known->known_hlc : all.empty() ? 0 : all.front().hlc;
    row.opened = whole;
    for (auto& posting : all) posting.balance_minor = balance += posting.amount_minor;
    postings = std::move(all);
}

}  // namespace indoubt::operators
