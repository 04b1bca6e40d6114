// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/drill/process.h"

#include <sys/wait.h>

#include <csignal>
#include <fstream>
#include <iterator>
#include <thread>

#include "base/spawn.h"
#include "base/text.h"

namespace indoubt::drill {

using base::Result;

Result<Process> Process::start(std::vector<std::string> command, const std::filesystem::path& output, const std::string& user, int stop) {
    // An interrupt from the keyboard reaches only this program, which then ends the other in an orderly way.
    const auto child = base::spawn(std::move(command), {.output = output, .own_group = true, .parent_death_signal = stop, .user = user});
    if (!child) return child.error();
    return Process(*child, stop);
}

Result<> Process::run(std::vector<std::string> command, const std::filesystem::path& output, const std::string& user) {
    const std::string name = command.front();
    auto process = start(std::move(command), output, user, SIGKILL);
    if (!process) return process.error();
    constexpr auto most = std::chrono::minutes(2);
    if (!process->wait(most)) return base::unavailable(msg("%1 did not finish within two minutes", name));
    if (WIFEXITED(process->m_status) && WEXITSTATUS(process->m_status) == 0) return base::Ok{};
    std::ifstream said(output);
    return base::unavailable(msg("%1 failed: %2", name, std::string(std::istreambuf_iterator<char>(said), {})));
}

bool Process::wait(std::chrono::milliseconds time) {
    const auto until = std::chrono::steady_clock::now() + time;
    while (m_id != 0 && ::waitpid(m_id, &m_status, WNOHANG) == 0) {
        if (std::chrono::steady_clock::now() > until) return false;
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
    m_id = 0;
    return true;
}

bool Process::running() { return !wait(std::chrono::milliseconds(0)); }

void Process::end() {
    if (m_id == 0) return;
    ::kill(m_id, m_stop);
    if (wait(std::chrono::seconds(10))) return;
    ::kill(m_id, SIGKILL);
    wait(std::chrono::seconds(10));
}

Process::~Process() { end(); }

}  // namespace indoubt::drill
