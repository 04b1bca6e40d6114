// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/read_model/snapshot.h"

#include <sqlite3.h>

#include <algorithm>
#include <deque>
#include <filesystem>
#include <mutex>
#include <optional>
#include <system_error>
#include <utility>
#include <vector>

#include "storage/read_model/bodies.h"
#include "storage/read_model/candidates.h"
#include "storage/read_model/filter_sql.h"
#include "storage/read_model/related_rows.h"
#include "storage/read_model/schema.h"
#include "storage/read_model/sort_sql.h"
#include "storage/tables/page_checksums.h"

namespace indoubt::read_model {
namespace {

// Sorts that exceed the cache spill to temporary files.
constexpr const char* snapshot_settings =
    "PRAGMA cache_size=-8192; PRAGMA temp_store=FILE; PRAGMA trusted_schema=OFF; CREATE TEMP TABLE excluded(id INTEGER PRIMARY KEY)";
constexpr std::size_t idle_connections_max = 4;
constexpr int steps_between_cancel_checks = 10'000;

// What the SQL functions need to know about the statement that calls them.
struct RunningQuery {
    const view::PaymentQuery& query;
    std::deque<Candidates> candidates = {};
    std::optional<base::Error> failure = {};
    bool filters_late = false;  // The statement yields candidates, and its caller applies the filter.
};

}  // namespace

struct Snapshot::Parts {
    storage::Connection connection;  // declared first, so that it closes after the statements
    storage::Statement body, transaction, rollback, positions;
    Bodies bodies;
    RelatedRows related{connection, bodies};
    view::Scope scope = view::Scope::attempts;
    Cancelled cancelled;
    bool was_cancelled = false;
    bool excludes = false;
    Progress progress;
    std::vector<Route> routes;  // by id; read for the first query that needs them
    RunningQuery* running = nullptr;
    std::int64_t decoded_id = 0;  // a row is often needed by the filter, the sort key and the caller in turn
    view::TransactionPtr decoded;

    bool check_cancelled() {
        was_cancelled = was_cancelled || (cancelled && cancelled());
        return was_cancelled;
    }

    Result<view::TransactionPtr> load(std::int64_t id) {
        if (decoded && id == decoded_id) return decoded;
        Result<view::TransactionPtr> payment = view::TransactionPtr();
        body.bind(1, id);
        const auto read = for_each_row(connection, body, [&] {
            payment = bodies.decode(body.bytes(0));
            return Result<bool>(false);
        });
        if (!read) return read.error();
        if (!payment) return payment;
        if (!*payment) return damaged_file(msg("its indexes contradict its rows"));
        decoded_id = id;
        decoded = *payment;
        return payment;
    }

    Result<> load_routes() {
        if (!routes.empty()) return base::Ok{};
        auto rows = prepare_sql(connection, "SELECT id, data FROM route ORDER BY id");
        if (!rows) return rows.error();
        auto read = for_each_row(connection, *rows, [&]() -> Result<bool> {
            auto facts = decode_payment(rows->bytes(1));
            if (!facts) return facts.error();
            routes.push_back({rows->number(0), std::move(*facts)});
            return true;
        });
        if (!read) routes.clear();
        return read;
    }

    // Calls `function` with the snapshot and passes on its error.
    template <Result<> (Parts::*function)(sqlite3_context*, sqlite3_value**)>
    static void call(sqlite3_context* context, int, sqlite3_value** arguments) {
        auto* parts = static_cast<Parts*>(sqlite3_user_data(context));
        const Result<> done = (parts->*function)(context, arguments);
        if (done) return;
        parts->running->failure = done.error();
        sqlite3_result_error_code(context, SQLITE_ERROR);
    }

    // candidate(N, id)
    Result<> candidate(sqlite3_context* context, sqlite3_value** arguments) {
        const auto number = static_cast<std::size_t>(sqlite3_value_int64(arguments[0]));
        const auto found = running->candidates[number].contains(sqlite3_value_int64(arguments[1]));
        if (!found) return found.error();
        sqlite3_result_int(context, *found ? 1 : 0);
        return base::Ok{};
    }

    // matches(id)
    Result<> matches(sqlite3_context* context, sqlite3_value** arguments) {
        const auto payment = load(sqlite3_value_int64(arguments[0]));
        if (!payment) return payment.error();
        sqlite3_result_int(context, running->query.filter.matches(**payment, running->query.context) ? 1 : 0);
        return base::Ok{};
    }

    // sort_key(id, route), as described in sort_sql.h
    Result<> sort_key(sqlite3_context* context, sqlite3_value** arguments) {
        const std::int64_t route_id = sqlite3_value_int64(arguments[1]);
        const auto route = std::ranges::lower_bound(routes, route_id, {}, &Route::id);
        const bool shared = route != routes.end() && route->id == route_id;
        const auto payment = shared ? Result<view::TransactionPtr>(route->facts) : load(sqlite3_value_int64(arguments[0]));
        if (!payment) return payment.error();
        const view::PaymentQuery& query = running->query;
        const std::string key = sort_bytes(view::key_of(**payment, query.order.field, query.context), query.order.descending);
        sqlite3_result_blob64(context, key.data(), key.size(), SQLITE_TRANSIENT);
        return base::Ok{};
    }

    Result<> set_up() {
        sqlite3* db = connection.get();
        sqlite3_db_config(db, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr);
        const auto define = [&](const char* name, int arguments, void (*function)(sqlite3_context*, int, sqlite3_value**)) {
            return sqlite3_create_function(db, name, arguments, SQLITE_UTF8 | SQLITE_DIRECTONLY, this, function, nullptr, nullptr) ==
                   SQLITE_OK;
        };
        if (!define("candidate", 2, &call<&Parts::candidate>) || !define("matches", 1, &call<&Parts::matches>) ||
            !define("sort_key", 2, &call<&Parts::sort_key>) || !connection.execute(snapshot_settings))
            return file_error(connection);
        const auto version = connection.number("PRAGMA user_version");
        if (!version) return version.error();
        if (*version != file_version) return damaged_file(msg("it belongs to another version or cluster"));
        if (!storage::prepare_all(connection, {{&body, "SELECT data FROM body WHERE id = ?"},
                                               {&transaction, "BEGIN"},
                                               {&rollback, "ROLLBACK"},
                                               {&positions, progress_query}}))
            return file_error(connection);
        sqlite3_progress_handler(
            db, steps_between_cancel_checks, [](void* parts) { return static_cast<Parts*>(parts)->check_cancelled() ? 1 : 0; }, this);
        return base::Ok{};
    }

    Result<> begin() {
        if (!transaction.run()) return file_error(connection);
        auto stored = read_progress(connection, positions);
        if (!stored) return stored.error();
        progress = std::move(*stored);
        if (bodies.has_dictionary()) return base::Ok{};  // It never changes.
        auto loaded = Bodies::load(connection);
        if (!loaded) return loaded.error();
        bodies = std::move(*loaded);
        return base::Ok{};
    }

    // Returns whether the connection can begin again. The rollback also empties temp.excluded.
    bool end() {
        cancelled = {};
        scope = view::Scope::attempts;
        excludes = false;
        routes.clear();
        decoded = nullptr;
        return !was_cancelled && rollback.run();
    }

    bool is_replaced() const {
        int moved = 0;
        sqlite3_file_control(connection.get(), "main", SQLITE_FCNTL_HAS_MOVED, &moved);
        return moved != 0;
    }

    Result<SqlCondition> compile(RunningQuery& state) {
        if (auto loaded = load_routes(); !loaded) return loaded.error();
        return compile_filter(state.query.filter, state.query.context, connection, routes, state.candidates);
    }

    // The FROM and WHERE clauses for the rows that match. `index` is used unless there are few candidates.
    std::string matching(RunningQuery& state, const SqlCondition& condition, const std::string& index, const std::string& first) const {
        std::string sql = " FROM payment " + (condition.few ? "NOT INDEXED WHERE id IN " + sql_list(*condition.few) : index + " WHERE 1");
        sql += " AND " + first + " AND " + condition.may;
        if (excludes) sql += std::string(" AND ") + not_excluded;
        state.filters_late = state.filters_late && condition.few && condition.must != condition.may;
        if (condition.must != condition.may && !state.filters_late)
            sql += " AND CASE WHEN " + condition.must + " THEN 1 ELSE matches(id) END";
        return sql;
    }
    std::string is_hidden() const { return "flags & " + std::to_string(hidden_flag(scope)); }

    // Gives the first column of each row to `visit`, which may run other queries.
    template <class Visit>
    Result<> run(RunningQuery& state, const std::string& sql, const std::vector<std::string>& parameters, const Visit& visit) {
        auto rows = prepare_sql(connection, sql);
        if (!rows) return rows.error();
        for (std::size_t i = 0; i < parameters.size(); ++i) rows->bind(static_cast<int>(i) + 1, parameters[i]);
        RunningQuery* const outer = std::exchange(running, &state);
        auto done = for_each_row(connection, *rows, [&] { return visit(rows->number(0)); });
        running = outer;
        if (state.failure) return *state.failure;
        return done;
    }

    // SQLite may roll the transaction back when it is interrupted, so a cancelled snapshot answers nothing more.
    template <class Work>
    auto unless_cancelled(const Work& work) -> decltype(work()) {
        if (!check_cancelled())
            if (auto result = work(); !was_cancelled) return result;
        return base::Error{base::ErrorCode::aborted, msg("the query was cancelled")};
    }
};

Snapshot::Connections::Connections() = default;
Snapshot::Connections::~Connections() = default;

void Snapshot::Connections::close() {
    const std::lock_guard lock(m_mutex);
    m_closed = true;
    m_idle.clear();
}

std::unique_ptr<Snapshot::Parts> Snapshot::Connections::take() {
    const std::lock_guard lock(m_mutex);
    while (!m_idle.empty()) {
        auto parts = std::move(m_idle.back());
        m_idle.pop_back();
        if (!parts->is_replaced()) return parts;
    }
    return nullptr;
}

void Snapshot::Connections::put(std::unique_ptr<Parts> parts) {
    if (!parts->end()) return;
    const std::lock_guard lock(m_mutex);
    if (!m_closed && m_idle.size() < idle_connections_max) m_idle.push_back(std::move(parts));
}

Snapshot::Snapshot(std::unique_ptr<Parts> parts, std::shared_ptr<Connections> kept) : m_parts(std::move(parts)), m_kept(std::move(kept)) {}
Snapshot::Snapshot(Snapshot&&) noexcept = default;
Snapshot& Snapshot::operator=(Snapshot&&) noexcept = default;

Snapshot::~Snapshot() {
    if (m_parts && m_kept) m_kept->put(std::move(m_parts));
}

Result<Snapshot> Snapshot::open(const std::string& path, Cancelled cancelled, std::shared_ptr<Connections> kept) {
    const std::lock_guard lock(replacement_mutex());
    std::unique_ptr<Parts> parts = kept ? kept->take() : nullptr;
    if (!parts) {
        std::error_code error;
        if (!std::filesystem::exists(path, error) && !error) return damaged_file(msg("it has been deleted"));
        auto connection = storage::open_with_checksums(path, storage::Connection::Mode::read_only);
        if (!connection) return connection.error();
        parts = std::make_unique<Parts>();
        parts->connection = std::move(*connection);
        if (auto ready = parts->set_up(); !ready) return ready.error();
    }
    if (auto begun = parts->begin(); !begun) return begun.error();
    parts->cancelled = std::move(cancelled);
    return Snapshot(std::move(parts), std::move(kept));
}

const Progress& Snapshot::progress() const { return m_parts->progress; }
void Snapshot::set_scope(view::Scope scope) { m_parts->scope = scope; }
view::StoredRows Snapshot::stored_rows() { return m_parts->related.stored(); }
Result<view::Rows> Snapshot::like(const events::Payment& payment, std::size_t most) { return m_parts->related.like(payment, most); }
storage::Connection& Snapshot::connection() { return m_parts->connection; }

Result<> Snapshot::exclude(std::span<const Xid> xids) {
    return m_parts->unless_cancelled([&]() -> Result<> {
        auto insert = prepare_sql(connection(), "INSERT OR IGNORE INTO temp.excluded SELECT id FROM payment WHERE xid = ?");
        if (!insert) return insert.error();
        for (const Xid& xid : xids) {
            const std::string key = xid_key(xid);
            insert->bind(1, key);
            if (!insert->run()) return file_error(connection());
            m_parts->excludes = m_parts->excludes || sqlite3_changes(connection().get()) > 0;
        }
        return base::Ok{};
    });
}

Result<> Snapshot::scan(const view::PaymentQuery& query, std::uint64_t limit, const VisitPayment& visit) {
    return m_parts->unless_cancelled([&]() -> Result<> {
        // A few candidates are sorted first, so that only those up to the end of the page are decoded.
        RunningQuery state{.query = query, .filters_late = limit > 0};
        const SqlOrder order = compile_order(query);
        const auto condition = m_parts->compile(state);
        if (!condition) return condition.error();
        const std::string rows = m_parts->matching(state, *condition, order.index, order.after + " AND NOT " + m_parts->is_hidden());
        const std::string sql = "SELECT id" + rows + " ORDER BY " + order.by +
                                (limit < no_limit && !state.filters_late ? " LIMIT " + std::to_string(limit) : "");
        return m_parts->run(state, sql, order.parameters, [&](std::int64_t id) -> Result<bool> {
            auto payment = m_parts->load(id);
            if (!payment) return payment.error();
            if (state.filters_late && !query.filter.matches(**payment, query.context)) return true;
            return visit(std::move(*payment)) && --limit > 0;
        });
    });
}

Result<std::uint64_t> Snapshot::count(const view::Filter& filter, const view::FilterContext& context) {
    return m_parts->unless_cancelled([&]() -> Result<std::uint64_t> {
        const view::PaymentQuery query{filter, context};
        RunningQuery state{query};
        const auto condition = m_parts->compile(state);
        if (!condition) return condition.error();
        const auto count = [&](const std::string& index, const std::string& first) {
            return "(SELECT count(*)" + m_parts->matching(state, *condition, index, first) + ")";
        };
        // SQLite counts a whole table without reading its rows. Testing the flags of each row would double the time for a range.
        // It cannot use a partial index for a condition that is always false.
        const std::string all = filter.empty() ? "(SELECT count(*) FROM payment) - (SELECT count(*) FROM temp.excluded)" : count("", "1");
        const std::string sql =
            "SELECT " + (condition->few || condition->may == "0" || condition->must != condition->may
                             ? count("", "NOT " + m_parts->is_hidden())
                             : all + " - " + count("INDEXED BY payment_hidden", "flags & 48 AND " + m_parts->is_hidden()));
        std::uint64_t total = 0;
        const auto counted = m_parts->run(state, sql, {}, [&](std::int64_t number) {
            total = static_cast<std::uint64_t>(number);
            return Result<bool>(false);
        });
        if (!counted) return counted.error();
        return total;
    });
}

Result<view::TransactionPtr> Snapshot::find(const Xid& xid) {
    return m_parts->unless_cancelled([&]() -> Result<view::TransactionPtr> {
        const view::PaymentQuery everything{};
        RunningQuery state{everything};
        Result<view::TransactionPtr> payment = view::TransactionPtr();
        const auto found = m_parts->run(state, "SELECT id FROM payment WHERE xid = ?", {xid_key(xid)}, [&](std::int64_t id) {
            payment = m_parts->load(id);
            return Result<bool>(false);
        });
        if (!found) return found.error();
        return payment;
    });
}

}  // namespace indoubt::read_model
