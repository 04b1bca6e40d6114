// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/mariadb_connection.h"

#include <mysql.h>
#include <mysqld_error.h>

#include <algorithm>

#include "base/bounded_read.h"
#include "base/text.h"
#include "xa/databases/address.h"
#include "xa/databases/typed_passwords.h"

namespace indoubt::databases {

namespace {

using base::Error;
using base::ErrorCode;

const char* or_null(const std::string& text) { return text.empty() ? nullptr : text.c_str(); }

ErrorCode code_of(unsigned number) {
    switch (number) {
        case ER_ACCESS_DENIED_ERROR:
        case ER_ACCESS_DENIED_NO_PASSWORD_ERROR:
            return ErrorCode::unauthenticated;
        case ER_DBACCESS_DENIED_ERROR:
        case ER_SPECIFIC_ACCESS_DENIED_ERROR:
        case ER_TABLEACCESS_DENIED_ERROR:
            return ErrorCode::permission_denied;
        case ER_SERVER_SHUTDOWN:
        case ER_CONNECTION_KILLED:
            return ErrorCode::unavailable;
        // From 2000 on the client library speaks: there is no connection, or it is lost.
        default:
            return number >= 2000 && number < 3000 ? ErrorCode::unavailable : ErrorCode::failed_precondition;
    }
}

// What the address leaves out stands in an option file.
std::string whose(const MariadbAddress& address) {
    std::string place = address.host.empty() ? address.option_file : address.host;
    if (place.empty()) place = "localhost";
    return address.user.empty() ? place : address.user + " at " + place;
}

}  // namespace

void MariadbConnection::End::operator()(st_mysql* connection) const { mysql_close(connection); }

base::Error MariadbConnection::error() {
    m_error = mysql_errno(m_connection.get());
    return {code_of(m_error), base::verbatim(mysql_error(m_connection.get()))};
}

Result<MariadbConnection> MariadbConnection::open(const Opening& opening, std::string& password) {
    const auto address = mariadb_address(opening.uri);
    if (!address) return address.error();
    if (!address->option_file.empty()) {  // the client library reads it without a limit
        constexpr std::size_t option_file_bytes_max = std::size_t{1} << 20;
        const auto options = base::read_file(address->option_file, option_file_bytes_max);
        if (!options && options.error().code == ErrorCode::invalid_argument) return options.error();
    }
    const unsigned seconds = static_cast<unsigned>(std::max(1, (opening.timeout_ms + 999) / 1000));
    const auto attempt = [&](const std::string& known, TypedPasswords::Try& last) -> Result<MariadbConnection> {
        MariadbConnection connection(mysql_init(nullptr));
        st_mysql* const raw = connection.m_connection.get();
        if (!raw) return Error{ErrorCode::resource_exhausted, msg("cannot allocate a connection: out of memory")};
        for (const auto option : {MYSQL_OPT_CONNECT_TIMEOUT, MYSQL_OPT_READ_TIMEOUT, MYSQL_OPT_WRITE_TIMEOUT})
            mysql_options(raw, option, &seconds);
        if (!address->option_file.empty()) mysql_options(raw, MYSQL_READ_DEFAULT_FILE, address->option_file.c_str());
        // Without a group the library reads no option file at all; [client] it always reads beside the one that is named.
        mysql_options(raw, MYSQL_READ_DEFAULT_GROUP, address->group.empty() ? "indoubt" : address->group.c_str());
        mysql_options(raw, MYSQL_SET_CHARSET_NAME, "utf8mb4");
        if (mysql_real_connect(raw, or_null(address->host), or_null(address->user), or_null(known), or_null(address->database),
                               address->port, or_null(address->socket), CLIENT_MULTI_RESULTS))
            return connection;
        const Error error = connection.error();
        last = {whose(*address), error.message.english().find("(using password: NO)") == std::string::npos};
        return error;
    };
    return TypedPasswords::here().connect<MariadbConnection>(opening, password, attempt);
}

Result<Rows> MariadbConnection::ask(const std::string& query) {
    auto all = ask_block(query);
    if (!all) return all.error();
    return all->empty() ? Rows{} : std::move(all->front());
}

Result<std::vector<Rows>> MariadbConnection::ask_block(const std::string& block) {
    st_mysql* const raw = m_connection.get();
    m_error = 0;
    if (mysql_real_query(raw, block.data(), block.size()) != 0) return error();
    std::vector<Rows> all;
    for (int more = 0; more == 0; more = mysql_next_result(raw)) {
        auto rows = next();
        if (!rows) return rows.error();
        if (*rows) all.push_back(std::move(**rows));
    }
    if (mysql_errno(raw) != 0) return error();  // a later statement failed
    return all;
}

Result<std::optional<Rows>> MariadbConnection::next() {
    st_mysql* const raw = m_connection.get();
    const std::unique_ptr<MYSQL_RES, void (*)(MYSQL_RES*)> result(mysql_store_result(raw), mysql_free_result);
    if (!result) {
        if (mysql_field_count(raw) != 0) return error();
        return std::optional<Rows>();
    }
    Rows rows;
    rows.reserve(static_cast<std::size_t>(mysql_num_rows(result.get())));
    const unsigned columns = mysql_num_fields(result.get());
    while (const MYSQL_ROW row = mysql_fetch_row(result.get())) {
        const unsigned long* const sizes = mysql_fetch_lengths(result.get());
        Row& texts = rows.emplace_back();
        for (unsigned column = 0; column < columns; ++column)
            texts.push_back(row[column] ? std::optional(std::string(row[column], sizes[column])) : std::nullopt);
    }
    return std::optional(std::move(rows));
}

bool MariadbConnection::reset() { return mysql_reset_connection(m_connection.get()) == 0; }

std::string MariadbConnection::version() const { return mysql_get_server_info(m_connection.get()); }

}  // namespace indoubt::databases
