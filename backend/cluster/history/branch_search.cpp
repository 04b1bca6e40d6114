// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/history/branch_search.h"

#include <algorithm>
#include <set>
#include <span>

namespace indoubt::cluster {

namespace {

constexpr std::size_t lost_most = 50'000;  // a crash loses some of the last moment; a disk that was replaced, all: of those the newest
constexpr std::size_t read_together = 256;
constexpr auto asked_again = std::chrono::seconds(3);
constexpr std::int64_t wait_ms = 10;
constexpr std::uint64_t soon_records = 100'000;  // are indexed within a second or so

// After an upgrade the indexes take minutes: a search then returns at once, marked as incomplete.
bool is_ready_soon(const storage::SqliteLog& log) {
    const auto stats = log.stats();
    return stats.synced_lsn - std::min(stats.synced_lsn, stats.indexed_lsn) < soon_records;
}

}  // namespace

storage::FoundPayments BranchSearch::search(const events::SearchTerms& terms, const base::Xid& before, std::size_t most,
                                            Clock::time_point until, const Stop& stop) {
    std::vector<Asked> nodes;
    std::vector<base::Incarnation> lives;
    for (const auto& node : m_members) {
        const auto life = node->reach();
        nodes.push_back(life ? Asked{node->id(), (*life)->incarnation(), *life} : Asked{node->id()});
        lives.push_back(nodes.back().incarnation);
    }
    // Somebody who searches with more patience may hold it while indexes are behind.
    storage::FoundPayments found;
    std::unique_lock lock(m_mutex, std::defer_lock);
    while (!lock.try_lock_for(std::chrono::milliseconds(wait_ms))) {
        found.complete = false;
        found.unread = is_far_behind(nodes);
        if (Clock::now() >= until || stop()) return found;
    }
    if (lives != m_lives) {
        m_lives = std::move(lives);
        m_begun.clear();
        m_lost = {};
        m_read = false;
        m_whole = true;
    }
    if (!m_read || Clock::now() >= m_again) {
        const auto began = Clock::now();
        m_read = look(nodes, until, stop);
        const auto now = Clock::now();
        m_again = now + std::max<Clock::duration>(asked_again, (now - began) * 20);  // it may be all that a lost disk held
    }
    found = m_lost.search(terms, before, most);
    found.complete = m_read && m_whole;
    found.unread = !m_whole || (!m_read && is_far_behind(nodes));  // under load an index is always a moment behind
    return found;
}

bool BranchSearch::is_far_behind(const std::vector<Asked>& nodes) {
    return std::any_of(nodes.begin(), nodes.end(), [](const Asked& one) { return one.life && !is_ready_soon(one.life->log()); });
}

bool BranchSearch::look(const std::vector<Asked>& nodes, Clock::time_point until, const Stop& stop) {
    std::vector<const Asked*> managers;  // that have lost a life; whose log cannot be read now, of that one nobody finds anything
    for (const Node* beginner : m_members.beginners())
        for (const Asked& one : nodes)
            if (one.node == beginner->id() && one.incarnation > 1) managers.push_back(&one);
    if (managers.empty()) return true;
    std::vector<const Asked*> others;  // a manager's own log tells nothing of what it has lost
    for (const Asked& one : nodes)
        if (managers.size() > 1 || managers.front() != &one) others.push_back(&one);
    bool read = true;
    for (const Asked* one : others) {
        if (!one->life) m_whole = false;
        if (one->life && !m_read) (void)one->life->log().catch_up(0);  // each does so on its own thread
    }
    for (const Asked* one : others) {
        if (!one->life || m_read) continue;
        const auto& log = one->life->log();
        bool ready = log.catch_up(0);
        while (!ready && is_ready_soon(log) && Clock::now() < until && !stop()) ready = log.catch_up(wait_ms);
        read = read && ready;
    }
    for (const Asked* manager : managers) read = look_for(*manager, nodes, stop) && read;
    return read;
}

bool BranchSearch::look_for(const Asked& manager, const std::vector<Asked>& nodes, const Stop& stop) {
    auto begun = m_begun.find(manager.node);
    if (begun == m_begun.end()) {
        auto last = manager.life->log().last_begun();
        if (!last) return false;
        begun = m_begun.emplace(manager.node, std::move(*last)).first;
    }
    std::set<base::Xid, std::greater<>> fresh;
    std::vector<const storage::SqliteLog*> logs;
    for (const Asked& one : nodes) {
        if (one.node == manager.node || !one.life) continue;
        const auto& log = *logs.emplace_back(&one.life->log());
        const auto named = log.named_behind(manager.node, manager.incarnation, begun->second, lost_most);
        m_whole = m_whole && named && named->size() < lost_most;
        for (std::size_t i = 0; named && i < named->size(); ++i)
            if (!m_lost.has((*named)[i])) fresh.insert((*named)[i]);
    }
    const std::vector<base::Xid> all(fresh.begin(), fresh.end());
    for (std::size_t at = 0; at < all.size(); at += read_together) {
        if (at != 0 && stop()) return false;
        const auto some = std::span(all).subspan(at, std::min(read_together, all.size() - at));
        for (const storage::SqliteLog* log : logs) {
            const auto found = log->payments(some);
            m_whole = m_whole && found;  // else a record is damaged
            for (std::size_t i = 0; found && i < some.size(); ++i) m_lost.add(some[i], (*found)[i].events);
        }
    }
    return true;
}

}  // namespace indoubt::cluster
