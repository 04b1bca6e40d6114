// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/node/store_check.h"

#include <algorithm>
#include <set>
#include <utility>

#include "cluster/node/store_lineage.h"

namespace indoubt::cluster {

using events::StoreState;
using ports::AccountsMethod;

base::Result<> StoreCheck::expect_new_store(const std::filesystem::path& log) {
    return StoreClaim::read(log).kind == StoreClaim::Kind::none ? StoreClaim{StoreClaim::Kind::fresh}.write(log) : base::Ok{};
}

base::Result<> StoreCheck::save(const StoreClaim& claim) {
    auto written = claim == m_claim ? base::Ok{} : claim.write(m_log.path());
    if (written) m_claim = claim;
    return written;
}

base::Result<> StoreCheck::save(StoreClaim::Kind kind) {
    StoreClaim claim = m_claim;
    claim.kind = kind;
    return save(claim);
}

base::Result<ports::AccountsAnswer> StoreCheck::ask(ports::AccountsCall call) const {
    call.server = m_server;
    auto answer = m_ask(std::move(call));
    if (answer.failed) return answer.mismatch ? base::data_loss(answer.text) : base::unavailable(answer.text);
    return answer;
}

void StoreCheck::compare(bool is_copy, bool now) {
    constexpr int rest_factor = 10;
    const bool found_gaps = m_audit && m_audit->is_done() && m_audit->result() && !m_audit->result()->gaps.empty();
    if (m_state == StoreState::in_step && !found_gaps) m_audit.reset();  // The store has changed under it.
    const auto began = m_audit ? m_audit_began : Clock::now();
    if (is_auditing() || (!now && Clock::now() < m_next_comparison)) return;
    LostCommits before = std::exchange(m_found, {});
    const auto server_before = m_server;
    const auto judged = judge(is_copy);
    if (!is_auditing()) m_audit.reset();
    if (m_audit && m_state == StoreState::behind && !before.lost.empty() && server_before->incarnation() == m_server->incarnation()) {
        m_found = std::move(before);  // An operator may be repairing these.
        return;
    }
    m_starting = m_starting && !judged;
    m_state = judged ? *judged : StoreState::unknown;
    m_text = judged ? describe() : judged.error().message;
    const bool differs = m_state == StoreState::foreign || m_state == StoreState::behind || m_state == StoreState::ahead;
    m_next_comparison = differs ? Clock::now() + rest_factor * (Clock::now() - began) : began;
}

ports::AccountsAnswer StoreCheck::identify() {
    const std::string mark = server_mark(m_claim.server_mark);
    auto own = m_ask({.method = AccountsMethod::look_up, .ids = {m_ids.store(), mark}});
    if (!own.server || !m_server || own.server->incarnation() != m_server->incarnation()) m_audit.reset();
    m_server = own.server;
    m_has_server_mark = m_claim.server_mark == 0 || std::ranges::count(own.committed, mark) > 0;
    m_outdated = m_server && m_server->run != m_claim.run && m_server->run != m_accepted_run && !m_has_server_mark;
    return own;
}

base::Result<StoreState> StoreCheck::judge(bool is_copy) {
    using enum StoreClaim::Kind;
    const StoreClaim::Kind before = m_claim.kind;
    m_identity.clear();
    m_unknown.clear();
    m_recognised = false;
    auto own = identify();
    if (own.locked) {  // The session with the lock may be waiting for a branch, so those of the known server can still be ended.
        m_recognised = before == claimed && m_server->run == m_claim.run;
        if (m_recognised) m_identity = {m_ids.store()};
        m_server = std::make_shared<const ports::AccountsServer>(ports::AccountsServer{m_claim.server, m_claim.run, m_claim.journal});
        return base::unavailable(own.text);
    }
    const bool forgot_server = before != fresh && m_claim.run.empty() && m_server && !m_server->run.empty();
    if ((m_outdated || forgot_server) && !m_audit) {
        const auto first = m_server;
        m_ask({.required = {server_mark(m_claim.server_mark)}});  // If the address lists several hosts, this turns to the next one.
        own = identify();
        if (forgot_server && m_server && m_server->run != first->run)
            return base::failed_precondition(msg("both %1 and %2 act as primaries; stop the outdated one, or remove it from the address",
                                                 std::min(first->name, m_server->name), std::max(first->name, m_server->name)));
    }
    if (own.mismatch || (own.unsupported && before == claimed)) return StoreState::foreign;
    // A service from before the upgrade may permit only the methods that existed then.
    if (own.unsupported || (own.denied && (before == none || before == unchecked))) {
        const auto noted = save(unchecked);
        return noted ? base::Result<StoreState>(StoreState::unchecked) : noted.error();
    }
    if (own.failed) return base::unavailable(own.text);

    const auto listed = ask({AccountsMethod::recover});
    if (!listed) return listed.error();
    m_saw_prepared = !listed->branches.empty();
    auto found = find_lost_commits(m_log, m_ids, look_up());
    if (!found) return found.error();
    m_found = std::move(*found);

    base::Result<> marked = base::Ok{};
    if (std::ranges::count(own.committed, m_ids.store()) == 0) {
        const bool shows_a_branch = !m_found.newest.empty() || !listed->branches.empty();
        const bool is_unused = before != claimed && m_found.last_id.empty() && !m_found.in_doubt;
        if (!shows_a_branch && !is_unused && before != fresh) return StoreState::foreign;
        marked = record(m_ids.store(), {});
        // A server that may not begin new branches must still end its old ones.
        if (!marked && listed->branches.empty()) return marked.error();
    }
    if (marked) {
        if (auto noted = save(claimed); !noted) return noted.error();
        m_identity = {m_ids.store()};
    }
    m_recognised = true;
    if (is_copy && !m_ahead_accepted) {
        auto unknown = find_unknown_commits(m_log, m_ids, look_up());
        if (!unknown) return unknown.error();
        m_unknown = std::move(*unknown);
    }
    // A store that is ahead may have pruned the last commits of this log.
    return m_unknown.empty() ? judge_commits(listed->branches) : StoreState::ahead;
}

base::Result<StoreState> StoreCheck::judge_commits(const Branches& prepared) {
    std::set<base::Xid> still_prepared;
    for (const ports::AccountsBranch& branch : prepared) still_prepared.insert(branch.xid);
    const auto is_recoverable = [&](const LoggedBooking& one) { return !one.forced && still_prepared.contains(one.xid); };
    std::vector<LoggedBooking>& lost = m_found.lost;
    std::erase_if(lost, is_recoverable);

    if (!m_audit || (m_audit_began_behind && lost.empty())) new_audit();  // The earlier one may have seen half of a restore.
    advance_audit(std::chrono::seconds(1));
    const bool only_node_restarted = m_starting && m_claim.in_step && m_server->incarnation() == m_claim.run + m_claim.journal;
    if (is_auditing() && only_node_restarted && lost.empty()) return StoreState::in_step;
    const bool only_server_restarted =
        !m_outdated && m_claim.in_step && m_server->run != m_claim.run && m_server->journal == m_claim.journal;
    if (is_auditing() && only_server_restarted && lost.empty() && continues_lineage(m_claim.lineage, m_log, m_ids, look_up())) {
        const auto adopted = adopt_server(m_claim.pruned);
        return adopted ? base::Result<StoreState>(StoreState::in_step) : adopted.error();
    }
    StoreClaim doubted = m_claim;
    doubted.in_step = false;
    doubted.lineage = {};
    if (auto saved = save(doubted); !saved) return saved.error();
    if (is_auditing())
        return base::unavailable(msg("the store at %1 is being audited, and payments resume if it has lost nothing", m_server->name));

    const auto audit = take_audit();
    if (!audit) return audit.error();
    std::ranges::remove_copy_if(audit->gaps, std::back_inserter(lost), is_recoverable);
    std::ranges::stable_sort(lost, {}, &LoggedBooking::lsn);
    lost.erase(std::ranges::unique(lost, {}, &LoggedBooking::lsn).begin(), lost.end());
    if (!lost.empty()) return StoreState::behind;
    if (m_outdated) return StoreState::foreign;
    const auto adopted = adopt_server(prepared.empty() ? audit->pruned : m_claim.pruned);  // A prepared branch looks pruned.
    if (!adopted) return adopted.error();
    return StoreState::in_step;
}

base::Result<> StoreCheck::adopt_server(const LogPoint& pruned) {
    StoreClaim claim{m_claim.kind, m_server->name, m_server->run, m_server->journal, m_claim.server_mark, pruned, true, m_claim.lineage};
    if (!m_has_server_mark || (!m_claim.run.empty() && m_claim.run != claim.run)) {
        claim.server_mark = m_now_ns();
        if (auto marked = record(server_mark(claim.server_mark), m_identity); !marked) return marked;
        m_has_server_mark = true;
    }
    m_accepted_run.clear();
    return save(claim);
}

void StoreCheck::note_lineage(std::uint64_t lsn, StoreIds newest) {
    if (m_state != StoreState::in_step || !m_claim.in_step || !m_server->has_versions || Clock::now() < m_next_lineage) return;
    const auto is_in = [&newest](const StoreLineage& lineage) {
        return std::ranges::all_of(newest, [&](const std::string& id) { return lineage.versions.contains(id); });
    };
    if (is_in(m_claim.lineage)) return;
    StoreIds rows = newest;
    if (!m_last_booked.empty()) rows.push_back(m_last_booked);
    auto lineage = read_lineage(m_log, lsn, std::move(rows), look_up());
    if (!lineage) m_next_lineage = Clock::now() + std::chrono::minutes(1);  // An administrator may have revoked a function.
    if (!lineage || !is_in(*lineage)) return;
    StoreClaim claim = m_claim;
    claim.lineage = std::move(*lineage);
    (void)save(claim);  // The earlier lineage stays valid.
}

void StoreCheck::new_audit() {
    const bool replaced = m_server->incarnation() != m_claim.run + m_claim.journal;
    m_audit.emplace(StoreAudit::Scope{m_ids, std::bind_front(&storage::SqliteLog::read, &m_log), look_up(), m_claim.pruned,
                                      m_log.stats().synced_lsn, m_now_ns(), replaced});
    m_audit_began = Clock::now();
    m_audit_began_behind = !m_found.lost.empty();
}

void StoreCheck::begin_audit(bool now) {
    constexpr int rest_factor = 100;
    const auto rest = std::max<Clock::duration>(std::chrono::minutes(1), rest_factor * (m_audit_ended - m_audit_began));
    if (m_state == StoreState::in_step && (now || (!m_audit && Clock::now() > m_audit_ended + rest))) new_audit();
}

void StoreCheck::advance_audit(std::chrono::milliseconds time) {
    for (const auto until = Clock::now() + time; m_audit && !m_audit->is_done() && Clock::now() < until;) m_audit->step();
}

base::Result<StoreAudit::Findings> StoreCheck::take_audit() {
    auto found = std::exchange(m_audit, std::nullopt).value().result();
    m_audit_ended = Clock::now();
    if (!found) m_audit_began = m_audit_ended;  // It is repeated soon.
    m_audited = found ? found->audited : 0;
    m_waived = found ? found->waived : 0;
    m_excused_hlc = found ? found->accepted_hlc : 0;
    return found;
}

base::Result<> StoreCheck::conclude_audit(StoreIds newest) {
    if (const auto& found = m_audit.value().result(); found && !found->gaps.empty()) return base::data_loss({});
    const auto audit = take_audit();
    if (!audit) return audit.error();
    // Without its newest commits, an emptied store would count as pruned.
    if (const auto current = ask({.required = std::move(newest)}); !current) return current.error();
    m_text = describe();
    return adopt_server(audit->pruned);
}

std::size_t StoreCheck::total() const {
    return m_state == StoreState::ahead ? m_unknown.size() : m_state == StoreState::behind ? m_found.lost.size() : 0;
}

}  // namespace indoubt::cluster
