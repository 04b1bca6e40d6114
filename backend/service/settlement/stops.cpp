// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/settlement/stops.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "service/history/past.h"
#include "service/host/barrier.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::operators {

Result<std::vector<clearing::Dismissal>> open_corrections(Host& host) {
    const auto banks = host.hub().with_view(clearing::banks_of);
    // Both terms have an index. A correction is then recognised by its type, because a client can use the same key.
    const auto filter = view::Filter::parse("is:heuristic or ref:" + std::string(clearing::correction_key_prefix) + "*").value();
    std::vector<view::TransactionPtr> payments;
    const auto take = [&](view::TransactionPtr payment) {
        payments.push_back(std::move(payment));
        return true;
    };
    if (auto searched = search_history(host, filter, {}, take, {banks.begin(), banks.end()}); !searched)
        return base::unavailable(msg("it is unknown whether a dismissed payment needs a correction: %1", searched.error().message));
    std::ranges::reverse(payments);
    return clearing::uncorrected_dismissals(payments);
}

Result<> check_settlement(const view::View& view, const clearing::Standing& standing,
                          const Result<std::vector<clearing::Dismissal>>& corrections) {
    const auto stop = [&](const Text& why, base::ReasonCode reason = {}) {
        return base::Error{.code = base::ErrorCode::failed_precondition,
                           .message = msg("settlement in %1 is stopped: %2", standing.currency.code(), why),
                           .reason = reason,
                           .provisional = true};
    };
    if (standing.provisional && view::is_pending(*standing.provisional)) {
        const base::Error open_case = open_case_error(*standing.provisional);
        return stop(open_case.message, open_case.reason);
    }
    if (!corrections) return corrections.error();
    for (const clearing::Dismissal& dismissal : *corrections)
        if (dismissal.concerns(standing.currency))
            return stop(msg("%1; book its correction, which `indoubtctl recovery show` previews", review_item(dismissal).evidence));
    if (standing.imbalance.empty()) return base::Ok{};
    for (const view::NodeRow& node : view.nodes())  // The view may lack its balances.
        if (!node.coordinator && node.state != view::NodeState::up)
            return base::unavailable(
                msg("the positions in %1 cannot be checked while %2 is not up", standing.currency.code(), node.node.name()));
    return stop(msg("%1; find the cause, and book the difference with `indoubtctl settle adjust`", standing.imbalance));
}

rpcs::RecoveryItem review_item(const clearing::Dismissal& dismissal) {
    const view::Transaction& tx = *dismissal.payment;
    std::vector<NodeId> booked, unbooked;
    for (const auto& [bank, has_booked] : dismissal.booked) (has_booked ? booked : unbooked).push_back(bank);
    rpcs::RecoveryItem item{
        .id = std::string(correction_item_prefix) + tx.xid.text(),
        .kind = rpcs::RecoveryItem::Kind::correction,
        .evidence = msg("the payment %1 (%2, %3) was dismissed, and is booked at %4 but not at %5", tx.xid.short_text(),
                        events::best_reference(*tx.payment), events::amounts_text(*tx.payment), names_of(booked), names_of(unbooked)),
        .advice = msg("find out whether the payee has the money in the end, and choose paid or unpaid accordingly. No customer's balance "
                      "changes. If a bank has already paid too much or too little, the next window settles the difference")};
    std::set<std::string> currencies;
    for (const bool as_paid : {true, false})
        for (const auto& [bank, postings] : dismissal.corrections(as_paid))
            for (const clearing::Posting& posting : postings) {
                (as_paid ? item.if_paid : item.if_unpaid).push_back({posting.account, posting.change});
                currencies.insert(posting.change.currency.code());
            }
    std::vector<Text> codes;
    codes.reserve(currencies.size());
    for (const std::string& code : currencies) codes.push_back(base::verbatim(code));
    item.waits = msg("settlement in %1", base::join_and(codes));
    return item;
}

}  // namespace indoubt::operators
