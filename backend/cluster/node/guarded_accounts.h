// SPDX-License-Identifier: GPL-3.0-or-later
// One incarnation's connection to its external accounts. It passes calls to the adapter, and guards against the two cases in which the
// core's ignorance of a branch does not prove an abort: the core has forgotten a commit, or the node's files are a copy.
//
// It also keeps the core away from a store that is not the participant's, or has lost commits (store_check.h). A store can be restored
// while connections stay open, so each call names the audited server and the newest commits for the adapter to check.
#pragma once
#include <atomic>
#include <condition_variable>
#include <deque>
#include <map>
#include <memory>
#include <mutex>

#include "accounts/adapter/adapter.h"
#include "cluster/config/attachment.h"
#include "cluster/node/store_check.h"
#include "cluster/node/store_status.h"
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
    using ReportCallback = std::function<void(base::Result<events::StoreReport>)>;
    using LogLine = std::function<void(const std::string&)>;

    // `log` and `status` must outlive the result.
    static base::Result<std::unique_ptr<GuardedAccounts>> open(adapter::Settings settings, Access access, const storage::SqliteLog& log,
                                                               StoreStatus& status, LogLine log_line, StoreCheck::WallClock now_ns);
    ~GuardedAccounts() override;
    void call(ports::AccountsCall call) override;
    // `done` is called on another thread, unless this returns false.
    bool serve(events::StoreRequest request, ReportCallback done);

  private:
    GuardedAccounts(adapter::Settings settings, Access access, const storage::SqliteLog& log, StoreStatus& status, LogLine log_line,
                    StoreCheck::WallClock now_ns)
        : m_settings(std::move(settings)),
          m_log(log),
          m_status(status),
          m_log_line(std::move(log_line)),
          m_access(access),
          m_check(log, m_settings.ids, std::bind_front(&GuardedAccounts::ask, this), std::move(now_ns)) {}

    using Clock = std::chrono::steady_clock;

    void forward(ports::AccountsCall call);
    void fail(const ports::AccountsCall& call, Text why);
    void answered(ports::AccountsAnswer answer);
    bool is_trusted() const;

    // These need m_mutex.
    void note_commit(const std::string& id, std::uint64_t superseded = 0);
    void note_ended(std::vector<ports::AccountsBranch>& branches);
    void distrust();
    StoreIds required() const;

    // These run on the worker.
    ports::AccountsAnswer ask(ports::AccountsCall call);
    void check(bool now);
    void pass_on(ports::AccountsCall call);
    void recover(ports::AccountsCall call);
    void note_lineage();
    void mark_if_idle(bool stopping);
    ports::AccountsAnswer list_branches(ports::AccountsCall call);
    void continue_audit(std::chrono::milliseconds time = std::chrono::milliseconds(100));
    base::Result<> conclude_audit();
    void review(const events::StoreRequest& request, const ReportCallback& done);
    base::Result<> attach(const std::vector<ports::AccountsBranch>& prepared);
    void end_orphan(ports::AccountsCall call);
    base::Result<events::Outcome> logged_outcome(const base::Xid& xid) const;
    void report(const std::string& line) const { m_log_line("node " + m_settings.ids.node.name() + ": " + line); }

    const adapter::Settings m_settings;
    const storage::SqliteLog& m_log;
    StoreStatus& m_status;
    const LogLine m_log_line;
    std::atomic<Access> m_access;
    std::atomic<bool> m_closing{false};
    // Only the worker uses these.
    std::optional<Text> m_outage;  // as last reported
    Text m_last_failure;
    StoreCheck m_check;
    std::vector<ReportCallback> m_awaiting_audit;
    Clock::time_point m_last_request, m_result_kept_until;  // of an operator
    bool m_audit_queued = false;
    std::uint64_t m_connections = 0;  // ports::AccountsServer, at the last Recover
    const Clock::time_point m_started = Clock::now();
    std::int64_t m_marks = 0;

    mutable std::mutex m_mutex;
    bool m_trusted = false;  // the last comparison found no difference, and no call has found one since
    StoreIds m_identity;
    ports::AccountsServerPtr m_server;
    struct NumberedCommit {
        std::uint64_t number;
        std::string id;
    };
    std::deque<NumberedCommit> m_newest;  // in the order of the log
    std::uint64_t m_commits = 0;
    std::map<base::Xid, std::uint64_t> m_checked;  // m_commits at its Prepare; its own commit stands for those
    std::map<base::Xid, std::string> m_compensations;
    Clock::time_point m_last_commit = m_started;
    std::optional<ports::AccountsAnswer> m_answer;  // to ask()
    std::condition_variable m_answered;

    operators::Worker m_worker{"accounts"};
    std::mutex m_call_mutex;  // The loop thread and the worker both call the adapter.
    std::unique_ptr<ports::Accounts> m_adapter;
};

}  // namespace indoubt::cluster
