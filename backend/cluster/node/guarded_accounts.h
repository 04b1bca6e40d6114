// SPDX-License-Identifier: GPL-3.0-or-later
// One incarnation's connection to its external accounts. It passes calls to the adapter, and guards against the two cases in which the
// core's ignorance of a branch does not prove an abort: the core has forgotten a commit, or the node's files are a copy.
//
// It also keeps the core away from a store that is not the participant's, or has lost commits (store_check.h). A store can be restored
// while connections stay open, so every Prepare requires the newest commits to be there.
#pragma once
#include <atomic>
#include <condition_variable>
#include <map>
#include <memory>
#include <mutex>

#include "accounts/adapter/adapter.h"
#include "cluster/config/attachment.h"
#include "cluster/node/store_check.h"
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
    static base::Result<std::unique_ptr<GuardedAccounts>> open(adapter::Settings settings, Access access, const storage::SqliteLog& log,
                                                               LogLine log_line);
    ~GuardedAccounts() override;
    void call(ports::AccountsCall call) override;
    // `done` is called on another thread, unless this returns false.
    bool serve(events::StoreRequest request, std::function<void(base::Result<events::StoreReport>)> done);

  private:
    GuardedAccounts(adapter::Settings settings, Access access, const storage::SqliteLog& log, LogLine log_line)
        : m_settings(std::move(settings)), m_log(log), m_log_line(std::move(log_line)), m_access(access) {}

    using Clock = std::chrono::steady_clock;

    void forward(ports::AccountsCall call);
    void fail(const ports::AccountsCall& call, Text why);
    void answered(ports::AccountsAnswer answer);
    void note_commit(const std::string& id, const StoreIds& superseded);  // with m_mutex
    void note_ended(std::vector<ports::AccountsBranch>& branches);        // with m_mutex
    StoreIds required(bool with_newest) const;                            // with m_mutex

    // These run on the worker.
    ports::AccountsAnswer ask(ports::AccountsCall call);
    void check(bool now);
    void pass_on(ports::AccountsCall call);
    void recover(ports::AccountsCall call);
    void mark_if_idle(bool stopping);
    base::Result<events::StoreReport> review(const events::StoreRequest& request);
    base::Result<> attach(const std::vector<ports::AccountsBranch>& prepared);
    void end_orphan(ports::AccountsCall call);
    base::Result<events::Outcome> logged_outcome(const base::Xid& xid) const;
    void report(const std::string& line) const { m_log_line("node " + m_settings.ids.node.name() + ": " + line); }

    const adapter::Settings m_settings;
    const storage::SqliteLog& m_log;
    const LogLine m_log_line;
    std::atomic<Access> m_access;
    std::atomic<bool> m_closing{false};
    std::optional<Text> m_outage;  // as last reported; used only by the worker, like the next three
    StoreCheck m_check{m_log, m_settings.ids, [this](ports::AccountsCall call) { return ask(std::move(call)); }};
    const Clock::time_point m_started = Clock::now();
    std::int64_t m_marks = 0;

    mutable std::mutex m_mutex;
    bool m_trusted = false;                   // the last comparison found no difference, and no call has found one since
    StoreIds m_identity, m_newest;            // m_newest is in the order of the log
    std::map<base::Xid, StoreIds> m_checked;  // the newest commits at its Prepare; its own commit stands for them
    std::map<base::Xid, std::string> m_compensations;
    Clock::time_point m_last_commit = m_started;
    std::optional<ports::AccountsAnswer> m_answer;  // to ask()
    std::condition_variable m_answered;

    operators::Worker m_worker{"accounts"};
    std::mutex m_call_mutex;  // The loop thread and the worker both call the adapter.
    std::unique_ptr<ports::Accounts> m_adapter;
};

}  // namespace indoubt::cluster
