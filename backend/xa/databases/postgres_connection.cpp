// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/postgres_connection.h"

#include <libpq-fe.h>
#include <poll.h>

#include <algorithm>
#include <chrono>

#include "base/strings.h"
#include "base/text.h"
#include "xa/databases/typed_passwords.h"

namespace indoubt::databases {

namespace {

using Clock = std::chrono::steady_clock;
using base::Error;
using base::ErrorCode;

std::string one_line(std::string text) {
    // libpq follows a connection error with indented lines of general advice.
    for (auto at = text.find("\n\t"); at != std::string::npos; at = text.find("\n\t", at)) text.erase(at, text.find('\n', at + 1) - at);
    text.resize(base::trimmed_end(text, "\n ").size());
    std::replace(text.begin(), text.end(), '\n', ' ');
    return text;
}

ErrorCode code_of(const std::string& state) {
    if (state.starts_with("28")) return ErrorCode::unauthenticated;
    if (state == "42501") return ErrorCode::permission_denied;
    // The server is stopping, starting, or has ended this connection.
    if (state.starts_with("57P") || state.starts_with("08")) return ErrorCode::unavailable;
    return ErrorCode::failed_precondition;
}

// libpq does not report the SQLSTATE of a failed connection, and the message depends on the server's language.
bool is_about_who_connects(const std::string& said) {
    return said.find("authentication failed") != std::string::npos ||
           std::any_of(said.begin(), said.end(), [](char letter) { return static_cast<unsigned char>(letter) >= 0x80; });
}

Rows rows_of(const PGresult* result) {
    Rows rows(static_cast<std::size_t>(PQntuples(result)));
    for (int row = 0; row < PQntuples(result); ++row)
        for (int column = 0; column < PQnfields(result); ++column)
            rows[static_cast<std::size_t>(row)].push_back(
                PQgetisnull(result, row, column) == 1
                    ? std::nullopt
                    : std::optional(
                          std::string(PQgetvalue(result, row, column), static_cast<std::size_t>(PQgetlength(result, row, column)))));
    return rows;
}

}  // namespace

void PostgresConnection::End::operator()(pg_conn* connection) const { PQfinish(connection); }
void PostgresConnection::Clear::operator()(pg_result* result) const { PQclear(result); }
int PostgresConnection::version() const { return PQserverVersion(m_connection.get()); }
int PostgresConnection::session() const { return PQbackendPID(m_connection.get()); }

std::string PostgresConnection::tls() const {
    const char* const protocol = PQsslInUse(m_connection.get()) == 1 ? PQsslAttribute(m_connection.get(), "protocol") : nullptr;
    return protocol ? protocol : "";
}

PostgresConnection PostgresConnection::connect(const Opening& opening, const std::string& database, const std::string& password) {
    const std::string seconds = std::to_string(std::max(2, (opening.connect_timeout_ms + 999) / 1000));
    // Parameters before the URI are defaults, and those after it override it. Text is not re-encoded, because a gid may hold any bytes and
    // must be sent back unchanged.
    std::vector<const char*> names{"connect_timeout", "fallback_application_name", "dbname", "client_encoding"};
    std::vector<const char*> values{seconds.c_str(), "indoubt", opening.uri.c_str(), "SQL_ASCII"};
    if (!database.empty()) names.push_back("dbname"), values.push_back(database.c_str());
    if (!password.empty()) names.push_back("password"), values.push_back(password.c_str());
    names.push_back(nullptr), values.push_back(nullptr);
    PostgresConnection connection(PQconnectdbParams(names.data(), values.data(), 1), opening.timeout_ms);
    // By default, libpq writes notices to standard error. Their text depends on the server's language, but the function's name does not.
    const auto receive = [](void* skipped, const PGresult* notice) {
        const char* const function = PQresultErrorField(notice, PG_DIAG_SOURCE_FUNCTION);
        const char* const state = PQresultErrorField(notice, PG_DIAG_SQLSTATE);
        if (function && state && std::string_view(function) == "SyncRepWaitForLSN" && std::string_view(state) != "00000")
            *static_cast<bool*>(skipped) = true;
    };
    PQsetNoticeReceiver(connection.m_connection.get(), receive, connection.m_skipped_replication.get());
    return connection;
}

std::optional<PostgresConnection> PostgresConnection::sibling(const Opening& opening, const std::string& database) const {
    const char* const password = PQpass(m_connection.get());
    PostgresConnection connection = connect(opening, database, password ? password : "");
    if (PQstatus(connection.m_connection.get()) != CONNECTION_OK) return std::nullopt;
    return connection;
}

Result<PostgresConnection> PostgresConnection::open(const Opening& opening, const std::string& database, std::string& password) {
    const auto attempt = [&](const std::string& known, TypedPasswords::Try& last) -> Result<PostgresConnection> {
        PostgresConnection connection = connect(opening, database, known);
        PGconn* const raw = connection.m_connection.get();
        if (PQstatus(raw) == CONNECTION_OK) return connection;
        const char *user = PQuser(raw), *host = PQhost(raw);
        const bool none = PQconnectionNeedsPassword(raw) == 1;
        last = {std::string(user ? user : "") + " at " + (host ? host : ""), !none && PQconnectionUsedPassword(raw) == 1};
        const std::string said = one_line(PQerrorMessage(raw));
        const bool denied = none || (last.sent && is_about_who_connects(said));
        return Error{denied ? ErrorCode::unauthenticated : ErrorCode::unavailable, base::verbatim(said)};
    };
    return TypedPasswords::here().connect<PostgresConnection>(opening, password, attempt);
}

int PostgresConnection::socket() const { return PQsocket(m_connection.get()); }
Error PostgresConnection::lost() const { return {ErrorCode::unavailable, base::verbatim(one_line(PQerrorMessage(m_connection.get())))}; }

Result<PostgresConnection::Answer> PostgresConnection::ask(const std::string& query) {
    if (!m_sent) send_ahead(query);
    if (!std::exchange(m_sent, std::nullopt).value_or(false)) return lost();
    return collect();
}

void PostgresConnection::send_ahead(const std::string& command) {
    m_state.clear();
    m_sent = PQsendQuery(m_connection.get(), command.c_str()) == 1;
}

Arrival PostgresConnection::receive() {
    PGconn* const raw = m_connection.get();
    if (!m_sent.value_or(false) || PQconsumeInput(raw) != 1) return Arrival::failed;
    const bool is_pipeline = PQpipelineStatus(raw) != PQ_PIPELINE_OFF;
    while (PQisBusy(raw) == 0) {
        const PGresult* const answer = m_received.emplace_back(PQgetResult(raw)).get();
        if (PQstatus(raw) != CONNECTION_OK || (answer && PQresultStatus(answer) == PGRES_FATAL_ERROR)) return Arrival::failed;
        if (is_pipeline ? answer && PQresultStatus(answer) == PGRES_PIPELINE_SYNC : !answer) return Arrival::succeeded;
    }
    return Arrival::waiting;
}

Result<> PostgresConnection::define(const std::string& name, const std::string& text) {
    m_state.clear();
    if (PQsendPrepare(m_connection.get(), name.c_str(), text.c_str(), 0, nullptr) != 1) return lost();
    const auto answer = collect();
    return answer ? Result<>(base::Ok{}) : answer.error();
}

void PostgresConnection::send_ahead(const std::vector<Statement>& statements) {
    PGconn* const raw = m_connection.get();
    m_state.clear();
    m_completed = 0;
    m_sent = false;
    if (PQenterPipelineMode(raw) != 1) return;
    std::vector<const char*> values;
    for (const Statement& statement : statements) {
        values.clear();
        for (const std::string& value : statement.values) values.push_back(value.c_str());
        const int count = static_cast<int>(values.size());
        const char* const text = statement.text.c_str();
        const int sent = statement.defined ? PQsendQueryPrepared(raw, text, count, values.data(), nullptr, nullptr, 0)
                                           : PQsendQueryParams(raw, text, count, nullptr, values.data(), nullptr, nullptr, 0);
        if (sent != 1) return;
    }
    m_sent = PQpipelineSync(raw) == 1;
}

Result<Rows> PostgresConnection::pipeline(const std::vector<Statement>& statements) {
    if (!m_sent) send_ahead(statements);
    if (!std::exchange(m_sent, std::nullopt).value_or(false)) return lost();
    Result<Rows> result = Rows{};
    for (std::size_t at = 0; at <= statements.size(); ++at) {  // The synchronization point has an answer too.
        const auto answer = collect();
        if (!answer && answer.error().code == ErrorCode::unavailable) return answer.error();
        if (!answer) result = answer.error();
        if (result && at < statements.size()) result = rows_of(answer->get()), ++m_completed;
    }
    if (PQexitPipelineMode(m_connection.get()) != 1) return lost();
    return result;
}

Result<PostgresConnection::Answer> PostgresConnection::next_answer(Clock::time_point until) {
    if (!m_received.empty()) {
        Answer first = std::move(m_received.front());
        m_received.pop_front();
        return first;
    }
    PGconn* const raw = m_connection.get();
    while (PQisBusy(raw) == 1) {
        const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(until - Clock::now()).count();
        pollfd ready{PQsocket(raw), POLLIN, 0};
        if (left <= 0) return Error{ErrorCode::unavailable, msg("no response within %1 seconds", m_timeout_ms / 1000)};
        if (::poll(&ready, 1, static_cast<int>(left)) > 0 && PQconsumeInput(raw) != 1) return lost();
    }
    return Answer(PQgetResult(raw));
}

Result<PostgresConnection::Answer> PostgresConnection::collect() {
    PGconn* const raw = m_connection.get();
    const auto until = Clock::now() + std::chrono::milliseconds(m_timeout_ms);
    Answer kept;
    for (;;) {
        auto answer = next_answer(until);
        if (!answer) return answer;
        Answer next = std::move(*answer);
        if (!next) break;
        if (PQresultStatus(next.get()) == PGRES_FATAL_ERROR) {
            const char* const state = PQresultErrorField(next.get(), PG_DIAG_SQLSTATE);
            m_state = state ? state : "";
            if (PQstatus(raw) != CONNECTION_OK) return lost();
            const char* const said = PQresultErrorField(next.get(), PG_DIAG_MESSAGE_PRIMARY);
            const Error error{code_of(m_state), base::verbatim(one_line(said ? said : PQresultErrorMessage(next.get())))};
            while (Answer rest{PQgetResult(raw)}) {
            }
            return error;
        }
        if (!kept || PQresultStatus(next.get()) == PGRES_TUPLES_OK || PQresultStatus(kept.get()) != PGRES_TUPLES_OK) kept = std::move(next);
    }
    if (!kept) return lost();
    return kept;
}

Result<Rows> PostgresConnection::read(const std::string& query) {
    // The server times out before the client does, so that the connection remains usable.
    const std::string limit = std::to_string(std::max(100, m_timeout_ms * 4 / 5));
    auto answer = ask("BEGIN READ ONLY; SET LOCAL statement_timeout = " + limit + "; " + query + "; COMMIT");
    if (!answer) {
        if (PQtransactionStatus(m_connection.get()) == PQTRANS_INERROR) {
            const std::string state = m_state;
            static_cast<void>(ask("ROLLBACK"));
            m_state = state;
        }
        return answer.error();
    }
    return rows_of(answer->get());
}

Result<std::string> PostgresConnection::command(const std::string& command) {
    const auto answer = ask(command);
    if (!answer) return answer.error();
    return std::string(PQcmdStatus(answer->get()));
}

std::string PostgresConnection::quoted(const std::string& text) const {
    char* const literal = PQescapeLiteral(m_connection.get(), text.data(), text.size());
    const std::string result = literal ? literal : "''";
    PQfreemem(literal);
    return result;
}

std::string PostgresConnection::version_text() const {
    const char* const text = PQparameterStatus(m_connection.get(), "server_version");
    const std::string whole = text ? text : "";
    return whole.substr(0, whole.find(' '));  // "15.18 (Debian 15.18-0+deb12u1)"
}

}  // namespace indoubt::databases
