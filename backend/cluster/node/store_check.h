// SPDX-License-Identifier: GPL-3.0-or-later
// Decides whether a participant may use its store, and repairs the store for an operator. Its functions block; one thread.
//
// A store belongs to the participant if it has committed the id BranchIds::store(). The claim says whether that id has yet to be written.
// Without a claim, as after an upgrade or a restore, the store must show a branch of this participant first.
//
// Before it uses a restarted or different server, the participant writes a *server mark* there. Any other server without that mark is
// outdated, such as the old primary after a failover.
#pragma once
#include <chrono>
#include <filesystem>

#include "cluster/node/store_audit.h"

namespace indoubt::cluster {

class StoreCheck {
  public:
    using Ask = std::function<ports::AccountsAnswer(ports::AccountsCall)>;
    using WallClock = std::function<std::int64_t()>;

    StoreCheck(const storage::SqliteLog& log, adapter::BranchIds ids, Ask ask, WallClock now_ns)
        : m_log(log), m_ids(ids), m_ask(std::move(ask)), m_now_ns(std::move(now_ns)) {}

    static base::Result<> expect_new_store(const std::filesystem::path& log);  // for a new log; it does nothing if there is a claim
    bool expects_new_store() const { return m_claim.kind == StoreClaim::Kind::fresh; }

    // `is_copy`: the store may also be ahead. Unless `now` is set, a long comparison is not repeated for some time. If it leaves an audit
    // running, call it again when that has ended.
    void compare(bool is_copy, bool now = false);
    base::Result<> repair(const events::StoreRequest& request);
    base::Result<events::StoreReport> report(std::uint64_t offset) const;
    // Books `id` without legs.
    base::Result<> record(const std::string& id, StoreIds required);

    // Remembers the rows by which a restarted server can prove that it has the commits up to `lsn`. `newest` stands for those commits.
    void note_lineage(std::uint64_t lsn, StoreIds newest);

    // Begins an audit of a store that is in step, if one is due or `now` is set.
    void begin_audit(bool now);
    void advance_audit(std::chrono::milliseconds time);
    bool has_audit() const { return m_audit.has_value(); }
    bool is_auditing() const { return m_audit && !m_audit->is_done(); }
    // Ends the audit of a store that is in step, and that must have the `newest` ids. DATA_LOSS: compare it again.
    base::Result<> conclude_audit(StoreIds newest);

    events::StoreState state() const { return m_state; }
    bool saw_prepared_branches() const { return m_saw_prepared; }
    bool may_end_branches() const { return m_recognised && !m_outdated; }
    std::size_t total() const;  // of the entries of a report
    const Text& text() const { return m_text; }
    const StoreIds& identity() const { return m_identity; }  // empty: the store cannot be recognised
    const ports::AccountsServerPtr& server() const { return m_server; }
    const StoreIds& newest() const { return m_found.newest; }

  private:
    using Clock = std::chrono::steady_clock;
    using Branches = std::vector<ports::AccountsBranch>;
    base::Result<ports::AccountsAnswer> ask(ports::AccountsCall call) const;  // at m_server; a mismatch is DATA_LOSS
    LookUp look_up() const { return std::bind_front(&StoreCheck::ask, this); }
    ports::AccountsAnswer identify();
    base::Result<events::StoreState> judge(bool is_copy);
    base::Result<events::StoreState> judge_commits(const Branches& prepared);
    void new_audit();
    base::Result<StoreAudit::Findings> take_audit();
    base::Result<> adopt_server(const LogPoint& pruned);
    std::string server_mark(std::int64_t number) const { return m_ids.first() + "-server-" + std::to_string(number); }
    base::Result<> save(const StoreClaim& claim);
    base::Result<> save(StoreClaim::Kind kind);
    void accept_outdated_server();
    base::Result<> accept_losses();
    base::Result<> accept();
    base::Result<> book(const events::StoreEntry& entry, StoreIds required);
    base::Result<> book_again(const LoggedBooking& booking, bool skipped);
    Text describe() const;
    Text describe_loss() const;

    const storage::SqliteLog& m_log;
    const adapter::BranchIds m_ids;
    const Ask m_ask;
    const WallClock m_now_ns;
    StoreClaim m_claim = StoreClaim::read(m_log.path());
    events::StoreState m_state = events::StoreState::unknown;
    Text m_text;
    StoreIds m_identity;
    ports::AccountsServerPtr m_server;
    LostCommits m_found;
    std::vector<base::Xid> m_unknown;
    bool m_ahead_accepted = false, m_has_server_mark = false, m_outdated = false, m_saw_prepared = false;
    std::string m_last_booked;   // by a repair, and so perhaps after the newest commit
    std::string m_accepted_run;  // An operator has chosen this outdated server.
    bool m_recognised = false;   // The last comparison has reached the store of this participant.
    bool m_starting = true;      // No comparison has had a result yet.
    Clock::time_point m_next_comparison, m_next_lineage;

    std::optional<StoreAudit> m_audit;
    bool m_audit_began_behind = false;
    Clock::time_point m_audit_began, m_audit_ended;
    std::uint64_t m_audited = 0, m_waived = 0;
    std::int64_t m_excused_hlc = 0;
};

}  // namespace indoubt::cluster
