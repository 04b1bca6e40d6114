// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/history/history_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>
#include <zstd.h>

#include <filesystem>
#include <sstream>

#include "base/text.h"
#include "wire/checksum.h"

namespace indoubt::storage {
namespace {

constexpr int history_version = 2;
constexpr int compression_level = 3;
constexpr std::int64_t state_bytes_max = 1 << 30;

constexpr const char* history_tables =
    "BEGIN IMMEDIATE;"
    "CREATE TABLE cluster(identity INTEGER NOT NULL);"
    "CREATE TABLE keyframe(hlc INTEGER PRIMARY KEY, records INTEGER NOT NULL, places TEXT NOT NULL, bytes INTEGER NOT NULL,"
    " checksum INTEGER NOT NULL, state BLOB NOT NULL);"
    "CREATE TABLE activity(keyframe INTEGER NOT NULL, minute INTEGER NOT NULL, records INTEGER NOT NULL, PRIMARY KEY(keyframe, minute)) "
    "WITHOUT ROWID;";

std::string written(const std::vector<Keyframe::Place>& places) {
    std::ostringstream out;
    for (const auto& place : places) out << place.node.name() << ' ' << place.lsn << ' ' << place.last_hlc << '\n';
    return out.str();
}

std::vector<Keyframe::Place> places_of(std::string_view text) {
    std::istringstream in{std::string(text)};
    std::vector<Keyframe::Place> places;
    std::string name;
    for (Keyframe::Place place; in >> name >> place.lsn >> place.last_hlc;) {
        const auto node = base::NodeId::parse(name);
        if (!node) return {};
        place.node = *node;
        places.push_back(place);
    }
    return places;
}

std::string compressed(std::string_view bytes) {
    std::string out(ZSTD_compressBound(bytes.size()), '\0');
    const std::size_t size = ZSTD_compress(out.data(), out.size(), bytes.data(), bytes.size(), compression_level);
    out.resize(ZSTD_isError(size) ? 0 : size);
    return out;
}

std::optional<std::string> uncompressed(std::string_view bytes, std::int64_t size) {
    if (size < 0 || size > state_bytes_max) return std::nullopt;
    std::string out(static_cast<std::size_t>(size), '\0');
    const std::size_t got = ZSTD_decompress(out.data(), out.size(), bytes.data(), bytes.size());
    if (ZSTD_isError(got) || got != out.size()) return std::nullopt;
    return out;
}

std::int64_t stored(std::uint64_t number) { return static_cast<std::int64_t>(number); }

}  // namespace

base::Result<Connection> HistoryFile::prepared(const std::string& path, std::uint64_t cluster) {
    if (!path.empty())  // it contains names and accounts
        if (const int file = ::open(path.c_str(), O_CREAT | O_RDWR | O_CLOEXEC, S_IRUSR | S_IWUSR); file >= 0) ::close(file);
    auto connection = Connection::open(path, Connection::Mode::create, nullptr);
    if (!connection) return connection.error();
    if (auto set = connection->execute("PRAGMA journal_mode=WAL;PRAGMA synchronous=NORMAL"); !set) return set.error();
    const auto version = connection->number("PRAGMA user_version");
    if (!version) return version.error();
    if (*version == 0) {
        const std::string made = std::string(history_tables) + "INSERT INTO cluster VALUES(" + std::to_string(stored(cluster)) +
                                 ");PRAGMA user_version=" + std::to_string(history_version) + ";COMMIT";
        if (auto done = connection->execute(made.c_str()); !done) return done.error();
        return connection;
    }
    {
        auto check = Statement::prepare(*connection, "PRAGMA quick_check(1)");
        if (!check) return check.error();
        if (check->step() != Statement::Step::row || check->bytes(0) != "ok") return base::data_loss(msg("%1 is damaged", path));
    }
    const auto identity = connection->number("SELECT identity FROM cluster");
    if (!identity) return identity.error();
    if (*version == 1 &&
        *identity == stored(cluster)) {  // version 1 keyframes lack earlier payments; the node events are kept, because no log has them
        if (auto done = connection->execute("BEGIN IMMEDIATE;DELETE FROM keyframe;DELETE FROM activity;PRAGMA user_version=2;COMMIT");
            !done)
            return done.error();
        return connection;
    }
    if (*version != history_version || *identity != stored(cluster))
        return base::failed_precondition(msg("%1 belongs to another cluster or version", path));
    return connection;
}

base::Result<std::unique_ptr<HistoryFile>> HistoryFile::open(const std::string& path, std::uint64_t cluster) {
    auto connection = prepared(path, cluster);
    if (!connection) {
        connection = Connection();
        std::error_code ignored;
        for (const char* part : {"", "-wal", "-shm"}) std::filesystem::remove(path + part, ignored);
        connection = prepared(path, cluster);
    }
    if (!connection) return connection.error();
    return std::unique_ptr<HistoryFile>(new HistoryFile(std::move(*connection)));
}

base::Result<> HistoryFile::add(const Keyframe& keyframe, const Minutes& minutes) {
    const std::string state = compressed(keyframe.state), places = written(keyframe.places);
    std::lock_guard lock(m_mutex);
    const auto write = [&]() -> base::Result<> {
        if (auto begun = m_connection.execute("BEGIN IMMEDIATE"); !begun) return begun;
        auto insert = Statement::prepare(m_connection, "INSERT OR REPLACE INTO keyframe VALUES(?1, ?2, ?3, ?4, ?5, ?6)");
        if (!insert) return insert.error();
        insert->bind(1, keyframe.hlc);
        insert->bind(2, stored(keyframe.records));
        insert->bind(3, places);
        insert->bind(4, static_cast<std::int64_t>(keyframe.state.size()));
        insert->bind(5, static_cast<std::int64_t>(wire::crc32c(state, wire::crc32c(places))));
        insert->bind(6, state);
        if (!insert->run()) return m_connection.error(Operation::write);
        auto count = Statement::prepare(m_connection, "INSERT OR REPLACE INTO activity VALUES(?1, ?2, ?3)");
        if (!count) return count.error();
        for (const auto& [minute, records] : minutes) {
            count->bind(1, keyframe.hlc);
            count->bind(2, minute);
            count->bind(3, stored(records));
            if (!count->run()) return m_connection.error(Operation::write);
        }
        return m_connection.execute("COMMIT");
    };
    auto done = write();
    if (!done) (void)m_connection.execute("ROLLBACK");
    return done;
}

std::optional<Keyframe> HistoryFile::latest(const std::function<bool(const Keyframe&)>& fits) const {
    std::lock_guard lock(m_mutex);
    auto heads = Statement::prepare(m_connection, "SELECT hlc, records, places, bytes, checksum FROM keyframe ORDER BY hlc DESC");
    auto state = Statement::prepare(m_connection, "SELECT state FROM keyframe WHERE hlc=?1");
    if (!heads || !state) return std::nullopt;
    while (heads->step() == Statement::Step::row) {
        Keyframe keyframe;
        keyframe.hlc = heads->number(0);
        keyframe.records = static_cast<std::uint64_t>(heads->number(1));
        const std::string places(heads->bytes(2));
        keyframe.places = places_of(places);
        if (keyframe.places.empty() || !fits(keyframe)) continue;
        state->bind(1, keyframe.hlc);
        if (state->step() == Statement::Step::row) {
            const std::string_view bytes = state->bytes(0);
            if (static_cast<std::int64_t>(wire::crc32c(bytes, wire::crc32c(places))) == heads->number(4))
                if (auto whole = uncompressed(bytes, heads->number(3))) {
                    keyframe.state = std::move(*whole);
                    return keyframe;
                }
        }
        state->reset();  // damaged: use an earlier keyframe
    }
    return std::nullopt;
}

base::Result<> HistoryFile::drop_behind(std::int64_t hlc) {
    std::lock_guard lock(m_mutex);
    const std::string later = std::to_string(hlc);
    return m_connection.execute(("DELETE FROM activity WHERE keyframe>" + later + ";DELETE FROM keyframe WHERE hlc>" + later).c_str());
}

HistoryFile::Minutes HistoryFile::minutes() const {
    std::lock_guard lock(m_mutex);
    Minutes minutes;
    auto read = Statement::prepare(m_connection, "SELECT minute, sum(records) FROM activity GROUP BY minute");
    if (!read) return minutes;
    while (read->step() == Statement::Step::row)
        minutes.emplace_hint(minutes.end(), read->number(0), static_cast<std::uint64_t>(read->number(1)));
    return minutes;
}

std::uint64_t HistoryFile::bytes() const {
    std::lock_guard lock(m_mutex);
    const auto sum = m_connection.number("SELECT sum(length(state)) FROM keyframe");
    return sum ? static_cast<std::uint64_t>(*sum) : 0;
}

std::size_t HistoryFile::keyframes() const {
    std::lock_guard lock(m_mutex);
    const auto count = m_connection.number("SELECT count(*) FROM keyframe");
    return count ? static_cast<std::size_t>(*count) : 0;
}

}  // namespace indoubt::storage
