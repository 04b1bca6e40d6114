// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/node/guarded_accounts.h"

#include "accounts/factory/factory.h"

namespace indoubt::cluster {

using ports::AccountsMethod;

base::Result<std::unique_ptr<ports::Accounts>> GuardedAccounts::open(adapter::Settings settings, Access access,
                                                                     const storage::SqliteLog& log, LogLine log_line) {
    std::unique_ptr<GuardedAccounts> self(new GuardedAccounts(settings, access, log, std::move(log_line)));
    if (access != Access::none) {
        settings.answered = std::bind_front(&GuardedAccounts::answered, self.get());
        auto adapter = factory::open(std::move(settings));
        if (!adapter) return base::invalid_argument(msg("cannot use its external accounts: %1", adapter.error().message));
        self->m_adapter = std::move(adapter).value();
    }
    return std::unique_ptr<ports::Accounts>(std::move(self));
}

GuardedAccounts::~GuardedAccounts() {
    m_closing = true;
    m_worker.stop();
}

void GuardedAccounts::call(ports::AccountsCall call) {
    const Access access = m_access;
    if (access == Access::none)
        return fail(call, msg("this data directory is a copy, so it is not attached to the external accounts; if it replaces the "
                              "original, stop the original and start indoubtd once with --attach-accounts"));
    if (access == Access::attaching && (call.method == AccountsMethod::prepare || call.method == AccountsMethod::abort))
        return fail(call, msg("this data directory is a copy, and waits until no branch is prepared in the external accounts"));
    if (call.orphan)
        m_worker.run([this, call] { end_orphan(call); });
    else
        forward(std::move(call));
}

void GuardedAccounts::forward(ports::AccountsCall call) {
    const std::lock_guard lock(m_call_mutex);
    m_adapter->call(std::move(call));
}

void GuardedAccounts::fail(const ports::AccountsCall& call, Text why) {
    answered({.method = call.method, .xid = call.xid, .failed = true, .text = std::move(why)});
}

void GuardedAccounts::answered(ports::AccountsAnswer answer) {
    if (answer.method == AccountsMethod::recover)
        m_worker.run([this, answer] { recovered(answer); });  // It may write a file, and the adapter's threads must not block.
    else
        m_settings.answered(std::move(answer));
}

void GuardedAccounts::recovered(ports::AccountsAnswer answer) {
    if (!answer.failed && m_access == Access::attaching)
        if (const auto attached = attach(answer.branches); !attached) answer = {.failed = true, .text = attached.error().message};
    // A server's error text may change with every retry. While attaching, it names the branch that the operator has to finish next.
    if (answer.failed && (!m_outage || (m_access == Access::attaching && *m_outage != answer.text)))
        report("the external accounts are unavailable: " + answer.text.english());
    if (!answer.failed && m_outage) report("the external accounts are available again");
    m_outage = answer.failed ? std::optional(answer.text) : std::nullopt;
    m_settings.answered(std::move(answer));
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
