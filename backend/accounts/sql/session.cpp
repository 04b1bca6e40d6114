// SPDX-License-Identifier: GPL-3.0-or-later
#include "accounts/sql/session.h"

#include <set>
#include <utility>

namespace indoubt::sql {

using events::Outcome;
using ports::AccountsMethod;

// Ids consist of letters, digits and hyphens (adapter::BranchIds).
std::string Session::one_of(const Ids& ids) {
    std::string list;
    for (const std::string& id : ids) list += (list.empty() ? "'" : ", '") + id + "'";
    return "branch IN (" + list + ")";
}

base::Error Session::mismatch() {
    return base::data_loss(msg("the database has restarted, was replaced or has lost commits, so it must be compared with the log"));
}

Result<> Session::require(const Ids& ids) {
    if (ids.empty()) return base::Ok{};
    const auto found = journal_rows(one_of(ids), false);
    if (!found) return found.error();
    return found->size() == ids.size() ? Result<>(base::Ok{}) : mismatch();
}

static bool ends_branch(const ports::AccountsCall& call) {
    return call.method == AccountsMethod::commit || call.method == AccountsMethod::abort;
}

static std::string newest_required(const ports::AccountsCall& call) {
    // Within one incarnation, only a deletion removes a commit. The newest id is enough to show a restore that was made that way.
    return call.required.empty() ? "" : call.required.back();
}

bool Session::is_check_due(const ports::AccountsCall& call, Clock::time_point now) const {
    constexpr std::chrono::seconds check_interval{10};
    return call.method == AccountsMethod::recover || (call.payment && now - m_checked > check_interval);
}

// Whether the call can run without first asking the server who it is.
bool Session::is_confirmed(const ports::AccountsCall& call, Clock::time_point now) {
    m_expected = call.server ? call.server->incarnation() : "";
    if (m_attached) return true;
    const bool has_stayed = !may_have_moved(call.method, now - m_used);
    // Maintenance that waits for a prepared branch locks the journal, so ending the branch must not depend on that table.
    if (ends_branch(call)) return !call.server || (m_run == call.server->run && has_stayed);
    return !is_check_due(call, now) && call.method != AccountsMethod::look_up && is_expected_server() && has_stayed;
}

Result<> Session::confirm_server(const ports::AccountsCall& call) {
    const auto now = Clock::now();
    const bool confirmed = std::exchange(m_sent_ahead, false) || is_confirmed(call, now);
    m_used = now;
    if (confirmed) return base::Ok{};
    if (ends_branch(call)) {
        if (auto updated = update_run(); !updated) return updated;
        return m_run == call.server->run ? Result<>(base::Ok{}) : mismatch();
    }
    if (is_check_due(call, now)) {
        if (auto checked = check_server(); !checked) return checked;
        m_checked = now;
    }
    return identify();
}

bool Session::send_ahead(const ports::AccountsCall& call, const adapter::BranchIds& ids) {
    constexpr std::size_t legs_max = 4;  // The statements fit into the socket's buffer, so sending them does not block.
    if ((call.method != AccountsMethod::prepare && !ends_branch(call)) || !is_confirmed(call, Clock::now())) return false;
    const std::string id = ids.id(call.xid);
    if (ends_branch(call)) return m_sent_ahead = send_end(id, call.method == AccountsMethod::commit ? Outcome::commit : Outcome::abort);
    if (unsuitable || call.payment->legs.size() > legs_max || check_names(*call.payment).refusal != events::Refusal::none) return false;
    return m_sent_ahead = send_post({id, postings_of(id, *call.payment), newest_required(call)});
}

bool Session::is_expected_server() const { return m_expected.empty() || (m_server && m_server->incarnation() == m_expected); }

Result<> Session::update_run() {
    const auto rows = read_run();
    if (!rows) return rows.error();
    m_run = rows->empty() ? "" : databases::text(rows->front(), 0);
    m_server.reset();  // The journal may have changed too.
    return base::Ok{};
}

Result<> Session::identify() {
    const auto rows = read_identity();
    if (!rows) return rows.error();
    const databases::Row row = rows->empty() ? databases::Row() : rows->front();
    m_server = std::make_shared<const ports::AccountsServer>(
        ports::AccountsServer{databases::text(row, 0), databases::text(row, 1), databases::text(row, 2), 0, has_versions()});
    m_run = m_server->run;
    return is_expected_server() ? Result<>(base::Ok{}) : mismatch();
}

Result<ports::AccountsAnswer> Session::look_up(const ports::AccountsCall& call, const adapter::BranchIds& ids) {
    constexpr std::int64_t second_ns = 1'000'000'000;
    const std::string condition = call.ids.empty() ? "branch > '" + call.id + "' AND branch < '" + ids.last() + "'" : one_of(call.ids);
    const auto rows = call.versions ? journal_versions(condition) : journal_rows(condition, call.describes);
    if (!rows) return rows.error();
    ports::AccountsAnswer answer{.method = call.method, .server = m_server};
    for (const databases::Row& row : *rows) {
        answer.committed.push_back(databases::text(row, 0));
        if (call.versions) answer.described.push_back({.id = answer.committed.back(), .version = databases::text(row, 1)});
        if (!call.describes) continue;
        const auto seconds = databases::number<std::uint32_t>(row, 1);
        answer.described.push_back({answer.committed.back(), seconds * second_ns, databases::text(row, 1) == "0"});
    }
    return answer;
}

Result<ports::AccountsAnswer> Session::run(const ports::AccountsCall& call, const adapter::BranchIds& ids) {
    auto answer = execute(call, ids);
    return answer || answer.error().code == base::ErrorCode::unavailable || !is_lock_error() ? answer : answer_while_locked(call, ids);
}

// The session with the lock may be waiting for a branch that the node must still find. So Recover lists those of the expected server.
Result<ports::AccountsAnswer> Session::answer_while_locked(const ports::AccountsCall& call, const adapter::BranchIds& ids) {
    const LockHolder holder = table_locker();
    if (const auto updated = update_run(); !updated) return updated.error();
    ports::AccountsAnswer answer{.method = call.method, .xid = call.xid, .failed = true, .text = holder.text(), .locked = true};
    answer.server = std::make_shared<const ports::AccountsServer>(ports::AccountsServer{.name = {}, .run = m_run});
    if (call.method != AccountsMethod::recover || !call.server || call.server->run != m_run || !lists_only_own_database()) return answer;
    const auto listed = prepared_branches();
    if (!listed) return listed.error();
    for (const std::string& id : *listed)
        if (const auto xid = ids.parse(id)) answer.branches.push_back({*xid});
    answer.behind = true;
    return answer;
}

Result<ports::AccountsAnswer> Session::execute(const ports::AccountsCall& call, const adapter::BranchIds& ids) {
    if (const auto confirmed = confirm_server(call); !confirmed) return confirmed.error();
    if (call.method == AccountsMethod::look_up) return look_up(call, ids);
    ports::AccountsAnswer answer{call.method, call.xid};
    if (call.method == AccountsMethod::recover) {
        auto branches = recover(call, ids);
        if (!branches) return branches.error();
        answer.branches = std::move(*branches);
        answer.server = m_server;
    } else if (call.method == AccountsMethod::prepare || call.method == AccountsMethod::book) {
        const bool prepares = call.method == AccountsMethod::prepare;
        const std::string id = prepares ? ids.id(call.xid) : call.id;
        Result<Vote> vote = unsuitable ? Vote{events::Refusal::accounts_error, *unsuitable} : check_names(*call.payment);
        if (vote->refusal == events::Refusal::none) vote = post({id, postings_of(id, *call.payment), newest_required(call), prepares});
        if (!vote) return vote.error();
        m_spent = vote->refusal == events::Refusal::accounts_error && !vote->caused_by_data;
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
    if (const auto same = identify(); !same) return same.error();
    outcome = journal_outcome(branch);
    if (!outcome || *outcome != Outcome::none) return outcome;
    return base::failed_precondition(msg(
        "another database connection still holds branch %1; if this persists, end that connection or restart the database server", branch));
}

Result<std::vector<ports::AccountsBranch>> Session::recover(const ports::AccountsCall& call, const adapter::BranchIds& ids) {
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
