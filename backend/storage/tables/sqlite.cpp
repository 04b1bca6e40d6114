// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/sqlite.h"

#include <sqlite3.h>
#include <sys/stat.h>

#include "base/disk_limits.h"
#include "base/text.h"
#include "storage/tables/examine.h"
#include "storage/tables/record_reader.h"
#include "base/shown_text.h"

namespace indoubt::storage {

namespace {

using base::Error;
using base::ErrorCode;

// For its memory statistics, SQLite takes one global mutex in every allocation. They can be disabled only before its first use.
[[maybe_unused]] const int statistics_disabled = sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);

// What writes: SQLite names a full disk only, and of that not every kind.
bool wrote(int code) {
    switch (code) {
        case SQLITE_IOERR_WRITE:
        case SQLITE_IOERR_FSYNC:
        case SQLITE_IOERR_DIR_FSYNC:
        case SQLITE_IOERR_TRUNCATE:
        case SQLITE_IOERR_SHMOPEN:
        case SQLITE_IOERR_SHMSIZE:
        case SQLITE_IOERR_SHMMAP: return true;
        default: return (code & 0xff) == SQLITE_CANTOPEN;
    }
}

// `system`: the errno behind it.
Error what_failed(int code, const std::string& path, const Text& detail, int system) {
    if (const Text no_room = wrote(code) ? base::no_room(system) : Text(); !no_room.empty())
        return {ErrorCode::resource_exhausted, msg("%1, then restart the node", no_room)};
    switch (code & 0xff) {
        case SQLITE_FULL: return {ErrorCode::resource_exhausted, msg("the disk is full; free some space, then restart the node")};
        case SQLITE_CORRUPT: return {ErrorCode::data_loss, msg("the database is damaged (%1); %2", detail, put_back(path))};
        case SQLITE_NOTADB: return {ErrorCode::data_loss, msg("this is not an SQLite database, or its first page is damaged; %1", put_back(path))};
        case SQLITE_READONLY:
        case SQLITE_PERM:
        case SQLITE_CANTOPEN:
            return {ErrorCode::permission_denied, msg("it is not writable (%1); check the permissions of the file and its directory", detail)};
        case SQLITE_BUSY:
        case SQLITE_LOCKED: return {ErrorCode::failed_precondition, msg("it is in use by another process; stop that process first")};
        case SQLITE_IOERR:
            return {ErrorCode::data_loss, msg("I/O error (%1, code %2); data that was not reported as durable may be lost", detail, code)};
        default: return {ErrorCode::internal, detail};
    }
}

Text operation_text(Operation doing, const std::string& path) {
    switch (doing) {
        case Operation::open: return msg("cannot open %1", path);
        case Operation::read: return msg("cannot read %1", path);
        case Operation::read_snapshot: return msg("cannot read the snapshot in %1", path);
        case Operation::write: return msg("cannot write to %1", path);
        case Operation::migrate: return msg("cannot migrate %1", path);
        case Operation::opening: return msg("opening %1", path);
        case Operation::reading: return msg("reading %1", path);
        case Operation::reading_paid: return msg("reading the index of committed payments in %1", path);
        case Operation::writing: return msg("writing to %1", path);
        case Operation::writing_snapshot: return msg("writing a snapshot to %1", path);
        case Operation::syncing: return msg("syncing %1", path);
        case Operation::checkpointing: return msg("checkpointing the write-ahead log into %1", path);
    }
    return {};
}

Error error_of(int code, const std::string& path, Operation doing, const Text& detail, int system = 0) {
    Error error = what_failed(code, path, detail, system);
    error.message = msg("%1: %2", operation_text(doing, path), error.message);
    return error;
}

// SQLite asks its VFS for the errno of some failures only; a commit is not among them.
int system_error(sqlite3* db) {
    sqlite3_vfs* vfs = nullptr;
    const bool known = sqlite3_file_control(db, "main", SQLITE_FCNTL_VFS_POINTER, &vfs) == SQLITE_OK && vfs != nullptr && vfs->xGetLastError != nullptr;
    return known ? vfs->xGetLastError(vfs, 0, nullptr) : sqlite3_system_errno(db);
}

bool has_write_ahead_log(const std::string& path) {
    struct stat status {};
    return ::stat((path + "-wal").c_str(), &status) == 0 && status.st_size > 0;
}

std::string uri_of(const std::string& path) {
    std::string uri = path.starts_with("/") ? "file://" : "file:";
    for (const char c : path) uri += c == '%' ? "%25" : c == '?' ? "%3f" : c == '#' ? "%23" : std::string(1, c);
    return uri;
}

}  // namespace

// How SQLite reads a write-ahead log without a trace: it keeps the index over it in a file of its own, but in memory where the connection is
// exclusive, for which it locks the database, but not under the VFS that knows no locks. Where there is no write-ahead log it would make an
// empty one, unless it is told that nothing can change.
base::Result<Connection> Connection::open(const std::string& path, Mode mode, const char* vfs) {
    const bool untouched = mode == Mode::untouched || mode == Mode::alone, logged = mode == Mode::untouched && has_write_ahead_log(path);
    const int flags = SQLITE_OPEN_NOMUTEX | (mode == Mode::read_only || untouched ? SQLITE_OPEN_READONLY : SQLITE_OPEN_READWRITE) |
                      (mode == Mode::create ? SQLITE_OPEN_CREATE : 0) | (untouched ? SQLITE_OPEN_URI : 0);
    const std::string name = !untouched ? path : uri_of(path) + (logged ? "" : "?immutable=1");
    Connection connection;
    connection.m_path = path;
    const int result = sqlite3_open_v2(name.c_str(), &connection.m_db, flags, logged ? "unix-none" : vfs);
    if (result != SQLITE_OK) return connection.error(Operation::open);
    if (untouched) {
        sqlite3_db_config(connection.m_db, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr);
        if (auto alone = connection.execute("PRAGMA locking_mode=EXCLUSIVE"); !alone.ok()) return alone.error();
    }
    sqlite3_extended_result_codes(connection.m_db, 1);
    sqlite3_busy_timeout(connection.m_db, 2000);
    // SQLite opens a file it may not write read-only, without a word.
    if (mode != Mode::read_only && !untouched && sqlite3_db_readonly(connection.m_db, "main") == 1)
        return error_of(SQLITE_READONLY, path, Operation::open, msg("the file is read-only"));
    return connection;
}

Connection& Connection::operator=(Connection&& other) noexcept {
    if (this != &other) {
        close(true);
        m_db = std::exchange(other.m_db, nullptr);
        m_path = std::move(other.m_path);
        m_unpacked = std::move(other.m_unpacked);
    }
    return *this;
}

void Connection::close(bool checkpoint) {
    if (m_db == nullptr) return;
    if (!checkpoint) sqlite3_db_config(m_db, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr);
    sqlite3_close_v2(std::exchange(m_db, nullptr));
}

base::Result<> Connection::execute(const char* sql) {
    if (sqlite3_exec(m_db, sql, nullptr, nullptr, nullptr) != SQLITE_OK) return error(Operation::write);
    return base::Ok{};
}

base::Result<std::int64_t> Connection::number(const char* sql) {
    auto statement = Statement::prepare(*this, sql);
    if (!statement.ok()) return statement.error();
    switch (statement->step()) {
        case Statement::Step::row: return statement->number(0);
        case Statement::Step::done: return std::int64_t{0};
        case Statement::Step::error: break;
    }
    return error(Operation::read);
}

base::Result<> Connection::sync_file(Operation doing) {
    sqlite3_file* file = nullptr;
    int result = sqlite3_file_control(m_db, "main", SQLITE_FCNTL_FILE_POINTER, &file);
    if (result == SQLITE_OK) result = file->pMethods->xSync(file, SQLITE_SYNC_NORMAL);
    if (result != SQLITE_OK) return error_of(result, m_path, doing, base::verbatim(sqlite3_errstr(result)), system_error(m_db));
    return base::Ok{};
}

base::Error Connection::error(Operation doing) const {
    if (m_db == nullptr) return error_of(SQLITE_NOMEM, m_path, doing, msg("out of memory"));
    return error_of(sqlite3_extended_errcode(m_db), m_path, doing, base::verbatim(base::shown(sqlite3_errmsg(m_db))), system_error(m_db));
}

UnpackedBlocks& Connection::unpacked() {
    if (!m_unpacked) m_unpacked = std::make_shared<UnpackedBlocks>();
    return *m_unpacked;
}

int Connection::result_code() const { return m_db == nullptr ? SQLITE_NOMEM : sqlite3_errcode(m_db) & 0xff; }

base::Result<Statement> Statement::prepare(Connection& connection, const char* sql) {
    Statement statement;
    if (sqlite3_prepare_v3(connection.get(), sql, -1, SQLITE_PREPARE_PERSISTENT, &statement.m_statement, nullptr) != SQLITE_OK)
        return connection.error(Operation::read);
    return statement;
}

Statement& Statement::operator=(Statement&& other) noexcept {
    if (this != &other) {
        finalize();
        m_statement = std::exchange(other.m_statement, nullptr);
    }
    return *this;
}

void Statement::finalize() { sqlite3_finalize(std::exchange(m_statement, nullptr)); }
void Statement::bind(int index, std::int64_t value) { sqlite3_bind_int64(m_statement, index, value); }
void Statement::bind(int index, std::string_view bytes) {
    sqlite3_bind_blob64(m_statement, index, bytes.data() != nullptr ? bytes.data() : "", bytes.size(), SQLITE_STATIC);
}
void Statement::bind_null(int index) { sqlite3_bind_null(m_statement, index); }

Statement::Step Statement::step() {
    switch (sqlite3_step(m_statement)) {
        case SQLITE_ROW: return Step::row;
        case SQLITE_DONE: return Step::done;
        default: return Step::error;
    }
}

void Statement::reset() { sqlite3_reset(m_statement); }
std::int64_t Statement::number(int column) const { return sqlite3_column_int64(m_statement, column); }
std::string_view Statement::bytes(int column) const {
    const auto* data = static_cast<const char*>(sqlite3_column_blob(m_statement, column));
    return {data != nullptr ? data : "", static_cast<std::size_t>(sqlite3_column_bytes(m_statement, column))};
}

base::Result<> prepare_all(Connection& connection, std::initializer_list<std::pair<Statement*, const char*>> statements) {
    for (const auto& [statement, sql] : statements) {
        auto prepared = Statement::prepare(connection, sql);
        if (!prepared.ok()) return prepared.error();
        *statement = std::move(*prepared);
    }
    return base::Ok{};
}

}  // namespace indoubt::storage
