// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/child_process.h"

#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <fstream>
#include <thread>

#include "base/spawn.h"

namespace indoubt::cli {

base::Result<> ChildProcess::start(std::vector<std::string> command, const std::filesystem::path& log,
                                   const std::filesystem::path& directory) {
    m_log = log;
    const auto child = base::spawn(std::move(command), {.output = log, .directory = directory, .parent_death_signal = SIGTERM});
    if (!child) return child.error();
    m_pid = *child;
    return base::Ok{};
}

void ChildProcess::stop() {
    if (running()) ::kill(m_pid, SIGTERM);
    for (int i = 0; i < 100 && running(); ++i) std::this_thread::sleep_for(std::chrono::milliseconds(50));
    kill();
}

void ChildProcess::kill() {
    if (!running()) return;
    ::kill(m_pid, SIGKILL);
    ::waitpid(m_pid, nullptr, 0);
    m_pid = -1;
}

bool ChildProcess::running() {
    if (m_pid > 0 && ::waitpid(m_pid, nullptr, WNOHANG) != 0) m_pid = -1;
    return m_pid > 0;
}

std::string ChildProcess::last_output_line() const {
    std::ifstream log(m_log);
    std::string last = "no output";
    for (std::string line; std::getline(log, line);)
        if (!line.empty()) last = line;
    constexpr std::string_view prefix = "indoubtd: ";
    return last.starts_with(prefix) ? last.substr(prefix.size()) : last;
}

std::string daemon_path() {
    std::error_code error;
    const std::string beside = std::filesystem::read_symlink("/proc/self/exe", error).parent_path() / "indoubtd";
    return ::access(beside.c_str(), X_OK) == 0 ? beside : "indoubtd";
}

}  // namespace indoubt::cli
