// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/mariadb_connection.h"

#include <errmsg.h>
#include <mysql.h>
#include <mysqld_error.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <string_view>
#include <system_error>

#include "base/text.h"
#include "xa/databases/address.h"
#include "xa/databases/mariadb_tls.h"
#include "xa/databases/option_files.h"
#include "xa/databases/typed_passwords.h"

namespace indoubt::databases {

namespace {

using base::Error;
using base::ErrorCode;

const char* or_null(const std::string& text) { return text.empty() ? nullptr : text.c_str(); }

ErrorCode code_of(unsigned number) {
    constexpr unsigned mysql_idle_timeout = 4031;  // MariaDB has another error with this number, which none of our statements can cause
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
        case mysql_idle_timeout:
            return ErrorCode::unavailable;
        // Errors from 2000 on come from the client library: there is no connection, or it was lost.
        default:
            return number >= 2000 && number < 3000 ? ErrorCode::unavailable : ErrorCode::failed_precondition;
    }
}

// The library ends this message with a bare errno. For a TCP connection that was refused, it gives EINPROGRESS.
Text connect_failure(std::string_view message) {
    const std::size_t suffix = message.rfind(" (");
    int number = 0;
    if (suffix != std::string_view::npos) std::from_chars(message.data() + suffix + 2, message.data() + message.size(), number);
    if (number <= 0) return base::verbatim(message);
    const std::string_view head = message.substr(0, suffix);
    if (number == EINPROGRESS) return msg("%1: the server is stopped, or cannot be reached at this address and port", head);
    return msg("%1: %2", head, std::generic_category().message(number));
}

// Parts that the address omits come from an option file.
std::string whose(const MariadbAddress& address) {
    std::string place = address.host.empty() ? address.option_file : address.host;
    if (place.empty()) place = "localhost";
    return address.user.empty() ? place : address.user + " at " + place;
}

// The client library takes most options only from a file. This one exists in memory, since it can hold a password.
class OptionsInMemory {
  public:
    explicit OptionsInMemory(const std::string& lines) : m_file(::memfd_create("options", MFD_CLOEXEC)) {
        const std::string content = "[client]\n" + lines;
        const std::string path = "/proc/self/fd/" + std::to_string(m_file);
        if (::write(m_file, content.data(), content.size()) == static_cast<ssize_t>(content.size()) && ::access(path.c_str(), R_OK) == 0)
            m_path = path;
    }
    OptionsInMemory(const OptionsInMemory&) = delete;
    OptionsInMemory& operator=(const OptionsInMemory&) = delete;
    ~OptionsInMemory() {
        if (m_file >= 0) ::close(m_file);
    }
    const std::string& path() const { return m_path; }  // empty: it could not be created

  private:
    int m_file;
    std::string m_path;
};

}  // namespace

void MariadbConnection::End::operator()(st_mysql* connection) const { mysql_close(connection); }
void MariadbConnection::End::operator()(st_mysql_stmt* statement) const { mysql_stmt_close(statement); }
int MariadbConnection::socket() const { return mysql_get_socket(m_connection.get()); }

base::Error MariadbConnection::error() {
    m_error = mysql_errno(m_connection.get());
    m_state = mysql_sqlstate(m_connection.get());
    const std::string_view message = mysql_error(m_connection.get());
    const bool unconnected = m_error == CR_CONNECTION_ERROR || m_error == CR_CONN_HOST_ERROR;
    return {code_of(m_error), unconnected ? connect_failure(message) : base::verbatim(message)};
}

Result<MariadbConnection> MariadbConnection::open(const Opening& opening, std::string& password) {
    const auto address = mariadb_address(opening.uri);
    if (!address) return address.error();
    const auto options = read_option_files(address->option_file, address->group.empty() ? "indoubt" : address->group);
    if (!options) return options.error();
    TlsOptions tls = address->tls;
    tls.fill_from(options->tls);
    const OptionsInMemory others(options->others);
    if (others.path().empty()) return base::unavailable(msg("cannot pass the option files to the client library through /proc/self/fd"));

    const auto attempt = [&](const std::string& known, TypedPasswords::Try& last) -> Result<MariadbConnection> {
        MariadbConnection connection(mysql_init(nullptr));
        st_mysql* const raw = connection.m_connection.get();
        if (!raw) return Error{ErrorCode::resource_exhausted, msg("cannot allocate a connection: out of memory")};
        for (const auto option : {MYSQL_OPT_CONNECT_TIMEOUT, MYSQL_OPT_READ_TIMEOUT, MYSQL_OPT_WRITE_TIMEOUT}) {
            const int timeout_ms = option == MYSQL_OPT_CONNECT_TIMEOUT ? opening.connect_timeout_ms : opening.timeout_ms;
            const auto seconds = static_cast<unsigned>(std::max(1, (timeout_ms + 999) / 1000));
            mysql_options(raw, option, &seconds);
        }
        mysql_options(raw, MYSQL_READ_DEFAULT_FILE, others.path().c_str());
        if (const auto set = use_tls(raw, tls); !set) return set.error();
        mysql_options(raw, MYSQL_SET_CHARSET_NAME, "utf8mb4");
        mysql_options4(raw, MYSQL_OPT_CONNECT_ATTR_ADD, "program_name", "indoubt");
        // The library would ignore the port of "localhost", and reach whichever server has the default socket.
        if (const unsigned tcp = MYSQL_PROTOCOL_TCP; address->port != 0 && address->socket.empty())
            mysql_options(raw, MYSQL_OPT_PROTOCOL, &tcp);
        if (mysql_real_connect(raw, or_null(address->host), or_null(address->user), or_null(known), or_null(address->database),
                               address->port, or_null(address->socket), 0)) {
            // in case another library version continues without TLS
            if (tls.effective_mode() >= TlsMode::required && connection.tls().empty())
                return base::failed_precondition(msg("TLS is required, but the server does not offer it"));
            const my_bool reconnect = 0;  // An option file can turn it on, and statements would then run outside their transaction.
            mysql_options(raw, MYSQL_OPT_RECONNECT, &reconnect);
            return connection;
        }
        const Error error = connection.error();
        last = {whose(*address), error.message.english().find("(using password: NO)") == std::string::npos};
        return error;
    };
    return TypedPasswords::here().connect<MariadbConnection>(opening, password, attempt);
}

Result<Rows> MariadbConnection::ask(const std::string& query) {
    st_mysql* const raw = m_connection.get();
    m_error = 0;
    if (mysql_real_query(raw, query.data(), query.size()) != 0) return error();
    const std::unique_ptr<MYSQL_RES, void (*)(MYSQL_RES*)> result(mysql_store_result(raw), mysql_free_result);
    if (!result) {
        if (mysql_field_count(raw) != 0) return error();
        return Rows{};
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
    return rows;
}

Result<std::uint64_t> MariadbConnection::execute(const std::string& statement, std::vector<std::string> values) {
    m_error = 0;
    const auto failure = [this](MYSQL_STMT* failed) {
        if (mysql_stmt_errno(failed) == 0) return error();
        m_error = mysql_stmt_errno(failed);
        m_state = mysql_stmt_sqlstate(failed);
        return Error{code_of(m_error), base::verbatim(mysql_stmt_error(failed))};
    };
    auto& kept = m_statements[statement];
    if (!kept) {
        std::unique_ptr<MYSQL_STMT, End> created(mysql_stmt_init(m_connection.get()));
        if (!created) return error();
        if (mysql_stmt_prepare(created.get(), statement.data(), statement.size()) != 0) return failure(created.get());
        kept = std::move(created);
    }
    MYSQL_STMT* const raw = kept.get();
    if (mysql_stmt_param_count(raw) != values.size()) return base::unavailable(msg("the server expects another number of parameters"));
    std::vector<MYSQL_BIND> bound(values.size());
    for (std::size_t at = 0; at < values.size(); ++at) {
        bound[at].buffer_type = MYSQL_TYPE_STRING;
        bound[at].buffer = values[at].data();
        bound[at].buffer_length = values[at].size();
    }
    if (mysql_stmt_bind_param(raw, bound.data()) != 0 || mysql_stmt_execute(raw) != 0) return failure(raw);
    for (std::uint64_t rows = 0;;) {  // A procedure can return several results, and fail after any of them.
        if (mysql_stmt_field_count(raw) != 0) {
            if (mysql_stmt_store_result(raw) != 0) return failure(raw);
            rows += mysql_stmt_num_rows(raw);
        }
        if (mysql_stmt_more_results(raw) == 0) return rows;
        if (mysql_stmt_next_result(raw) != 0) return failure(raw);
    }
}

unsigned MariadbConnection::warnings() const { return mysql_warning_count(m_connection.get()); }

bool MariadbConnection::reset() { return mysql_reset_connection(m_connection.get()) == 0; }

std::string MariadbConnection::tls() const {
    const char* version = nullptr;
    if (mysql_get_ssl_cipher(m_connection.get()))
        mariadb_get_infov(m_connection.get(), MARIADB_CONNECTION_TLS_VERSION, static_cast<void*>(&version));
    return version ? version : "";
}

}  // namespace indoubt::databases
