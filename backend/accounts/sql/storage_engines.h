// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the tables of MySQL and MariaDB that a branch would change although their storage engine cannot roll back. It reads the text of
// stored programs, so it finds the usual statements and not all.
#pragma once
#include <string>

#include "xa/databases/rows.h"

namespace indoubt::sql {

// Their names.
inline constexpr const char* unsafe_tables_query =
    "SELECT t.table_name FROM information_schema.tables t JOIN information_schema.engines e ON e.engine = t.engine "
    "WHERE t.table_schema = database() AND e.transactions <> 'YES'";
// The name of a routine or of a trigger's table, and the text.
inline constexpr const char* stored_programs_query =
    "SELECT CAST(routine_name AS BINARY), CAST(routine_definition AS BINARY) FROM information_schema.routines WHERE routine_schema = "
    "database() "
    "UNION ALL SELECT CAST(event_object_table AS BINARY), CAST(action_statement AS BINARY) FROM information_schema.triggers WHERE "
    "trigger_schema = database()";

// The first of those tables that the journal, the two procedures or anything that they use writes to. Empty if there is none.
std::string written_table(const databases::Rows& unsafe_tables, const databases::Rows& programs);

}  // namespace indoubt::sql
