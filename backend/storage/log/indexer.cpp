// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/log/indexer.h"

#include <pthread.h>

#include "base/give_way.h"
#include "storage/tables/schema.h"
#include "wire/codec.h"

namespace indoubt::storage {
namespace {

constexpr std::chrono::milliseconds index_interval{500};  // Records stay in memory for one to two of these.
constexpr std::size_t batch_entries = 20'000;             // records and opened accounts

}  // namespace

void Indexer::start(Settings settings) {
    m_settings = std::move(settings);
    m_durable_lsn = m_settings.last_lsn;
    if (const auto opened = open(); !opened) m_problem = opened.error().message;
    m_thread = std::thread([this] {
        pthread_setname_np(pthread_self(), m_settings.thread.substr(0, 15).c_str());
        base::give_way();
        run();
    });
}

void Indexer::stop(bool orderly) {
    {
        const std::lock_guard lock(m_mutex);
        m_stop = true;
    }
    m_wake.notify_one();
    m_progressed.notify_all();
    if (!m_thread.joinable()) return;
    m_thread.join();
    if (const auto last = m_recent.read(m_position.lsn + 1, 1); orderly && !last.empty() && m_entries) step(m_durable_lsn);
    m_recent.drop_until(m_durable_lsn);
    m_entries.reset();
    m_log.close(false);
    m_index.close(orderly);
}

void Indexer::add(std::span<const ports::AppendPtr> durable) {
    m_recent.add(durable);
    const std::lock_guard lock(m_mutex);
    m_durable_lsn = durable.back()->lsn;
    if (std::exchange(m_idle, false)) m_wake.notify_one();
}

void Indexer::wake() {
    const std::lock_guard lock(m_mutex);
    m_idle = false;
    m_wake.notify_one();
}

bool Indexer::catch_up(std::int64_t most_ms) {
    std::unique_lock lock(m_mutex);
    const std::uint64_t wanted = m_wanted_lsn = m_durable_lsn, steps = m_steps;
    const auto reached = [&] { return m_position.lsn >= wanted && !m_index.damaged(); };
    if (reached()) return true;
    m_idle = false;
    m_wake.notify_one();
    m_progressed.wait_for(lock, std::chrono::milliseconds(most_ms),
                          [&] { return reached() || m_stop || m_stuck || (!m_problem.empty() && m_steps > steps + 1); });
    return reached();
}

void Indexer::report(LogStats& stats) const {
    const std::lock_guard lock(m_mutex);
    stats.indexed_lsn = m_position.lsn;
    stats.index_broken = m_position.broken;
    stats.index_problem = m_problem;
}

base::Result<> Indexer::check_whole() const {
    const std::lock_guard lock(m_mutex);
    if (m_position.lsn >= m_promised_lsn) return base::Ok{};
    return base::unavailable(msg("the index %1 is damaged or outdated, and is being rebuilt", IndexFile::path_for(m_log_path)));
}

// An index belongs to the log if that has the same record at its position. A record that cannot be read proves nothing.
base::Result<> Indexer::open() {
    const std::lock_guard replacing(m_replacement);
    if (!m_log.is_open()) {
        auto log = Connection::open(m_log_path, Connection::Mode::read_only, m_settings.vfs);
        if (!log) return log.error();
        m_log = std::move(*log);
    }
    auto position = m_index.open(m_settings.anew);
    if (position && position->lsn != 0) {
        const auto last = last_record(m_log);
        if (!last) return last.error();
        const auto record = RecordReader(m_log).event_at(position->lsn);
        if (position->lsn > *last || (record && position->hlc != 0 && record->hlc != position->hlc)) position = m_index.open(true);
    }
    if (!position) return position.error();
    if (m_index.take_replaced() && m_settings.warn)
        m_settings.warn(msg("the index %1 is damaged or outdated, and is being rebuilt", IndexFile::path_for(m_log_path)));
    m_settings.anew = false;
    auto entries = IndexEntries::resume(m_index, m_log);
    if (!entries) return entries.error();
    m_entries = std::move(*entries);
    const std::lock_guard lock(m_mutex);
    m_promised_lsn = std::max(m_promised_lsn, m_position.lsn);
    m_position = *position;
    m_stuck = false;
    return base::Ok{};
}

// Adds one batch to m_entries, and returns the position after it. It fails only if the index does.
base::Result<IndexPosition> Indexer::index_next(IndexPosition position, std::uint64_t until_lsn) {
    position.broken = false;
    std::size_t entries = 0;
    base::Result<> indexed = base::Ok{};
    // `event` is null if the record is damaged.
    const auto take = [&](std::uint64_t lsn, const ports::AppendPtr& event) {
        const base::Result<> added = event ? m_entries->add(event, m_settings.accept_loss) : base::data_loss({});
        if (!added && added.error().code != base::ErrorCode::data_loss) indexed = added;
        position.broken = !added && !m_settings.accept_loss;
        if (!indexed || position.broken) return false;
        if (!added && m_settings.skipped) m_settings.skipped();
        position = {lsn, event ? event->hlc : 0};
        entries += 1 + (event ? event->record()->accounts.size() : 0);
        return lsn < until_lsn && entries < batch_entries;
    };
    const auto recent = m_recent.read(position.lsn + 1, batch_entries);
    for (const ports::AppendPtr& event : recent)
        if (!take(event->lsn, event)) break;
    if (recent.empty()) {
        RecordReader records(m_log);
        const auto read = records.each(position.lsn + 1, [&](const StoredRecord& record) {
            if (record.lsn != position.lsn + 1 && !take(record.lsn - 1, nullptr)) return false;
            auto event = wire::decode_event(record.event, wire::Origin::own);
            const bool whole =
                event && event->record() && event->lsn == record.lsn && record_checksum(record.lsn, record.event) == record.checksum;
            if (!whole) return take(record.lsn, nullptr);
            const auto decoded = std::make_shared<const events::Event>(std::move(event).value());
            return take(record.lsn, decoded);
        });
        if (!read && records.lost().last_lsn > position.lsn)
            take(records.lost().last_lsn, nullptr);
        else if (!read && read.error().code != base::ErrorCode::data_loss)
            return read.error();
        else if (!read || entries == 0)
            position.broken = true;
    }
    if (!indexed) return indexed.error();
    return position;
}

void Indexer::step(std::uint64_t until_lsn) {
    base::Result<> done = m_entries && !m_index.damaged() ? base::Ok{} : open();
    IndexPosition position = m_position;
    const bool behind = done && position.lsn < until_lsn;
    if (behind) {
        const auto next = index_next(position, until_lsn);
        done = next ? m_index.add(m_entries->take(*next)) : next.error();
        if (done) position = *next;
    }
    if (!done) m_entries.reset();  // It is ahead of the file.
    const std::lock_guard lock(m_mutex);
    m_position = position;
    m_stuck = behind && done && position.broken;
    m_problem = done ? Text() : done.error().message;
    ++m_steps;
    m_progressed.notify_all();
}

void Indexer::run() {
    std::uint64_t expiring_lsn = 0;  // The records up to here were durable at the last tick.
    std::unique_lock lock(m_mutex);
    for (Clock::time_point tick; !m_stop;) {
        const std::uint64_t durable_lsn = m_durable_lsn, expired_lsn = expiring_lsn;
        const bool ticks = Clock::now() >= tick;
        const bool works = !m_entries || m_index.damaged() || (!m_stuck && m_position.lsn < durable_lsn);
        if (ticks) {
            tick = Clock::now() + index_interval;
            expiring_lsn = durable_lsn;
        }
        lock.unlock();
        if (works) step(durable_lsn);
        if (ticks) m_recent.drop_until(expired_lsn);
        lock.lock();
        const auto can_work = [this] { return m_problem.empty() && !m_stuck; };
        if (can_work() && m_position.lsn < durable_lsn) continue;
        m_idle = ticks && expired_lsn == m_durable_lsn && m_problem.empty() && !m_index.damaged();
        if (m_idle) {
            m_wake.wait(lock, [this] { return m_stop || !m_idle; });
            tick = Clock::now() + index_interval;
        }
        m_wake.wait_until(lock, tick, [&] { return m_stop || (can_work() && (m_position.lsn < m_wanted_lsn || m_index.damaged())); });
    }
}

}  // namespace indoubt::storage
