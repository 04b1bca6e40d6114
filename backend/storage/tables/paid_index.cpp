// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/paid_index.h"

#include <pthread.h>

#include <algorithm>
#include <filesystem>
#include <limits>

#include "base/shell_command.h"
#include "base/text.h"
#include "storage/tables/examine.h"
#include "storage/tables/schema.h"
#include "wire/codec.h"

namespace indoubt::storage {

namespace {

constexpr std::size_t gather_keys = 65536;                        // larger batches write fewer pages per key
constexpr auto gather_most = std::chrono::seconds(1);             // after the last list
constexpr std::size_t fill_rows = 20000, records_at_once = 2000;  // a few milliseconds of work between lookups
constexpr std::size_t old_keys = 1'000'000;                       // sorted at once; about 80 MB while an older file is read

bool by_key(const ports::Paid& a, const ports::Paid& b) { return a.key < b.key; }

}  // namespace

void PaidIndex::start(Settings settings, std::uint64_t unread) {
    m_settings = std::move(settings);
    m_unread = unread;
    m_thread = std::thread([this] {
        pthread_setname_np(pthread_self(), m_settings.thread.substr(0, 15).c_str());
        run();
    });
}

void PaidIndex::stop() {
    {
        std::lock_guard lock(m_mutex);
        m_stop = true;
    }
    m_wake.notify_one();
    if (m_thread.joinable()) m_thread.join();
    m_buckets = PaidBuckets{};
    m_records = RecordReader{};
    m_connection.close(false);
}

void PaidIndex::keep(ports::PaidList list) {
    std::lock_guard lock(m_mutex);
    m_listed += list->size();
    m_lists.push_back(std::move(list));
    m_last_list = Clock::now();
    m_wake.notify_one();
}

void PaidIndex::hurry() {
    std::lock_guard lock(m_mutex);
    m_hurry = true;
    m_wake.notify_one();
}

void PaidIndex::ask(ports::PaidQuestion question) {
    std::lock_guard lock(m_mutex);
    m_questions.push_back(question);
    m_wake.notify_one();
}

void PaidIndex::written(const PaidJob& job) {
    if (!job.lists.empty()) return;
    std::lock_guard lock(m_mutex);
    if (m_clearing && !job.clears) return;  // The table is emptied after this job.
    if (job.clears || job.read_until != 0) m_unread.store(job.clears ? job.read_until : 0, std::memory_order_release);
    m_writing_old = m_clearing = false;
    m_wake.notify_one();
}

// ---- the index thread ----

void PaidIndex::run() {
    auto done = open();
    while (done.ok()) {
        {
            std::lock_guard lock(m_mutex);
            if (m_stop) return;
        }
        done = work();
    }
    m_settings.failed(done.error());
}

base::Result<> PaidIndex::open() {
    auto connection = Connection::open(m_settings.path, Connection::Mode::read_only, m_settings.vfs.c_str());
    if (!connection.ok()) return connection.error();
    m_connection = std::move(*connection);
    auto buckets = PaidBuckets::prepare(m_connection);
    if (!buckets.ok()) return buckets.error();
    m_buckets = std::move(*buckets);
    const auto only_checks = m_connection.number("SELECT searchable = 2 FROM paid_unread");
    if (!only_checks.ok()) return only_checks.error();
    m_only_checks = *only_checks != 0;
    m_records = RecordReader(m_connection);
    if (!knows_all() && m_settings.reader) m_reader = m_settings.reader();
    return base::Ok{};
}

// Does one piece of work, giving priority to what the core waits for.
base::Result<> PaidIndex::work() {
    std::vector<ports::PaidList> lists;
    std::deque<ports::PaidQuestion> questions;
    bool may_read = false;
    {
        std::unique_lock lock(m_mutex);
        const auto due = [this] {
            return !m_lists.empty() && (m_hurry || m_listed >= gather_keys || Clock::now() >= m_last_list + gather_most);
        };
        const auto may_read_old = [this] { return m_reader && !knows_all() && !m_writing_old; };
        const auto ready = [&] {
            return m_stop || due() || !m_questions.empty() || !m_filled || may_read_old() || (knows_all() && !m_waiting.empty());
        };
        if (m_lists.empty()) m_hurry = false;
        if (m_lists.empty())
            m_wake.wait(lock, [&] { return ready() || !m_lists.empty(); });
        else
            m_wake.wait_until(lock, m_last_list + gather_most, ready);
        if (m_stop) return base::Ok{};
        if (due()) {
            lists.swap(m_lists);
            m_listed = 0;
            m_hurry = false;
        }
        questions.swap(m_questions);
        may_read = may_read_old();
    }
    if (!lists.empty()) gather(std::move(lists));
    if (knows_all())
        for (const auto& question : std::exchange(m_waiting, {})) questions.push_back(question);
    for (auto& question : questions) {
        if (auto answered = answer(question); !answered.ok()) return answered;
        std::lock_guard lock(m_mutex);
        if (m_stop) return base::Ok{};
    }
    if (!m_filled) return fill_filter();
    return may_read && !m_clearing ? read_old() : base::Ok{};
}

void PaidIndex::gather(std::vector<ports::PaidList> lists) {
    PaidJob job;
    for (const auto& list : lists) job.sorted.insert(job.sorted.end(), list->begin(), list->end());
    std::stable_sort(job.sorted.begin(), job.sorted.end(), by_key);
    for (const ports::Paid& paid : job.sorted) m_filter.add(paid.key);
    job.lists = std::move(lists);
    m_settings.write(std::move(job));
}

base::Result<> PaidIndex::answer(const ports::PaidQuestion& question) {
    ports::PaidAnswer answer{question.number, {}};
    auto known = look_up(question, answer.found);
    if (!known.ok()) return known.error();
    if (*known)
        m_settings.answered(answer);
    else
        m_waiting.push_back(question);
    return base::Ok{};
}

base::Result<bool> PaidIndex::look_up(const ports::PaidQuestion& question, std::vector<ports::Paid>& found) {
    const bool whole = knows_all();  // before the table is read
    if (m_clearing || (question.page > 0 && !whole)) return false;
    const auto take = [&](const ports::Paid& paid) {
        if (question.page > 0 ? question.key < paid.key && found.size() < question.page : paid.key == question.key) found.push_back(paid);
    };
    std::int64_t bucket = bucket_of(question.key);
    do {
        const auto next = m_buckets.read(m_connection, bucket, static_cast<std::int64_t>(question.page), take);
        if (!next.ok()) return next.error();
        if (!*next) {
            if (auto begun = rebuild(); !begun.ok()) return begun.error();
            return false;
        }
        bucket = **next;
    } while (found.size() < question.page && bucket < paid_buckets);
    return whole || !found.empty();
}

base::Result<> PaidIndex::fill_filter() {
    const auto next = m_buckets.read(m_connection, m_next_to_fill, fill_rows, [this](const ports::Paid& paid) { m_filter.add(paid.key); });
    if (!next.ok()) return next.error();
    if (!*next) return rebuild();
    m_next_to_fill = **next;
    if (m_next_to_fill == paid_buckets) m_filled.store(true, std::memory_order_release);
    return base::Ok{};
}

base::Result<> PaidIndex::rebuild() {
    const Text damage = msg("the table of paid idempotency keys in %1 is damaged", m_settings.path);
    if (std::exchange(m_rebuilt, true) || !m_settings.reader) return base::data_loss(msg("%1; %2", damage, put_back(m_settings.path)));
    if (m_settings.warn) m_settings.warn(msg("%1, and is being rebuilt from the log; payments wait until then", damage));
    {
        std::lock_guard lock(m_mutex);
        m_unread = std::numeric_limits<std::uint64_t>::max();
        m_writing_old = m_clearing = true;
    }
    m_filled.store(true, std::memory_order_release);  // read_old() adds every key to the filter.
    m_reader = m_settings.reader();
    m_only_checks = false;
    m_read_to = 0;
    m_old.clear();
    m_settings.write({.sorted = {}, .lists = {}, .clears = true});
    return base::Ok{};
}

// Reads the records that the table lacks, from the first one on, because an entry is derived from several records.
base::Result<> PaidIndex::read_old() {
    const std::uint64_t until = m_unread;
    const bool may_skip = m_settings.accept_loss || m_only_checks;
    const auto unread = [this](const Text& what) {
        return base::data_loss(msg("%1, so duplicate payments cannot be detected; %2. To continue without the lost data: %3", what,
                                   put_back(m_settings.path),
                                   base::command_text("indoubtctl node restart {} --accept-loss --reason TEXT",
                                                      std::filesystem::path(m_settings.path).stem().string())));
    };
    const auto report_skip = [this] {
        if (!m_only_checks && m_settings.skipped) m_settings.skipped();
    };
    std::size_t rows = 0;
    std::uint64_t damaged = 0;
    auto read = m_records.each(m_read_to + 1, [&](const StoredRecord& record) {
        if (record.lsn > until) return false;
        m_read_to = record.lsn;
        const bool whole = record_checksum(record.lsn, record.event) == record.checksum;
        const auto event = whole ? wire::decode_event(record.event, wire::Origin::own) : base::Result<events::Event>(base::data_loss({}));
        if (event.ok())
            m_reader(*event, m_old);
        else if (may_skip)
            report_skip();
        else
            damaged = record.lsn;
        return damaged == 0 && ++rows < records_at_once;
    });
    if (damaged != 0) return unread(msg("record %1 of %2 is damaged", damaged, m_settings.path));
    if (const auto lost = m_records.lost(); !read.ok() && lost.last_lsn != 0) {
        if (!may_skip) return unread(msg("records %1 to %2 of %3 cannot be read", lost.first_lsn, lost.last_lsn, m_settings.path));
        report_skip();
        m_read_to = lost.last_lsn;
        return base::Ok{};
    }
    if (!read.ok()) return read;
    const bool last = rows < records_at_once;
    if (!last && m_old.size() < old_keys) return base::Ok{};
    PaidJob job;
    job.sorted = std::exchange(m_old, {});
    std::stable_sort(job.sorted.begin(), job.sorted.end(), by_key);
    for (const ports::Paid& paid : job.sorted) m_filter.add(paid.key);
    if (last) job.read_until = until;
    {
        std::lock_guard lock(m_mutex);
        m_writing_old = true;
    }
    m_settings.write(std::move(job));
    return base::Ok{};
}

}  // namespace indoubt::storage
