// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/child_process.h"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <cstring>
#include <fstream>
#include <thread>

namespace indoubt::cli {

base::Result<> ChildProcess::start(std::vector<std::string> command, const std::filesystem::path& log,
                                   const std::filesystem::path& directory) {
    m_log = log;
    std::vector<char*> arguments;
    for (std::string& word : command) arguments.push_back(word.data());
    arguments.push_back(nullptr);
    const char* program = command.front().c_str();
    const pid_t parent = ::getpid();
    m_pid = ::fork();
    if (m_pid < 0) return base::Error{base::ErrorCode::resource_exhausted, std::string("cannot start a process: ") + std::strerror(errno)};
    if (m_pid > 0) return base::Ok{};

    std::signal(SIGTERM, SIG_DFL);
    ::prctl(PR_SET_PDEATHSIG, SIGTERM);
    if (::getppid() != parent) ::_exit(127);  // The parent ended before the line above took effect.
    if (const int output = ::open(log.c_str(), O_CREAT | O_WRONLY | O_APPEND | O_CLOEXEC, 0600); output >= 0) {
        ::dup2(output, STDOUT_FILENO);
        ::dup2(output, STDERR_FILENO);
    }
    if (directory.empty() || ::chdir(directory.c_str()) == 0) ::execvp(program, arguments.data());
    ::dprintf(STDERR_FILENO, "cannot start %s: %s\n", program, std::strerror(errno));
    ::_exit(127);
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
