// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/payments_at.h"

#include <algorithm>
#include <set>
#include <vector>

#include "client/api/operator_client.h"
#include "client/api/read_state.h"
#include "view/filter/filter.h"

namespace indoubt::cli {

namespace {

bool is_unread(base::NodeId node, const client::Coverages& coverage) {
    return std::ranges::any_of(coverage, [&](const auto& one) { return !one.reached && one.node == node; });
}

// Without its coordinator's records, the view takes a payment that was only refused for an abandoned one, and drops it.
std::size_t dropped_payments(const client::PointInTime& moment, const view::View& then, std::int64_t at) {
    std::set<base::Xid> dropped;
    for (const auto* list : {&moment.state, &moment.events})
        for (const events::Event& event : *list)
            if (event.hlc <= at && event.record() && event.record()->kind == events::RecordKind::refused &&
                is_unread(event.xid.coordinator, moment.coverage) && !then.find(event.xid))
                dropped.insert(event.xid);
    return dropped.size();
}

// Branch records do not show whether a payment had finished, unless a branch was in doubt. Only the coordinator's log does.
bool may_have_been_over(const view::Transaction& payment, const client::Coverages& coverage) {
    return is_unread(payment.xid.coordinator, coverage) && payment.open() &&
           std::none_of(payment.branches.begin(), payment.branches.end(), [](const auto& branch) { return branch.in_doubt(); });
}

// The state at a past time has every payment that was open, so the answer to such a filter is complete.
bool matches_only_open(const view::Filter& filter) {
    const std::vector<view::Filter> terms = filter.conjuncts();
    const auto requires_term = [&terms](const char* text) {
        return std::ranges::find(terms, view::Filter::parse(text).value()) != terms.end();
    };
    return requires_term("is:open") || requires_term("is:stuck") || requires_term("is:blocked");
}

view::CompleteUntil completeness_of(const client::PointInTime& moment, const view::Filter& filter, std::size_t unreported) {
    using Reason = view::CompleteUntil::Reason;
    std::string gaps = moment.missing.english();
    if (gaps.ends_with('.')) gaps.pop_back();
    if (unreported > 0)
        gaps += (gaps.empty() ? "" : "; ") + std::to_string(unreported) + (unreported == 1 ? " payment" : " payments") +
                " omitted: without the coordinator's log it is unknown whether they had finished";
    if (!gaps.empty()) return {0, Reason::unreadable_log, 0, base::verbatim(gaps)};
    if (!moment.first && !matches_only_open(filter))
        return {0, Reason::behind, 0, base::verbatim("payments that had finished long before that time are not listed")};
    return {};
}

}  // namespace

base::Result<client::TransactionList> payments_at(client::OperatorClient& client, const std::string& filter, std::size_t limit,
                                                  std::int64_t at, view::Broken& broken, std::string_view actor) {
    constexpr std::size_t records_of_a_payment = 10, records_most = 50'000;
    const auto wanted = view::Filter::parse(filter);
    if (!wanted) return wanted.error();
    const auto moment = client.moment(at, std::min(2 * records_of_a_payment * limit, records_most));
    if (!moment) return moment.error();
    const view::View then = client::view_at(*moment, at);
    for (const auto& node : then.nodes()) {
        broken.lives.emplace_back(node.node, node.incarnation);
        if (node.state == view::NodeState::unknown)
            broken.nodes.push_back({node.node, node.node.name() + " may have been down (no record)"});
        if (node.state == view::NodeState::down || node.state == view::NodeState::suspended || node.state == view::NodeState::unreachable)
            broken.nodes.push_back({node.node, node.node.name() + " was " + std::string(view::word(node.state))});
    }
    broken.cuts = then.cuts();
    client::TransactionList list;
    list.now_hlc = at;
    list.coverage = moment->coverage;
    view::FilterContext context;
    context.view = &then;
    context.now_hlc = at;
    context.zone = view::local_zone;
    context.actor = actor;
    std::size_t matched = 0, unreported = dropped_payments(*moment, then, at);
    for (std::size_t i = then.size(); i-- > 0;) {
        auto payment = then.find(then.at(i).xid);
        if (!payment || !wanted->matches(*payment, context)) continue;
        if (may_have_been_over(*payment, moment->coverage)) {
            ++unreported;
            continue;
        }
        ++matched;
        if (list.transactions.size() < limit) list.transactions.push_back(std::move(payment));
    }
    list.matched = matched;
    list.complete_until = completeness_of(*moment, *wanted, unreported);
    return list;
}

std::string balances_at(client::OperatorClient& client, std::int64_t at, client::AccountList& accounts) {
    if (std::find(accounts.at_minor.begin(), accounts.at_minor.end(), std::nullopt) == accounts.at_minor.end()) return {};
    const auto moment = client.moment(at, 2);
    if (!moment) return moment.error().message;
    if (!moment->missing.empty()) return moment->missing;
    const view::View then = client::view_at(*moment, at);
    for (std::size_t i = 0; i < accounts.accounts.size(); ++i)
        if (const auto row = then.account(accounts.accounts[i].node, accounts.accounts[i].account); row && !accounts.at_minor[i])
            accounts.at_minor[i] = row->posted_minor;
    return {};
}

}  // namespace indoubt::cli
