// SPDX-License-Identifier: GPL-3.0-or-later
// A log that no process has open, read and checked as a start would, but without a lock or a change.
#pragma once
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cluster/config/found_log.h"
#include "cluster/examine/file_findings.h"
#include "events/safeguards.h"
#include "storage/tables/log_reader.h"

namespace indoubt::cluster {

class InspectedLog {
  public:
    // Null if the log must be migrated before it can be read. The errors are those with which its node would stay down.
    static base::Result<std::unique_ptr<InspectedLog>> read(base::NodeId node, std::string database);
    FoundLog found();

    // What the log leaves for an operator.
    struct State {
        events::Safeguards safeguards;
        std::size_t lost_openings = 0;
        bool has_demo_accounts = false;
    };
    base::Result<State> replay(const events::ClusterShape& shape) const;

  private:
    base::NodeId m_node;
    std::string m_database;
    storage::OpenedLog m_files;
    LogShape m_shape;
    std::optional<storage::LogReader> m_reader;  // unless it has no records
};

// Collects why the nodes of one directory cannot start as they are, because the remedy for one depends on the others.
class LogProblems {
  public:
    void add(base::NodeId node, const base::Error& error);   // an error of reading, checking or replaying its log
    void add_outdated(base::NodeId node, const Text& what);  // A node in one process would start, and record a loss.
    void report(const Site& site, const events::ClusterShape& shape, rpcs::Findings& findings, bool is_restored_host = false) const;

  private:
    std::map<base::NodeId, std::pair<FindingKind, Text>> m_problems;
};

// For a stopped directory, whose reviews only the running cluster can list and end.
void add_unfinished_recovery(const Site& site, const events::ClusterShape& shape, base::NodeId node, const InspectedLog::State& state,
                             rpcs::Findings& findings);
// For a cluster that has demo accounts. It adds nothing outside production.
void add_demo_accounts_finding(const events::ClusterShape& shape, rpcs::Findings& findings);

}  // namespace indoubt::cluster
