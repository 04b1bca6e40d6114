// SPDX-License-Identifier: GPL-3.0-or-later
#include "accounts/sql/lock_waits.h"

#include <algorithm>

namespace indoubt::sql {

Text LockHolder::text() const {
    if (!branch.empty()) return msg("prepared transaction %1 holds a database lock", branch);
    if (prepared) return msg("a prepared transaction holds a database lock");
    return session != 0 ? msg("session %1 of user %2 holds a database lock", session, user) : msg("another session holds a database lock");
}

std::string shared_account(const events::Payment& waiting, const events::Payment& holding) {
    std::string first;
    for (const events::Leg& wanted : waiting.legs)
        for (const events::Leg& held : holding.legs)
            if (held.moves_money() && wanted.account == held.account && wanted.bank == held.bank && (first.empty() || held.name() < first))
                first = held.name();
    return first;
}

ports::AccountsWait explain_wait(const ports::AccountsCall& call, std::int64_t session, const LockWaits& waits, const OwnBranches& own,
                                 const adapter::BranchIds& ids) {
    // Waiters for one row queue behind each other, so the cause is at the head of the queue. In a deadlock, there is no head.
    const LockHolder* holder = &waits.at(session);
    for (std::size_t steps = 0; steps < waits.size() && own.by_session.contains(holder->session); ++steps)
        if (const auto next = waits.find(holder->session); next != waits.end() && next->second.session != session) holder = &next->second;

    ports::AccountsWait wait{call.xid, {}};
    if (const auto xid = ids.parse(holder->branch)) {
        wait.blocker = *xid;
    } else if (const auto found = own.by_session.find(holder->session); found != own.by_session.end()) {
        wait.blocker = found->second;
    } else if (holder->prepared && holder->branch.empty()) {
        for (const auto& [other, payment] : own.prepared)
            if (auto account = shared_account(*call.payment, *payment);
                !account.empty() && (wait.account.empty() || account < wait.account))
                wait.blocker = other, wait.account = std::move(account);
    }
    const auto& legs = call.payment->legs;
    if (const auto found = own.prepared.find(wait.blocker); found != own.prepared.end())
        wait.account = shared_account(*call.payment, *found->second);
    else if (!legs.empty() && std::ranges::all_of(legs, [&](const events::Leg& leg) { return leg.name() == legs.front().name(); }))
        wait.account = legs.front().name();

    wait.foreign = wait.blocker.empty() && !(holder->prepared && holder->branch.empty());
    wait.text = wait.blocker.empty() ? holder->text() : msg("payment %1 holds a database lock", wait.blocker.short_text());
    return wait;
}

}  // namespace indoubt::sql
