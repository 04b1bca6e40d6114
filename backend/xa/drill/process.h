// SPDX-License-Identifier: GPL-3.0-or-later
// A program that this one starts and ends. If this one is killed, the kernel ends the other.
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
    // As root and with `user`: as that user. What it prints goes to the end of `output`. `stop` ends it, also when this program is killed.
    static base::Result<Process> start(std::vector<std::string> command, const std::filesystem::path& output, const std::string& user,
                                       int stop);
    // Starts it and waits; an error holds what it printed.
    static base::Result<> run(std::vector<std::string> command, const std::filesystem::path& output, const std::string& user);

    Process(Process&& other) noexcept : m_id(std::exchange(other.m_id, 0)), m_stop(other.m_stop), m_status(other.m_status) {}
    Process& operator=(Process&&) = delete;
    ~Process();  // end()

    bool running();
    void end();  // by its signal; after ten seconds it is killed

  private:
    Process(pid_t id, int stop) : m_id(id), m_stop(stop) {}
    bool wait(std::chrono::milliseconds time);

    pid_t m_id = 0;  // 0: it has ended
    int m_stop, m_status = 0;
};

}  // namespace indoubt::drill
