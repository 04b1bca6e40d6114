// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/accounts/chain.h"

#include <algorithm>
#include <chrono>
#include <functional>
#include <set>

#include "base/account_number.h"
#include "base/text.h"
#include "payments/types/bank_books.h"
#include "service/history/past.h"
#include "view/fold/damage.h"
#include "view/queries/own_accounts.h"

namespace indoubt::operators {

namespace {

constexpr auto chain_most = std::chrono::seconds(5);
constexpr std::size_t chained_at_once = 256, links_most = 1000;

bool aborted(const view::Transaction& payment) { return outcome_of(payment) == events::Outcome::abort; }

// What began since this process did is in the view, until that is full: up to when the logs have to be searched whole.
std::int64_t view_begins_ns(const view::View& view, std::int64_t from_ns) {
    if (view.dropped() == 0) return from_ns;
    for (std::size_t i = 0; i < view.size(); ++i)
        if (const auto& one = view.at(i); !one.open() && one.heuristic == events::Heuristic::none) return std::max(from_ns, one.begun_hlc);
    return std::max(from_ns, view.last_hlc());
}

using PaymentFits = std::function<bool(const events::Payment&)>;

// Payments that fit, of those that the terms find and `seen` does not have. `seen` is copied before the logs are read, so it still has
// what leaves the view meanwhile.
Result<std::vector<view::TransactionPtr>> in_the_logs(Host& host, const view::View& seen, const events::SearchTerms& terms,
                                                      const PaymentFits& fits, std::int64_t from_ns) {
    std::vector<view::TransactionPtr> found;
    const auto until = host.clock().now() + chain_most;
    const auto too_late = [&] { return host.clock().now() >= until; };
    const bool complete = each_logged_payment(host, seen, terms, from_ns, too_late, [&](view::TransactionPtr one) {
        if (!one->duplicates_another() && fits(*one->payment)) found.push_back(std::move(one));
    });
    if (!complete) return not_all_asked(host);
    return found;
}

std::vector<view::TransactionPtr> in_the_view(const view::View& view, const PaymentFits& fits) {
    std::vector<view::TransactionPtr> found;
    for (std::size_t i = 0; i < view.size(); ++i)
        if (const auto& one = view.at(i); one.payment && !one.duplicates_another() && fits(*one.payment))
            found.push_back(view.find(one.xid));
    return found;
}

// The payments that continue one of those with these keys, oldest first.
Result<std::vector<view::TransactionPtr>> continuing(Host& host, const view::View& seen, const std::set<std::string>& keys,
                                                     std::int64_t from_ns) {
    if (keys.empty()) return std::vector<view::TransactionPtr>();
    const auto follows = [&](const events::Payment& payment) { return !payment.follows.empty() && keys.contains(payment.follows); };
    events::SearchTerms terms{.op = events::SearchTerms::Op::any_of};
    for (const std::string& key : keys) terms.parts.push_back(whole_text(key));
    auto found = in_the_logs(host, seen, terms, follows, view_begins_ns(seen, from_ns));
    if (!found) return found;
    for (auto& one : in_the_view(seen, follows)) found->push_back(std::move(one));
    std::stable_sort(found->begin(), found->end(), [](const auto& a, const auto& b) { return a->begun_hlc < b->begun_hlc; });
    return found;
}

Result<view::TransactionPtr> payment_by_xid(Host& host, const Xid& xid) {
    if (auto known = host.hub().find(xid); known && known->payment) return known;
    auto past = past_transaction(host, xid);
    if (past.transaction && past.transaction->payment) return past.transaction;
    return past.complete ? unknown_payment(xid) : not_all_asked(host);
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

bool is_misbooked(const view::Transaction& payment) {
    return std::ranges::any_of(payment.branches, [&](const view::Branch& branch) { return view::contradicts(payment, branch); });
}

Result<> may_continue(const types::Type& type, const view::Transaction& before, std::int64_t now_ns) {
    const events::Payment& continued = *before.payment;
    if (!types::continues(type, continued))
        return base::failed_precondition(msg("%1 cannot continue a payment of the type %2", type.name, types::type_of(continued)));
    if (outcome_of(before) != events::Outcome::commit)
        return base::failed_precondition(outcome_of(before) == events::Outcome::abort
                                             ? msg("the payment that it continues was not paid")
                                             : msg("the payment that it continues is not decided yet"));
    if (is_misbooked(before))
        return base::failed_precondition(msg(
            "a branch of payment %1 was rolled back by force, so it was not paid in full; compensate it first", before.xid.short_text()));
    if (continued.expires_at_ns != 0 && continued.expires_at_ns <= now_ns && !type.releases())
        return base::failed_precondition(msg("the authorisation has expired and can only be released"));
    return base::Ok{};
}

events::SearchTerms whole_text(const std::string& text) {
    return {.op = events::SearchTerms::Op::text, .text = events::search_key(text), .from_start = true, .to_end = true};
}

bool each_logged_payment(Host& host, const view::View& seen, const events::SearchTerms& terms, std::int64_t from_ns,
                         const std::function<bool()>& stop, const std::function<void(view::TransactionPtr)>& take) {
    bool complete = true;
    for (Xid below;;) {
        const auto next = host.search_past(terms, below, chained_at_once, stop);
        if (!next.complete || (next.indexed_hlc != 0 && next.indexed_hlc < from_ns)) complete = false;
        for (const Xid& xid : next.xids) {
            if (seen.index_of(xid) != view::View::npos) continue;
            auto one = host.hub().find(xid);  // it may have begun since
            if (!one || !one->payment) one = past_transaction(host, xid, false).transaction;
            if (one && one->payment)
                take(std::move(one));
            else
                complete = false;
        }
        below = next.more_below;
        if (below.empty()) return complete;
        if (stop()) return false;
    }
}

Result<view::TransactionPtr> payment_with_key(Host& host, const std::string& key) {
    const auto has_key = [&](const events::Payment& payment) { return payment.idempotency_key == key; };
    const view::View seen = host.hub().snapshot();
    auto found = in_the_view(seen, has_key);
    if (std::ranges::all_of(found, [](const auto& one) { return aborted(*one); })) {
        const auto older = in_the_logs(host, seen, whole_text(key), has_key, 0);
        if (!older) return older.error();
        found.insert(found.end(), older->begin(), older->end());
    }
    if (found.empty()) return view::TransactionPtr();
    const auto paid = std::ranges::find_if(found, [](const auto& one) { return !aborted(*one); });
    return paid == found.end() ? found.back() : *paid;
}

Result<std::vector<view::TransactionPtr>> follow_ups_of(Host& host, const std::string& key, std::int64_t from_ns) {
    const view::View seen = host.hub().snapshot();
    auto found = continuing(host, seen, {key}, from_ns);
    if (!found) return found;
    std::set<std::string> returnable;
    for (const auto& one : *found)
        if (!aborted(*one) && one->payment->type != types::return_type && std::ranges::none_of(one->payment->legs, types::is_reserved))
            returnable.insert(one->payment->idempotency_key);
    const auto returns = continuing(host, seen, returnable, from_ns);
    if (!returns) return returns.error();
    found->insert(found->end(), returns->begin(), returns->end());
    return found;
}

ChainLink with_rest(view::TransactionPtr payment, const std::vector<view::TransactionPtr>& follow_ups) {
    std::vector<types::FollowUp> all;
    // One that is booked only in part counts like an undecided one: it takes its amount, and gives nothing back yet.
    for (const auto& one : follow_ups)
        all.push_back({one->xid, one->payment, is_misbooked(*one) ? events::Outcome::none : outcome_of(*one)});
    auto left = types::remainder_of(payment->payment, all);
    return {std::move(payment), std::move(left)};
}

Result<std::vector<ChainLink>> still_open(Host& host, std::vector<view::TransactionPtr> authorisations, std::int64_t from_ns) {
    std::erase_if(authorisations, [](const auto& one) { return aborted(*one); });
    const view::View seen = host.hub().snapshot();
    std::vector<ChainLink> open;
    for (std::size_t first = 0; first < authorisations.size(); first += chained_at_once) {
        const auto some = std::span(authorisations).subspan(first, std::min(chained_at_once, authorisations.size() - first));
        std::set<std::string> keys;
        for (const auto& one : some) keys.insert(one->payment->idempotency_key);
        auto follow_ups = continuing(host, seen, keys, from_ns);
        if (!follow_ups) return follow_ups.error();
        std::erase_if(*follow_ups, [](const auto& next) { return outcome_of(*next) != events::Outcome::commit; });
        for (const auto& one : some)
            if (ChainLink link = with_rest(one, *follow_ups); link.left.left_minor > 0) open.push_back(std::move(link));
    }
    return open;
}

Result<std::vector<ChainLink>> open_authorisations(Host& host, const view::AccountRow& account, std::int64_t from_ns) {
    const view::View seen = host.hub().snapshot();
    const auto reserved_at = [&](NodeId bank) { return view::own_account(seen, bank, "reserved", account.currency); };
    const auto authorises = [&](const events::Payment& payment) {
        bool takes_part = false, reserves = false;
        for (const events::Leg& leg : payment.legs) {
            takes_part = takes_part || (leg.node == account.node && leg.name() == account.account);
            reserves = reserves || (events::gives(leg.kind) && types::is_reserved(leg) && leg.account == reserved_at(leg.node));
        }
        return takes_part && reserves;
    };
    auto found = in_the_view(seen, authorises);
    for (const view::NodeRow& bank : seen.nodes()) {
        const auto reserved = seen.account(bank.node, reserved_at(bank.node));
        if (!reserved || reserved->posted_minor == 0) continue;  // of nobody, so no log has to be asked
        const events::SearchTerms terms{.op = events::SearchTerms::Op::all_of,
                                        .parts = {whole_text(base::parts_of(account.account).number), whole_text(reserved->account)}};
        const auto older = in_the_logs(host, seen, terms, authorises, view_begins_ns(seen, from_ns));
        if (!older) return older.error();
        found.insert(found.end(), older->begin(), older->end());
    }
    return still_open(host, std::move(found), from_ns);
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
        std::erase_if(*follow_ups, [&](const auto& one) { return one->payment->follows != payment->payment->idempotency_key; });
        if (!aborted(*payment)) next.insert(next.end(), follow_ups->rbegin(), follow_ups->rend());
    }
    return chain;
}

}  // namespace indoubt::operators
