// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/index_file.h"

#include <fcntl.h>
#include <sqlite3.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "base/hash.h"
#include "base/shown_text.h"
#include "storage/tables/page_checksums.h"
#include "storage/tables/record_columns.h"

namespace indoubt::storage {
namespace {

constexpr int index_version = 4;        // Increment it when a table or a term changes.
constexpr std::uint64_t run_xids = 64;  // the XIDs that share a row of `places`

// One connection does everything, so the write-ahead log needs no shared memory.
constexpr const char* index_settings =
    "PRAGMA locking_mode=EXCLUSIVE;PRAGMA synchronous=OFF;PRAGMA journal_mode=WAL;PRAGMA synchronous=NORMAL;PRAGMA secure_delete=OFF;"
    "PRAGMA trusted_schema=OFF;PRAGMA journal_size_limit=8388608";

// In `lsns`, each record has two varints: its XID's place in the run, and its distance from the previous record or from first_lsn.
constexpr const char* index_tables =
    "CREATE TABLE places(run BLOB NOT NULL, first_lsn INTEGER NOT NULL, lsns BLOB NOT NULL, PRIMARY KEY(run, first_lsn)) WITHOUT ROWID;"
    "CREATE VIRTUAL TABLE terms USING fts5(text, content='', columnsize=0, detail=none, tokenize=ascii);"
    "CREATE TABLE undecided(xid BLOB PRIMARY KEY, lsn INTEGER NOT NULL, debits INTEGER NOT NULL) WITHOUT ROWID;"
    "CREATE TABLE reversed(lsn INTEGER PRIMARY KEY);"
    "CREATE TABLE position(lsn INTEGER NOT NULL, hlc INTEGER NOT NULL, broken INTEGER NOT NULL);"
    "INSERT INTO position VALUES(0, 0, 0);";

std::uint64_t big_endian(std::string_view bytes) {
    std::uint64_t value = 0;
    for (const char c : bytes) value = value << 8 | static_cast<unsigned char>(c);
    return value;
}

base::Xid run_of(base::Xid xid) {
    xid.counter -= xid.counter % run_xids;
    return xid;
}

std::int64_t as_column(std::uint64_t lsn) { return static_cast<std::int64_t>(lsn); }
std::uint64_t lsn_in(const Statement& row, int column) { return static_cast<std::uint64_t>(row.number(column)); }

template <class... Values>
bool run_with(Statement& statement, const Values&... values) {
    int index = 0;
    (statement.bind(++index, values), ...);
    return statement.run();
}

}  // namespace

std::string xid_key(const base::Xid& xid) {
    std::string key;
    const auto put = [&](std::uint64_t value, int width) {
        for (int i = width - 1; i >= 0; --i) key += static_cast<char>(value >> (8 * i));
    };
    put(xid.coordinator.packed(), 8);
    put(xid.incarnation, 4);
    if (xid.cluster != 0) put(xid.cluster, 4);  // A cluster without an identity has shorter keys.
    put(xid.counter, 8);
    return key;
}

base::Xid xid_of(std::string_view key) {
    if (key.size() != 20 && key.size() != 24) return {};
    const std::string_view counter = key.substr(key.size() - 8), cluster = key.substr(12, key.size() - 20);
    return {base::NodeId::from_packed(big_endian(key.substr(0, 8))), static_cast<base::Incarnation>(big_endian(key.substr(8, 4))),
            big_endian(counter), static_cast<std::uint32_t>(big_endian(cluster))};
}

std::string term_of(std::string_view text) {
    constexpr std::string_view digits = "0123456789abcdefghijklmnopqrstuv";
    std::string term(12, '0');
    std::uint64_t hash = base::digest128(text).low;
    for (char& digit : term) digit = digits[std::exchange(hash, hash / digits.size()) % digits.size()];
    return term;
}

base::Error IndexFile::error() {
    const int code = m_connection.result_code();
    if (code == SQLITE_CORRUPT || code == SQLITE_NOTADB || code == SQLITE_ERROR || code == SQLITE_CONSTRAINT) m_damaged = true;
    return base::unavailable(m_damaged
                                 ? msg("the index %1 is damaged or outdated, and is being rebuilt", m_path)
                                 : msg("cannot use %1: %2", m_path,
                                       base::verbatim(base::shown(m_connection.is_open() ? sqlite3_errmsg(m_connection.get()) : ""))));
}

base::Error IndexFile::closed() const { return base::unavailable(msg("the index %1 is not open", m_path)); }

base::Result<IndexPosition> IndexFile::connect() {
    // SQLite would create the file readable for all users, but copies its mode to the write-ahead log.
    if (const int file = ::open(m_path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600); file >= 0) ::close(file);
    auto connection = open_with_checksums(m_path, Connection::Mode::existing);
    if (!connection) return connection.error();
    m_connection = std::move(*connection);
    if (!m_connection.execute(index_settings)) return error();
    const auto version = m_connection.number("PRAGMA user_version");
    if (!version) return error();
    const std::string create = std::string("BEGIN;") + index_tables + "PRAGMA user_version=" + std::to_string(index_version) + ";COMMIT";
    if (*version != index_version && !m_connection.execute(create.c_str())) return error();
    Statements& to = m_statements;
    Statement position;
    const auto prepared = prepare_all(
        m_connection,
        {{&to.put_places, "INSERT INTO places VALUES(?1, ?2, ?3)"},
         {&to.put_terms, "INSERT INTO terms(rowid, text) VALUES(?1, ?2)"},
         {&to.put_undecided, "REPLACE INTO undecided VALUES(?1, ?2, ?3)"},
         {&to.drop_undecided, "DELETE FROM undecided WHERE xid = ?1"},
         {&to.put_reversed, "REPLACE INTO reversed VALUES(?1)"},
         {&to.put_position, "UPDATE position SET lsn = ?1, hlc = ?2, broken = ?3"},
         {&to.places, "SELECT first_lsn, lsns FROM places WHERE run = ?1 ORDER BY first_lsn"},
         {&to.oldest, "SELECT rowid FROM terms WHERE terms MATCH ?1 AND rowid > ?2 AND rowid < ?3 ORDER BY rowid LIMIT ?4"},
         {&to.newest, "SELECT rowid FROM terms WHERE terms MATCH ?1 AND rowid > ?2 AND rowid < ?3 ORDER BY rowid DESC LIMIT ?4"},
         {&to.undecided, "SELECT xid, lsn, debits FROM undecided ORDER BY lsn"},
         {&to.reversed, "SELECT lsn FROM reversed ORDER BY lsn"},
         {&position, "SELECT lsn, hlc, broken FROM position"}});
    if (!prepared || position.step() == Statement::Step::error) return error();
    return IndexPosition{lsn_in(position, 0), position.number(1), position.number(2) != 0};
}

base::Result<IndexPosition> IndexFile::open(bool anew) {
    close(false);
    const std::lock_guard lock(m_mutex);
    for (bool replace = anew || m_damaged;; replace = true) {
        std::error_code failure;
        if (replace) std::filesystem::remove(m_path + "-wal", failure);
        if (replace && !failure) std::filesystem::remove(m_path, failure);
        if (m_damaged.exchange(static_cast<bool>(failure)) && !failure) m_replaced = true;
        if (failure) return base::unavailable(msg("cannot use %1: %2", m_path, base::verbatim(failure.message())));
        auto position = connect();
        if (position) return position;
        m_statements = {};
        m_connection.close(false);
        if (replace || !m_damaged) return position;
    }
}

void IndexFile::close(bool checkpoint) {
    const std::lock_guard lock(m_mutex);
    m_statements = {};
    m_connection.close(checkpoint);
}

bool IndexFile::write_places(const IndexBatch& batch) {
    struct Row {
        std::uint64_t first_lsn = 0, last_lsn = 0;
        std::string lsns = {};
    };
    std::map<base::Xid, Row> rows;
    for (const auto& [xid, lsn] : batch.places) {
        Row& row = rows.try_emplace(run_of(xid), Row{lsn, lsn}).first->second;
        put_varint(row.lsns, xid.counter % run_xids);
        put_varint(row.lsns, lsn - std::exchange(row.last_lsn, lsn));
    }
    return std::ranges::all_of(rows, [this](const auto& one) {
        return run_with(m_statements.put_places, xid_key(one.first), as_column(one.second.first_lsn), one.second.lsns);
    });
}

// FTS5 begins a new segment whenever the rowid falls, so the terms are written in order.
bool IndexFile::write(const IndexBatch& batch) {
    Statements& to = m_statements;
    const auto drop = [&](const base::Xid& xid) { return run_with(to.drop_undecided, xid_key(xid)); };
    const auto keep = [&](const UndecidedBranch& one) {
        return run_with(to.put_undecided, xid_key(one.xid), as_column(one.lsn), std::int64_t{one.debits});
    };
    const auto reverse = [&](std::uint64_t lsn) { return run_with(to.put_reversed, as_column(lsn)); };
    const auto add_terms = [&](const auto& one) { return run_with(to.put_terms, as_column(one.first), one.second); };
    const IndexPosition& position = batch.position;
    return m_connection.execute("BEGIN") && write_places(batch) && std::ranges::all_of(batch.decided, drop) &&
           std::ranges::all_of(batch.undecided, keep) && std::ranges::all_of(batch.reversed, reverse) &&
           run_with(to.put_position, as_column(position.lsn), position.hlc, std::int64_t{position.broken}) &&
           std::ranges::all_of(batch.terms, add_terms) && m_connection.execute("COMMIT");
}

base::Result<> IndexFile::add(const IndexBatch& batch) {
    const std::lock_guard lock(m_mutex);
    if (!m_connection.is_open()) return closed();
    if (write(batch)) return base::Ok{};
    const base::Error failure = error();
    (void)m_connection.execute("ROLLBACK");  // fails if SQLite has already rolled back
    return failure;
}

template <class Take>
base::Result<> IndexFile::each_row(Statement& select, const Take& take) {
    auto step = select.step();
    for (; step == Statement::Step::row; step = select.step()) take(select);
    base::Result<> read = step == Statement::Step::error ? base::Result<>(error()) : base::Ok{};
    select.reset();
    return read;
}

base::Result<Lsns> IndexFile::places_of(const base::Xid& xid) {
    const std::lock_guard lock(m_mutex);
    if (!m_connection.is_open()) return closed();
    const std::string run = xid_key(run_of(xid));
    m_statements.places.bind(1, run);
    Lsns found;
    const auto read = each_row(m_statements.places, [&](const Statement& row) {
        std::string_view rest = row.bytes(1);
        for (std::uint64_t lsn = lsn_in(row, 0), place = 0, distance = 0; take_varint(rest, place) && take_varint(rest, distance);) {
            lsn += distance;
            if (place == xid.counter % run_xids) found.push_back(lsn);
        }
    });
    return read ? base::Result<Lsns>(std::move(found)) : read.error();
}

base::Result<Lsns> IndexFile::find(const std::string& query, const Range& range) {
    const std::lock_guard lock(m_mutex);
    if (!m_connection.is_open()) return closed();
    Statement& select = range.newest_first ? m_statements.newest : m_statements.oldest;
    select.bind(1, query);
    select.bind(2, as_column(range.after));
    select.bind(3, as_column(range.before));
    select.bind(4, as_column(range.most));
    Lsns found;
    const auto read = each_row(select, [&](const Statement& row) { found.push_back(lsn_in(row, 0)); });
    return read ? base::Result<Lsns>(std::move(found)) : read.error();
}

base::Result<std::vector<UndecidedBranch>> IndexFile::undecided() {
    const std::lock_guard lock(m_mutex);
    if (!m_connection.is_open()) return closed();
    std::vector<UndecidedBranch> found;
    const auto read = each_row(m_statements.undecided, [&](const Statement& row) {
        found.push_back({xid_of(row.bytes(0)), lsn_in(row, 1), row.number(2) != 0});
    });
    if (!read) return read.error();
    return found;
}

base::Result<Lsns> IndexFile::reversed() {
    const std::lock_guard lock(m_mutex);
    if (!m_connection.is_open()) return closed();
    Lsns found;
    const auto read = each_row(m_statements.reversed, [&](const Statement& row) { found.push_back(lsn_in(row, 0)); });
    return read ? base::Result<Lsns>(std::move(found)) : read.error();
}

}  // namespace indoubt::storage
