// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/history/journal_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "base/text.h"
#include "storage/history/history_file.h"
#include "wire/checksum.h"
#include "wire/codec.h"

namespace indoubt::storage {
namespace {

constexpr int journal_version = 1;

constexpr const char* journal_tables =
    "CREATE TABLE state(identity INTEGER NOT NULL, beat INTEGER NOT NULL, beat_hlc INTEGER NOT NULL, lost_until_hlc INTEGER NOT NULL);"
    "CREATE TABLE event(rejection INTEGER NOT NULL, hlc INTEGER NOT NULL, node BLOB NOT NULL, incarnation INTEGER NOT NULL,"
    " seq INTEGER NOT NULL, kind INTEGER NOT NULL, bytes BLOB NOT NULL, checksum INTEGER NOT NULL,"
    " PRIMARY KEY(rejection, hlc, node, incarnation, seq, kind)) WITHOUT ROWID;"
    "CREATE TABLE lost(sequence INTEGER PRIMARY KEY, hlc INTEGER NOT NULL, bytes BLOB NOT NULL, checksum INTEGER NOT NULL);"
    "CREATE TABLE faulted(sequence INTEGER PRIMARY KEY, xid BLOB NOT NULL UNIQUE);";
// Older versions ignore this table, so it needs no new version of the file.
constexpr const char* trace_table =
    "CREATE TABLE IF NOT EXISTS trace(sequence INTEGER PRIMARY KEY, xid BLOB NOT NULL UNIQUE, important INTEGER NOT NULL,"
    " hlc INTEGER NOT NULL, checksum INTEGER NOT NULL, bytes BLOB NOT NULL);";
constexpr const char* insert_journal_event = "INSERT OR IGNORE INTO event VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)";

// SQLite would create the file readable for all users.
void create_private_file(const std::string& path) {
    if (const int file = ::open(path.c_str(), O_CREAT | O_RDWR | O_CLOEXEC, S_IRUSR | S_IWUSR); file >= 0) ::close(file);
}

base::Error damaged_journal(const std::string& path) { return base::data_loss(msg("%1 is damaged", path)); }

bool insert_event(Statement& insert, bool rejection, const events::Event& event) {
    std::string bytes;
    wire::add_event_to_batch(bytes, event);
    const std::string node = event.node.name();
    insert.bind(1, std::int64_t{rejection ? 1 : 0});
    insert.bind(2, event.hlc);
    insert.bind(3, node);
    insert.bind(4, static_cast<std::int64_t>(event.incarnation));
    insert.bind(5, static_cast<std::int64_t>(event.seq));
    insert.bind(6, static_cast<std::int64_t>(event.kind));
    insert.bind(7, bytes);
    insert.bind(8, static_cast<std::int64_t>(wire::crc32c(bytes)));
    return insert.run();
}

// Copies the marks that can still be read. A file of another cluster, or without marks, is ignored.
base::Result<> import_released_marks(Connection& journal, std::uint64_t cluster) {
    const auto path = std::filesystem::path(journal.path()).replace_filename(history_file);
    auto history = Connection::open(path.string(), Connection::Mode::untouched, nullptr);
    if (!history) return base::Ok{};
    const auto identity = history->number("SELECT identity FROM cluster");
    auto marks = Statement::prepare(*history, "SELECT event FROM mark");
    if (!identity || *identity != static_cast<std::int64_t>(cluster) || !marks) return base::Ok{};
    auto insert = Statement::prepare(journal, insert_journal_event);
    if (!insert) return insert.error();
    while (marks->step() == Statement::Step::row) {
        const auto mark = wire::decode_events(marks->bytes(0), wire::Origin::own);
        if (!mark || mark->empty()) continue;
        if (!insert_event(*insert, mark->front().kind == events::EventKind::refuse, mark->front())) return journal.error(Operation::write);
    }
    return base::Ok{};
}

base::Result<> create_journal(Connection& journal, std::uint64_t cluster, std::int64_t lost_until_hlc) {
    const std::string tables = std::string("BEGIN IMMEDIATE;") + journal_tables + "INSERT INTO state VALUES(" +
                               std::to_string(static_cast<std::int64_t>(cluster)) + ", 0, 0, " + std::to_string(lost_until_hlc) +
                               ");PRAGMA user_version=" + std::to_string(journal_version);
    if (auto created = journal.execute(tables.c_str()); !created) return created;
    if (!journal.path().empty())
        if (auto imported = import_released_marks(journal, cluster); !imported) return imported;
    return journal.execute("COMMIT");
}

base::Result<> write_traces(Connection& journal, const std::vector<JournalFile::Trace>& traces) {
    if (traces.empty()) return base::Ok{};
    auto insert = Statement::prepare(journal,
                                     "INSERT OR REPLACE INTO trace(xid, important, hlc, checksum, bytes) VALUES(?1, "
                                     "max(?2, ifnull((SELECT important FROM trace WHERE xid=?1), 0)), ?3, ?4, ?5)");
    if (!insert) return insert.error();
    for (const JournalFile::Trace& trace : traces) {
        if (trace.events.empty()) continue;
        const std::string key = trace.xid.text();
        std::string bytes;
        for (const events::Event& event : trace.events) wire::add_event_to_batch(bytes, event);
        insert->bind(1, key);
        insert->bind(2, std::int64_t{trace.important ? 1 : 0});
        insert->bind(3, trace.events.back().hlc);
        insert->bind(4, static_cast<std::int64_t>(wire::crc32c(bytes)));
        insert->bind(5, bytes);
        if (!insert->run()) return journal.error(Operation::write);
    }
    const std::string trim =
        "DELETE FROM trace WHERE sequence IN (SELECT sequence FROM trace ORDER BY important DESC, sequence DESC LIMIT -1 OFFSET " +
        std::to_string(JournalFile::traces_max) + ")";
    return journal.execute(trim.c_str());
}

bool is_intact_journal(Connection& journal) {
    auto check = Statement::prepare(journal, "PRAGMA quick_check(1)");
    auto rows = Statement::prepare(journal, "SELECT bytes, checksum FROM event UNION ALL SELECT bytes, checksum FROM lost");
    if (!check || !rows || check->step() != Statement::Step::row || check->bytes(0) != "ok") return false;
    auto step = rows->step();
    while (step == Statement::Step::row && static_cast<std::int64_t>(wire::crc32c(rows->bytes(0))) == rows->number(1)) step = rows->step();
    return step == Statement::Step::done;
}

}  // namespace

// Errors: DATA_LOSS if the file is damaged, ALREADY_EXISTS if it belongs to another cluster.
base::Result<> JournalFile::prepare(const std::string& path, std::uint64_t cluster, std::int64_t lost_until_hlc) {
    if (!path.empty()) create_private_file(path);
    auto writer = Connection::open(path, Connection::Mode::create, nullptr);
    if (!writer) return writer.error();
    const auto version = writer->number("PRAGMA user_version");
    if (!version) return version.error();
    if (*version > journal_version) return base::failed_precondition(msg("%1 was written by a newer version", path));
    // A heartbeat adds a page to the write-ahead log, so frequent checkpoints keep that file small.
    if (auto set = writer->execute("PRAGMA journal_mode=WAL;PRAGMA synchronous=FULL;PRAGMA wal_autocheckpoint=64"); !set) return set;
    if (*version == 0)
        if (auto created = create_journal(*writer, cluster, lost_until_hlc); !created) return created;
    if (!is_intact_journal(*writer)) return damaged_journal(path);
    if (auto created = writer->execute(trace_table); !created) return created;
    auto state = Statement::prepare(*writer, "SELECT identity, beat, beat_hlc, lost_until_hlc FROM state");
    if (!state || state->step() != Statement::Step::row) return damaged_journal(path);
    if (state->number(0) != static_cast<std::int64_t>(cluster))
        return base::Error{base::ErrorCode::already_exists, msg("%1 belongs to another cluster", path)};
    m_state = {static_cast<Beat>(state->number(1)), state->number(2), state->number(3)};
    state->finalize();
    m_writer = std::move(*writer);
    if (!path.empty()) {
        auto second = Connection::open(path, Connection::Mode::read_only, nullptr);
        if (!second) return second.error();
        m_reader = std::move(*second);
    }
    return prepare_all(reader(), {{&m_is_faulted, "SELECT 1 FROM faulted WHERE xid=?1"}});
}

base::Result<std::unique_ptr<JournalFile>> JournalFile::open(const std::string& path, std::uint64_t cluster, std::int64_t now_hlc) {
    std::unique_ptr<JournalFile> file(new JournalFile);
    const auto prepared = file->prepare(path, cluster, 0);
    if (prepared) return file;
    const bool damaged = prepared.error().code == base::ErrorCode::data_loss;
    if (path.empty() || (!damaged && prepared.error().code != base::ErrorCode::already_exists)) return prepared.error();

    file.reset(new JournalFile);
    const std::string kept = path + (damaged ? ".damaged-" : ".foreign-") + std::to_string(now_hlc);
    std::error_code failure;
    for (const char* part : {"-wal", "-shm", ""}) std::filesystem::rename(path + part, kept + part, failure);
    if (failure) return prepared.error();
    file->m_set_aside = damaged ? msg("%1 is damaged and was renamed to %2; earlier outages, faults and rejections are unknown", path, kept)
                                : msg("%1 belongs to another cluster and was renamed to %2", path, kept);
    if (auto fresh = file->prepare(path, cluster, damaged ? now_hlc : 0); !fresh) return fresh.error();
    return file;
}

base::Result<> JournalFile::copy(const std::string& from, const std::string& to, std::int64_t until_hlc) {
    auto source = Connection::open(from, Connection::Mode::read_only, nullptr);
    if (!source) return source.error();
    if (!is_intact_journal(*source)) return damaged_journal(from);
    create_private_file(to);
    auto vacuum = Statement::prepare(*source, "VACUUM INTO CAST(?1 AS TEXT)");
    if (!vacuum) return vacuum.error();
    vacuum->bind(1, to);
    if (vacuum->step() != Statement::Step::done) return source->error(Operation::read);
    auto target = Connection::open(to, Connection::Mode::existing, nullptr);
    if (!target) return target.error();
    const std::string until = std::to_string(until_hlc);
    const std::string trim = trace_table + ("DELETE FROM trace WHERE hlc>" + until) + ";DELETE FROM event WHERE hlc>" + until +
                             ";DELETE FROM lost WHERE hlc>" + until + ";UPDATE state SET beat_hlc=min(beat_hlc, " + until + ")";
    if (auto trimmed = target->execute(trim.c_str()); !trimmed) return trimmed;
    return target->sync_file(Operation::syncing);
}

base::Result<> JournalFile::append(const Entries& entries, Beat beat, std::int64_t now_hlc) {
    const std::lock_guard lock(m_write_mutex);
    const auto write = [&]() -> base::Result<> {
        Statement event, faulted, lost, state;
        if (auto prepared =
                prepare_all(m_writer, {{&event, insert_journal_event},
                                       {&faulted, "INSERT OR IGNORE INTO faulted(xid) VALUES(?1)"},
                                       {&lost, "INSERT INTO lost(hlc, bytes, checksum) VALUES(?1, ?2, ?3)"},
                                       {&state, "UPDATE state SET beat=?1, beat_hlc=?2, lost_until_hlc=max(lost_until_hlc, ?3)"}});
            !prepared)
            return prepared;
        if (auto begun = m_writer.execute("BEGIN IMMEDIATE"); !begun) return begun;
        state.bind(1, static_cast<std::int64_t>(beat));
        state.bind(2, now_hlc);
        state.bind(3, entries.lost_until_hlc);
        const auto insert_faulted = [&faulted](const base::Xid& xid) {
            const std::string key = xid.text();
            faulted.bind(1, key);
            return faulted.run();
        };
        const auto insert_lost = [&lost](const events::Event& record) {
            std::string bytes;
            wire::add_event_to_batch(bytes, record);
            lost.bind(1, record.hlc);
            lost.bind(2, bytes);
            lost.bind(3, static_cast<std::int64_t>(wire::crc32c(bytes)));
            return lost.run();
        };
        const bool written = state.run() && std::ranges::all_of(entries.lost_records, insert_lost) &&
                             std::ranges::all_of(entries.faulted, insert_faulted) &&
                             std::ranges::all_of(entries.node_events, [&](const auto& one) { return insert_event(event, false, one); }) &&
                             std::ranges::all_of(entries.rejections, [&](const auto& one) { return insert_event(event, true, one); });
        if (!written) return m_writer.error(Operation::write);
        if (auto kept = write_traces(m_writer, entries.traces); !kept) return kept;
        return m_writer.execute("COMMIT");
    };
    auto done = write();
    if (!done) (void)m_writer.execute("ROLLBACK");
    return done;
}

base::Result<> JournalFile::read(Table table, std::int64_t from_hlc, std::int64_t until_hlc, const Visit& visit) const {
    const std::lock_guard lock(read_mutex());
    auto rows = Statement::prepare(
        reader(), "SELECT bytes FROM event WHERE rejection=?1 AND hlc BETWEEN ?2 AND ?3 ORDER BY hlc, node, incarnation, seq");
    if (!rows) return rows.error();
    rows->bind(1, std::int64_t{table == Table::rejections ? 1 : 0});
    rows->bind(2, from_hlc);
    rows->bind(3, until_hlc);
    auto step = rows->step();
    for (; step == Statement::Step::row; step = rows->step()) {
        auto event = wire::decode_events(rows->bytes(0), wire::Origin::own);
        if (!event || event->empty()) break;
        visit(std::move(event->front()));
    }
    if (step != Statement::Step::done) return damaged_journal(reader().path());
    return base::Ok{};
}

std::vector<JournalFile::Faulted> JournalFile::faulted_after(std::int64_t sequence, std::size_t limit) const {
    const std::lock_guard lock(read_mutex());
    std::vector<Faulted> found;
    auto rows = Statement::prepare(reader(), "SELECT sequence, xid FROM faulted WHERE sequence>?1 ORDER BY sequence");
    if (!rows) return found;
    rows->bind(1, sequence);
    while (found.size() < limit && rows->step() == Statement::Step::row)
        if (const auto xid = base::Xid::parse(rows->bytes(1))) found.push_back({rows->number(0), *xid});
    return found;
}

std::vector<JournalFile::Lost> JournalFile::lost_after(std::int64_t sequence, std::size_t limit) const {
    const std::lock_guard lock(read_mutex());
    std::vector<Lost> found;
    auto rows = Statement::prepare(reader(), "SELECT sequence, bytes FROM lost WHERE sequence>?1 ORDER BY sequence");
    if (!rows) return found;
    rows->bind(1, sequence);
    while (found.size() < limit && rows->step() == Statement::Step::row)
        if (auto record = wire::decode_events(rows->bytes(1), wire::Origin::own); record && !record->empty())
            found.push_back({rows->number(0), std::move(record->front())});
    return found;
}

std::vector<events::Event> JournalFile::trace_of(const base::Xid& xid) const {
    const std::string key = xid.text();
    const std::lock_guard lock(read_mutex());
    auto row = Statement::prepare(reader(), "SELECT bytes, checksum FROM trace WHERE xid=?1");
    if (!row) return {};
    row->bind(1, key);
    if (row->step() != Statement::Step::row || static_cast<std::int64_t>(wire::crc32c(row->bytes(0))) != row->number(1)) return {};
    auto events = wire::decode_events(row->bytes(0), wire::Origin::own);
    return events ? std::move(*events) : std::vector<events::Event>();
}

bool JournalFile::is_faulted(const base::Xid& xid) const {
    const std::string key = xid.text();
    const std::lock_guard lock(read_mutex());
    m_is_faulted.bind(1, key);
    const bool found = m_is_faulted.step() == Statement::Step::row;
    m_is_faulted.reset();
    return found;
}

}  // namespace indoubt::storage
