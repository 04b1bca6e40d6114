// SPDX-License-Identifier: GPL-3.0-or-later
// The decision record: one SQLite file that several processes share. It uses a rollback journal with synchronous=EXTRA, so a change is on
// disk when its transaction returns. One thread at a time. Internal to xa/recovery.
#pragma once
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "storage/tables/sqlite.h"
#include "xa/recovery/tracked.h"

namespace indoubt::recovery {

class Record {
  public:
    static constexpr std::int64_t version = 1;
    explicit Record(std::filesystem::path file) : m_file(std::move(file)) {}

    // Runs `work` in one SQLite transaction; the other functions may only be called from it. It runs even if the record is unusable:
    // reads then find nothing, and the error is returned. After an error nothing has been written.
    enum class Access : std::uint8_t { read, write };
    base::Result<> transact(Access access, const std::function<void()>& work);
    void verify();  // checks the structure of the whole file, once

    std::int64_t revision() const { return m_revision; }   // grows with every change of a transaction
    const TrackedSet& active() const { return m_active; }  // those that are open or have an unrepaired mixed outcome
    std::vector<Tracked> uses(const std::string& id);      // oldest first
    std::vector<Tracked> named(const std::string& plain_name, const std::string& except_id);
    std::set<std::string> changed_since(std::int64_t revision);
    void save(Tracked& tracked);  // writes it if it has changed, and writes its unsaved entries

    Sightings sightings();
    void set_sighting(const std::string& key, const std::optional<Sighting>& sighting);
    std::string position(const std::string& source);
    void set_position(const std::string& source, const std::string& reached);

    std::optional<Entry> entry(const std::string& key);
    // An empty `environment` selects all environments.
    std::vector<Entry> history(const std::string& environment, const std::string& id);
    std::vector<Entry> entries_after(const std::string& environment, std::int64_t sequence, std::size_t limit);
    std::vector<Entry> latest_entries(const std::string& environment, std::size_t limit);

  private:
    base::Result<> connect();
    base::Result<> create() const;
    void disconnect();
    void load_changes();
    base::Error explained(const base::Error& error) const;
    void fail(const base::Error& error);
    storage::Statement* statement(const std::string& sql);
    template <class Bind, class Row>
    void query(const std::string& sql, const Bind& bind, const Row& row);
    template <class Bind>
    void write(const std::string& sql, const Bind& bind);
    template <class... Values>
    std::vector<Tracked> transactions(const char* condition, const Values&... values);
    template <class... Values>
    std::vector<Entry> entries(const char* condition, const Values&... values);

    std::filesystem::path m_file;
    storage::Connection m_connection;
    std::map<std::string, storage::Statement> m_statements;
    std::uint64_t m_inode = 0;
    bool m_read_only = false, m_verified = false, m_in_transaction = false;
    std::optional<base::Error> m_failure;  // the first one of the current transaction
    std::int64_t m_revision = 0;
    TrackedSet m_active;
};

}  // namespace indoubt::recovery
