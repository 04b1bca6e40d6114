// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/feed_check.h"

#include <algorithm>
#include <map>
#include <set>

#include "messaging/outbox/reader.h"

namespace indoubt::simulation {
namespace {

using FeedFacts = std::vector<outbox::Fact>;
using AccountSums = std::map<std::pair<NodeId, std::string>, std::int64_t>;

base::Result<FeedFacts> read_with_restarts(World& world, const FeedCheck& check) {
    WorldLogs logs(world);
    base::Prng prng(check.seed);
    FeedFacts all;
    for (outbox::Position position;;) {
        outbox::Reader reader(logs, position, {});
        if (const auto refreshed = reader.refresh(); !refreshed) return refreshed.error();
        do {
            const FeedFacts* facts = reader.peek();
            if (const auto intact = reader.intact(); !intact) return intact.error();
            if (!facts) return all;
            all.insert(all.end(), facts->begin(), facts->end());
            reader.advance();
        } while (prng.below(check.restart_one_in) != 0);
        position = reader.position();
    }
}

// The payments as they were submitted, for which any node has logged a decision to commit.
std::map<Xid, AccountSums> committed_legs(World& world) {
    std::set<Xid> decided, described;
    bool records_lost = false;
    for (const NodeId node : world.nodes())
        for (const auto& event : world.disk(node).all()) {
            const events::Record& record = *event->record();
            const bool decides = record.kind == events::RecordKind::decision || record.kind == events::RecordKind::damage;
            if (decides && record.outcome == events::Outcome::commit) decided.insert(record.xid);
            if (record.payment) described.insert(record.xid);
            records_lost = records_lost || record.kind == events::RecordKind::lost;
        }
    // A lost disk can take the only copy of a payment's legs. The payment is then in neither the balances nor the feed.
    if (records_lost) std::erase_if(decided, [&described](const Xid& xid) { return !described.contains(xid); });
    std::map<Xid, AccountSums> payments;
    for (const Event& event : world.trace())
        if (event.kind == events::EventKind::submit && decided.contains(event.xid))
            for (const events::Leg& leg : event.note()->payment->legs)
                if (leg.moves_money()) payments[event.xid][{leg.node, leg.name()}] += leg.signed_minor();
    return payments;
}

void add_fact_legs(const outbox::Fact& fact, AccountSums& sums) {
    for (const events::Leg* leg : outbox::legs_of(fact)) sums[{leg->node, leg->name()}] += leg->signed_minor();
}

std::string compare_feed_payments(World& world, const FeedFacts& facts) {
    auto expected = committed_legs(world);
    std::set<std::string> ids;
    for (const outbox::Fact& fact : facts)
        if (fact.type == outbox::Type::payment_aborted && expected.contains(fact.record->xid))
            return outbox::id_of(fact) + " describes a committed payment";
    for (const outbox::Fact& fact : facts) {
        if (fact.type != outbox::Type::payment_committed) continue;
        const std::string id = outbox::id_of(fact);
        if (!ids.insert(id).second) return id + " appears twice";
        const auto payment = expected.extract(fact.record->xid);
        if (!payment) return id + " describes no committed payment";
        AccountSums legs;
        add_fact_legs(fact, legs);
        if (legs != payment.mapped()) return id + " has the wrong legs";
    }
    return expected.empty() ? "" : "payment " + expected.begin()->first.text() + " has no payment.committed";
}

std::string compare_feed_balances(World& world, const FeedFacts& facts) {
    AccountSums sums;
    std::set<std::string> ids;  // A consumer drops repeated ids, so two bookings must never share one.
    for (const outbox::Fact& fact : facts) {
        const bool opens = fact.record->kind == events::RecordKind::account;
        if ((!opens && fact.type != outbox::Type::branch_booked) || !ids.insert(outbox::id_of(fact)).second) continue;
        if (opens)
            sums[{fact.node, fact.record->accounts[fact.line].name()}] += fact.record->accounts[fact.line].posted_minor;
        else
            add_fact_legs(fact, sums);
    }
    for (const NodeId node : world.participants()) {
        if (!world.up(node)) continue;
        for (const events::AccountLine& line : world.core(node)->books().lines())
            if (const std::int64_t sum = sums[{node, line.name()}]; sum != line.posted_minor)
                return "the events of " + line.name() + " add up to " + std::to_string(sum) + ", but its balance is " +
                       std::to_string(line.posted_minor);
    }
    return {};
}

}  // namespace

base::Result<outbox::Records> WorldLogs::read(NodeId node, std::uint64_t from_lsn, std::size_t count) {
    const auto& all = m_world.disk(node).all();
    outbox::Records records;
    records.reserve(count);
    for (std::size_t i = from_lsn - 1; i < all.size() && records.size() < count; ++i) records.push_back(*all[i]);
    return records;
}

std::string check_feed(World& world, const FeedCheck& check) {
    auto facts = read_with_restarts(world, check);
    if (facts && check.distort) check.distort(*facts);
    std::string problem = facts ? compare_feed_payments(world, *facts) : facts.error().message.english();
    if (problem.empty()) problem = compare_feed_balances(world, *facts);
    return problem.empty() ? problem : "Feed: " + problem;
}

}  // namespace indoubt::simulation
