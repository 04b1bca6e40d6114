// SPDX-License-Identifier: GPL-3.0-or-later
// A server process that ends with this object, or with this program.
#pragma once
#include <sys/types.h>

#include <filesystem>
#include <string>
#include <vector>

#include "base/result.h"

namespace indoubt::cli {

class ChildProcess {
  public:
    ChildProcess() = default;
    ~ChildProcess() { stop(); }
    ChildProcess(const ChildProcess&) = delete;
    ChildProcess& operator=(const ChildProcess&) = delete;

    // Its output is appended to `log`. It runs in `directory`, unless that is empty.
    base::Result<> start(std::vector<std::string> command, const std::filesystem::path& log, const std::filesystem::path& directory = {});
    // Sends SIGTERM, and SIGKILL five seconds later.
    void stop();
    void kill();
    bool running();
    pid_t pid() const { return m_pid; }
    std::string last_output_line() const;

  private:
    std::filesystem::path m_log;
    pid_t m_pid = -1;
};

// The indoubtd beside this program, or else the one on the PATH.
std::string daemon_path();

}  // namespace indoubt::cli
