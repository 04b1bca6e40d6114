// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/log_reader.h"

#include "storage/disk/file_lock.h"
#include "storage/tables/examine.h"
#include "storage/tables/paid_table.h"
#include "storage/tables/record_reader.h"
#include "storage/tables/recovery.h"

namespace indoubt::storage {

struct LogReader::Parts {
    std::string path;
    Connection connection;
};

base::Result<LogReader> LogReader::open(const std::string& path, Beside beside) {
    auto connection = open_log(path, beside == Beside::nobody ? Connection::Mode::untouched : Connection::Mode::read_only);
    if (!connection.ok()) return connection.error();
    return LogReader(std::make_unique<Parts>(Parts{path, std::move(*connection)}));
}

LogReader::LogReader(std::unique_ptr<Parts> parts) : m_parts(std::move(parts)) {}
LogReader::LogReader(LogReader&&) noexcept = default;
LogReader& LogReader::operator=(LogReader&&) noexcept = default;
LogReader::~LogReader() {
    if (m_parts) m_parts->connection.close(false);
}

const std::string& LogReader::path() const { return m_parts->path; }

base::Result<std::uint64_t> LogReader::last_lsn() { return last_record(m_parts->connection); }

// A damaged page anywhere in the file is an error, also in a table that only the next recovery would read.
base::Result<bool> LogReader::has_intact_paid_keys() {
    const auto sound = m_parts->connection.number("SELECT quick_check = 'ok' FROM pragma_quick_check");
    if (!sound.ok()) return sound.error();
    if (*sound == 0) return base::data_loss(msg("the database %1 has a malformed page", m_parts->path));
    return paid_table_is_intact(m_parts->connection);
}

base::Result<std::string> LogReader::missing() {
    const auto last = last_lsn();
    if (!last.ok()) return last.error();
    return what_is_older(m_parts->path, *last, FileLock::look(m_parts->path).durable_lsn()).english();
}

base::Result<std::vector<events::Event>> LogReader::read(std::uint64_t from, std::size_t most) {
    return read_records(m_parts->connection, from, most);
}
base::Result<> LogReader::each(std::uint64_t from, const std::function<bool(const StoredRecord&)>& take) {
    return read_stored(m_parts->connection, from, take);
}
base::Result<StoredSnapshot> LogReader::snapshot() { return read_snapshot(m_parts->connection); }

}  // namespace indoubt::storage
