// SPDX-License-Identifier: GPL-3.0-or-later
#include "accounts/sql/session.h"

#include <set>

namespace indoubt::sql {

using events::Outcome;
using ports::AccountsMethod;

// Ids consist of letters, digits and hyphens (adapter::BranchIds).
std::string Session::one_of(const Ids& ids) {
    std::string list;
    for (const std::string& id : ids) list += (list.empty() ? "'" : ", '") + id + "'";
    return "branch IN (" + list + ")";
}

base::Error Session::mismatch() { return base::data_loss(msg("indoubt_journal does not match the log of this participant")); }

Result<> Session::require(const Ids& ids) {
    if (ids.empty()) return base::Ok{};
    const auto found = journal_ids(one_of(ids));
    if (!found) return found.error();
    return found->size() == ids.size() ? Result<>(base::Ok{}) : mismatch();
}

Result<ports::AccountsAnswer> Session::run(const ports::AccountsCall& call, const adapter::BranchIds& ids) {
    ports::AccountsAnswer answer{call.method, call.xid};
    if (call.method == AccountsMethod::recover) {
        auto branches = recover(call, ids);
        if (!branches) return branches.error();
        answer.branches = std::move(*branches);
    } else if (call.method == AccountsMethod::look_up) {
        auto found = journal_ids(call.ids.empty() ? "branch > '" + call.id + "' AND branch < '" + ids.last() + "'" : one_of(call.ids));
        if (!found) return found.error();
        answer.committed = std::move(*found);
    } else if (call.method == AccountsMethod::prepare || call.method == AccountsMethod::book) {
        const bool prepares = call.method == AccountsMethod::prepare;
        const std::string id = prepares ? ids.id(call.xid) : call.id;
        Result<Vote> vote = unsuitable ? Vote{events::Refusal::accounts_error, *unsuitable} : check_names(*call.payment);
        if (vote->refusal == events::Refusal::none) vote = post({id, postings_of(id, *call.payment), call.required, prepares});
        if (!vote) return vote.error();
        answer.refusal = vote->refusal;
        answer.text = std::move(vote->text);
    } else {
        const auto outcome = finish(call, ids.id(call.xid));
        if (!outcome) return outcome.error();
        answer.outcome = *outcome;
    }
    return answer;
}

Result<Outcome> Session::finish(const ports::AccountsCall& call, const std::string& branch) {
    auto outcome = end(branch, call.method == AccountsMethod::commit ? Outcome::commit : Outcome::abort);
    if (!outcome || *outcome != Outcome::none) return outcome;
    if (const auto own = require(call.required); !own) return own.error();  // Another store would not know the branch either.
    outcome = journal_outcome(branch);
    if (!outcome || *outcome != Outcome::none) return outcome;
    return base::failed_precondition(msg(
        "another database connection still holds branch %1; if this persists, end that connection or restart the database server", branch));
}

Result<std::vector<ports::AccountsBranch>> Session::recover(const ports::AccountsCall& call, const adapter::BranchIds& ids) {
    if (const auto checked = check_server(); !checked) return checked.error();
    if (const auto own = require(call.required); !own) return own.error();
    const auto listed = prepared_branches();
    if (!listed) return listed.error();
    const std::set<base::Xid> expected(call.expected.begin(), call.expected.end());
    std::vector<ports::AccountsBranch> branches;
    std::set<base::Xid> prepared;
    for (const std::string& id : *listed) {
        const auto xid = ids.parse(id);
        if (!xid || prepared.contains(*xid)) continue;
        const auto here = expected.contains(*xid) ? Result<bool>(true) : is_in_this_database(id);
        if (!here) return here.error();
        if (*here) branches.push_back({*prepared.insert(*xid).first});
    }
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
