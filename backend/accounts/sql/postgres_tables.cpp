// SPDX-License-Identifier: GPL-3.0-or-later
#include "accounts/sql/postgres_tables.h"

#include "accounts/sql/stored_programs.h"

namespace indoubt::sql {
namespace {

// The name is null if the table is outside the search path.
constexpr const char* unlogged_tables_query =
    "SELECT DISTINCT CASE WHEN pg_table_is_visible(oid) THEN relname END FROM pg_class WHERE relpersistence = 'u' AND relkind = 'r'";

// The rows for BranchReach, and whether each sends a notification. The text of a trigger is the name of its function.
constexpr const char* programs_query = R"(
SELECT proname, body, 0, body ~* '(^|;|\m(begin|then|else|loop))\s*notify\s|\mpg_notify\s*\('
  FROM pg_proc, regexp_replace(coalesce(pg_get_function_sqlbody(oid), prosrc), '--[^\n]*', '', 'g') body
  WHERE pronamespace NOT IN ('pg_catalog'::regnamespace, 'information_schema'::regnamespace)
UNION ALL SELECT relname, proname::text, 1, false FROM pg_trigger JOIN pg_class c ON c.oid = tgrelid JOIN pg_proc p ON p.oid = tgfoid
  WHERE NOT tgisinternal AND tgenabled IN ('O', 'A'))";

}  // namespace

Text unlogged_text(const std::string& table) {
    return msg("table %1 is unlogged, so a crash would empty it; run ALTER TABLE %1 SET LOGGED", table);
}

base::Result<TableFindings> inspect_tables(databases::PostgresConnection& connection, bool strict) {
    const auto unlogged = connection.pipeline({{unlogged_tables_query}});
    if (!unlogged) return unlogged.error();
    auto programs = strict ? connection.pipeline({{programs_query}}) : databases::Rows();
    if (!programs) return programs.error();
    const BranchReach reach(*programs);
    std::erase_if(*programs, [](const databases::Row& program) { return databases::text(program, 3) != "t"; });
    TableFindings findings{!unlogged->empty()};
    if (const std::string table = reach.first_written(*unlogged); !table.empty())
        findings.problem = unlogged_text(table);
    else if (const std::string routine = reach.first_called(*programs); !routine.empty())
        findings.problem = msg("%1 uses NOTIFY, which a prepared transaction cannot do, so a payment that reaches it would abort", routine);
    return findings;
}

}  // namespace indoubt::sql
