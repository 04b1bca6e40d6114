// SPDX-License-Identifier: GPL-3.0-or-later
// A child process. If the parent is killed, the kernel ends the child.
#pragma once
#include <sys/types.h>

#include <chrono>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"

namespace indoubt::drill {

class Process {
  public:
    // If this process is root and `user` is given, the child runs as that user. Its output is appended to `output`. The signal `stop` ends
    // it, also when this process is killed.
    static base::Result<Process> start(std::vector<std::string> command, const std::filesystem::path& output, const std::string& user,
                                       int stop);
    // Runs the command to completion. An error includes its output.
    static base::Result<> run(std::vector<std::string> command, const std::filesystem::path& output, const std::string& user);

    Process(Process&& other) noexcept : m_id(std::exchange(other.m_id, 0)), m_stop(other.m_stop), m_status(other.m_status) {}
    Process& operator=(Process&&) = delete;
    ~Process();  // calls end()

    bool running();
    void end();  // sends its stop signal, and kills it after ten seconds

  private:
    Process(pid_t id, int stop) : m_id(id), m_stop(stop) {}
    bool wait(std::chrono::milliseconds time);

    pid_t m_id = 0;  // 0: it has ended
    int m_stop, m_status = 0;
};

}  // namespace indoubt::drill
