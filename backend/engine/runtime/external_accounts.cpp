// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/external_accounts.h"

#include "engine/commit/declared.h"

namespace indoubt::runtime {

using ports::AccountsMethod;

base::Result<> check_external_protocol(std::string_view protocol, base::NodeId node) {
    const commit::Declared& declared = commit::declared_of(protocol);
    if (declared.termination != commit::Declared::none)
        return base::failed_precondition(
            msg("protocol \"%1\" cannot be used with the external accounts of %2: its branches can decide by writing to their own log, but "
                "external accounts must book an outcome before it is logged",
                protocol, node.name()));
    if (!declared.acks_commit)
        return base::failed_precondition(
            msg("protocol \"%1\" cannot be used with the external accounts of %2: it does not acknowledge commits, so the coordinator "
                "would not learn whether the money was booked",
                protocol, node.name()));
    return base::Ok{};
}

base::Error needs_ledger(base::NodeId node) {
    return base::failed_precondition(
        msg("this needs the built-in ledger, but the accounts of %1 are in an external service or database", node.name()));
}

ExternalAccounts::Branch* ExternalAccounts::find(const base::Xid& xid) {
    const auto found = m_branches.find(xid);
    return found == m_branches.end() ? nullptr : &found->second;
}

void ExternalAccounts::forget(const base::Xid& xid) {
    if (m_recovering) m_overlapped.insert(xid);
    m_branches.erase(xid);
}

ports::AccountsCall ExternalAccounts::prepare(const base::Xid& xid, const events::PaymentPtr& payment, std::uint64_t token) {
    m_branches[xid] = {.payment = payment, .token = token};
    return {AccountsMethod::prepare, xid, payment};
}

ports::AccountsCall ExternalAccounts::end(const base::Xid& xid, events::Outcome outcome, Step step, std::uint64_t token) {
    Branch& branch = m_branches[xid];
    branch.step = step;
    branch.outcome = outcome;
    branch.token = token;
    return {outcome == events::Outcome::commit ? AccountsMethod::commit : AccountsMethod::abort, xid};
}

std::vector<ports::AccountsCall> ExternalAccounts::recover() {
    std::vector<ports::AccountsCall> calls;
    ports::AccountsCall listing{AccountsMethod::recover};
    for (const auto& [xid, branch] : m_branches) {
        if (branch.step == Step::prepared) listing.expected.push_back(xid);
        if (branch.step == Step::failed) calls.push_back(end(xid, branch.outcome, Step::booking, branch.token));
    }
    if (m_recovering) return calls;
    m_recovering = true;
    m_needs_recovery = false;
    calls.insert(calls.begin(), std::move(listing));
    return calls;
}

std::vector<ports::AccountsBranch> ExternalAccounts::recovered(const ports::AccountsAnswer& answer) {
    m_recovering = false;
    m_outage = answer.failed ? std::optional(answer.text) : std::nullopt;
    const bool valid = !answer.failed || answer.behind;
    std::vector<ports::AccountsBranch> current;
    std::set<base::Xid> reported;
    for (const ports::AccountsBranch& listed : answer.branches) {
        if (m_reported.contains(listed.xid)) reported.insert(listed.xid);
        const Branch* branch = find(listed.xid);
        if (valid && !m_overlapped.contains(listed.xid) && (!branch || branch->step == Step::prepared)) current.push_back(listed);
    }
    if (valid) m_reported = std::move(reported);
    m_overlapped.clear();
    return current;
}

std::uint64_t ExternalAccounts::hash() const {
    base::Hasher hasher;
    hasher.add(m_recovering ? 1 : 0).add(m_outage ? 1 : 0).add(m_overlapped.size());
    for (const auto& [xid, branch] : m_branches)
        hasher.add(base::hash_value(xid)).add(static_cast<std::uint64_t>(branch.step)).add(static_cast<std::uint64_t>(branch.outcome));
    return hasher.value();
}

}  // namespace indoubt::runtime
