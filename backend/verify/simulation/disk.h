// SPDX-License-Identifier: GPL-3.0-or-later
// A node's disk: group sync in virtual time. A crash keeps what was synced and drops the rest; a sync that was running may
// have landed, whole or in part, but nobody hears of it. The index of what was paid takes its time too, to keep and to answer.
#pragma once
#include <functional>
#include <map>

#include "base/limits.h"
#include "base/prng.h"
#include "engine/ports/ports.h"
#include "verify/simulation/scheduler.h"

namespace indoubt::simulation {

class Disk final : public ports::Log {
  public:
    // lsn up to which all is durable, how long it took, how many records it covered.
    using Synced = std::function<void(std::uint64_t lsn, std::int64_t duration_ns, std::uint64_t records)>;
    Disk(Scheduler& scheduler, base::Prng& prng, Synced synced) : m_scheduler(&scheduler), m_prng(&prng), m_synced(std::move(synced)) {}

    void append(const ports::AppendPtr& event, bool forced) override;
    void snapshot(std::uint64_t lsn, ports::Snapshot snapshot) override;
    void keep(ports::PaidList list) override;
    bool may_know(const base::Digest128& key) const override;
    void ask(ports::PaidQuestion question) override;
    bool knows_all() const override { return true; }
    std::function<void(const ports::PaidAnswer&)> on_answer;
    std::function<void(const ports::PaidList&)> on_kept;
    const std::map<base::Digest128, ports::Paid>& paid() const { return m_paid; }
    bool asked_in_vain = false;  // it takes some keys for ones that it may know

    // The power goes: what a restart will find is settled here. Returns whether a sync was running and (partly) landed.
    enum class Landed : std::uint8_t { nothing_ran, none, part, all };
    Landed crash();
    ports::Recovered recover() const;
    const std::vector<ports::AppendPtr>& queue() const { return m_queue; }  // appended, and not yet on disk
    std::uint64_t durable_lsn() const { return m_last_lsn; }
    std::size_t unsynced() const { return m_queue.size() + m_in_flight; }

    // Somebody puts an old copy in its place, which ends behind so many records of the whole log; 0: an empty one. Needs `keeps_all`.
    void put_back(std::size_t records);
    const std::vector<ports::AppendPtr>& all() const { return m_all; }  // durable, of all lives
    bool keeps_all = false;

    // By hand: nothing reaches the disk by itself. A crash keeps the first so many of what was unsynced, and has lost so many durable ones.
    bool by_hand = false;
    std::size_t crash_keeps = 0, crash_loses = 0;
    void sync_now();

    std::int64_t sync_ns = 400'000;        // of one fdatasync; jitter comes on top
    std::int64_t sync_jitter_ns = 300'000;

  private:
    void begin_sync();
    void store(std::size_t count);
    void land(std::int64_t duration_ns);
    void lose_power();
    void arm_flush();
    void take_snapshots();
    void after_a_while(std::function<void()> action);

    Scheduler* m_scheduler;
    base::Prng* m_prng;
    Synced m_synced;
    std::vector<ports::AppendPtr> m_durable;   // since the snapshot
    std::vector<ports::AppendPtr> m_all;
    std::vector<ports::AppendPtr> m_queue;     // appended, not yet on disk; the first m_in_flight of them are being synced
    std::size_t m_in_flight = 0;
    bool m_forced_waits = false, m_flush_armed = false;
    std::uint64_t m_life = 0;                  // a completion of an earlier life is nobody's
    std::vector<events::RecordPtr> m_snapshot;
    std::uint64_t m_snapshot_lsn = 0, m_last_lsn = 0;
    std::int64_t m_last_hlc = 0;
    struct Snapshot { std::uint64_t lsn; std::vector<events::RecordPtr> records; std::uint64_t lists; };
    std::vector<Snapshot> m_pending_snapshots; // become durable once their lsn is, and what the index was given before
    std::map<base::Digest128, ports::Paid> m_paid;
    std::vector<ports::PaidList> m_lists;      // on their way into it
    std::uint64_t m_lists_given = 0, m_whiles = 0;
};

}  // namespace indoubt::simulation
