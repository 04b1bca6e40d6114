// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/causes/cause_history.h"

#include <algorithm>
#include <utility>

#include "engine/commit/etcd/store.h"
#include "view/fold/causes/causes.h"
#include "view/fold/causes/diagnosis.h"
#include "view/fold/causes/majority.h"
#include "view/fold/causes/obstacles.h"

namespace indoubt::view {

void CauseHistory::node_up(const Diagnosis& diagnosis, NodeId id, bool only_coordinator, std::int64_t hlc) {
    // Nodes received no requests while the only coordinator was away, so their episodes continue across the outage.
    if (only_coordinator)
        for (const Outage& broken : m_outages)
            for (Episode& one : m_episodes)
                if (broken.of_node(id) && broken.lasts() && root(one.kind) == Cause::Kind::no_answer && one.node != id && !one.in_time &&
                    broken.since_hlc <= one.fresh_hlc() + quiet_ns)
                    one.asked_hlc = hlc;
    end_outages(
        diagnosis, [id](const Outage& one) { return one.of_node(id); }, hlc);
}

// A crash replaces a suspension as the cause.
void CauseHistory::node_away(const Diagnosis& diagnosis, NodeId id, NodeState state, CauseBegin known, std::int64_t hlc) {
    know_all(diagnosis, hlc);
    std::erase_if(m_outages, [id](const Outage& one) { return one.of_node(id) && one.lasts(); });
    if (state == NodeState::unknown) return;
    Cause::Kind kind = state == NodeState::down ? Cause::Kind::node_down : Cause::Kind::node_suspended;
    if (state == NodeState::unreachable) kind = Cause::Kind::node_unreachable;
    begin(diagnosis, {kind, id, {}, false, 0, {}, hlc, 0, false, known});
}

void CauseHistory::begin(const Diagnosis& diagnosis, Outage broken) {
    std::erase_if(m_outages, [&](const Outage& one) { return !one.lasts() && broken.since_hlc - one.repaired_hlc > catch_up_ns; });
    if (broken.kind == Cause::Kind::cut_link)
        know_all(diagnosis, broken.since_hlc);
    else
        know(broken.kind, broken.node, {});
    m_outages.push_back(std::move(broken));
}

void CauseHistory::accounts_changed(const Diagnosis& diagnosis, NodeId id, bool available, std::int64_t hlc) {
    const auto current = [id](const Outage& one) { return one.lasts() && one.kind == Cause::Kind::external_accounts && one.node == id; };
    if (available) return end_outages(diagnosis, current, hlc);
    if (std::ranges::any_of(m_outages, current)) return;
    // A store that hangs is reported only after a timeout. This explains the waits until then.
    std::erase_if(m_episodes, [id](const Episode& one) {
        const bool waited = root(one.kind) == Cause::Kind::no_answer || one.kind == Cause::Kind::lock_wait;
        return one.kind == Cause::Kind::not_known || (waited && one.node == id);
    });
    begin(diagnosis, {Cause::Kind::external_accounts, id, {}, false, 0, {}, hlc});
}

void CauseHistory::etcd_changed(const Diagnosis& diagnosis, const NodeRow* reporter, std::int64_t hlc) {
    const auto current = [](const Outage& one) { return one.lasts() && is_etcd(one.node); };
    if (!reporter) return end_outages(diagnosis, current, hlc);
    if (std::ranges::any_of(m_outages, current)) return;
    // The coordinator seemed slow while it waited for etcd.
    std::erase_if(m_episodes,
                  [reporter](const Episode& one) { return root(one.kind) == Cause::Kind::no_answer && one.node == reporter->node; });
    begin(diagnosis, {Cause::Kind::no_answer, commit::etcd::store_node(), {}, false, 0, {}, hlc});
}

void CauseHistory::end_cut(const Diagnosis& diagnosis, std::uint64_t fault, std::int64_t hlc) {
    end_outages(
        diagnosis, [fault](const Outage& one) { return one.kind == Cause::Kind::cut_link && one.fault == fault; }, hlc);
}

void CauseHistory::fault_removed(const Diagnosis& diagnosis, std::uint64_t fault, std::int64_t hlc) {
    end_cut(diagnosis, fault, hlc);
    m_healed_hlc = std::max(m_healed_hlc, hlc);
}

void CauseHistory::process_ended(const Diagnosis& diagnosis, std::int64_t hlc) {
    end_outages(
        diagnosis, [hlc](const Outage& one) { return one.kind == Cause::Kind::cut_link && one.since_hlc < hlc; }, hlc);
    std::erase_if(m_episodes, [hlc](const Episode& one) {
        return one.until_hlc < hlc && (root(one.kind) == Cause::Kind::no_answer || one.kind == Cause::Kind::lock_wait);
    });
}

void CauseHistory::know(Cause::Kind kind, NodeId id, NodeId peer) {
    const CausePlace place{root(kind), id, peer};
    if (std::find(m_places.begin(), m_places.end(), place) == m_places.end()) m_places.push_back(place);
}

void CauseHistory::know_all(const Diagnosis& diagnosis, std::int64_t hlc) {
    for (const Reason& why : diagnosis.all_reasons(hlc))
        know(why.kind, why.node, why.broken == Reason::none ? NodeId{} : m_outages[why.broken].peer);
}

void CauseHistory::end_outages(const Diagnosis& diagnosis, const std::function<bool(const Outage&)>& which, std::int64_t hlc) {
    if (std::ranges::none_of(m_outages, [&](const Outage& one) { return one.lasts() && which(one); })) return;
    know_all(diagnosis, hlc);
    for (Outage& one : m_outages)
        if (one.lasts() && which(one)) one.repaired_hlc = hlc;
}

const Episode* CauseHistory::episode(Cause::Kind kind, NodeId id, std::int64_t since_hlc) const {
    for (const Episode& one : m_episodes)
        if (root(one.kind) == root(kind) && one.node == id && since_hlc <= one.fresh_hlc() + quiet_ns) return &one;
    return nullptr;
}

std::int64_t CauseHistory::late_vote_hlc(Slot slot) const {
    const auto found = m_late_votes.find(slot);
    return found == m_late_votes.end() ? 0 : found->second;
}

std::optional<Reason> CauseHistory::remember_why(const Diagnosis& diagnosis, Slot slot, const Transaction& tx, std::int64_t hlc) {
    const auto remember = [&](const std::optional<Reason>& reason) {
        if (!reason) return;
        if (reason->broken != Reason::none) {
            m_outages[reason->broken].hurts = true;
            know(reason->kind, reason->node, m_outages[reason->broken].peer);
            return;
        }
        if (const Episode* known = episode(reason->kind, reason->node, reason->since_hlc)) {
            Episode& same = m_episodes[static_cast<std::size_t>(known - m_episodes.data())];
            same.again = same.again || (same.kind != Cause::Kind::lost_records && reason->since_hlc + stuck_after_ns > same.until_hlc);
            same.until_hlc = std::max(same.until_hlc, hlc);
            same.in_time = false;
            if (std::exchange(same.took_ns, 0) != 0) same.kind = reason->kind;  // It is stuck now, not just slow.
            return;
        }
        std::erase_if(m_episodes, [&](const Episode& one) { return hlc - one.fresh_hlc() > 2 * quiet_ns; });
        std::int64_t since = reason->since_hlc;  // The episode begins with the first payment that has this reason.
        for (const Reason& other : diagnosis.all_reasons(hlc))
            if (other.broken == Reason::none && root(other.kind) == root(reason->kind) && other.node == reason->node)
                since = std::min(since, other.since_hlc);
        m_episodes.push_back({reason->kind, reason->node, since, hlc});
        know(reason->kind, reason->node, {});
    };
    const auto open_for = tx.open() ? diagnosis.why_open(slot, tx, hlc) : std::nullopt;
    remember(open_for);
    if (tx.heuristic != Heuristic::none || tx.damage)
        if (const auto forced = why_forced(tx)) know(forced->kind, forced->node, {});
    return open_for;
}

// The awaited answer, vote or decision has arrived. Progress does not count if an operator caused it, or if an abort made the vote
// needless.
void CauseHistory::remember_progress(const Diagnosis& diagnosis, Slot slot, const Transaction& tx, const Reason& before, std::int64_t hlc) {
    if (root(before.kind) != Cause::Kind::no_answer || before.since_hlc < m_healed_hlc) return;
    const bool for_vote = before.kind == Cause::Kind::no_answer || before.of_vote;
    if (tx.order || (tx.decision == Outcome::abort && for_vote && (before.of_vote || before.node != answer_at(tx)))) return;
    if (const auto still = tx.open() ? diagnosis.why_open(slot, tx, hlc) : std::nullopt; still && still->node == before.node) return;
    for (Episode& one : m_episodes)
        if (&one == episode(before.kind, before.node, before.since_hlc)) one.gets_on = true;
}

void CauseHistory::answered(const Transaction& tx) {
    for (Episode& one : m_episodes)
        if (tx.begun_hlc >= one.until_hlc && tx.ended_hlc - tx.begun_hlc <= (one.took_ns != 0 ? slow_ns : stuck_after_ns) &&
            (one.node == tx.xid.coordinator || tx.branch(one.node)))
            one.in_time = true;
}

void CauseHistory::slowed(Cause::Kind kind, NodeId id, const Transaction& tx, std::int64_t since_hlc, bool lasts, std::int64_t usual_ns) {
    const Episode* known = episode(kind, id, since_hlc);
    const bool goes_on = known && !known->in_time;
    if (goes_on ? known->took_ns == 0 : !lasts) return;  // An episode of stuck payments takes precedence.
    const auto has_name = [&](const Episode& one) {
        return root(one.kind) == Cause::Kind::no_answer && !one.in_time && tx.begun_hlc - one.fresh_hlc() <= quiet_ns &&
               (one.node == tx.xid.coordinator || tx.branch(one.node));
    };
    if (kind == Cause::Kind::not_known && std::ranges::any_of(m_episodes, has_name)) return;
    if (!known) {
        const bool named = kind == Cause::Kind::no_answer;
        std::erase_if(m_episodes,
                      [&](const Episode& one) { return (named && one.nameless()) || tx.ended_hlc - one.fresh_hlc() > 2 * quiet_ns; });
        m_episodes.push_back({kind, id, since_hlc, tx.ended_hlc});
        know(kind, id, {});
        known = &m_episodes.back();
    }
    Episode& same = m_episodes[static_cast<std::size_t>(known - m_episodes.data())];
    same.until_hlc = std::max(same.until_hlc, tx.ended_hlc);
    same.again = true;
    same.in_time = false;
    same.took_ns = tx.ended_hlc - tx.begun_hlc;
    same.usual_ns = usual_ns;
}

}  // namespace indoubt::view
