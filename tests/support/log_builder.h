// SPDX-License-Identifier: GPL-3.0-or-later
// Writes one node's log record by record, without running the node. Its snapshots are those that the node's core would take.
#pragma once
#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <filesystem>
#include <memory>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include "engine/runtime/core.h"
#include "storage/log/sqlite_log.h"

namespace indoubt::tests {

class LogBuilder {
  public:
    // Writes the first records from `began_ns` on. An error ends the program. `snapshot_records`: between two snapshots.
    LogBuilder(const std::filesystem::path& directory, const events::ClusterShape& shape, base::NodeId self, std::int64_t began_ns,
               const std::vector<events::AccountLine>& accounts, std::size_t snapshot_records = base::limits::snapshot_records)
        : m_snapshot_records(snapshot_records), m_hlc(began_ns) {
        m_config.self = self;
        m_config.shape = std::make_shared<const events::ClusterShape>(shape);
        storage::LogOptions options;
        options.node = self.name();
        options.synchronous_full = false;
        storage::LogCallbacks callbacks;
        callbacks.synced = [this](const storage::SyncDone& done) {
            const std::lock_guard lock(m_mutex);
            m_synced = done.lsn;
            m_changed.notify_one();
        };
        callbacks.failed = [](const base::Error&) { INDOUBT_CHECK(false, "the log cannot be written"); };
        m_log = storage::SqliteLog::open((directory / (self.name() + ".db")).string(), options, std::move(callbacks)).value().log;

        events::Record first;
        first.kind = events::RecordKind::shape;
        first.shape = m_config.shape;
        append(std::move(first));
        events::Record start;
        start.kind = events::RecordKind::incarnation;
        start.incarnation = 1;
        append(std::move(start));
        constexpr std::ptrdiff_t lines_per_record = 500;
        for (auto line = accounts.begin(); line != accounts.end();) {
            const auto end = line + std::min(lines_per_record, accounts.end() - line);
            events::Record opening;
            opening.kind = events::RecordKind::account;
            opening.accounts.assign(std::exchange(line, end), end);
            append(std::move(opening));
        }
    }

    // Writes this node's part of a payment under presumed abort, within 8 ms from `begun_ns`. If `refusal` is not empty, the participant
    // of the first leg votes NO for lack of funds.
    void pay(std::uint64_t number, const events::Payment& payment, std::int64_t begun_ns, const Text& refusal = {}) {
        using events::RecordKind;
        const bool coordinator = m_config.is_coordinator(), commits = refusal.empty();
        std::vector<events::Enrolled> enrolled;
        for (const auto& leg : payment.legs) enrolled.push_back({leg.node, true, 1});
        if (!coordinator && std::ranges::none_of(enrolled, [this](const auto& one) { return one.node == m_config.self; })) return;
        const auto step_ns = static_cast<std::int64_t>(500'000 + number * 7919 % 1'500'000);
        const auto record = [&](RecordKind kind, bool forced, int step) {
            events::Record made;
            made.kind = kind;
            made.forced = forced;
            made.coordinator = coordinator;
            made.xid = {m_config.shape->coordinator, 1, number, m_config.shape->tag()};
            made.protocol = m_config.shape->protocol;
            m_hlc = std::max(m_hlc, begun_ns + step * step_ns - 1);
            made.at_ns = coordinator ? m_hlc + 1 : 0;
            return made;
        };
        const auto append_refused = [&](events::Record made) {
            made.refusal = events::Refusal::insufficient_funds;
            made.text = refusal;
            append(std::move(made));
        };
        if (!coordinator && !commits && payment.legs.front().node == m_config.self)
            return append_refused(record(RecordKind::refused, false, 1));

        auto first = coordinator ? record(RecordKind::begin, false, 0) : record(RecordKind::prepared, true, 1);
        first.enrolled = enrolled;
        first.payment = std::make_shared<const events::Payment>(coordinator ? payment : events::branch_of(payment, m_config.self));
        first.idempotency_key = coordinator ? payment.idempotency_key : "";
        first.low_water = coordinator ? 0 : number;
        append(std::move(first));

        auto decision = record(RecordKind::decision, commits, coordinator ? 2 : 3);
        decision.outcome = commits ? events::Outcome::commit : events::Outcome::abort;
        if (!coordinator) return append(std::move(decision));
        if (!commits) return append_refused(std::move(decision));
        decision.enrolled = std::move(enrolled);
        decision.idempotency_key = payment.idempotency_key;
        append(std::move(decision));
        auto end = record(RecordKind::end, false, 4);
        end.outcome = events::Outcome::commit;
        append(std::move(end));
    }

    // `indexed`: first completes the log's indexes, as a node that had time to do so.
    void close(bool indexed) {
        wait_until_synced(m_lsn);
        constexpr std::int64_t hour_ms = 3'600'000;
        INDOUBT_CHECK(!indexed || m_log->catch_up(hour_ms), "the log was not indexed");
        m_log->close();
    }

  private:
    void append(events::Record&& record) {
        auto event = std::make_shared<events::Event>();
        event->node = m_config.self;
        event->incarnation = 1;
        event->seq = event->lsn = ++m_lsn;
        event->hlc = event->at_ns = ++m_hlc;
        event->kind = events::EventKind::append;
        event->durable = record.forced;
        event->xid = record.xid;
        event->payload = std::make_shared<const events::Record>(std::move(record));
        m_log->append(event, event->durable);
        m_since.tail.push_back(std::move(event));
        if (m_since.tail.size() >= m_snapshot_records) take_snapshot();
        constexpr std::uint64_t queued_max = 20'000;
        if (m_lsn > queued_max && m_lsn % 2000 == 0) wait_until_synced(m_lsn - queued_max);
    }

    void wait_until_synced(std::uint64_t lsn) {
        std::unique_lock lock(m_mutex);
        m_changed.wait(lock, [&] { return m_synced >= lsn; });
    }

    void take_snapshot() {
        m_since.last_lsn = m_lsn;
        runtime::Outputs outputs;
        auto core = runtime::Core::recover(m_config, m_since, 1, outputs);
        INDOUBT_CHECK(core.ok(), "a node cannot recover from these records");
        while (core->keys().to_hand_over() > 0)
            m_log->keep(std::make_shared<const std::vector<ports::Paid>>(core->keys().hand_over(ports::paid_list_keys)));
        ports::Recovered next;
        next.snapshot = core->snapshot().records();
        next.snapshot_lsn = m_lsn;
        m_log->snapshot(m_lsn, ports::Snapshot(next.snapshot));
        while (m_log->stats().snapshot_lsn != m_lsn) std::this_thread::sleep_for(std::chrono::milliseconds(5));
        m_since = std::move(next);
    }

    runtime::CoreConfig m_config;
    const std::size_t m_snapshot_records;
    std::int64_t m_hlc;  // of the last record
    std::mutex m_mutex;
    std::condition_variable m_changed;
    std::uint64_t m_synced = 0, m_lsn = 0;
    ports::Recovered m_since;
    std::unique_ptr<storage::SqliteLog> m_log;
};

}  // namespace indoubt::tests
