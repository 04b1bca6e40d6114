// SPDX-License-Identifier: GPL-3.0-or-later
// Asks the servers, reads the managers' logs and brings the decision record up to date. Any thread. Internal to xa/recovery.
#pragma once
#include <chrono>
#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "xa/databases/attached_logs.h"
#include "xa/recovery/connections.h"
#include "xa/recovery/record.h"

namespace indoubt::recovery {

struct ManagerLogs {
    databases::AttachedLogs read;
    std::chrono::steady_clock::time_point at;
    bool slow = false;  // reading the logs was so slow that a refresh reuses them
};

struct Survey {
    std::chrono::steady_clock::time_point started;
    std::int64_t at_ms = 0;
    databases::Attached attached = {};
    Listings listings = {};
    std::shared_ptr<const ManagerLogs> logs = {};
    TrackedSet transactions = {};             // the active ones, and those that are too young for the record
    std::set<std::string> frozen = {};        // ids to which the listings were not applied
    std::optional<base::Error> unsaved = {};  // why the record could not be read or written

    std::map<std::string, databases::Judgement> by_clusters = {};  // Options::ask_clusters
    databases::Judgement logged(const Tracked& tracked) const;     // what its manager has decided

    // Finds the namesakes among `transactions`; built by index_names().
    std::multimap<std::string, TransactionKey> by_name = {};
    void index_names();
    // Call these inside Record::transact().
    std::vector<Namesake> namesakes(const Tracked& tracked, Record& record) const;
    Transaction describe(const Tracked& tracked, Record& record) const;
    // Replaces `tracked` by the record's version if that is newer, and keeps what the listings showed.
    void catch_up(Tracked& tracked, Record& record) const;
};

class Surveyor {
  public:
    explicit Surveyor(const Options& options)
        : m_options(options), m_file(record_file(options.attached)), m_record(m_file), m_connections(options) {}

    struct Purpose {
        bool acting = false;  // for a request: the logs are read again in any case, and first sightings are stored
        bool locked = false;  // the caller holds the resolution lock
        std::string wanted = {};
    };
    base::Result<Survey> survey(const Purpose& purpose);
    std::shared_ptr<const ManagerLogs> read_logs(const databases::Attached& attached) const;

    base::Result<> read(const std::function<void(Record&)>& work) { return transact(Record::Access::read, work); }
    base::Result<> write(const std::function<void(Record&)>& work) { return transact(Record::Access::write, work); }
    Connections& connections() { return m_connections; }
    const Connections& connections() const { return m_connections; }
    const Options& options() const { return m_options; }
    const std::filesystem::path& file() const { return m_file; }
    bool covers(const std::string& environment) const { return m_options.environment.empty() || m_options.environment == environment; }

  private:
    base::Result<> transact(Record::Access access, const std::function<void(Record&)>& work);
    void ask_ends(Listings& listings);
    void apply(Survey& survey, Record& record, std::int64_t revision, const Purpose& purpose, bool fresh_logs);
    void store_sightings(Record& record, const Sightings& stored, const Survey& survey, bool add) const;

    const Options& m_options;
    const std::filesystem::path m_file;
    std::mutex m_record_mutex;  // never held while a server is asked
    Record m_record;
    std::mutex m_surveying;  // guards the members below, except m_connections
    Sightings m_sightings;
    std::shared_ptr<const ManagerLogs> m_logs;
    bool m_first = true;
    Connections m_connections;
};

}  // namespace indoubt::recovery
