// SPDX-License-Identifier: GPL-3.0-or-later
// Another program that ends with this object, or with this process.
#pragma once
#include <chrono>

#include "base/spawn.h"

namespace indoubt::base {

class ChildProcess {
  public:
    ChildProcess() = default;
    ~ChildProcess() { stop(); }
    ChildProcess(const ChildProcess&) = delete;
    ChildProcess& operator=(const ChildProcess&) = delete;

    // Stops the previous program first. The options must name a parent-death signal, which is also the one that stop() sends.
    Result<> start(std::vector<std::string> command, const SpawnOptions& options);
    // Sends SIGKILL if the program is still running ten seconds after its stop signal.
    void stop();
    void kill();
    // Returns false if the program is still running after that time.
    bool wait(std::chrono::milliseconds time);

    bool running() { return !wait({}); }
    bool succeeded() const;  // It has ended with exit code 0.
    pid_t pid() const { return m_pid; }

  private:
    pid_t m_pid = 0;  // 0 once it has ended
    int m_stop_signal = 0, m_status = -1;
};

}  // namespace indoubt::base
