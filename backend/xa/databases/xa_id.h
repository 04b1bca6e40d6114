// SPDX-License-Identifier: GPL-3.0-or-later
// The id that a transaction manager gives to one branch (X/Open XA): a format, the global transaction's id and the branch's own. MariaDB
// stores the three separately. PostgreSQL has a single string, into which drivers encode all three. Pure functions; any thread.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace indoubt::databases {

struct XaId {
    std::int64_t format = 0;     // 32 bits in Java and MariaDB; MySQL accepts 63
    std::string global, branch;  // bytes: 1 to 64 and 0 to 64
    friend bool operator==(const XaId&, const XaId&) = default;
};

// Narayana's format id for JTA, and the size of the Uid that its global ids and branch ids start with.
inline constexpr std::int32_t narayana_format = 131077;
inline constexpr std::size_t narayana_uid_bytes = 28;
inline constexpr std::int32_t bitronix_format = 1114926712;  // "Btnx"

// Parses a gid of pg_prepared_xacts as pgjdbc and psycopg write it: format_base64(global)_base64(branch). Empty for a plain gid.
std::optional<XaId> xa_of_gid(std::string_view gid);
std::string gid_of(const XaId& id);

// The column `data` of XA RECOVER FORMAT='SQL': 'global','branch',format or the same in hexadecimal digits.
std::optional<XaId> xa_of_sql(std::string_view data);
// The form that XA COMMIT and XA ROLLBACK take. It is always hexadecimal, so no byte can terminate the enclosing literal.
std::string sql_of(const XaId& id);

// For display: the text if it is readable, otherwise hexadecimal digits.
bool is_readable(std::string_view bytes);  // text without control characters
std::string readable(std::string_view bytes);

}  // namespace indoubt::databases
