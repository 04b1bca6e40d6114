// SPDX-License-Identifier: GPL-3.0-or-later
#include "accounts/sql/session.h"

#include <set>

namespace indoubt::sql {

using events::Outcome;
using ports::AccountsMethod;

Result<ports::AccountsAnswer> Session::run(const ports::AccountsCall& call, const adapter::BranchIds& ids) {
    ports::AccountsAnswer answer{call.method, call.xid};
    if (call.method == AccountsMethod::recover) {
        auto branches = recover(call.expected, ids);
        if (!branches) return branches.error();
        answer.branches = std::move(*branches);
        return answer;
    }
    const std::string branch = ids.id(call.xid);
    if (call.method == AccountsMethod::prepare) {
        Result<Vote> vote = unsuitable ? Vote{events::Refusal::accounts_error, *unsuitable} : check_names(*call.payment);
        if (vote->refusal == events::Refusal::none) vote = prepare(branch, postings_of(branch, *call.payment));
        if (!vote) return vote.error();
        answer.refusal = vote->refusal;
        answer.text = std::move(vote->text);
        return answer;
    }
    const auto outcome = end(branch, call.method == AccountsMethod::commit ? Outcome::commit : Outcome::abort);
    if (!outcome) return outcome.error();
    answer.outcome = *outcome;
    return answer;
}

Result<std::vector<ports::AccountsBranch>> Session::recover(const std::vector<base::Xid>& expected, const adapter::BranchIds& ids) {
    if (const auto checked = check_server(); !checked) return checked.error();
    const auto listed = prepared_branches();
    if (!listed) return listed.error();
    std::vector<ports::AccountsBranch> branches;
    std::set<base::Xid> prepared;
    for (const std::string& id : *listed)
        if (const auto xid = ids.parse(id); xid && prepared.insert(*xid).second) branches.push_back({*xid});
    constexpr std::size_t lookups_max = 256;  // Each is a round trip. The next Recover reports the rest.
    for (const base::Xid& xid : expected) {
        if (prepared.contains(xid) || branches.size() >= prepared.size() + lookups_max) continue;
        const auto outcome = journal_outcome(ids.id(xid));
        if (!outcome) return outcome.error();
        branches.push_back({xid, *outcome});
    }
    // A failure makes the problem visible before the first payment, but it must not hide branches that have to be ended.
    if (unsuitable && branches.empty()) return base::failed_precondition(*unsuitable);
    return branches;
}

}  // namespace indoubt::sql
