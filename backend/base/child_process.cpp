// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/child_process.h"

#include <sys/wait.h>

#include <csignal>
#include <thread>

namespace indoubt::base {

Result<> ChildProcess::start(std::vector<std::string> command, const SpawnOptions& options) {
    stop();
    m_status = -1;
    const auto child = spawn(std::move(command), options);
    if (!child) return child.error();
    m_pid = *child;
    m_stop_signal = options.parent_death_signal;
    return Ok{};
}

void ChildProcess::stop() {
    if (running()) ::kill(m_pid, m_stop_signal);
    if (!wait(std::chrono::seconds(10))) kill();
}

void ChildProcess::kill() {
    if (!running()) return;
    ::kill(m_pid, SIGKILL);
    wait(std::chrono::seconds(10));
}

bool ChildProcess::wait(std::chrono::milliseconds time) {
    const auto until = std::chrono::steady_clock::now() + time;
    while (m_pid != 0 && ::waitpid(m_pid, &m_status, WNOHANG) == 0) {
        if (std::chrono::steady_clock::now() >= until) return false;
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
    m_pid = 0;
    return true;
}

bool ChildProcess::succeeded() const { return WIFEXITED(m_status) && WEXITSTATUS(m_status) == 0; }

}  // namespace indoubt::base
