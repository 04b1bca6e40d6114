// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/advice/remedy.h"

#include <algorithm>

#include "base/shell_command.h"
#include "base/text.h"
#include "view/advice/evidence.h"
#include "view/fold/accounts/external.h"
#include "view/fold/node_names.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/view.h"

namespace indoubt::advice {

using commit::Ground;
using commit::Verdict;

namespace {

Text ground_text(const commit::Advice& advice, bool with_record) {
    const std::string node = advice.node.name();
    const Text record = with_record && advice.lsn > 0 ? msg(" (record %1)", advice.lsn) : Text(), holders = view::listed(advice.rests_on);
    const std::string_view outcome = advice.verdict == Verdict::safe_to_commit ? "COMMIT" : "ABORT", toward = events::word(advice.toward);
    switch (advice.ground) {
        case Ground::all_agree:
            if (advice.toward == events::Outcome::none) return msg("the payment has finished at every branch; no action is needed");
            return msg("the payment has finished with the decision %1; no action is needed", toward);
        case Ground::decision_record:
            return msg("%1 has decided %2", node, outcome) + record;
        case Ground::branch_outcome:
            return msg("%1 has received the decision: %2", node, outcome) + record;
        case Ground::presumed_abort:
            return msg("%1 has recovered its log, which contains no decision: presumed abort", node);
        case Ground::forced_refusal:
            return msg("%1 has a NO vote on disk%2, so the payment cannot commit", node, record);
        case Ground::quorum_chose:
            return msg("%1 have %2 on disk and form a quorum, so the outcome is final", holders, outcome);
        case Ground::abort_at_coordinator:
            return msg("%1 is still collecting votes, so it can decide to abort, and every branch will follow", node);
        case Ground::ask_to_refuse:
            return msg("%1 has not voted: once it has a NO vote on disk, the payment cannot commit", node);
        case Ground::quorum_in_reach:
            return msg("a quorum is reachable (%1) and can decide without the other nodes", holders);
        case Ground::one_way_left:
            if (advice.rests_on.size() == 1)
                return msg("%1 has accepted %2, and no other outcome is possible; it becomes final once a quorum accepts it", holders,
                           toward);
            return msg("%1 have accepted %2, and no other outcome is possible; it becomes final once a quorum accepts it", holders, toward);
        case Ground::only_store_knows:
            if (advice.would_settle.size() > 1)
                return msg("the vote of %1 is unknown; the payment aborts unless its coordinator receives every vote and stores COMMIT",
                           view::listed({advice.would_settle.begin() + 1, advice.would_settle.end()}));
            return msg("etcd may have stored COMMIT; any coordinator that can reach etcd will finish the payment");
        case Ground::only_coordinator_knows:
            return msg("every reachable branch voted YES, and only the coordinator knows whether it has decided");
        case Ground::records_lost:
            return msg(
                "%1 has lost its records of this payment, and no reachable branch knows the decision. Unless an unreachable branch does, "
                "an operator must force the same outcome at every branch",
                node);
        case Ground::forced_for_good:
            return msg("%1 has lost its records of this payment, and every branch was forced: the decision cannot be recovered", node);
        case Ground::forced_apart:
            return msg(
                "%1 has lost its records of this payment, and the branches were forced to different outcomes: the decision cannot be "
                "recovered, and balances are wrong until all branches agree",
                node);
        case Ground::ended_apart:
            return msg(
                "%1 committed and other branches aborted, although none was forced: the protocol violated atomicity, and balances are "
                "wrong until all branches agree",
                holders);
        case Ground::quorum_out_of_reach:
            return msg("no reachable node knows the decision, and too few nodes can communicate to form a quorum");
    }
    return {};
}

}  // namespace

Text reason_of(const commit::Advice& advice, bool with_record) {
    Text ground = ground_text(advice, with_record);
    if (advice.against.empty()) return ground;
    if (advice.toward == events::Outcome::none)
        return msg("%1; the outcome forced at %2 may then cause heuristic damage", ground, view::listed(advice.against));
    return msg("%1; the outcome forced at %2 would then cause heuristic damage", ground, view::listed(advice.against));
}

Text settled_by(const commit::Advice& advice) {
    const auto& nodes = advice.would_settle;
    if (advice.ground == Ground::only_store_knows && nodes.size() <= 1) return msg("a response from etcd to any coordinator");
    if (nodes.empty()) return {};
    Text answer = msg("a response from %1", nodes.front().name());
    if (nodes.size() == 1) return answer;
    if (advice.ground != Ground::only_coordinator_knows && advice.ground != Ground::only_store_knows)
        return msg("a response from any of %1", base::join(view::names_of(nodes)));
    // A YES vote from an unavailable branch would leave the outcome undetermined.
    const Text others = view::listed({nodes.begin() + 1, nodes.end()});
    return nodes.size() == 2 ? msg("%1, or a NO vote from %2", answer, others) : msg("%1, or a NO vote from any of %2", answer, others);
}

Text verdict_text(const commit::Advice& advice, const ForcedAgainst& against) {
    if (!against.branches.empty() && advice.verdict == Verdict::safe_to_commit) return msg("commits with heuristic damage");
    if (!against.branches.empty() && advice.verdict == Verdict::safe_to_roll_back) return msg("rolls back with heuristic damage");
    return advice.verdict == Verdict::settled ? msg("finished") : base::term(commit::word(advice.verdict));
}

std::vector<base::NodeId> forced_at_risk(const view::Transaction& transaction, const commit::Advice& advice) {
    const bool open = advice.ground == Ground::only_store_knows || advice.ground == Ground::only_coordinator_knows ||
                      advice.ground == Ground::quorum_out_of_reach || advice.ground == Ground::records_lost;
    if (advice.verdict != Verdict::undetermined || !open) return advice.against;
    return view::branches_where(transaction, [&](const view::Branch& branch) { return view::forced_open(transaction, branch); });
}

events::Sums at_stake(const view::Transaction& transaction, const commit::Advice& advice) {
    events::Stake stake;
    if (transaction.payment)
        for (const auto node : forced_at_risk(transaction, advice)) stake.add_branch(*transaction.payment, node);
    return stake.sums();
}

std::optional<Remedy> remedy_of(const commit::Advice& advice) {
    using events::OrderKind;
    if (!advice.against.empty()) return std::nullopt;
    switch (advice.ground) {
        case Ground::all_agree:
        case Ground::forced_for_good:
        case Ground::forced_apart:
        case Ground::records_lost:
        case Ground::ended_apart:
            return std::nullopt;
        case Ground::abort_at_coordinator:
            return Remedy{OrderKind::abort};
        case Ground::ask_to_refuse:
            return Remedy{OrderKind::refuse, advice.node};
        case Ground::decision_record:
        case Ground::branch_outcome:
        case Ground::forced_refusal:
            return Remedy{advice.lsn > 0 ? OrderKind::deliver : OrderKind::retry};  // a delivery names the record that proves it
        case Ground::presumed_abort:
        case Ground::quorum_chose:
        case Ground::quorum_in_reach:
        case Ground::one_way_left:
        case Ground::only_store_knows:
        case Ground::only_coordinator_knows:
        case Ground::quorum_out_of_reach:
            break;
    }
    return Remedy{OrderKind::retry};
}

std::vector<base::NodeId> all_to_start(const view::View& view, const commit::Advice& advice) {
    const auto remedy = remedy_of(advice);
    const bool refuser_away = remedy && remedy->order == events::OrderKind::refuse && !reached(view, remedy->branch);
    const bool has_to_answer = advice.verdict == Verdict::undetermined || refuser_away;
    if (!has_to_answer) {
        if (!remedy || (remedy->order != events::OrderKind::deliver && remedy->order != events::OrderKind::retry)) return {};
        if (std::ranges::any_of(advice.to_tell, [&](base::NodeId node) { return reached(view, node); })) return {};
    }
    std::vector<base::NodeId> away;
    for (const auto node : has_to_answer ? advice.would_settle : advice.to_tell)
        if (view.is_away(node)) away.push_back(node);
    return away;
}

base::NodeId start_first(const view::View& view, const commit::Advice& advice) {
    const auto away = all_to_start(view, advice);
    return away.empty() ? base::NodeId() : away.front();
}

std::string next_command(const view::View& view, const view::Transaction& transaction, const commit::Advice& advice) {
    const std::string payment = transaction.xid.text();  // short XIDs may be ambiguous
    if (transaction.damage_open() || (transaction.forced_open() && !transaction.open() && transaction.decision != events::Outcome::none))
        return base::command_text("indoubtctl tx close {} --as {} --reason TEXT", payment,
                                  transaction.decision == events::Outcome::commit ? "paid" : "unpaid");
    if (!forced_at_risk(transaction, advice).empty()) return {};
    if (const auto node = start_first(view, advice); !node.empty()) {
        if (!view.node(node)->why_not_started.empty()) return "indoubtctl doctor";
        return base::command_text("indoubtctl node {} {}", view.node(node)->state == view::NodeState::suspended ? "resume" : "restart",
                                  node.name());
    }
    const auto remedy = remedy_of(advice);
    if (!remedy || view::only_awaits_booking(view, transaction)) return {};
    base::ShellCommand command("indoubtctl tx {} {}", events::word(remedy->order), payment);
    if (!remedy->branch.empty()) command.add(" --branch {}", remedy->branch.name());
    return command.text();
}

}  // namespace indoubt::advice
