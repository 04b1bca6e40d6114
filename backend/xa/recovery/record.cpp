// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/recovery/record.h"

#include <sys/stat.h>

#include <algorithm>
#include <limits>
#include <utility>

#include "xa/recovery/record_rows.h"
#include "xa/recovery/resolution_lock.h"

namespace indoubt::recovery {

namespace {

using storage::Connection;
using storage::Statement;

constexpr std::int64_t record_application_id = 0x49445841;  // "IDXA"
constexpr const char* record_settings = "PRAGMA busy_timeout = 10000; PRAGMA synchronous = EXTRA";

std::string record_schema() {
    using rows::names_of;
    return "BEGIN; PRAGMA application_id = " + std::to_string(record_application_id) +
           "; PRAGMA user_version = " + std::to_string(Record::version) + "; CREATE TABLE transactions (active, plain_name" +
           names_of<Tracked>().names +
           ", PRIMARY KEY (id, use));"
           "CREATE INDEX transactions_by_revision ON transactions (revision);"
           "CREATE INDEX active_transactions ON transactions (active) WHERE active = 1;"
           "CREATE INDEX transactions_by_name ON transactions (plain_name) WHERE plain_name <> '';"
           "CREATE TABLE branches (id, use, position" +
           names_of<TrackedBranch>().names +
           ", PRIMARY KEY (id, use, position));"
           "CREATE TABLE entries (sequence INTEGER PRIMARY KEY, environment" +
           names_of<Entry>().names +
           ");"
           "CREATE INDEX entries_by_id ON entries (id);"
           "CREATE UNIQUE INDEX entries_by_origin ON entries (origin) WHERE origin <> '';"
           "CREATE TABLE sightings (branch PRIMARY KEY, server, at_ms);"
           "CREATE TABLE imports (source PRIMARY KEY, position);"
           "COMMIT";
}

std::uint64_t inode_of(const std::filesystem::path& file) {
    struct stat status {};
    return ::stat(file.c_str(), &status) == 0 ? status.st_ino : 0;
}

template <class... Values>
auto bound(const Values&... values) {
    return [&values...]([[maybe_unused]] rows::Writer& writer) { (writer.put(values), ...); };
}

// The maker is not stored, so a later version that recognises more managers also recognises them in an existing record.
databases::Maker maker_of_stored(const TrackedBranch& branch) {
    const auto id = branch.engine == databases::Engine::postgresql ? std::nullopt : databases::xa_of_sql(branch.listed.listed);
    return id ? databases::maker_of(*id) : databases::maker_of_gid(branch.listed.listed);
}

bool is_active(const Tracked& tracked) { return tracked.open() || (tracked.mixed() && !tracked.repaired); }

std::int64_t row_limit(std::size_t limit) {
    return static_cast<std::int64_t>(std::min<std::size_t>(limit, std::numeric_limits<std::int64_t>::max()));
}

}  // namespace

base::Error Record::explained(const base::Error& error) const {
    const std::string file = m_file.string();
    switch (error.code) {
        case base::ErrorCode::permission_denied:
            return base::failed_precondition(
                msg("the decision record %1 is not writable; check the permissions of the file and its directory", file));
        case base::ErrorCode::resource_exhausted:
            return {error.code, msg("cannot write the decision record %1 because the disk is full", file)};
        case base::ErrorCode::failed_precondition:
            return base::unavailable(msg("the decision record %1 is locked by another process", file));
        default:
            return base::data_loss(
                msg("the decision record %1 is damaged or cannot be read. Restore it from a backup. If you remove it instead, Indoubt no "
                    "longer knows the decisions that it held",
                    file));
    }
}

void Record::fail(const base::Error& error) {
    if (!m_failure) m_failure = explained(error);
}

// The file is given its name only when it is complete, so an empty file is always a damaged one.
base::Result<> Record::create() const {
    std::error_code error;
    std::filesystem::create_directories(m_file.parent_path(), error);
    const auto lock = ResolutionLock::take(m_file);
    if (!lock) return lock.error();
    if (inode_of(m_file) != 0) return base::Ok{};
    const std::string draft = m_file.string() + ".new";
    for (const std::string& stale : {draft, draft + "-journal", m_file.string() + "-journal"}) std::filesystem::remove(stale, error);
    auto connection = Connection::open(draft, Connection::Mode::create, nullptr);
    if (!connection) return explained(connection.error());
    std::filesystem::permissions(draft, std::filesystem::perms::owner_read | std::filesystem::perms::owner_write, error);
    if (const auto made = connection->execute(record_schema().c_str()); !made) return explained(made.error());
    connection->close(true);
    std::filesystem::rename(draft, m_file, error);
    if (error) return explained({base::ErrorCode::permission_denied, {}});
    return base::Ok{};
}

void Record::disconnect() {
    m_statements.clear();
    m_connection.close(true);
    m_active.clear();
    m_revision = 0;
    m_verified = false;
}

base::Result<> Record::connect() {
    if (m_connection.is_open() && !m_read_only && inode_of(m_file) == m_inode) return base::Ok{};
    disconnect();
    if (inode_of(m_file) == 0)
        if (const auto created = create(); !created) return created;
    m_inode = inode_of(m_file);
    auto opened = Connection::open(m_file.string(), Connection::Mode::existing, nullptr);
    m_read_only = !opened;
    if (m_read_only) opened = Connection::open(m_file.string(), Connection::Mode::read_only, nullptr);
    if (!opened) return explained(opened.error());
    if (const auto set = opened->execute(record_settings); !set) return explained(set.error());
    m_connection = std::move(*opened);
    return base::Ok{};
}

base::Result<> Record::transact(Access access, const std::function<void()>& work) {
    m_failure.reset();
    if (const auto connected = connect(); !connected) {
        m_failure = connected.error();
    } else {
        // A read-only record can still be read.
        if (access == Access::write && m_read_only) fail({base::ErrorCode::permission_denied, {}});
        if (access == Access::write && !m_read_only) {
            const auto begun = m_connection.execute("BEGIN IMMEDIATE");
            if (!begun) fail(begun.error());
            m_in_transaction = begun.ok();
        }
        m_in_transaction = m_in_transaction || m_connection.execute("BEGIN").ok();
        load_changes();
    }
    work();
    if (std::exchange(m_in_transaction, false) && !m_failure)
        if (const auto committed = m_connection.execute("COMMIT"); !committed) fail(committed.error());
    if (!m_failure) return base::Ok{};
    disconnect();  // disconnecting rolls back
    return *m_failure;
}

void Record::load_changes() {
    // A newer version may have migrated the file since the last transaction.
    const auto application = m_connection.number("PRAGMA application_id"), found = m_connection.number("PRAGMA user_version");
    if (!application || !found || *application != record_application_id || *found != version) {
        if (application && found && *application == record_application_id && *found > version)
            m_failure = base::failed_precondition(
                msg("the decision record %1 was written by a newer version of Indoubt; upgrade this program", m_file.string()));
        fail(application ? base::data_loss({}) : application.error());
        m_in_transaction = false;
        return disconnect();
    }
    std::int64_t latest = 0;
    query("SELECT max(revision) FROM transactions", bound(), [&](rows::Reader& row) { row.get(latest); });
    if (latest == m_revision) return;
    if (latest < m_revision) {  // a backup was copied over the file
        m_active.clear();
        m_revision = 0;
    }
    for (Tracked& tracked : m_revision == 0 ? transactions("active = 1") : transactions("revision > ?", m_revision)) {
        const TransactionKey key = tracked.key();
        if (is_active(tracked))
            m_active.insert_or_assign(key, std::move(tracked));
        else
            m_active.erase(key);
    }
    m_revision = latest;
}

void Record::verify() {
    if (m_verified) return;
    std::string result;
    query("PRAGMA quick_check(1)", bound(), [&](rows::Reader& row) { row.get(result); });
    m_verified = result == "ok";
    if (!m_verified) fail(base::data_loss({}));
}

Statement* Record::statement(const std::string& sql) {
    if (!m_in_transaction) return nullptr;
    if (const auto known = m_statements.find(sql); known != m_statements.end()) return &known->second;
    auto prepared = Statement::prepare(m_connection, sql.c_str());
    if (prepared) return &m_statements.emplace(sql, std::move(*prepared)).first->second;
    fail(prepared.error());
    return nullptr;
}

template <class Bind, class Row>
void Record::query(const std::string& sql, const Bind& bind, const Row& row) {
    Statement* const prepared = statement(sql);
    if (!prepared) return;
    rows::Writer writer{*prepared};
    bind(writer);
    Statement::Step step = prepared->step();
    for (; step == Statement::Step::row; step = prepared->step()) {
        rows::Reader reader{*prepared};
        row(reader);
    }
    if (step == Statement::Step::error) fail(m_connection.error(storage::Operation::read));
    prepared->reset();
}

template <class Bind>
void Record::write(const std::string& sql, const Bind& bind) {
    if (!m_failure) query(sql, bind, [](rows::Reader& /*row*/) {});
}

template <class... Values>
std::vector<Tracked> Record::transactions(const char* condition, const Values&... values) {
    static const std::string select = "SELECT" + rows::names_of<Tracked>().names.substr(1) + " FROM transactions WHERE ";
    static const std::string select_branches = "SELECT" + rows::names_of<TrackedBranch>().names.substr(1) +
                                               " FROM branches WHERE id = CAST(? AS TEXT) AND use = ? ORDER BY position";
    std::vector<Tracked> found;
    query(select + condition, bound(values...), [&](rows::Reader& row) { rows::columns(found.emplace_back(), row); });
    for (Tracked& tracked : found)
        query(select_branches, bound(tracked.id, tracked.use), [&](rows::Reader& row) {
            TrackedBranch& branch = tracked.branches.emplace_back();
            rows::columns(branch, row);
            branch.listed.maker = maker_of_stored(branch);
            if (branch.state == BranchState::unchecked) branch.state = BranchState::prepared;  // determined again by each refresh
        });
    if (std::erase_if(found, [](const Tracked& tracked) { return tracked.branches.empty(); }) > 0) fail(base::data_loss({}));
    return found;
}

std::vector<Tracked> Record::uses(const std::string& id) { return transactions("id = CAST(? AS TEXT) ORDER BY use", id); }

std::vector<Tracked> Record::named(const std::string& plain_name, const std::string& except_id) {
    return transactions("plain_name = CAST(? AS TEXT) AND plain_name <> '' AND id <> CAST(? AS TEXT)", plain_name, except_id);
}

std::set<std::string> Record::changed_since(std::int64_t revision) {
    std::set<std::string> ids;
    query("SELECT id FROM transactions WHERE revision > ?", bound(revision),
          [&](rows::Reader& row) { ids.emplace(row.statement.bytes(0)); });
    return ids;
}

void Record::save(Tracked& tracked) {
    const auto insert = [](const char* start, const char* first, const rows::Names& all) {
        return start + all.names + ") VALUES (" + first + all.parameters + ")";
    };
    static const std::string insert_transaction =
        insert("INSERT OR REPLACE INTO transactions (active, plain_name", "?, CAST(? AS TEXT)", rows::names_of<Tracked>());
    static const std::string insert_branch =
        insert("INSERT INTO branches (id, use, position", "CAST(? AS TEXT), ?, ?", rows::names_of<TrackedBranch>());
    static const std::string insert_entry = insert("INSERT INTO entries (environment", "CAST(? AS TEXT)", rows::names_of<Entry>());
    const auto insert_row = [this](const std::string& sql, const auto& row, const auto&... first) {
        write(sql, [&](rows::Writer& writer) {
            bound(first...)(writer);
            rows::columns(row, writer);
        });
    };
    if (std::exchange(tracked.changed, false)) {
        if (tracked.revision != 0) write("DELETE FROM branches WHERE id = CAST(? AS TEXT) AND use = ?", bound(tracked.id, tracked.use));
        tracked.revision = m_revision + 1;
        insert_row(insert_transaction, tracked, is_active(tracked), std::string(databases::plain_name(tracked.maker())));
        for (std::size_t at = 0; at < tracked.branches.size(); ++at)
            insert_row(insert_branch, tracked.branches[at], tracked.id, tracked.use, at);
    }
    for (const Entry& unsaved : std::exchange(tracked.unsaved, {}))
        if (!entry(unsaved.key)) insert_row(insert_entry, unsaved, tracked.environment);
}

Sightings Record::sightings() {
    Sightings all;
    query("SELECT branch, server, at_ms FROM sightings", bound(), [&](rows::Reader& row) {
        all[std::string(row.statement.bytes(0))] = {std::string(row.statement.bytes(1)), row.statement.number(2)};
    });
    return all;
}

void Record::set_sighting(const std::string& key, const std::optional<Sighting>& sighting) {
    if (sighting)
        write("INSERT OR REPLACE INTO sightings VALUES (?, CAST(? AS TEXT), ?)", bound(key, sighting->server, sighting->at_ms));
    else
        write("DELETE FROM sightings WHERE branch = ?", bound(key));
}

std::optional<Entry> Record::entry(const std::string& key) {
    if (key.empty()) return std::nullopt;
    auto found = entries("AND origin = CAST(? AS TEXT) AND origin <> ''", std::string(), key);
    return found.empty() ? std::nullopt : std::optional(std::move(found.front()));
}

std::string Record::position(const std::string& source) {
    std::string found;
    query("SELECT position FROM imports WHERE source = CAST(? AS TEXT)", bound(source), [&](rows::Reader& row) { row.get(found); });
    return found;
}

void Record::set_position(const std::string& source, const std::string& reached) {
    if (position(source) != reached)
        write("INSERT OR REPLACE INTO imports VALUES (CAST(? AS TEXT), CAST(? AS TEXT))", bound(source, reached));
}

template <class... Values>
std::vector<Entry> Record::entries(const char* condition, const Values&... values) {
    static const std::string select =
        "SELECT sequence" + rows::names_of<Entry>().names + " FROM entries WHERE CAST(? AS TEXT) IN ('', environment) ";
    std::vector<Entry> found;
    query(select + condition, bound(values...), [&](rows::Reader& row) {
        row.get(found.emplace_back().sequence);
        rows::columns(found.back(), row);
    });
    return found;
}

std::vector<Entry> Record::history(const std::string& environment, const std::string& id) {
    return entries("AND id = CAST(? AS TEXT) ORDER BY at_ms, sequence", environment, id);
}

std::vector<Entry> Record::entries_after(const std::string& environment, std::int64_t sequence, std::size_t limit) {
    return entries("AND sequence > ? ORDER BY sequence LIMIT ?", environment, sequence, row_limit(limit));
}

std::vector<Entry> Record::latest_entries(const std::string& environment, std::size_t limit) {
    return entries("ORDER BY sequence DESC LIMIT ?", environment, row_limit(limit));
}

}  // namespace indoubt::recovery
