// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/disk.h"

#include <algorithm>

namespace indoubt::simulation {

void Disk::append(const ports::AppendPtr& event, bool forced) {
    m_queue.push_back(event);
    m_forced_waits = m_forced_waits || forced;
    if (by_hand || m_in_flight > 0) return;  // it goes with the next group
    if (forced) begin_sync();
    else arm_flush();
}

void Disk::snapshot(std::uint64_t lsn, ports::Snapshot snapshot) { m_pending_snapshots.push_back({lsn, snapshot.records(), m_lists_given}); }

// Of a life of its own, which draws nothing from the seed's: mostly at once, sometimes long after.
void Disk::after_a_while(std::function<void()> action) {
    const std::uint64_t drawn = base::mix64(++m_whiles);
    m_scheduler->after(static_cast<std::int64_t>(drawn % 8 == 0 ? drawn % 300 : drawn % 3) * 1'000'000, [this, life = m_life, action = std::move(action)] {
        if (life == m_life) action();
    });
}

void Disk::keep(ports::PaidList list) {
    m_lists.push_back(std::move(list));
    ++m_lists_given;
    after_a_while([this] {  // one after the other, whoever's time it was
        const ports::PaidList first = m_lists.front();
        m_lists.erase(m_lists.begin());
        for (const ports::Paid& paid : *first) m_paid.emplace(paid.key, paid);
        take_snapshots();
        after_a_while([this, first] { on_kept(first); });
    });
}

bool Disk::may_know(const base::Digest128& key) const { return m_paid.contains(key) || (asked_in_vain && key.high % 8 == 0); }

void Disk::ask(ports::PaidQuestion question) {
    after_a_while([this, question] {
        ports::PaidAnswer answer{question.number, {}};
        if (question.page > 0)
            for (auto at = m_paid.upper_bound(question.key); at != m_paid.end() && answer.found.size() < question.page; ++at) answer.found.push_back(at->second);
        else if (const auto found = m_paid.find(question.key); found != m_paid.end()) answer.found.push_back(found->second);
        after_a_while([this, answer] { on_answer(answer); });  // what it says may be out of date by then
    });
}

void Disk::take_snapshots() {
    while (!m_pending_snapshots.empty() && m_pending_snapshots.front().lsn <= m_last_lsn && m_pending_snapshots.front().lists <= m_lists_given - m_lists.size()) {
        Snapshot& snapshot = m_pending_snapshots.front();
        std::erase_if(m_durable, [&](const ports::AppendPtr& event) { return event->lsn <= snapshot.lsn; });
        m_snapshot = std::move(snapshot.records);
        m_snapshot_lsn = snapshot.lsn;
        m_pending_snapshots.erase(m_pending_snapshots.begin());
    }
}

void Disk::begin_sync() {
    m_in_flight = m_queue.size();
    m_forced_waits = false;
    const std::int64_t duration = sync_ns + (sync_jitter_ns > 0 ? m_prng->between(0, sync_jitter_ns) : 0);
    m_scheduler->after(duration, [this, duration, life = m_life] {
        if (life == m_life) land(duration);
    });
}

void Disk::sync_now() {
    m_in_flight = m_queue.size();
    if (m_in_flight > 0) land(sync_ns);
}

// Moves the first so many records of the queue to the disk.
void Disk::store(std::size_t count) {
    if (count == 0) return;
    const auto end = m_queue.begin() + static_cast<std::ptrdiff_t>(count);
    m_last_lsn = m_queue[count - 1]->lsn;
    m_last_hlc = m_queue[count - 1]->hlc;
    if (keeps_all) m_all.insert(m_all.end(), m_queue.begin(), end);
    m_durable.insert(m_durable.end(), std::make_move_iterator(m_queue.begin()), std::make_move_iterator(end));
    m_queue.erase(m_queue.begin(), end);
}

void Disk::land(std::int64_t duration) {
    const std::size_t count = m_in_flight;
    store(count);
    m_in_flight = 0;
    take_snapshots();
    if (by_hand) m_forced_waits = false;
    else if (m_forced_waits) begin_sync();
    else if (!m_queue.empty()) arm_flush();
    m_synced(m_last_lsn, duration, count);  // last: its caller may end this life
}

void Disk::arm_flush() {
    if (m_flush_armed) return;
    m_flush_armed = true;
    m_scheduler->after(base::limits::flush_ms * 1'000'000, [this, life = m_life] {
        if (life != m_life) return;
        m_flush_armed = false;
        if (m_in_flight == 0 && !m_queue.empty()) begin_sync();
    });
}

// What a crash by hand leaves is said beforehand.
void Disk::lose_power() {
    m_queue.resize(std::min(crash_keeps, m_queue.size()));
    m_durable.insert(m_durable.end(), m_queue.begin(), m_queue.end());
    m_durable.resize(m_durable.size() - std::min(crash_loses, m_durable.size()));
    m_last_lsn = m_durable.empty() ? m_snapshot_lsn : m_durable.back()->lsn;
    m_last_hlc = m_durable.empty() ? m_last_hlc : m_durable.back()->hlc;
    m_queue.clear();
    crash_keeps = crash_loses = 0;
}

Disk::Landed Disk::crash() {
    ++m_life;
    if (by_hand) lose_power();
    Landed landed = Landed::nothing_ran;
    if (m_in_flight > 0) {
        const std::size_t kept = m_prng->chance(500) ? m_in_flight : m_prng->below(m_in_flight + 1);
        landed = kept == 0 ? Landed::none : kept < m_in_flight ? Landed::part : Landed::all;
        store(kept);
    }
    m_queue.clear();
    m_pending_snapshots.clear();
    m_lists.clear();
    m_lists_given = 0;
    m_in_flight = 0;
    m_forced_waits = m_flush_armed = false;
    return landed;
}

void Disk::put_back(std::size_t records) {
    m_all.resize(std::min(records, m_all.size()));
    m_durable = m_all;
    m_snapshot.clear();
    m_paid.clear();  // its log tells them again
    m_snapshot_lsn = 0;
    m_last_lsn = m_all.empty() ? 0 : m_all.back()->lsn;
    m_last_hlc = m_all.empty() ? 0 : m_all.back()->hlc;
}

ports::Recovered Disk::recover() const { return {m_snapshot, m_snapshot_lsn, m_durable, m_last_lsn, m_last_hlc}; }

}  // namespace indoubt::simulation
