// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/search/search_index.h"

#include <pthread.h>
#include <unistd.h>

#include <algorithm>
#include <utility>

#include "base/give_way.h"
#include "storage/tables/recovery.h"

namespace indoubt::storage {

namespace {

constexpr std::size_t records_of_a_read = 2000;
constexpr std::size_t queued_most = 20'000;             // records; what is more is read from the log
constexpr std::uint64_t records_of_a_part = 1'000'000;  // so that a start has not much to read again
constexpr std::size_t written_between = 4;              // a growing part is saved whenever another quarter is full: a killed process loses
                                                        // at most that quarter
constexpr auto after_start = std::chrono::seconds(2);
constexpr auto after_failure = std::chrono::seconds(30);  // the disk may have room again
constexpr int behind_commits = 10;                        // as `nice` has it

bool begins_payment(const events::Record& record) { return record.kind == events::RecordKind::begin && record.payment; }
bool aborts_payment(const events::Record& record) {
    return record.kind == events::RecordKind::decision && record.coordinator && record.outcome == events::Outcome::abort;
}
bool is_searched(const events::Event& event) {
    const events::Record* record = event.record();
    return record && !event.xid.empty() && (begins_payment(*record) || aborts_payment(*record));
}

}  // namespace

void SearchIndex::start(Settings settings, std::uint64_t last_lsn) {
    m_settings = std::move(settings);
    m_durable = m_former = last_lsn;
    m_from = Clock::now() + after_start;
    m_follows = true;
    m_thread = std::thread([this] {
        pthread_setname_np(pthread_self(), m_settings.thread.substr(0, 15).c_str());
        base::give_way(behind_commits);
        run();
    });
}

void SearchIndex::stop(bool keeps) {
    {
        std::lock_guard lock(m_mutex);
        m_stop = true;
        m_keeps = keeps;
        m_wake.notify_all();
        m_changed.notify_all();
    }
    if (m_thread.joinable()) m_thread.join();
    std::lock_guard lock(m_readers_mutex);
    m_readers.clear();
}

void SearchIndex::written(const std::vector<ports::AppendPtr>& group) {
    if (!m_follows || group.empty()) return;
    Written written{group.front()->lsn, {group.back()->lsn, group.back()->hlc}, {}};
    for (const ports::AppendPtr& event : group)
        if (is_searched(*event)) written.records.push_back(event);
    std::lock_guard lock(m_mutex);
    m_durable = written.last.lsn;
    m_queued += written.records.size();
    // A log without payments of its own is one long stretch.
    if (!m_queue.empty() && written.records.empty() && m_queue.back().records.empty())
        m_queue.back().last = written.last;
    else
        m_queue.push_back(std::move(written));
    for (; m_queued > queued_most; m_queue.pop_front()) m_queued -= m_queue.front().records.size();
    if (m_queue.size() == 1 && (!m_rests || m_hurry)) m_wake.notify_one();
}

bool SearchIndex::catch_up(std::uint64_t wanted, std::int64_t most_ms) {
    std::unique_lock lock(m_mutex);
    if (!m_follows) return true;
    if (m_indexed.lsn < wanted) {
        m_hurry = true;
        m_wanted = std::max(m_wanted, wanted);
        m_wake.notify_one();
        m_changed.wait_for(lock, std::chrono::milliseconds(most_ms), [&] { return m_stop || m_indexed.lsn >= wanted; });
    }
    return m_indexed.lsn >= wanted;
}

// ---- its thread ----

bool SearchIndex::wait(std::chrono::milliseconds most) {
    std::unique_lock lock(m_mutex);
    m_wake.wait_for(lock, most, [this] { return m_stop; });
    return !m_stop;
}

void SearchIndex::run() {
    const std::string path = search_file_of(m_settings.database);
    for (;;) {
        auto file = SearchFile::open(path);
        const auto done = file.ok() ? follow(*file) : base::Result<>(file.error());
        if (done.ok()) return;
        const bool anew = done.error().code == base::ErrorCode::data_loss;
        if (anew) {
            file = done.error();  // closed
            SearchFile::remove(path);
        }
        if (!wait(anew ? std::chrono::seconds(0) : after_failure)) return;
    }
}

// Until it is to stop, or the disk fails.
base::Result<> SearchIndex::follow(SearchFile& file) {
    auto log = Connection::open(m_settings.database, Connection::Mode::read_only, m_settings.vfs.c_str());
    if (!log.ok()) return log.error();
    m_log = std::move(*log);
    struct Closes {
        Connection& connection;
        ~Closes() { connection.close(false); }
    } closes{m_log};
    if (const IndexedUpTo known = file.indexed(); known.lsn != 0) {
        const auto last = read_records(m_log, known.lsn, 1);
        const bool same = last.ok() && last->size() == 1 && IndexedUpTo{last->front().lsn, last->front().hlc} == known;
        const auto forgotten = file.has_forgotten();
        if (!forgotten.ok()) return base::data_loss({});
        if (!same || (m_settings.kept_ns == 0 && *forgotten))  // all are to be indexed again
            if (auto cleared = file.clear(); !cleared.ok()) return cleared;
    }
    {
        std::lock_guard lock(m_readers_mutex);
        m_readers.clear();  // they may remember what was cleared
        ++m_file;
    }
    auto unfinished = file.take_up_last(m_settings.payments_of_part);
    if (!unfinished.ok()) return unfinished.error();
    {
        std::scoped_lock lock(m_part_mutex, m_mutex);
        m_part = std::move(*unfinished);
        m_taken_up = m_part.size();
        m_part_number = file.next_part();
        m_indexed = file.indexed();
        m_part_from = m_indexed.lsn + 1;
        m_changed.notify_all();  // it may know all that there is
    }
    if (auto forgotten = forget(file); !forgotten.ok()) return forgotten;
    for (;;) {
        std::vector<Written> ready;
        std::uint64_t until = 0;
        {
            std::unique_lock lock(m_mutex);
            const auto next = [this] { return !m_queue.empty() && m_queue.front().first <= m_indexed.lsn + 1; };
            const auto behind = [&] { return !next() && m_indexed.lsn < m_durable; };
            const auto due = [&] { return m_stop || m_damaged || next() || (behind() && (m_hurry || Clock::now() >= m_from)); };
            if (behind())
                m_wake.wait_until(lock, m_from, due);
            else
                m_wake.wait(lock, [&] { return due() || behind(); });
            if (m_stop) break;
            if (std::exchange(m_damaged, false)) return base::data_loss({});
            if (!due()) continue;
            for (std::uint64_t expected = m_indexed.lsn + 1; !m_queue.empty() && m_queue.front().first <= expected; m_queue.pop_front()) {
                expected = std::max(expected, m_queue.front().last.lsn + 1);
                m_queued -= m_queue.front().records.size();
                ready.push_back(std::move(m_queue.front()));
            }
            until = m_queue.empty() ? m_durable : m_queue.front().first - 1;
        }
        if (ready.empty())
            if (auto read = read_log(file, until); !read.ok()) return read;
        for (const Written& written : ready) {
            for (const ports::AppendPtr& event : written.records) {
                if (event->lsn <= m_indexed.lsn) continue;
                if (auto taken = take(file, *event); !taken.ok()) return taken;
                base::let_others_pass();
            }
            if (written.last.lsn > m_indexed.lsn)
                if (auto done = passed(file, written.last); !done.ok()) return done;
        }
        if (!ready.empty()) rest();
    }
    return keep_part(file);
}

// Else it would wake up for every commit, just when the node has most to do. Whoever waits for the index ends this.
void SearchIndex::rest() {
    constexpr auto most = std::chrono::milliseconds(25);
    std::unique_lock lock(m_mutex);
    m_hurry = m_indexed.lsn < m_wanted;
    m_rests = true;
    m_wake.wait_for(lock, most, [this] { return m_stop || m_damaged || m_hurry; });
    m_rests = false;
}

// For a few payments a write is not worth it: the next start reads them from the log as quickly.
base::Result<> SearchIndex::keep_part(SearchFile& file) {
    constexpr std::size_t worth_it = 500;
    if (m_keeps && m_part.size() >= m_taken_up + std::min(worth_it, m_settings.payments_of_part / 4)) (void)file.put(m_part, m_indexed);
    return base::Ok{};
}

base::Result<> SearchIndex::read_log(SearchFile& file, std::uint64_t until) {
    const std::uint64_t from = m_indexed.lsn + 1;
    const auto most = static_cast<std::size_t>(std::min<std::uint64_t>(records_of_a_read, until - m_indexed.lsn));
    auto events = read_records(m_log, from, most);
    if (!events.ok()) {  // those before the damaged one are good
        events = read_records(m_log, from, 1);
        if (!events.ok()) {
            std::lock_guard lock(m_mutex);
            m_unread = true;
            m_indexed.lsn = from;
            return base::Ok{};
        }
    }
    for (const events::Event& event : *events) {
        const IndexedUpTo record{event.lsn, event.hlc};
        if (auto done = is_searched(event) ? take(file, event) : base::Result<>(base::Ok{}); !done.ok()) return done;
        if (&event == &events->back())
            if (auto done = passed(file, record); !done.ok()) return done;
    }
    return base::Ok{};
}

base::Result<> SearchIndex::take(SearchFile& file, const events::Event& event) {
    if (aborts_payment(*event.record())) {
        const auto sequences = sequences_of_abort(*event.record());
        std::unique_lock lock(m_part_mutex);
        if (m_part.add_later(event.xid, sequences)) return base::Ok{};
        lock.unlock();
        return file.add_later(event.xid, sequences);
    }
    std::string searched = searched_in(*event.record()->payment);
    const auto sequences = sequences_of(searched);
    {
        std::lock_guard lock(m_part_mutex);
        m_part.add(event.xid, event.hlc, std::move(searched), sequences);
    }
    if (m_part.size() < m_settings.payments_of_part) return base::Ok{};
    return passed(file, {event.lsn, event.hlc});
}

// Every record up to this one is indexed.
base::Result<> SearchIndex::passed(SearchFile& file, IndexedUpTo record) {
    {
        std::lock_guard lock(m_mutex);
        m_indexed = record;
        m_hurry = m_hurry && record.lsn < m_durable;
        m_changed.notify_all();
    }
    if (m_part.size() >= m_settings.payments_of_part || record.lsn - m_part_from >= records_of_a_part) return write_part(file);
    if (m_part.size() < m_taken_up + std::max<std::size_t>(m_settings.payments_of_part / written_between, 1)) return base::Ok{};
    m_taken_up = m_part.size();
    return file.put_unfinished(m_part, record);
}

base::Result<> SearchIndex::write_part(SearchFile& file) {
    auto put = m_part.size() == 0 ? file.put(m_indexed) : file.put(m_part, m_indexed);
    if (!put.ok()) return put;
    {
        std::lock_guard lock(m_part_mutex);
        m_part = {};
        m_taken_up = 0;
        m_part_number = file.next_part();
        m_part_from = m_indexed.lsn + 1;
    }
    return forget(file);
}

// Old by the time of the log, not by the computer's clock, which people set.
base::Result<> SearchIndex::forget(SearchFile& file) {
    return m_settings.kept_ns == 0 ? base::Ok{} : file.forget_before(m_indexed.hlc - m_settings.kept_ns);
}

// ---- whoever searches ----

namespace {

// Adds what fits in a part. False: the lists could not be read.
bool collect(const events::SearchTerms& terms, const PartPayments& payments, PartLists* lists, const base::Xid& before, std::size_t most,
             FoundPayments& found) {
    if (payments.xids.empty() || (!before.empty() && !(payments.xids.front() < before))) return true;
    const auto take = [&](std::size_t place) {
        const base::Xid& xid = payments.xids[place];
        if (!before.empty() && !(xid < before)) return true;
        found.xids.push_back(xid);
        if (found.xids.size() == most) found.more_below = xid;
        return found.more_below.empty();
    };
    if (lists) return each_fitting(terms, payments, *lists, take);
    return each_possible(terms, payments, take), true;
}

}  // namespace

base::Error SearchIndex::damaged(const base::Error& error) {
    std::lock_guard lock(m_mutex);
    m_damaged = true;
    m_wake.notify_one();
    return error;
}

base::Result<SearchIndex::Reader> SearchIndex::reader() {
    std::uint64_t file = 0;
    {
        std::lock_guard lock(m_readers_mutex);
        file = m_file;
        if (!m_readers.empty()) {
            Reader reader = std::move(m_readers.back());
            m_readers.pop_back();
            return reader;
        }
    }
    auto reader = SearchReader::open(search_file_of(m_settings.database));
    if (!reader.ok()) return reader.error();
    return Reader{std::move(*reader), file};
}

void SearchIndex::give_back(Reader&& reader) {
    std::lock_guard lock(m_readers_mutex);
    if (reader.file == m_file) m_readers.push_back(std::move(reader));
}

base::Result<FoundPayments> SearchIndex::search(const events::SearchTerms& terms, const base::Xid& before, std::size_t most,
                                                const std::function<bool()>& stop) {
    FoundPayments found;
    if (!m_follows || most == 0) return found;
    {
        std::lock_guard lock(m_mutex);
        if (m_indexed.lsn < m_durable) found.indexed_hlc = std::max<std::int64_t>(m_indexed.hlc, 1);
        found.unread = m_unread;
        found.complete = found.indexed_hlc == 0 && !m_unread;
    }
    std::int64_t below = 0;
    base::Xid reached;  // the oldest that was looked at
    const auto looked_at = [&](const PartPayments& part) {
        if (!part.xids.empty() && (before.empty() || part.xids.front() < before)) reached = part.xids.front();
    };
    {
        std::lock_guard lock(m_part_mutex);
        below = m_part_number;
        looked_at(m_part.payments());
        collect(terms, m_part.payments(), &m_part, before, most, found);
    }
    if (!found.more_below.empty() || below == 0) return found;
    auto borrowed = this->reader();
    if (!borrowed.ok()) return borrowed.error();
    SearchReader& reader = borrowed->reader;
    const auto forgotten = [this](SearchReader& part) { return m_settings.kept_ns != 0 && part.has_lists() == false; };
    while (found.more_below.empty()) {
        if (!reached.empty() && stop && stop()) {
            found.more_below = reached;
            break;
        }
        const auto part = reader.part_below(below, before);
        if (!part.ok()) return damaged(part.error());
        if (!*part) break;
        below = **part;
        const std::size_t known = found.xids.size();
        // Lists that are forgotten while they are read look like empty ones.
        if (forgotten(reader) || !collect(terms, reader.payments(), &reader, before, most, found) || forgotten(reader)) {
            if (!forgotten(reader)) return damaged(reader.error());
            found.xids.resize(known);  // what was found before they were forgotten
            found.more_below = {};
            collect(terms, reader.payments(), nullptr, before, most, found);
        }
        looked_at(reader.payments());
    }
    give_back(std::move(*borrowed));
    return found;
}

std::optional<std::vector<base::Xid>> SearchIndex::last_begun() {
    std::vector<base::Xid> last;
    const auto look = [&last](const PartPayments& part) {
        for (auto xid = part.xids.rbegin(); xid != part.xids.rend(); ++xid)
            if (last.empty() || last.back().incarnation != xid->incarnation) last.push_back(*xid);
    };
    {
        std::lock_guard lock(m_mutex);
        if (!m_follows || m_indexed.lsn < m_former) return std::nullopt;
    }
    std::int64_t below = 0;
    {
        std::lock_guard lock(m_part_mutex);
        below = m_part_number;
        look(m_part.payments());
    }
    if (below == 0) return last;
    auto borrowed = reader();
    if (!borrowed.ok()) return std::nullopt;
    for (;;) {
        const auto part = borrowed->reader.part_below(below);
        if (!part.ok()) return damaged(part.error()), std::nullopt;
        if (!*part) break;
        below = **part;
        look(borrowed->reader.payments());
    }
    give_back(std::move(*borrowed));
    return last;
}

}  // namespace indoubt::storage
