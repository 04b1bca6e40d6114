// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the tables and stored programs of PostgreSQL that cannot take part in a branch.
#pragma once
#include <optional>

#include "xa/databases/postgres_connection.h"

namespace indoubt::sql {

struct TableFindings {
    bool has_unlogged = false;  // anywhere in the database, so each branch must run `unlogged_write_check`
    std::optional<Text> problem = {};
};
// With `strict`, it also follows the text of the procedures and triggers.
base::Result<TableFindings> inspect_tables(databases::PostgresConnection& connection, bool strict);

// If the transaction has written to an unlogged table, this fails with `unlogged_write_state` and the table's name as the message.
inline constexpr const char* unlogged_write_check = R"(DO $$ DECLARE v_table text; BEGIN
SELECT relname INTO v_table FROM pg_locks JOIN pg_class ON oid = relation
  WHERE pid = pg_backend_pid() AND mode = 'RowExclusiveLock' AND relpersistence = 'u' AND relkind = 'r';
IF FOUND THEN RAISE '%', v_table USING ERRCODE = 'IU001'; END IF; END $$)";
inline constexpr std::string_view unlogged_write_state = "IU001";
Text unlogged_text(const std::string& table);

}  // namespace indoubt::sql
