// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/node/guarded_accounts.h"

#include <algorithm>
#include <future>
#include <thread>
#include <utility>

#include "accounts/factory/factory.h"
#include "base/shell_command.h"

namespace indoubt::cluster {

using events::StoreState;
using ports::AccountsMethod;

namespace {

Text being_compared() { return msg("the store is being compared with the log"); }

Text not_attached() {
    return msg(
        "this data directory is a copy, so it is not attached to the external accounts; if it replaces the "
        "original, stop the original and start indoubtd once with --attach-accounts");
}

}  // namespace

base::Result<std::unique_ptr<GuardedAccounts>> GuardedAccounts::open(adapter::Settings settings, Access access,
                                                                     const storage::SqliteLog& log, StoreStatus& status, LogLine log_line,
                                                                     StoreCheck::WallClock now_ns) {
    std::unique_ptr<GuardedAccounts> self(new GuardedAccounts(settings, access, log, status, std::move(log_line), std::move(now_ns)));
    if (access != Access::none) {
        settings.answered = std::bind_front(&GuardedAccounts::answered, self.get());
        settings.install = self->m_check.expects_new_store();
        auto adapter = factory::open(std::move(settings));
        if (!adapter) return base::invalid_argument(msg("cannot use its external accounts: %1", adapter.error().message));
        self->m_adapter = std::move(adapter).value();
    }
    return self;
}

GuardedAccounts::~GuardedAccounts() {
    // The journal may be pruned completely before the next start. A server that hangs must not delay the stop for long.
    const auto marked = std::make_shared<std::promise<void>>();
    auto done = marked->get_future();
    const auto mark = [this, marked] {
        if (!m_outage) mark_if_idle(true);
        marked->set_value();
    };
    if (m_worker.run(mark)) done.wait_for(std::chrono::milliseconds(300));
    std::unique_lock lock(m_mutex);
    m_closing = true;
    lock.unlock();
    m_answered.notify_all();
    m_worker.stop();
}

void GuardedAccounts::call(ports::AccountsCall call) {
    const Access access = m_access;
    const bool begins = call.method == AccountsMethod::prepare || call.method == AccountsMethod::book;
    if (access == Access::none && call.method != AccountsMethod::recover) return fail(call, not_attached());
    if (access == Access::attaching && (begins || call.method == AccountsMethod::abort))
        return fail(call, msg("this data directory is a copy, and is not attached to the external accounts yet"));
    if (is_trusted() && !call.orphan && call.method != AccountsMethod::recover) return forward(std::move(call));
    m_worker.run([this, call] { call.method == AccountsMethod::recover ? recover(call) : pass_on(call); });
}

bool GuardedAccounts::is_trusted() const {
    const std::lock_guard lock(m_mutex);
    return m_trusted;
}

void GuardedAccounts::distrust() {
    if (std::exchange(m_trusted, false)) m_newest.clear();
}

StoreIds GuardedAccounts::required() const {
    StoreIds ids = m_identity;
    if (!m_trusted || ids.empty()) return ids;
    ids.reserve(ids.size() + m_newest.size());
    for (const NumberedCommit& commit : m_newest) ids.push_back(commit.id);
    return ids;
}

void GuardedAccounts::forward(ports::AccountsCall call) {
    {
        const std::lock_guard lock(m_mutex);
        const bool begins = call.method == AccountsMethod::prepare || call.method == AccountsMethod::book;
        if (begins && !m_trusted) return fail(call, being_compared());
        call.required = required();
        call.server = m_server;
        if (begins && !m_identity.empty()) m_checked[call.xid] = m_commits;
        if (call.method == AccountsMethod::book)
            m_compensations[call.xid] = call.id = booking_id(m_settings.ids, call.xid, call.compensates == events::Outcome::abort);
    }
    const std::lock_guard lock(m_call_mutex);
    m_adapter->call(std::move(call));
}

void GuardedAccounts::fail(const ports::AccountsCall& call, Text why) {
    m_settings.answered({.method = call.method, .xid = call.xid, .failed = true, .text = std::move(why)});
}

void GuardedAccounts::note_commit(const std::string& id, std::uint64_t superseded) {
    constexpr std::size_t newest_max = 256;  // more commits than that never run at the same time
    std::erase_if(m_newest, [&](const NumberedCommit& other) { return other.number <= superseded || other.id == id; });
    m_newest.push_back({++m_commits, id});
    if (m_newest.size() > newest_max) m_newest.pop_front();
}

// A store that differs from the log is not believed when it says that a branch was rolled back.
void GuardedAccounts::note_ended(std::vector<ports::AccountsBranch>& branches) {
    if (!m_trusted) std::erase_if(branches, [](const ports::AccountsBranch& branch) { return branch.outcome == events::Outcome::abort; });
    for (const ports::AccountsBranch& branch : branches) {
        if (branch.outcome == events::Outcome::none) continue;
        const auto checked = m_checked.extract(branch.xid);
        if (m_trusted && branch.outcome == events::Outcome::commit)
            note_commit(m_settings.ids.id(branch.xid), checked ? checked.mapped() : 0);
    }
}

// The answer is posted under the mutex, so that the commits reach the log in the order of m_newest.
void GuardedAccounts::answered(ports::AccountsAnswer answer) {
    const std::lock_guard lock(m_mutex);
    if (answer.xid.empty()) {
        m_answer = std::move(answer);
        return m_answered.notify_all();
    }
    if (answer.mismatch) distrust();
    // The address may lead to an old copy of the store, while the real one still has the branch prepared.
    if (!m_trusted && !answer.failed && answer.method == AccountsMethod::commit && answer.outcome == events::Outcome::abort)
        answer = {.method = answer.method,
                  .xid = answer.xid,
                  .failed = true,
                  .text = msg("the store differs from the log, and lacks this branch")};
    const bool accepted = !answer.failed && answer.refusal == events::Refusal::none;
    if (answer.method != AccountsMethod::prepare || !accepted) {
        const auto checked = m_checked.extract(answer.xid);
        const auto compensation =
            answer.method == AccountsMethod::book ? m_compensations.extract(answer.xid) : decltype(m_compensations)::node_type();
        if (accepted && (compensation || answer.outcome == events::Outcome::commit)) {
            note_commit(compensation ? compensation.mapped() : m_settings.ids.id(answer.xid), checked ? checked.mapped() : 0);
            m_last_commit = Clock::now();
        }
    }
    m_settings.answered(std::move(answer));
}

ports::AccountsAnswer GuardedAccounts::ask(ports::AccountsCall call) {
    ports::AccountsAnswer closed{.method = call.method, .failed = true, .text = msg("the node is stopping")};
    if (m_closing) return closed;
    {
        const std::lock_guard lock(m_call_mutex);
        m_adapter->call(std::move(call));
    }
    std::unique_lock lock(m_mutex);
    m_answered.wait(lock, [this] { return m_answer || m_closing; });
    return std::exchange(m_answer, std::nullopt).value_or(closed);
}

// The core asks for a Recover only after it has logged the answers that came before a failure.
void GuardedAccounts::check(bool now) {
    const std::uint64_t appended_lsn = m_log.stats().appended_lsn;
    while (m_log.stats().synced_lsn < appended_lsn && !m_log.stats().failed && !m_closing)
        std::this_thread::sleep_for(std::chrono::milliseconds(2));
    m_check.compare(m_access == Access::attaching, now);
    if (const StoreState state = m_check.state(); state != StoreState::unknown)
        m_status.differs = state != StoreState::in_step && state != StoreState::unchecked;
    const std::lock_guard lock(m_mutex);
    m_identity = m_check.identity();
    m_server = m_check.server();
    m_trusted = m_check.state() == StoreState::in_step || m_check.state() == StoreState::unchecked;
    if (!m_trusted) return;
    const auto meanwhile = std::exchange(m_newest, {});
    for (const std::string& id : m_check.newest()) note_commit(id);
    for (const NumberedCommit& commit : meanwhile) note_commit(commit.id);
}

// A store that differs from the log may still end its prepared branches, whose locks would prevent its repair.
void GuardedAccounts::pass_on(ports::AccountsCall call) {
    const bool ends = call.method == AccountsMethod::commit || call.method == AccountsMethod::abort;
    const StoreState state = m_check.state();
    if (m_closing) return;
    if (is_trusted() || (ends && m_check.may_end_branches())) return call.orphan ? end_orphan(std::move(call)) : forward(std::move(call));
    fail(call, state == StoreState::in_step ? being_compared() : m_check.text());
}

ports::AccountsAnswer GuardedAccounts::list_branches(ports::AccountsCall call) {
    if (!is_trusted()) check(false);
    std::unique_lock lock(m_mutex);
    call.required = required();
    call.server = m_server;
    lock.unlock();
    const bool usable = m_check.state() == StoreState::unchecked || m_check.may_end_branches();
    if (!usable && m_check.state() == StoreState::unknown) return {.failed = true, .text = m_check.text()};
    ports::AccountsAnswer answer = usable ? ask(std::move(call)) : ports::AccountsAnswer();
    answer.behind = answer.behind && m_access == Access::full;
    if (answer.server && !answer.failed && is_trusted()) {
        const bool reconnected = std::exchange(m_connections, answer.server->connections) != answer.server->connections;
        m_check.begin_audit(reconnected && !m_check.has_audit());
        if (reconnected) {
            m_result_kept_until = {};
            continue_audit(std::chrono::seconds(1));
        }
    }
    lock.lock();
    if (answer.mismatch) distrust();
    note_ended(answer.branches);
    lock.unlock();
    if (answer.failed) return answer;

    const auto matches = [this] { return m_check.state() == StoreState::in_step || m_check.state() == StoreState::unchecked; };
    // A branch that the operator has just committed by hand may be unknown to this copy.
    if (matches() && m_access == Access::attaching && answer.branches.empty() && m_check.saw_prepared_branches()) check(true);
    // While attaching, the text names the branch that the operator has to finish next.
    if (m_access == Access::attaching && (matches() || !answer.branches.empty()))
        if (const auto attached = attach(answer.branches); !attached)
            return {.failed = true, .text = attached.error().message, .mismatch = true};
    if (matches()) return answer;
    answer.behind = usable && m_access == Access::full;
    answer.failed = answer.mismatch = true;
    answer.text = msg("%1; see %2", m_check.text(), base::command_text("indoubtctl participant compare {}", m_settings.ids.node.name()));
    return answer;
}

void GuardedAccounts::recover(ports::AccountsCall call) {
    const std::uint64_t number = ++m_status.recoveries;
    auto answer = m_access == Access::none ? ports::AccountsAnswer{.failed = true, .text = not_attached()} : list_branches(std::move(call));
    if (m_closing) return;
    // A server's error text may change with every retry, so another cause is published only when it repeats.
    const bool repeats = std::exchange(m_last_failure, answer.text) == answer.text;
    if (answer.failed && m_outage && !answer.mismatch) {
        answer.mismatch = repeats;
        if (!repeats) answer.text = *m_outage;
    }
    if (answer.failed && m_outage != answer.text) report("the external accounts are unavailable: " + answer.text.english());
    if (!answer.failed && m_outage) report("the external accounts are available again");
    m_outage = answer.failed ? std::optional(answer.text) : std::nullopt;
    m_settings.answered(std::move(answer));
    if (!m_outage) {
        m_status.last_good_recovery = number;
        mark_if_idle(false);
        note_lineage();
    }
    if (m_check.has_audit() && !m_audit_queued) continue_audit();
}

// A commit is among the newest before it is logged.
void GuardedAccounts::note_lineage() {
    const std::uint64_t lsn = m_log.stats().synced_lsn;
    std::unique_lock lock(m_mutex);
    if (!m_trusted) return;
    StoreIds newest = required();
    lock.unlock();
    m_check.note_lineage(lsn, std::move(newest));
}

void GuardedAccounts::continue_audit(std::chrono::milliseconds time) {
    m_check.advance_audit(time);
    const auto concluded = m_check.has_audit() && !m_check.is_auditing() ? conclude_audit() : base::Ok{};
    if (!m_check.is_auditing()) {
        // A request times out after a minute. Its repetition gets this result, because another audit would take as long.
        if (concluded && !m_awaiting_audit.empty() && Clock::now() - m_last_request > std::chrono::minutes(1))
            m_result_kept_until = Clock::now() + std::chrono::minutes(2);
        for (const ReportCallback& done : std::exchange(m_awaiting_audit, {}))
            done(concluded ? m_check.report(0) : events::StoreReport{StoreState::unknown, concluded.error().message});
    } else if (!std::exchange(m_audit_queued, true)) {
        m_worker.run([this] {
            m_audit_queued = false;
            continue_audit();
        });
    }
}

base::Result<> GuardedAccounts::conclude_audit() {
    if (std::unique_lock lock(m_mutex); m_trusted) {
        StoreIds newest = required();
        lock.unlock();
        auto concluded = m_check.conclude_audit(std::move(newest));
        if (concluded || m_closing) return concluded;
        if (concluded.error().code != base::ErrorCode::data_loss) {
            report("the audit of the store has failed, and will be repeated: " + concluded.error().message.english());
            return concluded;
        }
        lock.lock();
        distrust();
    }
    check(true);
    return base::Ok{};
}

// Pruning may remove every row of an idle journal. Marks are permanent, so there is about one an hour at most, and one at a stop.
void GuardedAccounts::mark_if_idle(bool stopping) {
    constexpr std::int64_t spare_marks = 10;
    constexpr std::chrono::seconds idle_after{5};
    std::unique_lock lock(m_mutex);
    const bool due =
        stopping ? m_checked.empty()
                 : Clock::now() - m_last_commit >= idle_after && m_marks < spare_marks + (Clock::now() - m_started) / std::chrono::hours(1);
    if (!due || !m_trusted || m_identity.empty() || m_newest.empty() || is_mark(m_newest.back().id)) return;
    const NumberedCommit covered = m_newest.back();
    const StoreIds all = required();
    lock.unlock();
    const std::string mark = idle_mark_of(covered.id);
    if (!m_check.record(mark, all)) return;
    ++m_marks;
    lock.lock();
    if (m_trusted && m_commits == covered.number) note_commit(mark, covered.number);
}

bool GuardedAccounts::serve(events::StoreRequest request, ReportCallback done) {
    return m_worker.run([this, request = std::move(request), done = std::move(done)] { review(request, done); });
}

void GuardedAccounts::review(const events::StoreRequest& request, const ReportCallback& done) {
    if (m_access == Access::none) return done(events::StoreReport{StoreState::unknown, not_attached()});
    const bool repairs = request.accept != StoreState::unknown || !request.book.empty() || !request.skip.empty();
    if (!repairs && request.offset != 0) return done(m_check.report(request.offset));
    if (std::unique_lock lock(m_mutex); m_trusted) {
        const ports::AccountsCall probe{.required = required(), .server = m_server};
        lock.unlock();
        const auto answer = ask(probe);
        if (answer.failed && !answer.mismatch) return done(events::StoreReport{StoreState::unknown, answer.text});
        lock.lock();
        if (answer.mismatch) distrust();
    }
    m_last_request = Clock::now();
    const bool joins = !m_awaiting_audit.empty() || m_last_request < std::exchange(m_result_kept_until, {});
    const bool trusted = is_trusted(), compares = !repairs && !joins;
    if (trusted)
        m_check.begin_audit(compares);
    else if (compares || m_check.state() == StoreState::in_step)
        check(true);
    const auto repaired = repairs ? m_check.repair(request) : base::Ok{};
    if (repairs && repaired && !trusted && (request.accept != StoreState::unknown || m_check.total() == 0)) check(true);
    repaired ? m_awaiting_audit.push_back(done) : done(repaired.error());
    continue_audit();
}

// The original may have decided to commit any prepared branch after the copy was made, so the copy must not presume an abort.
base::Result<> GuardedAccounts::attach(const std::vector<ports::AccountsBranch>& prepared) {
    if (!prepared.empty())
        return base::failed_precondition(
            msg("this data directory is a copy, and cannot know what the original decided; commit or roll back the prepared branches by "
                "hand (%1 left, including %2)",
                prepared.size(), m_settings.ids.id(prepared.front().xid)));
    if (auto attached = Attachment(m_log.path()).attach(); !attached) return attached;
    m_access = Access::full;
    report("this copy is now attached to the external accounts; never start the original again");
    return base::Ok{};
}

void GuardedAccounts::end_orphan(ports::AccountsCall call) {
    if (m_closing) return;
    const auto outcome = logged_outcome(call.xid);
    if (!outcome) return fail(call, outcome.error().message);
    if (*outcome == events::Outcome::commit) {
        report("the external accounts have lost the commit of " + m_settings.ids.id(call.xid) + "; committing it again");
        call.method = AccountsMethod::commit;
    }
    call.orphan = false;
    forward(std::move(call));
}

base::Result<events::Outcome> GuardedAccounts::logged_outcome(const base::Xid& xid) const {
    constexpr std::int64_t index_wait_ms = 1000;
    const base::Error unknown = base::unavailable(msg("the log cannot yet show how the branch of %1 ended", xid.text()));
    if (!m_log.catch_up(index_wait_ms)) return unknown;
    const auto found = m_log.payment(xid);
    if (!found) return found.error();
    if (!found->complete) return unknown;
    bool prepared = false;
    for (const events::Event& event : found->events) {
        const events::Record& record = *event.record();
        if (record.coordinator) continue;
        if (record.kind == events::RecordKind::heuristic)
            return base::failed_precondition(msg("the log already has a heuristic outcome for it"));
        if (record.kind == events::RecordKind::decision) return record.outcome;
        prepared = prepared || record.kind == events::RecordKind::prepared;
    }
    if (prepared) return unknown;  // Its outcome has not reached the disk.
    return events::Outcome::abort;
}

}  // namespace indoubt::cluster
