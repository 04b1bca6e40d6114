// SPDX-License-Identifier: GPL-3.0-or-later
// A gateway's copy of one node's durable log, in the same format. It replays the records too, which gives it snapshots and an index of
// idempotency keys. One thread appends, and any thread may read.
#pragma once
#include <condition_variable>
#include <deque>
#include <mutex>

#include "cluster/node/member.h"

namespace indoubt::cluster {

class Mirror final : public MirroredLog {
  public:
    static base::Result<std::shared_ptr<Mirror>> open(const std::string& path, const runtime::CoreConfig& config,
                                                      std::uint64_t snapshot_records);
    // Moves the files of a closed mirror to a new folder beside them, and returns that folder.
    static base::Result<std::string> set_aside(const std::string& path, std::int64_t now_ns);
    ~Mirror() override;

    const storage::SqliteLog& log() const override { return *m_log; }
    const ports::Recovered& recovered() const override { return m_recovered; }
    const runtime::Core& core() const override { return *m_core; }
    const events::Event& last_recovered() const { return m_last_recovered; }  // only names the node if the mirror was empty
    void release_recovered() { m_recovered = {}; }

    base::Result<> append(const std::vector<ports::AppendPtr>& records);
    bool wait_for(std::uint64_t lsn, std::chrono::milliseconds most) const;  // until that record can be read
    std::optional<base::Error> failure() const;

    std::optional<std::vector<base::Digest128>> keys(std::optional<base::Digest128> after) override;
    // Returns the keys that have entered the index since collect_indexed_keys(), each once, except for the newest `delayed_lists`.
    std::vector<base::Digest128> take_indexed_keys(std::size_t delayed_lists);
    void collect_indexed_keys() { m_collects = true; }
    bool schedules_alone(const base::Digest128& key) const override;
    events::Losses losses() const;
    const PublishedSafeguards& safeguards() const { return m_safeguards; }
    base::Incarnation incarnation() const { return m_incarnation; }  // the last one whose start is mirrored completely

  private:
    Mirror() = default;
    storage::LogCallbacks callbacks();

    ports::Recovered m_recovered;
    events::Event m_last_recovered;
    std::uint64_t m_snapshot_records = 0, m_snapshot_lsn = 0;
    std::atomic<base::Incarnation> m_incarnation = 0;
    std::atomic<bool> m_collects = false;
    mutable std::mutex m_mutex;
    mutable std::condition_variable m_changed;
    std::optional<runtime::Core> m_core;
    PublishedSafeguards m_safeguards;
    std::uint64_t m_synced_lsn = 0, m_questions = 0;
    std::deque<ports::PaidList> m_indexed;
    ports::PaidAnswer m_answer;
    std::optional<base::Error> m_failure;
    std::unique_ptr<storage::SqliteLog> m_log;
};

}  // namespace indoubt::cluster
