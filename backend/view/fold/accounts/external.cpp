// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/accounts/external.h"

#include <algorithm>

#include "view/fold/outcomes/damage.h"
#include "view/fold/view.h"

namespace indoubt::view {

static Text unconfirmed_booking_text(NodeId node, Outcome outcome, const Text& error) {
    return msg("the external accounts of %1 have not confirmed %2: %3", node.name(), events::word(outcome), error);
}

bool is_external(const View& view, NodeId node) { return view.shape() && view.shape()->has_external_accounts(node); }

std::vector<Text> external_locations(const events::ClusterShape& shape) {
    std::vector<Text> sentences;
    for (const auto& member : shape.members)
        if (!member.accounts.empty())
            sentences.push_back(msg("The accounts of %1 are kept at %2, so their balances are unknown here.", member.node.name(),
                                    member.accounts.substr(0, member.accounts.find('?'))));
    return sentences;
}

bool changes_accounts_state(const events::Event& event) {
    return event.topic() == events::NoteTopic::accounts_unavailable || event.topic() == events::NoteTopic::accounts_available;
}

Outcome awaited_booking(const NodeRow* node, const Transaction& tx, const Branch& branch) {
    if (!branch.in_doubt() || !node || node->state != NodeState::up) return Outcome::none;
    if (branch.booking != Outcome::none) return branch.booking;
    // During an outage, a call that hangs is reported only when it times out.
    return tx.decision_durable && !node->accounts_problem.empty() ? tx.decision : Outcome::none;
}

bool only_awaits_booking(const View& view, const Transaction& tx) {
    const auto needs_decision = [&](const Branch& branch) {
        return branch.in_doubt() && awaited_booking(view.node(branch.node), tx, branch) == Outcome::none;
    };
    return std::ranges::any_of(tx.branches, &Branch::in_doubt) && std::ranges::none_of(tx.branches, needs_decision);
}

Text booking_text(const View& view, const Transaction& tx) {
    Text all;
    for (const Branch& branch : tx.branches) {
        const NodeRow* node = view.node(branch.node);
        const Outcome outcome = awaited_booking(node, tx, branch);
        if (outcome == Outcome::none) continue;
        const Text one =
            unconfirmed_booking_text(branch.node, outcome, node->accounts_problem.empty() ? branch.accounts_wait : node->accounts_problem);
        all = all.empty() ? one : msg("%1; %2", all, one);
    }
    return all;
}

Text accounts_wait_text(const Branch& branch) {
    if (branch.booking != Outcome::none) return unconfirmed_booking_text(branch.node, branch.booking, branch.accounts_wait);
    return branch.accounts_wait.empty() ? Text() : msg("waiting at %1: %2", branch.node.name(), branch.accounts_wait);
}

bool ended_externally(const Transaction& tx) {
    const auto forced = [](const Branch& branch) { return branch.heuristic != Heuristic::none && !branch.ended_externally; };
    return std::ranges::any_of(tx.branches, &Branch::ended_externally) && std::ranges::none_of(tx.branches, forced);
}

bool ended_externally(const View& view, const Cause& cause) {
    return !cause.payments.empty() && std::ranges::all_of(cause.payments, [&](const Xid& xid) {
        const TransactionPtr tx = view.find(xid);
        return tx && tx->branch(cause.node) && tx->branch(cause.node)->ended_externally;
    });
}

Text ended_externally_text(Heuristic heuristic) {
    return heuristic == Heuristic::commit ? msg("committed outside Indoubt") : msg("rolled back outside Indoubt");
}

std::vector<ExternalPosting> postings_to(const Transaction& tx, NodeId node, const std::string& account) {
    std::vector<ExternalPosting> postings;
    const Branch* branch = tx.branch(node);
    if (!branch || !tx.payment) return postings;
    const bool is_compensated = compensated(tx, *branch), stands = posted(*branch);
    for (const events::Leg& leg : tx.payment->legs) {
        if (leg.node != node || leg.name() != account || !leg.moves_money()) continue;
        const auto add = [&](std::int64_t hlc, std::int64_t minor, bool compensates) {
            postings.push_back({hlc, tx.xid, events::best_reference(*tx.payment), {minor, leg.amount.currency}, compensates});
        };
        if (is_compensated && !stands) add(branch->prepared_hlc, leg.signed_minor(), false);
        if (is_compensated || stands) add(branch->decided_hlc, stands ? leg.signed_minor() : -leg.signed_minor(), is_compensated);
    }
    return postings;
}

std::vector<NodeId> correctable(const events::ClusterShape* shape, const Transaction& tx) {
    std::vector<NodeId> nodes;
    for (const Branch& branch : tx.branches)
        if (damage_open(tx, branch) && shape && shape->has_external_accounts(branch.node)) nodes.push_back(branch.node);
    return nodes;
}

Text correction_text(NodeId node) {
    return msg("If the balances in the external accounts of %1 are corrected by hand, forget the branch and do not compensate it.",
               node.name());
}

}  // namespace indoubt::view
