// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/spawn.h"

#include <fcntl.h>
#include <spawn.h>
#include <unistd.h>

#include <condition_variable>
#include <csignal>
#include <cstring>
#include <functional>
#include <mutex>
#include <thread>

#include "base/text.h"

namespace indoubt::base {

namespace {

// The kernel sends the parent-death signal when the starting thread ends, so that must be a thread which lasts as long as this process.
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

Result<pid_t> spawn(std::vector<std::string> command, const SpawnOptions& options) {
    if (::geteuid() == 0 && !options.user.empty())
        command.insert(command.begin(), {"--reuid", options.user, "--regid", options.user, "--clear-groups"});
    if (options.parent_death_signal != 0) command.insert(command.begin(), {"--pdeathsig", ::sigabbrev_np(options.parent_death_signal)});
    if (command.front().starts_with("--")) command.insert(command.begin(), "setpriv");
    std::vector<char*> arguments;
    for (std::string& word : command) arguments.push_back(word.data());
    arguments.push_back(nullptr);

    posix_spawn_file_actions_t files;
    posix_spawn_file_actions_init(&files);
    if (options.input >= 0) posix_spawn_file_actions_adddup2(&files, options.input, STDIN_FILENO);
    if (!options.output.empty()) {
        if (options.input < 0) posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
        posix_spawn_file_actions_addopen(&files, STDOUT_FILENO, options.output.c_str(), O_WRONLY | O_CREAT | O_APPEND, 0600);
        posix_spawn_file_actions_adddup2(&files, STDOUT_FILENO, STDERR_FILENO);
    }
    if (!options.directory.empty()) posix_spawn_file_actions_addchdir_np(&files, options.directory.c_str());
    posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);

    posix_spawnattr_t attributes;
    posix_spawnattr_init(&attributes);
    sigset_t none, all;
    sigemptyset(&none);
    sigfillset(&all);
    posix_spawnattr_setsigmask(&attributes, &none);
    posix_spawnattr_setsigdefault(&attributes, &all);
    posix_spawnattr_setflags(
        &attributes, static_cast<short>(POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF | (options.own_group ? POSIX_SPAWN_SETPGROUP : 0)));

    pid_t child = 0;
    const auto start = [&] { return posix_spawnp(&child, arguments.front(), &files, &attributes, arguments.data(), environ); };
    const int error = options.parent_death_signal != 0 ? Starter::start(start) : start();
    posix_spawn_file_actions_destroy(&files);
    posix_spawnattr_destroy(&attributes);
    if (error != 0) return unavailable(msg("cannot start %1: %2", command.front(), std::strerror(error)));
    return child;
}

}  // namespace indoubt::base
