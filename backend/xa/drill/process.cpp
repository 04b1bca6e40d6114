// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/drill/process.h"

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <condition_variable>
#include <csignal>
#include <cstring>
#include <fstream>
#include <functional>
#include <iterator>
#include <mutex>
#include <thread>

#include "base/text.h"

namespace indoubt::drill {

using base::Result;

namespace {

// The kernel ends these programs with the thread that started them, so that is one which lasts as long as this program.
class Starter {
  public:
    static int start(const std::function<int()>& job) {
        static Starter* const starter = new Starter;  // never ends
        std::lock_guard turn(starter->m_turn);
        std::unique_lock lock(starter->m_mutex);
        starter->m_job = &job;
        starter->m_changed.notify_all();
        starter->m_changed.wait(lock, [] { return !starter->m_job; });
        return starter->m_result;
    }

  private:
    Starter() {
        std::thread([this] {
            std::unique_lock lock(m_mutex);
            for (;;) {
                m_changed.wait(lock, [this] { return m_job != nullptr; });
                m_result = (*m_job)();
                m_job = nullptr;
                m_changed.notify_all();
            }
        }).detach();
    }
    std::mutex m_turn, m_mutex;
    std::condition_variable m_changed;
    const std::function<int()>* m_job = nullptr;
    int m_result = 0;
};

}  // namespace

Result<Process> Process::start(std::vector<std::string> command, const std::filesystem::path& output, const std::string& user, int stop) {
    std::vector<std::string> whole{"setpriv", "--pdeathsig", ::sigabbrev_np(stop)};
    if (::geteuid() == 0 && !user.empty()) whole.insert(whole.end(), {"--reuid", user, "--regid", user, "--clear-groups"});
    whole.insert(whole.end(), std::make_move_iterator(command.begin()), std::make_move_iterator(command.end()));
    std::vector<char*> arguments;
    for (std::string& word : whole) arguments.push_back(word.data());
    arguments.push_back(nullptr);

    posix_spawn_file_actions_t files;
    posix_spawnattr_t attributes;
    posix_spawn_file_actions_init(&files);
    posix_spawnattr_init(&attributes);
    posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
    posix_spawn_file_actions_addopen(&files, STDOUT_FILENO, output.c_str(), O_WRONLY | O_CREAT | O_APPEND, 0600);
    posix_spawn_file_actions_adddup2(&files, STDOUT_FILENO, STDERR_FILENO);
    posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
    sigset_t none, all;
    sigemptyset(&none);
    sigfillset(&all);
    posix_spawnattr_setsigmask(&attributes, &none);
    posix_spawnattr_setsigdefault(&attributes, &all);
    posix_spawnattr_setpgroup(&attributes, 0);  // an interrupt from the keyboard is for this program, which then ends the other in order
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETPGROUP);
    pid_t child = 0;
    const int error =
        Starter::start([&] { return posix_spawnp(&child, arguments.front(), &files, &attributes, arguments.data(), environ); });
    posix_spawn_file_actions_destroy(&files);
    posix_spawnattr_destroy(&attributes);
    if (error != 0) return base::unavailable(msg("cannot start setpriv: %1", std::strerror(error)));
    return Process(child, stop);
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
