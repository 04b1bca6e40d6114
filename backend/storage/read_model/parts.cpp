// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/read_model/parts.h"

#include <array>
#include <string>

#include "base/spelling.h"
#include "storage/read_model/schema.h"
#include "storage/read_model/totals.h"

namespace indoubt::read_model {
namespace {

struct DerivedPart {
    std::string name;
    int version;
    const char* drop;  // It also names the tables that only earlier versions had.
    const char* schema;
    std::optional<std::int64_t> Unbuilt::*next;
};

std::array<DerivedPart, 3> derived_parts() {
    return {{{"rows", rows_version, "DROP TABLE IF EXISTS payment; DROP TABLE IF EXISTS route;", rows_schema, &Unbuilt::rows},
             {"text", text_version * 1000 + base::spelling_version, "DROP TABLE IF EXISTS grams; DROP TABLE IF EXISTS name;", text_schema,
              &Unbuilt::text},
             // The flags of the rows say which payments the totals include.
             {"totals", totals_version * 1000 + rows_version, "DROP TABLE IF EXISTS minute;", minute_schema, &Unbuilt::totals}}};
}

// A file from before this table has the first version of each part.
constexpr const char* part_schema =
    "CREATE TABLE IF NOT EXISTS part(name TEXT PRIMARY KEY, version INTEGER NOT NULL, next INTEGER NOT NULL DEFAULT 0);"
    "INSERT OR IGNORE INTO part(name, version) VALUES('rows', 1), ('text', 1001), ('totals', 1001);";

Result<> execute_sql(storage::Connection& connection, const std::string& sql) {
    return connection.execute(sql.c_str()) ? Result<>(base::Ok{}) : file_error(connection);
}

}  // namespace

Result<Unbuilt> empty_outdated_parts(storage::Connection& connection, bool is_new_file) {
    if (auto created = execute_sql(connection, part_schema); !created) return created.error();
    Unbuilt unbuilt;
    for (const DerivedPart& part : derived_parts()) {
        const std::string version = std::to_string(part.version), row = " WHERE name = '" + part.name + "'";
        const auto read = [&](const std::string& value) { return connection.number(("SELECT " + value + " FROM part" + row).c_str()); };
        const auto is_current = read("version = " + version);
        if (!is_current) return file_error(connection);
        if (is_new_file || *is_current == 0) {
            std::string sql = std::string(part.drop) + part.schema;
            sql.append("UPDATE part SET next = coalesce((SELECT min(id) FROM body), 0), version = ").append(version).append(row);
            if (auto emptied = execute_sql(connection, sql); !emptied) return emptied.error();
        }
        const auto next = read("next");
        if (!next) return file_error(connection);
        if (*next != 0) unbuilt.*part.next = *next;
    }
    return unbuilt;
}

Result<> save_unbuilt(storage::Connection& connection, const Unbuilt& unbuilt) {
    std::string sql;
    for (const DerivedPart& part : derived_parts())
        sql += "UPDATE part SET next = " + std::to_string((unbuilt.*part.next).value_or(0)) + " WHERE name = '" + part.name + "';";
    return execute_sql(connection, sql);
}

}  // namespace indoubt::read_model
