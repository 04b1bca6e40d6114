// SPDX-License-Identifier: GPL-3.0-or-later
// One incarnation's connection to its external accounts. It passes calls to the adapter, and guards against the two cases in which the
// core's ignorance of a branch does not prove an abort: the core has forgotten a commit, or the node's files are a copy.
#pragma once
#include <atomic>
#include <memory>
#include <mutex>

#include "accounts/adapter/adapter.h"
#include "cluster/config/attachment.h"
#include "service/host/worker.h"
#include "storage/log/sqlite_log.h"

namespace indoubt::cluster {

class GuardedAccounts final : public ports::Accounts {
  public:
    enum class Access : std::uint8_t {
        none,       // This is a copy. Every call fails.
        attaching,  // The copy replaces the original. It sends only Commit and Recover, until nothing is prepared.
        full,
    };
    using LogLine = std::function<void(const std::string&)>;

    // `log` must outlive the result.
    static base::Result<std::unique_ptr<ports::Accounts>> open(adapter::Settings settings, Access access, const storage::SqliteLog& log,
                                                               LogLine log_line);
    ~GuardedAccounts() override;
    void call(ports::AccountsCall call) override;

  private:
    GuardedAccounts(adapter::Settings settings, Access access, const storage::SqliteLog& log, LogLine log_line)
        : m_settings(std::move(settings)), m_log(log), m_log_line(std::move(log_line)), m_access(access) {}

    void forward(ports::AccountsCall call);
    void fail(const ports::AccountsCall& call, Text why);
    void answered(ports::AccountsAnswer answer);
    void recovered(ports::AccountsAnswer answer);
    base::Result<> attach(const std::vector<ports::AccountsBranch>& prepared);
    void end_orphan(ports::AccountsCall call);
    base::Result<events::Outcome> logged_outcome(const base::Xid& xid) const;
    void report(const std::string& line) const { m_log_line("node " + m_settings.ids.node.name() + ": " + line); }

    const adapter::Settings m_settings;
    const storage::SqliteLog& m_log;
    const LogLine m_log_line;
    std::atomic<Access> m_access;
    std::atomic<bool> m_closing{false};
    std::optional<Text> m_outage;  // as last reported; used only by the worker
    operators::Worker m_worker{"accounts"};
    std::mutex m_call_mutex;  // The loop thread and the worker both call the adapter.
    std::unique_ptr<ports::Accounts> m_adapter;
};

}  // namespace indoubt::cluster
