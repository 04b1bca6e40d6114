// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/log/salvage.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>

#include "base/text.h"
#include "storage/log/record_copy.h"
#include "storage/tables/record_reader.h"
#include "storage/tables/recovery.h"
#include "storage/tables/schema.h"
#include "storage/tables/schema_version.h"

namespace indoubt::storage {

namespace {

// By name. Quoting distinguishes a text from a blob with the same bytes.
std::map<std::string, std::string> table_definitions(Connection& database) {
    std::map<std::string, std::string> definitions;
    auto rows = Statement::prepare(database, "SELECT name, quote(type) || quote(name) || quote(tbl_name) || quote(sql) FROM sqlite_schema");
    while (rows && rows->step() == Statement::Step::row) definitions.emplace(rows->bytes(0), rows->bytes(1));
    return definitions;
}

// SQLite treats a database as read-only if the write version in its header is above 2.
bool header_forbids_writes(const std::string& path) {
    constexpr std::streamoff write_version_at = 18;
    return std::ifstream(path, std::ios::binary).seekg(write_version_at).get() > 2;
}

bool passes_quick_check(Connection& log) {
    auto check = Statement::prepare(log, "PRAGMA quick_check(1)");
    return check && check->step() == Statement::Step::row && check->bytes(0) == "ok";
}

bool all_records_are_readable(Connection& log) {
    const auto last = last_record(log);
    std::uint64_t reached = 0;
    const auto read = read_stored(log, 1, [&reached](const StoredRecord& record) {
        reached = record.lsn;
        return true;
    });
    return read && last && reached == *last;
}

}  // namespace

bool has_damaged_schema(const std::string& path) {
    auto log = Connection::open(path, Connection::Mode::untouched, nullptr);
    auto model = Connection::open(":memory:", Connection::Mode::create, nullptr);
    if (!log || !model || !prepare_schema(*model)) return false;
    const auto id = log->number("PRAGMA application_id"), version = log->number("PRAGMA user_version");
    if (!id || !version || *version > schema_version) return false;
    const auto actual = table_definitions(*log);
    auto expected = table_definitions(*model);
    if (*id != application_id) return std::ranges::includes(actual, expected);  // Otherwise it belongs to another program.
    // An older log lacks the later tables.
    if (*version < schema_version) std::erase_if(expected, [&](const auto& table) { return !actual.contains(table.first); });
    return *version < 0 || actual.empty() || !std::ranges::includes(actual, expected) || header_forbids_writes(path);
}

bool is_damaged_beside_its_records(const std::string& path) {
    auto log = Connection::open(path, Connection::Mode::untouched, nullptr);
    if (!log) return false;
    if (const auto version = log->number("PRAGMA user_version"); version && *version > schema_version) return false;
    // Salvaging stops at the first unreadable record, whereas opening may start from a later snapshot.
    return (!passes_quick_check(*log) || has_damaged_schema(path)) && all_records_are_readable(*log);
}

base::Result<std::string> salvage(const std::string& path, std::optional<std::int64_t> until_hlc) {
    const std::string fresh = path + ".readable";
    std::error_code code;
    const auto part = copy_readable(path, Connection::Mode::untouched, until_hlc.value_or(ReadablePart::all), fresh);
    if (auto kept = part.ok() ? sync_log(fresh) : base::Result<>(part.error()); !kept.ok()) {
        std::filesystem::remove(fresh, code);
        return kept.error();
    }
    const std::uint64_t last = part->last_lsn;
    const std::string first_name = path + (until_hlc ? ".rehearsed" : ".damaged");
    std::string aside = first_name;
    for (int i = 2; std::filesystem::exists(aside, code); ++i) aside = first_name + "-" + std::to_string(i);
    if (std::filesystem::exists(path, code)) std::filesystem::rename(path, aside, code);
    if (code) return base::Error{base::ErrorCode::permission_denied, msg("cannot rename %1: %2", path, code.message())};
    std::error_code ignored;  // there may be none
    std::filesystem::rename(path + "-wal", aside + "-wal", ignored);
    std::filesystem::remove(path + "-shm", ignored);
    if (last > 0)
        std::filesystem::rename(fresh, path, code);
    else
        std::filesystem::remove(fresh, ignored);
    if (code) return base::Error{base::ErrorCode::permission_denied, msg("cannot rename %1: %2", fresh, code.message())};
    if (until_hlc) return "the records after " + std::to_string(last) + " were dropped; the whole file is kept as " + aside;
    return (last > 0 ? "records 1 to " + std::to_string(last) + " could be read" : "no record could be read") +
           std::string("; the damaged file is kept as ") + aside;
}

}  // namespace indoubt::storage
