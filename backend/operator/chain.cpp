// SPDX-License-Identifier: GPL-3.0-or-later
#include "operator/chain.h"

#include <algorithm>
#include <chrono>

#include "operator/past.h"

namespace indoubt::operators {

namespace {

constexpr auto chain_most = std::chrono::seconds(5);
constexpr std::size_t chained_at_once = 256, links_most = 1000;

bool aborted(const view::Transaction& payment) { return outcome_of(payment) == events::Outcome::abort; }

// Payments with a text that begins or is so, which only the logs still know. `whole`: the text is all of it.
Result<std::vector<view::TransactionPtr>> in_the_logs(Host& host, const std::string& text, bool whole, std::int64_t from_ns) {
    const events::SearchTerms terms{
        .op = events::SearchTerms::Op::text, .text = events::search_key(text), .from_start = true, .to_end = whole};
    std::vector<view::TransactionPtr> found;
    const auto until = std::chrono::steady_clock::now() + chain_most;
    for (Xid below;;) {
        const auto next = host.search_past(terms, below, chained_at_once, [&] { return std::chrono::steady_clock::now() >= until; });
        // What began since this process did is in the view.
        if (!next.complete || (next.indexed_hlc != 0 && next.indexed_hlc < from_ns)) return not_all_asked(host);
        for (const Xid& xid : next.xids) {
            if (host.hub().with_view([&](const view::View& view) { return view.index_of(xid) != view::View::npos; })) continue;
            auto past = past_transaction(host, xid, false);
            if (!past.transaction || !past.transaction->payment) return not_all_asked(host);
            found.push_back(std::move(past.transaction));
        }
        below = next.more_below;
        if (below.empty()) return found;
        if (std::chrono::steady_clock::now() >= until) return not_all_asked(host);
    }
}

template <class Fits>
std::vector<view::TransactionPtr> in_the_view(Host& host, const Fits& fits) {
    return host.hub().with_view([&](const view::View& view) {
        std::vector<view::TransactionPtr> found;
        for (std::size_t i = 0; i < view.size(); ++i)
            if (const auto& one = view.at(i); one.payment && !one.repeats_another() && fits(*one.payment))
                found.push_back(view.find(one.xid));
        return found;
    });
}

Result<view::TransactionPtr> payment_by_xid(Host& host, const Xid& xid) {
    if (auto known = host.hub().with_view([&](const view::View& view) { return view.find(xid); }); known && known->payment) return known;
    auto past = past_transaction(host, xid);
    if (past.transaction && past.transaction->payment) return past.transaction;
    return past.complete ? base::not_found("no payment " + xid.short_text() + " is known here") : not_all_asked(host);
}

}  // namespace

events::Outcome outcome_of(const view::Transaction& payment) {
    switch (payment.state) {
        case view::PaymentState::aborting:
        case view::PaymentState::aborted:
            return events::Outcome::abort;
        case view::PaymentState::committing:
        case view::PaymentState::committed:
            return events::Outcome::commit;
        default:
            return payment.decision_durable ? payment.decision : events::Outcome::none;  // a crash may still take it back
    }
}

Result<view::TransactionPtr> payment_with_key(Host& host, const std::string& key) {
    const auto has_key = [&](const events::Payment& payment) { return payment.idempotency_key == key; };
    auto found = in_the_view(host, has_key);
    if (std::all_of(found.begin(), found.end(), [](const auto& one) { return aborted(*one); })) {
        const auto older = in_the_logs(host, key, true, 0);
        if (!older) return older.error();
        for (const auto& one : *older)
            if (has_key(*one->payment)) found.push_back(one);
    }
    if (found.empty()) return view::TransactionPtr();
    const auto paid = std::find_if(found.begin(), found.end(), [](const auto& one) { return !aborted(*one); });
    return paid == found.end() ? found.back() : *paid;
}

Result<std::vector<view::TransactionPtr>> follow_ups_of(Host& host, const std::string& key, std::int64_t from_ns) {
    const auto follows = [&](const events::Payment& payment) { return payment.follows == key; };
    auto older = in_the_logs(host, types::follow_up_beginning(key), false, from_ns);
    if (!older) return older;
    std::erase_if(*older, [&](const auto& one) { return !follows(*one->payment); });
    for (auto& one : in_the_view(host, follows)) older->push_back(std::move(one));  // after the logs: what left it meanwhile is in them
    std::stable_sort(older->begin(), older->end(), [](const auto& a, const auto& b) { return a->begun_hlc < b->begun_hlc; });
    return older;
}

ChainLink with_rest(view::TransactionPtr payment, const std::vector<view::TransactionPtr>& follow_ups) {
    std::vector<types::FollowUp> all;
    for (const auto& one : follow_ups) all.push_back({one->xid, one->payment, outcome_of(*one)});
    auto left = types::remainder_of(payment->payment, all);
    return {std::move(payment), std::move(left)};
}

Result<std::vector<ChainLink>> chain_of(Host& host, const Xid& xid, std::int64_t from_ns) {
    host.hub().catch_up();
    auto first = payment_by_xid(host, xid);
    if (!first) return first.error();
    for (std::size_t i = 0; i < links_most && !(*first)->payment->follows.empty(); ++i) {
        auto before = payment_with_key(host, (*first)->payment->follows);
        if (!before) return before.error();
        if (!*before) break;  // its records are lost
        first = std::move(before);
    }
    std::vector<ChainLink> chain;
    std::vector<view::TransactionPtr> next{*first};
    while (!next.empty() && chain.size() < links_most) {
        const auto payment = std::move(next.back());
        next.pop_back();
        auto follow_ups = follow_ups_of(host, payment->payment->idempotency_key, from_ns);
        if (!follow_ups) return follow_ups.error();
        chain.push_back(with_rest(payment, *follow_ups));
        next.insert(next.end(), follow_ups->rbegin(), follow_ups->rend());
    }
    return chain;
}

}  // namespace indoubt::operators
