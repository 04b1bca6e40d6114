// SPDX-License-Identifier: GPL-3.0-or-later
// Where a running cluster of this user is found: one small file per cluster in the runtime directory ($XDG_RUNTIME_DIR/indoubt), and the
// same in the home (~/.local/state/indoubt), for cron and services have no runtime directory or another one. Both are removed at its stop.
// A file whose process is gone is stale and is removed by whoever finds it. It holds addresses and the path of the token file, never the token.
#pragma once
#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "base/result.h"
#include "base/text.h"

namespace indoubt::security {

struct RunningCluster {
    std::string name;            // "Local sandbox"
    std::string environment;     // sandbox, drill, test, production
    std::string address;         // of its operator service: "unix:PATH" or "127.0.0.1:PORT"
    std::string token_file;
    std::string data_directory;
    std::int64_t pid = 0;
    std::uint64_t pid_started = 0;  // start time of the process in clock ticks: a reused pid is not our cluster
    std::int64_t started_ns = 0;    // UTC
    bool here = true;               // it is in the runtime directory of whoever asks: the same session, or the same settings
    bool restored_copy = false;     // of a production cluster, and its restore is not accepted: it is never chosen automatically
    friend bool operator==(const RunningCluster&, const RunningCluster&) = default;
};

std::filesystem::path runtime_directory();
std::filesystem::path home_directory();  // .../.local/state/indoubt; the runtime directory too where XDG_RUNTIME_DIR is not set
std::filesystem::path state_directory();  // `indoubt` below XDG_STATE_HOME, or else the home directory above

// Start time of a process, in clock ticks since boot; 0 = no such process, or one that has ended.
std::uint64_t process_started(std::int64_t pid);

// RAII: registered while it lives.
class Registration {
  public:
    static base::Result<Registration> enter(RunningCluster cluster);  // fills pid and pid_started
    Registration(Registration&& other) noexcept;
    Registration& operator=(Registration&& other) noexcept;
    ~Registration();
    base::Result<> end_restored_copy();

  private:
    Registration(RunningCluster cluster, std::vector<std::filesystem::path> files) : m_cluster(std::move(cluster)), m_files(std::move(files)) {}
    RunningCluster m_cluster;
    std::vector<std::filesystem::path> m_files;
};

// Running ones, latest start first; stale files are removed.
std::vector<RunningCluster> running_clusters();
// The only one here; where there is none, the only one elsewhere. not_found tells how to start one; several are invalid_argument and a
// list: nobody pays at a cluster by accident. A restored copy counts among several, but is not_found if it is the only one.
base::Result<RunningCluster> find_running_cluster();
// One line for a person who has to choose: the address as a shell takes it, name and data directory.
Text to_choose(const RunningCluster& cluster);

}  // namespace indoubt::security
