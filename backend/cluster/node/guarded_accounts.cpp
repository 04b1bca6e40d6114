// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/node/guarded_accounts.h"

#include <algorithm>
#include <future>
#include <thread>
#include <utility>

#include "accounts/factory/factory.h"

namespace indoubt::cluster {

using events::StoreState;
using ports::AccountsMethod;

namespace {

Text not_attached() {
    return msg(
        "this data directory is a copy, so it is not attached to the external accounts; if it replaces the "
        "original, stop the original and start indoubtd once with --attach-accounts");
}

}  // namespace

base::Result<std::unique_ptr<GuardedAccounts>> GuardedAccounts::open(adapter::Settings settings, Access access,
                                                                     const storage::SqliteLog& log, LogLine log_line) {
    std::unique_ptr<GuardedAccounts> self(new GuardedAccounts(settings, access, log, std::move(log_line)));
    if (access != Access::none) {
        settings.answered = std::bind_front(&GuardedAccounts::answered, self.get());
        settings.install = StoreCheck::expects_new_store(log.path());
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
    std::unique_lock lock(m_mutex);
    const bool direct = m_trusted && !call.orphan && call.method != AccountsMethod::recover;
    lock.unlock();
    if (direct) return forward(std::move(call));
    m_worker.run([this, call] { call.method == AccountsMethod::recover ? recover(call) : pass_on(call); });
}

StoreIds GuardedAccounts::required(bool with_newest) const {
    StoreIds ids = m_identity;
    if (with_newest && !ids.empty()) ids.insert(ids.end(), m_newest.begin(), m_newest.end());
    return ids;
}

void GuardedAccounts::forward(ports::AccountsCall call) {
    {
        const std::lock_guard lock(m_mutex);
        const bool begins = call.method == AccountsMethod::prepare || call.method == AccountsMethod::book;
        call.required = required(begins);
        if (begins && !m_identity.empty()) m_checked[call.xid] = m_newest;
        if (call.method == AccountsMethod::book)
            m_compensations[call.xid] = call.id = booking_id(m_settings.ids, call.xid, call.compensates == events::Outcome::abort);
    }
    const std::lock_guard lock(m_call_mutex);
    m_adapter->call(std::move(call));
}

void GuardedAccounts::fail(const ports::AccountsCall& call, Text why) {
    m_settings.answered({.method = call.method, .xid = call.xid, .failed = true, .text = std::move(why)});
}

void GuardedAccounts::note_commit(const std::string& id, const StoreIds& superseded) {
    constexpr std::size_t newest_max = 256;  // more commits than that never run at the same time
    std::erase_if(m_newest, [&](const std::string& other) { return other == id || std::ranges::count(superseded, other) > 0; });
    m_newest.push_back(id);
    if (m_newest.size() > newest_max) m_newest.erase(m_newest.begin());
}

// A store that differs from the log is not believed when it says that a branch was rolled back.
void GuardedAccounts::note_ended(std::vector<ports::AccountsBranch>& branches) {
    if (!m_trusted) std::erase_if(branches, [](const ports::AccountsBranch& branch) { return branch.outcome == events::Outcome::abort; });
    for (const ports::AccountsBranch& branch : branches) {
        if (branch.outcome == events::Outcome::none) continue;
        const auto checked = m_checked.extract(branch.xid);
        if (m_trusted && branch.outcome == events::Outcome::commit)
            note_commit(m_settings.ids.id(branch.xid), checked ? checked.mapped() : StoreIds());
    }
}

// The answer is posted under the mutex, so that the commits reach the log in the order of m_newest.
void GuardedAccounts::answered(ports::AccountsAnswer answer) {
    const std::lock_guard lock(m_mutex);
    if (answer.xid.empty()) {
        m_answer = std::move(answer);
        return m_answered.notify_all();
    }
    if (answer.mismatch && std::exchange(m_trusted, false)) m_newest.clear();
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
            note_commit(compensation ? compensation.mapped() : m_settings.ids.id(answer.xid), checked ? checked.mapped() : StoreIds());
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
    const std::lock_guard lock(m_mutex);
    m_identity = m_check.identity();
    m_trusted = m_check.state() == StoreState::in_step || m_check.state() == StoreState::unchecked;
    if (!m_trusted) return;
    const StoreIds meanwhile = std::exchange(m_newest, {});
    for (const StoreIds* ids : {&m_check.newest(), &meanwhile})
        for (const std::string& id : *ids) note_commit(id, {});
}

// A store that differs from the log may still end its prepared branches, whose locks would prevent its repair.
void GuardedAccounts::pass_on(ports::AccountsCall call) {
    std::unique_lock lock(m_mutex);
    const bool trusted = m_trusted;
    lock.unlock();
    const bool ends = call.method == AccountsMethod::commit || call.method == AccountsMethod::abort;
    const StoreState state = m_check.state();
    if (m_closing) return;
    if (trusted || (ends && (state == StoreState::behind || state == StoreState::ahead)))
        return call.orphan ? end_orphan(std::move(call)) : forward(std::move(call));
    fail(call, state == StoreState::in_step ? msg("the store no longer matches the log, and is being compared with it") : m_check.text());
}

void GuardedAccounts::recover(ports::AccountsCall call) {
    ports::AccountsAnswer answer{.failed = true, .text = not_attached()};
    if (m_access != Access::none) {
        std::unique_lock lock(m_mutex);
        if (!m_trusted) lock.unlock(), check(false), lock.lock();
        bool trusted = m_trusted;
        call.required = required(trusted);
        lock.unlock();
        StoreState state = m_check.state();
        const bool usable = state != StoreState::unknown && state != StoreState::foreign;
        answer = usable ? ask(std::move(call)) : ports::AccountsAnswer{.failed = true, .text = m_check.text()};
        lock.lock();
        if (answer.mismatch && std::exchange(m_trusted, false)) m_newest.clear();
        note_ended(answer.branches);
        lock.unlock();
        // A branch that the operator has just committed by hand may be unknown to this copy.
        if (trusted && !answer.failed && m_access == Access::attaching && answer.branches.empty()) {
            check(true);
            state = m_check.state();
            trusted = state == StoreState::in_step || state == StoreState::unchecked;
        }
        // While attaching, the text names the branch that the operator has to finish next.
        if (!answer.failed && m_access == Access::attaching && (trusted || !answer.branches.empty()))
            if (const auto attached = attach(answer.branches); !attached)
                answer = {.failed = true, .text = attached.error().message, .mismatch = true};
        if (!trusted && (!answer.failed || state == StoreState::foreign)) {
            answer.behind = state == StoreState::behind && m_access == Access::full;
            answer.failed = answer.mismatch = true;
            answer.text = msg("%1; see indoubtctl participant compare %2", m_check.text(), m_settings.ids.node.name());
        }
    }
    if (m_closing) return;
    // A server's error text may change with every retry.
    if (answer.failed && (!m_outage || (answer.mismatch && *m_outage != answer.text)))
        report("the external accounts are unavailable: " + answer.text.english());
    if (!answer.failed && m_outage) report("the external accounts are available again");
    m_outage = answer.failed ? std::optional(answer.text) : std::nullopt;
    m_settings.answered(std::move(answer));
    if (!m_outage) mark_if_idle(false);
}

// Pruning may remove every row of an idle journal. Marks are permanent, so there is about one an hour at most, and one at a stop.
void GuardedAccounts::mark_if_idle(bool stopping) {
    constexpr std::int64_t spare_marks = 10;
    constexpr std::chrono::seconds idle_after{5};
    std::unique_lock lock(m_mutex);
    const bool due =
        stopping ? m_checked.empty()
                 : Clock::now() - m_last_commit >= idle_after && m_marks < spare_marks + (Clock::now() - m_started) / std::chrono::hours(1);
    if (!due || m_identity.empty() || m_newest.empty() || is_mark(m_newest.back())) return;
    const StoreIds covered = m_newest, all = required(true);
    lock.unlock();
    const std::string mark = mark_of(covered.back());
    if (!m_check.record(mark, all)) return;
    ++m_marks;
    lock.lock();
    if (m_newest == covered) m_newest = {mark};
}

bool GuardedAccounts::serve(events::StoreRequest request, std::function<void(base::Result<events::StoreReport>)> done) {
    return m_worker.run([this, request = std::move(request), done = std::move(done)] { done(review(request)); });
}

base::Result<events::StoreReport> GuardedAccounts::review(const events::StoreRequest& request) {
    if (m_access == Access::none) return events::StoreReport{StoreState::unknown, not_attached()};
    const bool repairs = request.accept != StoreState::unknown || !request.book.empty() || !request.skip.empty();
    std::unique_lock lock(m_mutex);
    const ports::AccountsCall probe{.required = required(true)};
    if (m_trusted) {
        lock.unlock();
        const auto answer = ask(probe);
        if (answer.failed && !answer.mismatch) return events::StoreReport{StoreState::unknown, answer.text};
        lock.lock();
        if (answer.mismatch) m_trusted = false, m_newest.clear();
    }
    const bool trusted = m_trusted;
    lock.unlock();
    if (!trusted && request.offset == 0 && (!repairs || m_check.state() == StoreState::in_step)) check(true);
    if (!repairs) return m_check.report(request.offset);
    if (auto repaired = m_check.repair(request); !repaired) return repaired.error();
    if (!trusted && (request.accept != StoreState::unknown || m_check.total() == 0)) check(true);
    return m_check.report(0);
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
