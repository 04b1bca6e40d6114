// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/read_model/writer.h"

#include <fcntl.h>
#include <sqlite3.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <map>
#include <mutex>
#include <set>
#include <system_error>
#include <utility>

#include "base/check.h"
#include "storage/read_model/actions.h"
#include "storage/read_model/bodies.h"
#include "storage/read_model/grams.h"
#include "storage/read_model/parts.h"
#include "storage/read_model/related_rows.h"
#include "storage/read_model/reviews.h"
#include "storage/read_model/schema.h"
#include "storage/read_model/totals.h"
#include "storage/tables/page_checksums.h"
#include "view/filter/near_names.h"

namespace indoubt::read_model {

using storage::Connection;
using storage::Statement;

namespace {

// A power failure may lose the last commits, which the follower then repeats. The write-ahead log shrinks again after a long reader.
constexpr const char* writer_settings =
    "PRAGMA journal_mode=WAL; PRAGMA synchronous=NORMAL; PRAGMA cache_size=-16384; PRAGMA wal_autocheckpoint=4096;"
    "PRAGMA journal_size_limit=33554432; PRAGMA trusted_schema=OFF; PRAGMA secure_delete=OFF";

// The members are destroyed in reverse order, so the statements are finalised before the connection closes.
struct WriterFile {
    Connection connection;
    Statement find, find_route, put_route, put_payment, put_body, put_grams, remove_grams, put_grouped, put_name, put_position,
        put_progress, put_cancelled;
    Bodies bodies;
};

}  // namespace

struct Writer::Parts {
    struct Stored {
        std::int64_t id = 0;  // 0: there is no such row
        PaymentRow row;
    };
    struct GramChange {
        view::TransactionPtr before, after;
    };

    std::string path;
    std::uint64_t cluster = 0;
    Progress progress;
    std::unique_ptr<WriterFile> file;  // null after a failed reset
    bool failed = false;               // the last commit
    bool replaced = false, totals_behind = false;
    Unbuilt unbuilt;
    std::int64_t last_id = 0;  // when the file was opened

    Result<> execute(const std::string& sql) const {
        if (!file->connection.execute(sql.c_str())) return file_error(file->connection);
        return base::Ok{};
    }

    template <class... Values>
    Result<> run(Statement& statement, const Values&... values) const {
        int index = 0;
        (statement.bind(++index, values), ...);
        return for_each_row(file->connection, statement, [] { return Result<bool>(true); });
    }

    Result<> connect() {
        auto connection = storage::open_with_checksums(path, Connection::Mode::existing);
        if (!connection) return connection.error();
        file = std::make_unique<WriterFile>();
        file->connection = std::move(*connection);
        return execute(writer_settings);
    }

    // Runs inside a transaction, and commits it.
    Result<> load(bool is_new_file) {
        if (auto added = execute(cancelled_schema); !added) return added;
        const auto outdated = empty_outdated_parts(file->connection, is_new_file);
        if (!outdated) return outdated.error();
        unbuilt = *outdated;
        const auto last = file->connection.number("SELECT coalesce(max(id), 0) FROM body");
        if (!last) return file_error(file->connection);
        last_id = *last;
        const auto version = file->connection.number("PRAGMA user_version");
        if (!version) return file_error(file->connection);
        const std::string commit = *version == file_version ? "COMMIT" : "PRAGMA user_version=" + std::to_string(file_version) + "; COMMIT";
        if (auto committed = execute(commit); !committed) return committed;
        const auto prepared = storage::prepare_all(
            file->connection, {{&file->find, "SELECT payment.id, data, sources FROM payment LEFT JOIN body USING(id) WHERE xid = ?"},
                               {&file->find_route, "SELECT id FROM route WHERE data = ?"},
                               {&file->put_route, "INSERT INTO route(data, type) VALUES(?, ?)"},
                               {&file->put_payment,
                                "REPLACE INTO payment(id, xid, begun, ended, age, due, amount, currency, state, flags, route) "
                                "VALUES(nullif(?, 0), ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"},
                               {&file->put_body, "REPLACE INTO body(id, data, sources) VALUES(?, ?, ?)"},
                               {&file->put_grams, "INSERT INTO grams(rowid, text) VALUES(?, ?)"},
                               {&file->remove_grams, "INSERT INTO grams(grams, rowid, text) VALUES('delete', ?, ?)"},
                               {&file->put_grouped, "INSERT OR IGNORE INTO grouped VALUES(?)"},
                               {&file->put_cancelled,
                                "INSERT INTO cancelled VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7) ON CONFLICT DO UPDATE "
                                "SET at = ?3, actor = ?4, reason = ?5, reason_ids = ?6, ticket = ?7 WHERE ?3 < at"},
                               {&file->put_name, "INSERT OR IGNORE INTO name VALUES(?)"},
                               {&file->put_position, "INSERT INTO position(node, lsn, hlc) VALUES(?, ?, ?)"},
                               {&file->put_progress, "UPDATE progress SET watermark = ?, follower = ?"}});
        if (!prepared) return file_error(file->connection);
        auto stored = read_progress(file->connection);
        if (!stored) return stored.error();
        progress = std::move(*stored);
        return load_bodies();
    }

    Result<> load_bodies() const {
        auto bodies = Bodies::load(file->connection);
        if (!bodies) return bodies.error();
        file->bodies = std::move(*bodies);
        return base::Ok{};
    }

    // DATA_LOSS: the file has to be replaced. Other errors, such as a full disk, say nothing about its content.
    Result<> resume() {
        std::error_code ignored;
        if (!std::filesystem::exists(path, ignored)) return damaged_file(msg("it has been deleted"));
        if (auto connected = connect(); !connected) return connected;
        static_assert(file_version == 13, "version 12001 lacks only the table `part`; stop accepting it when anything else changes");
        const std::string sql = "SELECT count(*) FROM progress, pragma_user_version WHERE user_version IN (12001, " +
                                std::to_string(file_version) + ") AND cluster = " + std::to_string(static_cast<std::int64_t>(cluster));
        const auto ours = file->connection.number(sql.c_str());
        if (!ours) return ours.error().code == base::ErrorCode::internal ? damaged_file(ours.error().message) : ours.error();
        if (*ours != 1) return damaged_file(msg("it belongs to another version or cluster"));
        auto loaded = execute("BEGIN");
        if (loaded) loaded = load(false);
        if (!loaded && file->connection.result_code() == SQLITE_ERROR) return damaged_file(loaded.error().message);
        return loaded;
    }

    Result<> create() {
        for (const char* suffix : {"-wal", "-shm", "-journal", ""}) {
            std::error_code error;
            std::filesystem::remove(path + suffix, error);
            if (error) return base::unavailable(msg("cannot use %1: %2", path + suffix, base::verbatim(error.message())));
        }
        // The file holds names and accounts. SQLite would create it readable for all users, but copies its mode to the write-ahead log.
        const int descriptor = ::open(path.c_str(), O_CREAT | O_EXCL | O_RDWR | O_CLOEXEC, S_IRUSR | S_IWUSR);
        if (descriptor < 0)
            return base::unavailable(msg("cannot use %1: %2", path, base::verbatim(std::generic_category().message(errno))));
        ::close(descriptor);
        if (auto connected = connect(); !connected) return connected;
        const auto created = execute(std::string("BEGIN;") + body_schema + dictionary_schema + action_schema + review_schema +
                                     "INSERT INTO progress VALUES(" + std::to_string(static_cast<std::int64_t>(cluster)) + ", 0, x'')");
        return created ? load(true) : created;
    }

    Result<> replace() {
        const std::lock_guard lock(replacement_mutex());
        if (file) sqlite3_db_config(file->connection.get(), SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr);
        file.reset();
        progress = {};
        auto created = create();
        if (!created) file.reset();
        return created;
    }

    // A connection keeps working on a deleted file, but no snapshot could read what it writes.
    Result<> check_present() const {
        int moved = file ? 0 : 1;
        if (file) sqlite3_file_control(file->connection.get(), "main", SQLITE_FCNTL_HAS_MOVED, &moved);
        if (moved != 0) return damaged_file(msg("it has been deleted"));
        return base::Ok{};
    }

    // Reads rows of id, data and sources.
    Result<std::vector<Stored>> read(Statement& rows) const {
        std::vector<Stored> found;
        const auto done = for_each_row(file->connection, rows, [&]() -> Result<bool> {
            auto payment = file->bodies.decode(rows.bytes(1));
            if (!payment) return payment.error();
            found.push_back({rows.number(0), {std::move(*payment), std::string(rows.bytes(2))}});
            return true;
        });
        if (!done) return done.error();
        return found;
    }

    Result<Stored> find(const std::string& key) const {
        file->find.bind(1, key);
        auto found = read(file->find);
        if (!found) return found.error();
        return found->empty() ? Stored{} : std::move(found->front());
    }

    std::int64_t inserted_id() const { return sqlite3_last_insert_rowid(file->connection.get()); }

    Result<std::int64_t> route_id(const view::Transaction& payment) const {
        const std::string data = encode_payment(route_of(payment));
        std::int64_t id = 0;
        file->find_route.bind(1, data);
        auto done = for_each_row(file->connection, file->find_route, [&] {
            id = file->find_route.number(0);
            return Result<bool>(false);
        });
        if (done && id == 0) done = run(file->put_route, data, payment.payment ? payment.payment->type : std::string());
        if (!done) return done.error();
        return id != 0 ? id : inserted_id();
    }

    // With the id 0, the row gets a new one.
    Result<> put_row(std::int64_t id, const view::Transaction& payment) const {
        const auto route = route_id(payment);
        if (!route) return route.error();
        const PaymentColumns columns = columns_of(payment);
        return run(file->put_payment, id, xid_key(payment.xid), columns.begun, columns.ended, columns.age, columns.due, columns.amount,
                   columns.currency, columns.state, columns.flags, *route);
    }

    // Without `sources`, the row keeps its own.
    Result<> store(const view::TransactionPtr& row, const std::string* sources, std::map<std::int64_t, GramChange>& changes) const {
        const view::Transaction& payment = *row;
        const auto old = find(xid_key(payment.xid));
        if (!old) return old.error();
        if (auto stored = put_row(old->id, payment); !stored) return stored;
        const std::int64_t id = inserted_id();
        changes.try_emplace(id, GramChange{old->row.payment, nullptr}).first->second.after = row;
        const auto body = file->bodies.encode(file->connection, payment);
        if (!body) return body.error();
        return run(file->put_body, id, *body, sources ? *sources : old->row.sources);
    }

    // Returns the keys.
    Result<std::set<std::string>> store_cancellations(const Batch& batch) const {
        std::set<std::string> keys;
        for (const events::Event& event : batch.cancellations) {
            const events::Safeguard& logged = *event.record()->safeguard;
            const events::Cancellation& by = logged.cancellation;
            const std::string reason_ids(by.reason.ids());
            for (const std::string& key : logged.keys) {
                const auto stored = run(file->put_cancelled, key, static_cast<std::int64_t>(event.node.packed()), by.at_ns, by.actor,
                                        by.reason.english(), reason_ids, by.ticket);
                if (!stored) return stored.error();
                keys.insert(key);
            }
        }
        return keys;
    }

    // The rows of the batch and its requests, and the stored rows of the same payments whose facts have changed.
    Result<> store_all(const Batch& batch, std::map<std::int64_t, GramChange>& changes) const {
        RelatedRows related(file->connection, file->bodies);
        const auto requests = related.changed_requests(batch.requests);
        if (!requests) return requests.error();
        view::Rows changed;
        for (const PaymentRow& row : batch.payments) changed.push_back(row.payment);
        changed.insert(changed.end(), requests->begin(), requests->end());
        auto cancelled = store_cancellations(batch);
        const auto regrouped = cancelled ? view::regroup(changed, related.stored(), std::move(*cancelled)) : cancelled.error();
        if (!regrouped) return regrouped.error();
        for (const std::string& key : regrouped->keys)
            if (auto stored = run(file->put_grouped, key_hash(key)); !stored) return stored;
        for (std::size_t i = 0; i < regrouped->rows.size(); ++i)
            if (auto stored = store(regrouped->rows[i], i < batch.payments.size() ? &batch.payments[i].sources : nullptr, changes); !stored)
                return stored;
        return base::Ok{};
    }

    // FTS5 writes a new segment whenever the id decreases, so the documents are written last and in order.
    Result<> index(const std::map<std::int64_t, GramChange>& changes) const {
        for (const auto& [id, change] : changes) {
            const std::string after = grams_of(*change.after);
            if (change.before) {
                const std::string before = grams_of(*change.before);
                if (before == after) continue;
                if (auto removed = run(file->remove_grams, id, before); !removed) return removed;
            }
            if (auto added = run(file->put_grams, id, after); !added) return added;
        }
        return base::Ok{};
    }

    Result<> add_names(const std::map<std::int64_t, GramChange>& changes) const {
        std::set<std::string_view> names;
        for (const auto& [id, change] : changes)
            if (const events::PaymentPtr& payment = change.after->payment) names.insert({payment->debtor.name, payment->creditor.name});
        std::set<std::string> words;
        for (const std::string_view name : names)
            for (std::string& word : view::name_words(name)) words.insert(std::move(word));
        for (const std::string& word : words)
            if (auto added = run(file->put_name, word); !added) return added;
        return base::Ok{};
    }

    std::int64_t first_unbuilt_id() const { return std::min(unbuilt.rows.value_or(last_id + 1), unbuilt.text.value_or(last_id + 1)); }

    Result<Unbuilt> rebuild(std::int64_t most) const {
        if (auto begun = execute("BEGIN IMMEDIATE"); !begun) return begun.error();
        const std::int64_t end_id = first_unbuilt_id() + most;
        auto bodies = prepare_sql(file->connection, "SELECT id, data, sources FROM body WHERE id >= ? AND id < ?");
        if (!bodies) return bodies.error();
        bodies->bind(1, first_unbuilt_id());
        bodies->bind(2, end_id);
        const auto payments = read(*bodies);
        if (!payments) return payments.error();
        std::map<std::int64_t, GramChange> texts;
        for (const auto& [id, row] : *payments) {
            if (unbuilt.rows && id >= *unbuilt.rows)
                if (auto stored = put_row(id, *row.payment); !stored) return stored.error();
            if (unbuilt.text && id >= *unbuilt.text) texts[id].after = row.payment;
        }
        Result<> done = add_names(texts);
        if (done) done = index(texts);
        Unbuilt left = end_id > last_id ? Unbuilt() : unbuilt;
        for (auto* next : {&left.rows, &left.text})
            if (*next) *next = std::max(**next, end_id);
        if (done && unbuilt.totals && !left.totals) done = list_minutes(file->connection);
        if (done) done = save_unbuilt(file->connection, left);
        if (done) done = execute("COMMIT");
        return done ? Result<Unbuilt>(left) : done.error();
    }

    Result<> write(const Batch& batch) {
        if (auto begun = execute("BEGIN IMMEDIATE; DELETE FROM position"); !begun) return begun;
        std::map<std::int64_t, GramChange> changes;
        if (auto stored = store_all(batch, changes); !stored) return stored;
        std::set<std::int64_t> minutes;
        for (const auto& [id, change] : changes) {
            if (change.before) add_minute_of(*change.before, minutes);
            add_minute_of(*change.after, minutes);
        }
        const auto more_minutes = update_minutes(file->connection, minutes, batch);
        if (!more_minutes) return more_minutes.error();
        totals_behind = *more_minutes;
        if (auto written = write_actions(file->connection, batch.records); !written) return written;
        if (auto written = write_reviews(file->connection, batch.records); !written) return written;
        for (const LogPosition& log : batch.progress.logs)
            if (auto stored =
                    run(file->put_position, static_cast<std::int64_t>(log.node.packed()), static_cast<std::int64_t>(log.lsn), log.hlc);
                !stored)
                return stored;
        if (auto stored = run(file->put_progress, batch.progress.watermark_hlc, batch.progress.follower_state); !stored) return stored;
        if (auto added = add_names(changes); !added) return added;
        if (auto indexed = index(changes); !indexed) return indexed;
        return execute("COMMIT");
    }
};

Writer::Writer(std::unique_ptr<Parts> parts) : m_parts(std::move(parts)) {}
Writer::Writer(Writer&&) noexcept = default;
Writer& Writer::operator=(Writer&&) noexcept = default;
Writer::~Writer() = default;

Result<Writer> Writer::open(const std::string& path, std::uint64_t cluster) {
    auto parts = std::make_unique<Parts>();
    parts->path = path;
    parts->cluster = cluster;
    auto opened = parts->resume();
    if (!opened && opened.error().code == base::ErrorCode::data_loss) {
        parts->replaced = parts->file != nullptr;
        opened = parts->replace();
    }
    if (!opened) return opened.error();
    return Writer(std::move(parts));
}

const Progress& Writer::progress() const { return m_parts->progress; }
bool Writer::replaced_file() const { return m_parts->replaced; }
bool Writer::totals_behind() const { return m_parts->totals_behind; }

std::optional<Writer::Rebuild> Writer::rebuilding_parts() const {
    if (!m_parts->unbuilt.any()) return std::nullopt;
    return Rebuild{static_cast<std::uint64_t>(m_parts->first_unbuilt_id() - 1), static_cast<std::uint64_t>(m_parts->last_id)};
}

Result<> Writer::rebuild_parts(std::uint64_t most) {
    if (auto present = m_parts->check_present(); !present) return present;
    const auto left = m_parts->rebuild(static_cast<std::int64_t>(most));
    if (!left) {
        (void)m_parts->execute("ROLLBACK");
        return left.error();
    }
    m_parts->totals_behind = m_parts->unbuilt.totals.has_value();
    m_parts->unbuilt = *left;
    return base::Ok{};
}

Result<std::optional<PaymentRow>> Writer::find(const Xid& xid) {
    if (!m_parts->file) return m_parts->check_present().error();
    auto stored = m_parts->find(xid_key(xid));
    if (!stored) return stored.error();
    return stored->id != 0 ? std::optional(std::move(stored->row)) : std::nullopt;
}

Result<std::vector<PaymentRow>> Writer::open_payments() {
    if (auto present = m_parts->check_present(); !present) return present.error();
    auto rows = prepare_sql(m_parts->file->connection,
                            "SELECT payment.id, data, sources FROM payment INDEXED BY payment_flags LEFT JOIN body USING(id) "
                            "WHERE flags != 0 AND flags >= " +
                                std::to_string(flag::open) + " AND flags & " + std::to_string(flag::open) + " ORDER BY payment.id");
    if (!rows) return rows.error();
    auto stored = m_parts->read(*rows);
    if (!stored) return stored.error();
    std::vector<PaymentRow> payments;
    payments.reserve(stored->size());
    for (Parts::Stored& one : *stored) payments.push_back(std::move(one.row));
    return payments;
}

Result<> Writer::commit(const Batch& batch) {
    if (auto present = m_parts->check_present(); !present) return present;
    INDOUBT_CHECK(!m_parts->unbuilt.any(), "payments are added only while every part has all earlier ones");
    // A failed batch may have taken the dictionary with it.
    auto written = m_parts->failed ? m_parts->load_bodies() : base::Ok{};
    if (written) written = m_parts->write(batch);
    m_parts->failed = !written;
    if (written)
        m_parts->progress = batch.progress;
    else
        (void)m_parts->execute("ROLLBACK");  // fails if SQLite has already rolled back
    return written;
}

Result<> Writer::reset() { return m_parts->replace(); }

}  // namespace indoubt::read_model
