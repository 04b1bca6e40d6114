// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/history/log_queries.h"

#include <algorithm>
#include <chrono>
#include <unordered_set>
#include <utility>

#include "base/account_number.h"
#include "base/shell_command.h"
#include "base/text.h"
#include "cluster/history/open_orders.h"

namespace indoubt::cluster {
namespace {

constexpr std::int64_t index_wait_ms = 60'000;       // for the indexes, which are rebuilt from the first record after an upgrade
constexpr std::size_t paid_rows_at_a_time = 2'000;   // other queries to the log can run between batches
constexpr std::uint64_t ended_within_records = 512;  // a payment's outcome usually follows its posting within this many records

void into_one_order(std::vector<events::Event>& events) {
    std::stable_sort(events.begin(), events.end(), [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });
}

template <class Answer>
void add(operators::Host::Past& past, base::Result<Answer>&& found, bool caught_up) {
    past.complete = past.complete && caught_up && found.ok() && found->complete;
    if (!found.ok()) return;
    for (auto& event : found->events) past.events.push_back(replayed(std::move(event)));
}

}  // namespace

operators::Host::Past LogQueries::payment(const base::Xid& xid, bool wait) const {
    Past past;
    // Start all indexes catching up before waiting for any, because each has its own thread.
    if (wait)
        for (const auto& node : m_members)
            if (auto life = node->reach()) (*life)->log().catch_up(0);
    const auto until = std::chrono::steady_clock::now() + std::chrono::milliseconds(wait ? m_index_wait_ms : 0);
    for (const auto& node : m_members) {
        auto life = node->reach();
        if (!life) {
            past.complete = false;
            past.missing.push_back(node->id());
            if (const MirroredLog* mirror = node->mirror()) add(past, mirror->log().payment(xid), false);
            continue;
        }
        const bool before = std::exchange(past.complete, true);
        const auto& log = (*life)->log();
        const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(until - std::chrono::steady_clock::now());
        const bool caught_up = log.catch_up(std::max<std::int64_t>(left.count(), 0));
        add(past, log.payment(xid), caught_up);
        if (!past.complete) past.missing.push_back(node->id());
        past.complete = past.complete && before;
    }
    into_one_order(past.events);
    return past;
}

operators::Host::Past LogQueries::account(base::NodeId id, const std::string& account, std::size_t most, std::uint64_t below) const {
    Past past;
    const auto life = m_members.reach(id);
    if (!life) return {{}, false, {id}};
    const auto& log = (*life)->log();
    // Only the first page waits for the indexes to catch up. Later pages cover records that are already indexed.
    const bool old = below != 0 && log.stats().indexed_lsn > below + ended_within_records;
    const bool caught_up = old || log.catch_up(m_index_wait_ms);
    const std::uint64_t indexed = log.stats().indexed_lsn;
    if (!caught_up && (indexed == 0 || indexed + 1 < below)) return {{}, false, {id}};
    if (!caught_up && below == 0) {
        const auto last = (*life)->read(indexed, 1);
        if (!last || last->empty()) return {{}, false, {id}};
        past.indexed_hlc = last->front().hlc;
    }
    auto found = log.account(account, most, below);
    if (found)
        past.older_hlc = found->older_hlc;
    else
        past.missing.push_back(id);
    add(past, std::move(found), caught_up);
    return past;
}

// Works in batches, so that other queries to this log can run in between.
base::Result<std::vector<std::string>> LogQueries::banks_named(base::NodeId id, const std::string& account) const {
    constexpr std::size_t records_of_a_step = 2000;
    auto node = m_members.known(id);
    if (!node) return node.error();
    const auto member =
        std::find_if(m_members.shape().members.begin(), m_members.shape().members.end(), [&](const auto& one) { return one.node == id; });
    std::vector<std::string> banks;
    for (std::uint64_t after = 0;;) {
        auto life = (*node)->reach();
        if (!life) return life.error();
        if (after == 0 && !(*life)->log().catch_up(index_wait_ms))
            return base::unavailable(msg(
                "the bank of account %1 cannot be looked up until node %2 has indexed its log; try again in a minute", account, id.name()));
        auto named = (*life)->log().banks_named(account, after, records_of_a_step, base::bank_code(member->bic));
        if (!named) return named.error();
        for (auto& bank : named->banks)
            if (std::find(banks.begin(), banks.end(), bank) == banks.end()) banks.push_back(std::move(bank));
        if (named->complete) return banks;
        after = named->last_lsn;
    }
}

base::Result<std::vector<events::EarlierPayment>> LogQueries::paid_like(base::NodeId payer, std::span<const events::Likeness> rows) const {
    auto node = m_members.known(payer);
    if (!node) return node.error();
    auto life = (*node)->reach();
    const auto unknown = [](const Text& why) {
        return base::unavailable(msg("%1, so earlier payments from its accounts cannot be checked yet", why));
    };
    if (!life) return unknown(life.error().message);
    const auto& log = (*life)->log();
    if (!log.catch_up(index_wait_ms)) {
        const auto stats = log.stats();
        if (!stats.index_problem.empty()) return unknown(stats.index_problem);
        if (stats.index_broken)
            return unknown(msg("node %1 cannot read its record %2 (%3 skips it)", payer.name(), stats.indexed_lsn + 1,
                               base::command_text("indoubtctl node restart {} --accept-loss", payer.name())));
        return unknown(msg("node %1 has read %2 of its %3 records", payer.name(), stats.indexed_lsn, stats.synced_lsn));
    }
    // Rows with the same `money` stay in one batch, because each earlier payment matches only one of them.
    std::vector<const events::Likeness*> sorted;
    for (const auto& row : rows) sorted.push_back(&row);
    std::sort(sorted.begin(), sorted.end(), [](const auto* a, const auto* b) { return a->money < b->money; });
    std::vector<events::EarlierPayment> paid;
    const events::Day today = m_clock.today();
    std::vector<events::Likeness> part;
    std::unordered_set<base::Xid, base::IdHash> seen;  // Rows of several batches may correct the same payment.
    for (std::size_t i = 0; i < sorted.size(); ++i) {
        part.push_back(*sorted[i]);
        const bool last = i + 1 == sorted.size();
        if (!last && (part.size() < paid_rows_at_a_time || sorted[i + 1]->money == sorted[i]->money)) continue;
        auto found = log.paid_like(part, today);
        if (!found && log.catch_up(index_wait_ms)) found = log.paid_like(part, today);  // The index was damaged, and has been rebuilt.
        if (!found) return found.error();
        for (events::EarlierPayment& one : *found)
            if (seen.insert(one.xid).second) paid.push_back(std::move(one));
        part.clear();
    }
    return paid;
}

base::Result<operators::Host::Records> LogQueries::records(base::NodeId id, std::uint64_t from_lsn, std::size_t most) const {
    auto node = m_members.known(id);
    if (!node) return node.error();
    auto life = (*node)->reach();
    if (!life) return base::Error{life.error().code, msg("%1 (a log can be read only while its node is up)", life.error().message)};
    auto events = (*life)->read(from_lsn, most);
    if (!events) return events.error();
    return Records{std::move(*events), (*life)->log().stats().synced_lsn};
}

}  // namespace indoubt::cluster
