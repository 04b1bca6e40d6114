// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/log/sqlite_log.h"

#include <algorithm>

#include "base/text.h"
#include "events/fetch_ahead.h"
#include "storage/disk/file_lock.h"
#include "storage/log/log_writer.h"
#include "storage/tables/duplicate_index.h"
#include "storage/tables/examine.h"
#include "storage/tables/recovery.h"
#include "storage/log/salvage.h"
#include "storage/tables/schema.h"

namespace indoubt::storage {

base::Result<OpenedLog> SqliteLog::open(const std::string& path, LogOptions options, LogCallbacks callbacks) {
    const auto foreign_after_hlc = options.foreign_after_hlc;
    if (!foreign_after_hlc && !(options.accept_loss && is_damaged_beside_its_records(path))) {
        auto whole = Writer::open(path, options, callbacks);
        if (!whole.ok() && whole.error().code == base::ErrorCode::internal && has_damaged_schema(path))
            whole = base::data_loss(msg("the database is damaged (%1); %2", whole.error().message, put_back(path)));
        if (whole.ok() || !options.accept_loss || whole.error().code != base::ErrorCode::data_loss) return whole;
    }
    const bool is_original = FileLock::look(path).place() == FileLock::place_of(path);
    auto kept = salvage(path, foreign_after_hlc);
    if (!kept.ok()) return kept.error();
    if (auto lock = FileLock::take(path); lock && is_original) lock->remember_place(FileLock::place_of(path));  // The new file is no copy.
    options.accept_loss = true;
    auto opened = Writer::open(path, std::move(options), std::move(callbacks));
    if (!opened.ok()) return opened;
    opened->missing = MissingRecords{foreign_after_hlc ? msg("its files come from a copy of the cluster that has run on its own") : msg("its files could not be read completely"),
                                     opened->missing ? opened->missing->durable_lsn : 0};
    opened->remarks.push_back(std::move(*kept));
    return opened;
}

base::Result<events::Event> SqliteLog::first(const std::string& path) {
    auto connection = Connection::open(path, Connection::Mode::untouched, nullptr);
    if (!connection) return connection.error();
    auto records = read_records(*connection, 1, 1);
    if (!records) return records.error();
    if (records->empty()) return base::not_found(msg("the database %1 contains no records", path));
    return std::move(records->front());
}

bool SqliteLog::is_newer(const std::string& path) {
    auto connection = Connection::open(path, Connection::Mode::untouched, nullptr);
    if (!connection) return false;
    const auto id = connection->number("PRAGMA application_id"), version = connection->number("PRAGMA user_version");
    return id && version && *id == application_id && *version > schema_version;
}

SqliteLog::SqliteLog(std::unique_ptr<Writer> writer) : m_writer(std::move(writer)) {}
SqliteLog::~SqliteLog() = default;

void SqliteLog::append(const ports::AppendPtr& event, bool forced) { m_writer->append(event, forced); }
void SqliteLog::snapshot(std::uint64_t lsn, ports::Snapshot snapshot) { m_writer->snapshot(lsn, std::move(snapshot)); }
void SqliteLog::keep(ports::PaidList list) { m_writer->keep(std::move(list)); }
bool SqliteLog::may_know(const base::Digest128& key) const { return m_writer->paid().may_know(key); }
void SqliteLog::ask(ports::PaidQuestion question) { m_writer->paid().ask(question); }
bool SqliteLog::knows_all() const { return m_writer->paid().knows_all(); }
base::Result<> SqliteLog::begin_incarnation(std::uint64_t number) { return m_writer->begin_incarnation(number); }
void SqliteLog::close() { m_writer->stop(Writer::Stop::close); }
void SqliteLog::abandon() { m_writer->stop(Writer::Stop::abandon); }
base::Result<std::vector<events::Event>> SqliteLog::read(std::uint64_t from_lsn, std::size_t most) const {
    const auto recent = m_writer->indexer().recent().read(std::max<std::uint64_t>(from_lsn, 1), most);
    if (recent.empty())
        return m_writer->reader().ask<std::vector<events::Event>>([&](Connection& reader) { return read_records(reader, std::max<std::uint64_t>(from_lsn, 1), most); });
    std::vector<events::Event> events;
    events.reserve(recent.size());
    for (std::size_t i = 0; i < recent.size(); ++i) {
        events::fetch_ahead(recent, i);
        events.push_back(*recent[i]);
    }
    return events;
}
bool SqliteLog::catch_up(std::int64_t most_ms) const { return m_writer->indexer().catch_up(most_ms); }
base::Result<FoundRecords> SqliteLog::payment(const base::Xid& xid) const {
    return m_writer->search<FoundRecords>([&](IndexFile& index, Connection& log) { return records_of_payment(index, log, xid); });
}
base::Result<std::vector<FoundRecords>> SqliteLog::payments(std::span<const base::Xid> xids) const {
    return m_writer->search<std::vector<FoundRecords>>([&](IndexFile& index, Connection& log) { return records_of_payments(index, log, xids); });
}
base::Result<FoundRecords> SqliteLog::account(std::string_view account, std::size_t most, std::uint64_t below) const {
    return m_writer->search<FoundRecords>([&](IndexFile& index, Connection& log) { return records_of_account(index, log, account, most, below); });
}
base::Result<NamedBanks> SqliteLog::banks_named(std::string_view account, std::uint64_t after_lsn, std::size_t most, std::string_view own) const {
    return m_writer->search<NamedBanks>([&](IndexFile& index, Connection& log) { return storage::banks_named(index, log, account, after_lsn, most, own); });
}
base::Result<std::vector<events::EarlierPayment>> SqliteLog::paid_like(std::span<const events::Likeness> rows, events::Day today) const {
    return m_writer->search<std::vector<events::EarlierPayment>>([&](IndexFile& index, Connection& log) { return payments_like(index, log, rows, today); });
}
LogStats SqliteLog::stats() const { return m_writer->stats(); }
const std::string& SqliteLog::path() const { return m_writer->path(); }

}  // namespace indoubt::storage
