// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/kill_run.h"

#include <signal.h>
#include <sys/wait.h>

#include <QProcess>
#include <QTemporaryDir>
#include <QtTest>
#include <atomic>
#include <chrono>

#include "support/paths.h"
#include "support/waiting.h"

namespace indoubt::tests {
namespace {

// The daemon in its own process.
class Daemon {
  public:
    Daemon(const std::string& directory, const KillRun& run) : m_directory(directory), m_protocol(run.protocol), m_faults(run.faults) {}
    ~Daemon() { kill(); }
    std::string start() {
        m_process.start(program("indoubtd"),
                        {"--data", QString::fromStdString(m_directory + "/data"), "--bench-accounts", QString::number(load_accounts), "--no-demo-accounts", "--hidden", "--json", "--log-level", "off", "--protocol",
                         QString::fromStdString(m_protocol), "--faults", QString::number(m_faults)});
        if (!m_process.waitForReadyRead(wait_limit_ms)) return "the daemon did not start: " + m_process.readAllStandardError().toStdString();
        const QByteArray line = m_process.readLine();
        if (!line.contains("\"ready\":true")) return "no ready line: " + line.toStdString();
        return {};
    }
    void kill() {
        if (m_process.state() == QProcess::NotRunning) return;
        m_process.kill();
        m_process.waitForFinished(wait_limit_ms);
    }
    std::unique_ptr<client::OperatorClient> connect() {
        return client::connect({{"unix:" + m_directory + "/data/run/operator.sock", m_directory + "/data/token"}}).value();
    }

  private:
    std::string m_directory, m_protocol;
    int m_faults;
    QProcess m_process;
};

constexpr int elects_ms = 800;  // a group elects its leader before it decides anything

}  // namespace

std::string run_kills(KillRun& run) {
    QTemporaryDir directory;
    qputenv("XDG_RUNTIME_DIR", directory.path().toUtf8());
    const std::string path = directory.path().toStdString();
    base::Prng prng(run.seed);
    Books books;
    for (int round = 0; round < run.rounds; ++round) {
        const std::string where = "round " + std::to_string(round) + " of seed " + std::to_string(run.seed) + ": ";
        Promises promises;
        {
            Daemon daemon(path, run);
            if (auto trouble = daemon.start(); !trouble.empty()) return where + trouble;
            auto client = daemon.connect();
            const auto until = std::chrono::steady_clock::now() + std::chrono::milliseconds((run.protocol == "raft-2pc" ? elects_ms : 0) + prng.between(20, 250));
            // On a slow machine, a round lasts until enough payments are acknowledged for the check to mean something.
            const auto at_last = until + std::chrono::seconds(10);
            std::atomic<int> committed{0};
            Load load{"R" + std::to_string(round), 24, [&](int) { return std::chrono::steady_clock::now() < (committed > 10 ? until : at_last); },
                      [&](const std::string&, events::Outcome outcome) { committed += outcome == events::Outcome::commit ? 1 : 0; }};
            run_load(*client, load, prng, promises, [&] { daemon.kill(); });
        }
        Daemon daemon(path, run);
        if (auto trouble = daemon.start(); !trouble.empty()) return where + trouble;
        auto client = daemon.connect();
        if (auto trouble = books.check(*client, promises, run.faults, run.counts); !trouble.empty()) return where + trouble;
        daemon.kill();  // without a word, as before
    }
    return {};
}

}  // namespace indoubt::tests
