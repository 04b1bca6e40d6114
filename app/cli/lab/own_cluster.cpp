// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/maintenance/daemon_process.h"
#include "cli/lab/own_cluster.h"

#include <chrono>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <thread>

namespace indoubt::cli {

namespace {

namespace fs = std::filesystem;
constexpr int kStartSecondsMost = 120;  // opening 16 x 100,000 accounts takes a while on a slow disk

}  // namespace

base::Result<std::unique_ptr<OwnCluster>> OwnCluster::start(const std::string& parent, const std::vector<std::string>& arguments) {
    std::error_code error;
    const fs::path base = parent.empty() ? fs::temp_directory_path(error) : fs::absolute(parent, error);
    std::string name = (base / "indoubt-bench-XXXXXX").string();
    if (!mkdtemp(name.data()))
        return base::invalid_argument("cannot create a directory in " + base.string() + ": " + std::strerror(errno) +
                                      "; choose another with --dir");
    std::unique_ptr<OwnCluster> own(new OwnCluster);
    own->m_directory = name;
    if (auto launched = own->launch(arguments); !launched) return launched.error();
    if (auto up = own->wait_until_up(); !up) return up.error();
    return own;
}

base::Result<> OwnCluster::launch(const std::vector<std::string>& arguments) {
    const std::string daemon = maintenance::daemon_path(), data = (m_directory / "data").string(), socket = "unix:" + (m_directory / "s").string();
    // Hidden: it is not the user's cluster.
    std::vector<std::string> words{daemon, "--data", data, "--listen", socket, "--hidden"};
    words.insert(words.end(), arguments.begin(), arguments.end());
    return m_daemon.start(std::move(words), {.output = m_directory / "log", .parent_death_signal = SIGTERM});
}

base::Result<> OwnCluster::wait_until_up() {
    const fs::path socket = m_directory / "s", token = m_directory / "data" / "token";
    const auto limit = std::chrono::steady_clock::now() + std::chrono::seconds(kStartSecondsMost);
    std::string last;
    while (std::chrono::steady_clock::now() < limit) {
        if (!m_daemon.running()) return base::invalid_argument("indoubtd did not start: " + maintenance::last_output_line(m_directory / "log"));
        if (fs::exists(socket) && fs::exists(token)) {
            auto connected = client::connect({{"unix:" + socket.string(), token.string()}});
            if (!connected) return connected.error();
            if (auto info = (*connected)->info()) {
                m_client = std::move(*connected);
                return base::Ok{};
            } else {
                last = info.error().message;
            }
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(50));
    }
    return base::unavailable("timed out waiting for indoubtd: " + (last.empty() ? maintenance::last_output_line(m_directory / "log") : last));
}

OwnCluster::~OwnCluster() {
    m_client.reset();
    m_daemon.stop();
    std::error_code ignored;
    fs::remove_all(m_directory, ignored);
}

}  // namespace indoubt::cli
