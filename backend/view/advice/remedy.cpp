// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/advice/remedy.h"

#include <algorithm>

#include "base/text.h"
#include "view/advice/evidence.h"
#include "view/fold/damage.h"

namespace indoubt::advice {

using commit::Ground;
using commit::Verdict;

namespace {

std::string together(const std::vector<base::NodeId>& nodes) {
    std::string names;
    for (const auto node : nodes) names += (names.empty() ? "" : " and ") + node.name();
    return names;
}

std::string over(events::Outcome how) {
    if (how == events::Outcome::none) return "it is over, and no branch waits to hear so; nothing is left to do";
    return "it ended in " + std::string(events::word(how)) + ", and no branch waits to hear so; nothing is left to do";
}

std::string ground_text(const commit::Advice& advice, bool with_record) {  // translated: longer sentences hold the shortest of these
    const std::string node = advice.node.name(),
                      record = with_record && advice.lsn > 0 ? " (record " + std::to_string(advice.lsn) + ")" : "";
    const std::string outcome = advice.verdict == Verdict::safe_to_commit ? "COMMIT" : "ABORT", toward(events::word(advice.toward));
    switch (advice.ground) {
        case Ground::all_agree:
            return over(advice.toward);
        case Ground::decision_record:
            return node + " has decided " + outcome + record;
        case Ground::branch_outcome:
            return node + " has learned the decision: " + outcome + record;
        case Ground::presumed_abort:
            return node + " has read its decision log again and holds no decision: presumed abort";
        case Ground::forced_refusal:
            return node + " refused, and its refusal is on disk" + record + ": no commit is possible";
        case Ground::quorum_chose:
            return together(advice.rests_on) + " hold " + outcome + " on disk: enough of them, so nobody can choose otherwise";
        case Ground::abort_at_coordinator:
            return node + " still collects votes: an abort there is its own decision, and every branch follows it";
        case Ground::ask_to_refuse:
            return node + " has not voted: once its refusal is on disk, no commit is possible";
        case Ground::quorum_in_reach:
            return together(advice.rests_on) + " can end it without anybody else: what enough of them accept together is final";
        case Ground::one_way_left:
            return together(advice.rests_on) + (advice.rests_on.size() == 1 ? " stands" : " stand") + " for " + toward +
                   ", and nobody can choose otherwise any more; it is final once enough others stand there too";
        case Ground::only_coordinator_knows:
            return "every branch that answers said YES, and only the coordinator may have decided";
        case Ground::records_lost:
            return node +
                   " has lost its records of that time, and no branch that answers knows the decision. Unless one that is away does, a "
                   "person has to decide, "
                   "the same way at every branch";
        case Ground::forced_for_good:
            return node + " has lost its records of that time, and every branch was forced: nobody will ever know how it was decided";
        case Ground::forced_apart:
            return node +
                   " has lost its records of that time, and the branches were forced both ways: nobody will ever know how it was decided, "
                   "and money is wrong "
                   "until all say the same";
        case Ground::ended_apart:
            return together(advice.rests_on) +
                   " committed and others aborted, and nobody was forced: the protocol did not keep its promise, and money is wrong until "
                   "all say the same";
        case Ground::quorum_out_of_reach:
            return "nobody in reach knows, and too few of those who decide together are there and hear each other";
    }
    return {};
}

}  // namespace

Text reason_of(const commit::Advice& advice, bool with_record) {
    const std::string ground = ground_text(advice, with_record);
    if (advice.against.empty()) return ground;
    return ground + "; what was forced at " + together(advice.against) +
           (advice.toward == events::Outcome::none ? " may be damage then" : " would be damage then");
}

Text settled_by(const commit::Advice& advice) {
    const auto& nodes = advice.would_settle;
    if (nodes.empty()) return {};
    if (nodes.size() == 1) return "an answer from " + together(nodes);
    if (advice.ground != Ground::only_coordinator_knows) return "an answer from any of " + together(nodes);
    // The YES of a branch that is away would leave it as open as it is.
    const std::vector<base::NodeId> others(nodes.begin() + 1, nodes.end());
    const std::string answer = "an answer from " + nodes.front().name();
    return answer + (others.size() == 1 ? ", or a refusal at " : ", or a refusal at any of ") + together(others);
}

Text verdict_text(const commit::Advice& advice, const ForcedAgainst& against) {  // translated: reports show it
    if (!against.branches.empty() && advice.verdict == Verdict::safe_to_commit) return "commits with damage";
    if (!against.branches.empty() && advice.verdict == Verdict::safe_to_roll_back) return "rolls back with damage";
    return std::string(commit::word(advice.verdict));
}

std::vector<base::NodeId> forced_at_risk(const view::Transaction& transaction, const commit::Advice& advice) {
    const bool open = advice.ground == Ground::only_coordinator_knows || advice.ground == Ground::quorum_out_of_reach ||
                      advice.ground == Ground::records_lost;
    if (advice.verdict != Verdict::undetermined || !open) return advice.against;
    std::vector<base::NodeId> nodes;
    for (const auto& branch : transaction.branches)
        if (view::forced_open(transaction, branch)) nodes.push_back(branch.node);
    return nodes;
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
        if (std::any_of(advice.to_tell.begin(), advice.to_tell.end(), [&](base::NodeId node) { return reached(view, node); })) return {};
    }
    std::vector<base::NodeId> away;
    for (const auto node : has_to_answer ? advice.would_settle : advice.to_tell)
        if (const auto* row = view.node(node); row && (row->state == view::NodeState::down || row->state == view::NodeState::suspended))
            away.push_back(node);
    return away;
}

base::NodeId start_first(const view::View& view, const commit::Advice& advice) {
    const auto away = all_to_start(view, advice);
    return away.empty() ? base::NodeId() : away.front();
}

// untranslated: commands
std::string next_command(const view::View& view, const view::Transaction& transaction, const commit::Advice& advice) {
    const std::string payment = transaction.xid.text();  // short ones may be alike
    if (transaction.damage_open()) return "indoubtctl tx compensate " + payment + " --reason TEXT";
    if (!forced_at_risk(transaction, advice).empty()) return {};
    if (const auto node = start_first(view, advice); !node.empty())
        return (view.node(node)->state == view::NodeState::suspended ? "indoubtctl node resume " : "indoubtctl node restart ") +
               node.name();
    const auto remedy = remedy_of(advice);
    if (!remedy) return {};
    return "indoubtctl tx " + std::string(events::word(remedy->order)) + " " + payment +
           (remedy->branch.empty() ? "" : " --branch " + remedy->branch.name());
}

}  // namespace indoubt::advice
