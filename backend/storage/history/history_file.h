// SPDX-License-Identifier: GPL-3.0-or-later
// Gives fast access to a cluster's whole history. It stores the state at intervals of records (keyframes), and the number of records
// written in each minute. The file is derived from the logs: one that is missing, damaged, of another version or of another cluster is
// rebuilt. Thread-safe.
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "events/event.h"
#include "storage/tables/sqlite.h"

namespace indoubt::storage {

inline constexpr const char* history_file = "history.sqlite";  // not .db: those are the logs of nodes

struct Keyframe {
    struct Place {
        base::NodeId node;
        std::uint64_t lsn = 1;      // the first record that is not in the state
        std::int64_t last_hlc = 0;  // of the preceding record; it detects a replaced log
    };
    std::int64_t hlc = 0;       // of the last event in the state
    std::uint64_t records = 0;  // the number of records in the state, from all nodes
    std::vector<Place> places;
    std::string state;  // an EventBatch, to be folded in its order
};

class HistoryFile {
  public:
    using Minutes = std::map<std::int64_t, std::uint64_t>;  // minutes since 1970, and their record counts

    // `cluster` is the identity of the cluster that the file must belong to.
    static base::Result<std::unique_ptr<HistoryFile>> open(const std::string& path, std::uint64_t cluster);

    // `minutes` counts the records since the previous keyframe.
    base::Result<> add(const Keyframe& keyframe, const Minutes& minutes);
    // The latest keyframe that `fits` accepts; `fits` sees it without its state. Empty if there is none, or it cannot be read.
    std::optional<Keyframe> latest(const std::function<bool(const Keyframe&)>& fits) const;
    base::Result<> drop_behind(std::int64_t hlc);  // removes the keyframes after this time
    Minutes minutes() const;

    std::uint64_t bytes() const;  // of all keyframes
    std::size_t keyframes() const;

  private:
    explicit HistoryFile(Connection connection) : m_connection(std::move(connection)) {}
    static base::Result<Connection> prepared(const std::string& path, std::uint64_t cluster);
    mutable std::mutex m_mutex;
    mutable Connection m_connection;
};

}  // namespace indoubt::storage
