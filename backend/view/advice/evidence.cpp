// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/advice/evidence.h"

#include <algorithm>

#include "engine/commit/machine.h"
#include "view/fold/causes/majority.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/outcomes/decision_record.h"
#include "view/fold/causes/reachability.h"
#include "view/fold/view.h"

namespace indoubt::advice {

using commit::Fact;
using view::BranchPhase;

bool reached(const view::View& view, base::NodeId node) {
    const auto* row = view.node(node);
    return row && row->state == view::NodeState::up;
}

Fact coordinator_fact(const view::View& view, const view::Transaction& t) {
    if (!t.decided_at.empty() && t.decision_durable) return t.decision == events::Outcome::commit ? Fact::committed : Fact::aborted;
    if (t.decision == events::Outcome::abort && !t.decision_durable) return Fact::aborted;  // it writes it down, and takes it back no more
    if (!reached(view, t.xid.coordinator) || t.pre_committed) return Fact::unknown;  // after PRE-COMMIT it cannot tell how others end it
    if (view.may_have_lost(t.xid.coordinator, t.xid)) return Fact::unknown;  // its having nothing proves nothing
    const auto protocol = commit::find_protocol(t.protocol.name);
    const bool presumes = protocol && (*protocol)->alone_presumes_abort;
    const bool later = view.node(t.xid.coordinator)->incarnation > t.xid.incarnation;
    // A later life never goes on collecting for an earlier one: without a decision on disk it presumes abort. Where others can decide
    // too, or keep the decision, its having none says nothing.
    if (t.ended || later) return presumes ? Fact::nothing : Fact::unknown;
    // With every vote cast, COMMIT may already be in etcd.
    // The coordinator's own trace shows which votes it lacks, unless part of that trace may be missing.
    const bool traced = t.traced && view.gaps() == 0 && view.node(t.xid.coordinator)->reachable_hlc < t.begun_hlc;
    const auto unvoted = [&](const view::Branch& branch) {
        if (traced && !branch.vote_received) return true;
        return branch.updater && branch.vote != events::Vote::yes && !view::is_unreachable(view, branch.node);
    };
    if (protocol && (*protocol)->declared.uses_store && std::ranges::none_of(t.branches, unvoted)) return Fact::unknown;
    // A leader with every vote has proposed COMMIT, and one without a majority steps down. Neither accepts an abort.
    if (protocol && (*protocol)->declared.replicates && !view::replicas_of(view.shape(), &t).empty() &&
        (std::ranges::none_of(t.branches, unvoted) || view::lost_majority(view.nodes(), view.shape(), view.cuts(), &t)))
        return Fact::unknown;
    // Acceptors decide without it once they have the votes: an abort there may come too late.
    const bool others_decide = protocol && (*protocol)->opens && view.shape() && view.shape()->managers().size() > 1;
    return others_decide ? Fact::unknown : Fact::preparing;
}

// It has no record of the payment, and no YES under way that a node which is away may yet come back with. A node knows what it has. Of one
// that is away it is certain where it was down or suspended before the payment began, or went away only once that was over.
static bool has_nothing(const view::View& view, const view::Transaction& t, const view::Branch& branch) {
    if (reached(view, branch.node)) return true;
    const auto* row = view.node(branch.node);
    if (!row || row->state == view::NodeState::unreachable) return false;  // it may be voting right now
    // Whoever only heard that it is away (client/batch/surroundings.h) cannot tell since when; who saw it go was told why.
    if (!row->why_down.empty() && row->since_hlc < t.begun_hlc) return true;
    const bool was_there = row->incarnation != 0;  // else it has not started in all the time that is known
    return was_there && !view.may_have_written(branch.node, t.xid) && !t.open() && t.ended_hlc != 0 && t.ended_hlc < row->since_hlc;
}

Fact branch_fact(const view::View& view, const view::Transaction& t, const view::Branch& branch) {
    // Forced one way and standing the other: its damage is made good by what was decided.
    if (branch.heuristic == events::Heuristic::rollback && branch.phase == BranchPhase::committed) return Fact::committed;
    if (branch.heuristic == events::Heuristic::commit && branch.phase == BranchPhase::aborted) return Fact::aborted;
    if (branch.heuristic == events::Heuristic::commit) return Fact::forced_commit;
    if (branch.heuristic == events::Heuristic::rollback) return Fact::forced_rollback;
    switch (branch.phase) {
        case BranchPhase::prepared: return Fact::prepared;
        case BranchPhase::committed: return Fact::committed;
        case BranchPhase::aborted:
            if (branch.vote != events::Vote::no) return Fact::aborted;  // told by the coordinator: true wherever it is written
            return view::decision_record(branch) ? Fact::refused : Fact::refusing;
        case BranchPhase::read_only: return Fact::read_only;
        case BranchPhase::forgotten: return Fact::nothing;
        default: return has_nothing(view, t, branch) ? Fact::nothing : Fact::unknown;
    }
}

std::vector<commit::Reading> readings_of(const view::View& view, const view::Transaction& t) {
    const auto as_of = [&](base::NodeId node) {
        const auto* row = view.node(node);
        return row ? row->last_hlc : 0;
    };
    const auto T = t.xid.coordinator;
    const auto record = view::record_of_decider(t);
    const auto lsn = record ? record->lsn : 0;
    const bool elsewhere = !t.decided_at.empty() && t.decided_at != T;  // another manager has decided, and the coordinator has not said so
    const Fact decides = coordinator_fact(view, t);
    const bool lost = decides == Fact::unknown && view.may_have_lost(T, t.xid);
    std::vector<commit::Reading> readings{{T, true, false, reached(view, T), elsewhere ? Fact::unknown : decides, elsewhere ? 0 : lsn, as_of(T), lost}};
    if (t.pre_committed) readings.front().leans = events::Outcome::commit;
    if (elsewhere) readings.push_back({t.decided_at, true, false, reached(view, t.decided_at), decides, lsn, as_of(t.decided_at)});
    for (const auto& branch : t.branches) {
        Fact fact = branch_fact(view, t, branch);
        if (fact == Fact::nothing && view.may_have_lost(branch.node, t.xid)) fact = Fact::unknown;  // it may have said YES
        readings.push_back({branch.node, false, branch.updater, reached(view, branch.node), fact, view::evidence_lsn(branch), as_of(branch.node)});
        if (branch.stand != view::Branch::Stand::none) readings.back().leans = branch.stand == view::Branch::Stand::pre_committed ? events::Outcome::commit : events::Outcome::abort;
    }
    return readings;
}

commit::Quorum quorum_of(const view::View& view, const view::Transaction& t) {
    commit::Quorum quorum;
    const auto protocol = commit::find_protocol(t.protocol.name);
    const auto kind = commit::declared_of(t.protocol.name).keepers;
    quorum.in_store = commit::declared_of(t.protocol.name).uses_store;
    if (quorum.in_store || kind == commit::Keepers::coordinator || !protocol || !view.shape()) return quorum;
    std::vector<base::NodeId> nodes;
    if (kind == commit::Keepers::managers) nodes = view.shape()->managers();
    for (const auto& branch : t.branches) {
        if (kind != commit::Keepers::managers && branch.updater) nodes.push_back(branch.node);
        if (kind == commit::Keepers::managers && !(*protocol)->make_group) quorum.instances.push_back(branch.node);
    }
    for (const auto node : nodes) quorum.keepers.push_back({node, reached(view, node), view.accepted(t, node)});
    for (const auto& link : view.cuts()) {
        quorum.cut.emplace_back(link.from, link.to);
        if (link.bidirectional) quorum.cut.emplace_back(link.to, link.from);
    }
    quorum.size = commit::quorum_size(kind, nodes.size());
    quorum.binds = kind != commit::Keepers::operational_branches;
    return quorum;
}

commit::Advice advise(const view::View& view, const view::Transaction& transaction) { return commit::advise(readings_of(view, transaction), quorum_of(view, transaction)); }

ForcedAgainst forced_against(const view::View& view, const view::Transaction& t) {
    ForcedAgainst against;
    const bool any = std::any_of(t.branches.begin(), t.branches.end(), [](const view::Branch& b) { return b.heuristic != events::Heuristic::none; });
    if (!any) return against;
    const auto readings = readings_of(view, t);
    const auto verdict = commit::advise(readings, quorum_of(view, t)).verdict;
    if (verdict == commit::Verdict::safe_to_commit) against.proved = events::Outcome::commit;
    if (verdict == commit::Verdict::safe_to_roll_back) against.proved = events::Outcome::abort;
    if (verdict == commit::Verdict::settled)  // nobody is left to tell; the coordinator's reading is the first
        for (const auto& reading : readings) {
            if (reading.fact == Fact::committed) against.proved = events::Outcome::commit;
            if (reading.fact == Fact::aborted || reading.fact == Fact::refused) against.proved = events::Outcome::abort;
            if (against.proved != events::Outcome::none) break;
        }
    if (against.proved == events::Outcome::none) return against;
    const auto contrary = against.proved == events::Outcome::commit ? events::Heuristic::rollback : events::Heuristic::commit;
    events::Stake stake;
    for (const auto& branch : t.branches) {
        if (branch.heuristic != contrary || view::compensated(t, branch)) continue;
        against.branches.push_back(branch.node);
        if (t.payment) stake.add_branch(*t.payment, branch.node);
    }
    std::ranges::sort(against.branches);
    against.stake = stake.sums();
    return against;
}

}  // namespace indoubt::advice
