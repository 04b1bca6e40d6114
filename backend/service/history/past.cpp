// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/past.h"

#include <algorithm>
#include <utility>

#include "base/time_text.h"
#include "service/host/barrier.h"

namespace indoubt::operators {

Text names_of(const std::vector<NodeId>& nodes) {
    std::vector<Text> names;
    for (const NodeId node : nodes) names.push_back(base::verbatim(node.name()));
    return base::join_and(names);
}

base::Error unknown_payment(const Xid& xid) { return base::not_found(msg("payment %1 not found", xid.short_text())); }

std::string utc_second(std::int64_t hlc) { return base::utc_text(hlc, base::readable_second); }

Text whose_log_is_missing(const Host& host) {
    for (const auto& node : host.nodes())
        if (node.state == view::word(view::NodeState::unreachable)) return msg("not all logs could be searched: host %1 is unreachable", node.host);
    std::vector<NodeId> away;
    for (const auto& node : host.nodes())
        if (node.state != view::word(view::NodeState::up)) away.push_back(node.node);
    if (away.empty()) return msg("not all logs could be searched: a node is still indexing its log");
    if (away.size() == 1) return msg("not all logs could be searched: %1 is not up", names_of(away));
    return msg("not all logs could be searched: %1 are not up", names_of(away));
}

base::Error not_all_asked(const Host& host) {
    return base::unavailable(msg("the payment is not in memory, and %1; try again in a few seconds", whose_log_is_missing(host)));
}

events::Event assumed_opening(const view::AccountRow& row) {
    events::Record record;
    record.kind = events::RecordKind::account;
    record.accounts.push_back({.account = row.account, .holder = row.holder, .currency = row.currency});
    events::Event event;
    event.node = row.node;
    event.kind = events::EventKind::balance;
    event.payload = std::make_shared<const events::Record>(std::move(record));
    return event;
}

// Its opening may be lost. Or it was written anew, behind bookings that the node took again from other logs.
static bool booked_before_its_opening(const view::AccountRow& row, const Host::Past& past) {
    for (const auto& event : past.events) {
        if (!event.xid.empty()) return true;
        const auto* record = event.record();
        if (record && record->kind == events::RecordKind::account &&
            std::ranges::any_of(record->accounts, [&](const auto& line) { return line.account == row.account; }))
            return false;
    }
    return true;
}

view::View fold_account(const view::AccountRow& row, const Host::Past& past) {
    view::View alone;
    if (past.older_hlc != 0 || booked_before_its_opening(row, past)) alone.fold(assumed_opening(row));
    for (const auto& event : past.events) alone.fold(event);
    return alone;
}

// The fold must know which participants have external accounts.
static events::Event assumed_shape(const Host& host) {
    events::Record record;
    record.kind = events::RecordKind::shape;
    record.shape = std::make_shared<const events::ClusterShape>(host.facts().shape);
    events::Event event;
    event.node = record.shape->coordinator;
    event.kind = events::EventKind::append;
    event.payload = std::make_shared<const events::Record>(std::move(record));
    return event;
}

PastTransaction past_transaction(Host& host, const Xid& xid, bool wait) {
    const auto past = host.past_payment(xid, wait);
    view::View alone;
    if (!past.events.empty()) alone.fold(assumed_shape(host));
    for (const auto& event : past.events) alone.fold(event);
    return {alone.find(xid), past.complete, past.missing};
}

PastTransaction find_payment(Host& host, const Xid& xid) {
    const auto [in_hub, has_begin] = host.hub().with_view([&](const view::View& view) { return std::pair(view.find(xid), view.seen_records(xid).begin); });
    if (has_begin) return {in_hub, true, {}};
    // What the hub has of the payment may be newer than the file.
    auto reading = host.history().read(in_hub ? PaymentHistory::Needs::actions : PaymentHistory::Needs::payments);
    const auto row = reading ? reading->find(xid) : Result<view::TransactionPtr>(reading.error());
    const view::TransactionPtr known = row && *row ? *row : in_hub;
    const bool exact = row && reading->complete_until().exact();
    // The logs do not say that a branch is blocked or waits for a lock, so they do not replace an open payment of the hub.
    if (known && known->payment && (exact || (known == in_hub && known->open()))) return {known, true, {}};
    PastTransaction past = past_transaction(host, xid);
    if (known && (!past.transaction || (!past.complete && known->whole_payment))) past.transaction = known;
    past.complete = past.complete || exact;
    return past;
}

Result<> search_history(Host& host, const view::Filter& filter, const GivenUp& given_up, const read_model::VisitPayment& visit,
                        const std::set<NodeId>& banks) {
    const auto failure = [&](const base::Error& error) {
        const bool late = given_up && given_up();
        return base::unavailable(late ? msg("the history search timed out; try again") : error.message);
    };
    auto reading = host.history().read(PaymentHistory::Needs::payments, given_up);
    if (!reading) return failure(reading.error());
    const auto scanned = reading->scan({filter, filter_context(&reading->view(), reading->now_hlc())}, read_model::no_limit, visit);
    if (!scanned) return failure(scanned.error());
    if (reading->has_every_payment() || (!banks.empty() && reading->has_payments_at(banks))) return base::Ok{};
    for (const view::NodeRow& node : reading->view().nodes())
        if (node.state == view::NodeState::unreachable && banks.contains(node.node)) return unreachable_error(node);
    if (reading->caught_up() && reading->complete_until().reason == view::CompleteUntil::Reason::unreadable_log)
        return base::unavailable(msg("the payment is not in memory, and %1; repair or restore that log", view::cause_text(reading->complete_until())));
    return base::unavailable(msg("the payment is not in memory, and %1; try again in a few seconds", view::cause_text(reading->complete_until())));
}

}  // namespace indoubt::operators
