// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/causes/cause_text.h"

#include <algorithm>
#include <set>

#include "base/duration_text.h"
#include "base/text.h"
#include "engine/commit/declared.h"
#include "view/fold/accounts/external.h"
#include "view/fold/causes/causes.h"
#include "view/fold/causes/majority.h"
#include "view/fold/causes/obstacles.h"
#include "view/fold/causes/reachability.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/text_match.h"
#include "view/fold/view.h"
#include "view/fold/xa.h"

namespace indoubt::view {

namespace {

// "Coordinator T"; a participant by its own name.
Text name_in(const View& view, NodeId node) {
    if (view.shape() && view.shape()->coordinator == node) return msg("Coordinator %1", node.name());
    if (view.shape() && view.shape()->manages(node) && commit::declared_of(view.shape()->protocol.name).uses_store)
        return msg("Coordinator %1", node.name());
    const NodeRow* row = view.node(node);
    if (view.shape() && view.shape()->manages(node) && !view.shape()->participates(node)) {
        const commit::Declared declared = commit::declared_of(view.shape()->protocol.name);
        if (declared.replicates) return msg("Replica %1", node.name());
        if (declared.acceptors) return msg("Acceptor %1", node.name());
    }
    return base::verbatim(row && !row->title.empty() ? row->title : node.name());
}

bool is_member(const View& view, NodeId node) {
    return view.shape() && std::ranges::count(view.shape()->members, node, &events::ClusterShape::Member::node) > 0;
}

Incarnation coordinator_life(const View& view, const Xid& xid) {
    const NodeRow* coordinator = view.node(xid.coordinator);
    return coordinator ? coordinator->incarnation : 0;
}

// A restarted coordinator aborts the payments that it had not decided. Only branches that voted YES then need the outcome.
bool waits_for_node(const Transaction& tx, NodeId node, bool votes_count) {
    if (node == answer_at(tx)) return true;
    const Branch* branch = tx.branch(node);
    if (!branch) return false;
    const bool to_commit =
        tx.decision == Outcome::commit && branch->updater && (branch->phase == BranchPhase::none || branch->phase == BranchPhase::active);
    return branch->in_doubt() || to_commit || (votes_count && vote_missing(tx, *branch));
}

// The text of a cause that is still listed although no payment waits for it.
Text over_text(const Text& name, const Cause& cause) {
    switch (cause.kind) {
        case Cause::Kind::lock_wait:
            return msg("no more payments are waiting for locks at %1", name);
        case Cause::Kind::lost_records:
            return msg("no more payments are in doubt because of the records that %1 lost", name);
        case Cause::Kind::not_known:
            return msg("no more payments are waiting; the cause is unknown");
        default:
            return cause.in_time ? msg("%1 is responding normally again", name) : msg("no more payments are waiting for %1", name);
    }
}

Text unreachable_cause_text(const Text& name, const NodeRow* row, bool repaired) {
    if (repaired) return msg("%1 is reachable again; waiting payments have not been retried yet", name);
    return row && !row->host.empty() ? msg("%1 is unreachable on host %2", name, row->host) : msg("%1 is unreachable", name);
}

// What the external accounts reported for the first payment of the cause; empty if that is not known.
Text first_accounts_wait(const View& view, const Cause& cause) {
    const TransactionPtr tx = cause.payments.empty() ? nullptr : view.find(cause.payments.front());
    const Branch* branch = tx ? tx->branch(cause.node) : nullptr;
    return branch ? branch->accounts_wait : Text();
}

Text with_report(const Text& text, const Text& report) { return report.empty() ? text : msg("%1: %2", text, report); }

Text accounts_cause_text(const Text& name, const View& view, const Cause& cause) {
    if (cause.repaired_hlc != 0) return msg("payments that waited for the external accounts of %1 are being retried", name);
    if (const NodeRow* row = view.node(cause.node); row && !row->accounts_problem.empty())
        return msg("the external accounts of %1 are unavailable: %2", name, row->accounts_problem);
    return with_report(msg("the external accounts of %1 do not confirm outcomes", name), first_accounts_wait(view, cause));
}

// Empty unless a slow disk explains the cause.
Text slow_disk_text(const Text& name, const View& view, const Cause& cause) {
    const std::int64_t sync_ns = disk_problem(view, cause).sync_ns;
    if (sync_ns == 0) return {};
    const Text sync = base::short_duration_text(sync_ns);
    return with_report(cause.kind == Cause::Kind::not_known ? msg("the disks are slow (%1 per sync)", sync)
                                                            : msg("%1 has a slow disk (%2 per sync)", name, sync),
                       cause.said);
}

Text etcd_cause_text(const View& view, const Cause& cause) {
    if (cause.repaired_hlc != 0) return msg("etcd is available again; waiting payments have not been retried yet");
    const NodeRow* reporter = etcd_reporter(view.nodes());
    return with_report(msg("decisions cannot be stored in etcd"), reporter ? reporter->store_problem : Text());
}

Text own_text(const View& view, const Cause& cause) {
    using Kind = Cause::Kind;
    const bool xa = !cause.payments.empty() && is_xa(cause.payments.front());
    const Text manager = (xa || cause.over()) && !is_member(view, cause.node) && !is_etcd(cause.node) ? manager_name(cause.node) : Text();
    const Text name = manager.empty() ? name_in(view, cause.node) : manager;
    if (cause.over()) return over_text(name, cause);
    const bool repaired = cause.repaired_hlc != 0;
    if (cause.node == xa_node) return msg("a server has not yet applied a decision");
    if (!manager.empty() && settles_itself(cause.node))
        return msg("a PostgreSQL subscription has prepared transactions; do not resolve them, it will resolve them automatically");
    if (!manager.empty()) return msg("%1 has unresolved prepared transactions", name);
    if (cause.kind == Kind::damage && xa) return msg("the outcome of a transaction at %1 contradicts the decision", name);
    if (is_etcd(cause.node)) return etcd_cause_text(view, cause);
    if (Text disk = slow_disk_text(name, view, cause); !disk.empty()) return disk;
    switch (cause.kind) {
        case Kind::node_down:
            if (disk_problem(view, cause).full) return msg("%1 is down because its disk is full", name);
            return repaired ? msg("%1 is up again; waiting payments have not been retried yet", name) : msg("%1 is down", name);
        case Kind::node_suspended:
            return repaired ? msg("%1 has resumed; waiting payments have not been retried yet", name) : msg("%1 is suspended", name);
        case Kind::node_unreachable:
            return unreachable_cause_text(name, view.node(cause.node), repaired);
        case Kind::no_answer:
            if (!cause.said.empty()) return msg("%1 is slow: %2", name, cause.said);
            return cause.late ? msg("%1 is responding slowly", name) : msg("%1 is up but not responding", name);
        case Kind::external_accounts:
            return accounts_cause_text(name, view, cause);
        case Kind::held_message:
            return msg("a message to %1 is held back", name);
        case Kind::cut_link: {
            const std::string from = cause.node.name(), to = cause.peer.name();
            if (repaired) return msg("the link between %1 and %2 is restored; waiting payments have not finished yet", from, to);
            // cut_text() adds that both nodes are up.
            if (!view.is_away(cause.node) && !view.is_away(cause.peer)) return cut_text({cause.node, cause.peer, cause.bidirectional});
            return cause.bidirectional ? msg("the link between %1 and %2 is cut", from, to)
                                       : msg("the link from %1 to %2 is cut", from, to);
        }
        case Kind::lock_wait:
            return with_report(msg("payments are waiting for locks at %1", name), first_accounts_wait(view, cause));
        case Kind::not_delivered:
            if (cause.late) return msg("%1 is responding slowly", name);
            if (!lacks_votes(view, cause)) return msg("a decision has not reached %1", name);
            if (view.find(cause.payments.front())->xid.coordinator == cause.node) return msg("a vote has not reached %1", name);
            return msg("a vote from %1 was lost; it is responding to other payments", name);
        case Kind::heuristic:
        case Kind::damage:
            return forced_cause_text(view, cause, nodes_of(view, cause));
        case Kind::lost_records:
            return msg("%1 has lost its records, and no reachable branch knows the outcome", name);
        case Kind::not_known:
            if (!cause.said.empty()) return msg("slow node not identified: %1", cause.said);
            if (const auto faults = faults_behind(view, cause); !faults.empty())
                return msg("payments are waiting because of a fault: %1", base::fault_rule(faults.front().rule));
            return msg("unknown cause: the logs do not show why payments waited");
        case Kind::rule:
            return msg("%1: %2", cause.rule, cause.said);
    }
    return {};
}

}  // namespace

Text text(const View& view, const Cause& cause) {
    Text own = own_text(view, cause);
    const auto lost = lost_majority(view, cause);
    if (!lost) return own;
    const std::size_t all = lost->keepers.size();
    if (lost->of_branches) return msg("%1, and the banks have no majority (%2 of %3 available)", own, lost->available, all);
    return msg("%1, and the coordinators have no majority (%2 of %3 available)", own, lost->available, all);
}

std::vector<NodeId> nodes_of(const View& view, const Cause& cause) {
    if (cause.kind == Cause::Kind::rule) return {};
    std::vector<NodeId> nodes{cause.node};
    if (!cause.peer.empty()) nodes.push_back(cause.peer);
    const bool damage = cause.kind == Cause::Kind::damage;
    if (!damage && cause.kind != Cause::Kind::heuristic) return nodes;
    for (const Xid& xid : cause.payments) {
        const TransactionPtr tx = view.find(xid);
        if (!tx) continue;
        for (const Branch& branch : tx->branches)
            if ((damage ? damage_known(*tx, branch) : forced_open(*tx, branch)) && std::ranges::count(nodes, branch.node) == 0)
                nodes.push_back(branch.node);
    }
    return nodes;
}

// A report has no payments in its view, so it cannot tell who ended an external branch.
Text forced_cause_text(const View& view, const Cause& cause, const std::vector<NodeId>& nodes) {
    std::vector<Text> names;
    for (const NodeId node : nodes) names.push_back(name_in(view, node));
    const Text name = base::join_and(names);
    const bool damage = cause.kind == Cause::Kind::damage;
    if (damage && nodes.size() > 1) return msg("the outcomes at %1 contradict the decision", name);
    if (nodes.size() == 1 && ended_externally(view, cause))
        return damage ? msg("a branch at %1 was ended outside Indoubt, against the decision", name)
                      : msg("branches at %1 were ended outside Indoubt", name);
    if (std::ranges::any_of(nodes, [&view](NodeId node) { return is_external(view, node); }))
        return damage ? msg("a heuristic outcome at %1 contradicts the decision", name)
                      : msg("branches at %1 have heuristic outcomes", name);
    return damage ? msg("an outcome forced at %1 contradicts the decision", name) : msg("outcomes were forced at %1", name);
}

bool waited_for_besides(const View& view, const Cause& cause, std::int64_t now_hlc) {
    const bool link = cause.kind == Cause::Kind::cut_link && cause.repaired_hlc == 0;
    const bool node = node_is_away(cause.kind);
    if (!cause.payments.empty() || cause.over() || (!link && !node)) return false;
    const bool no_majority = lost_majority(view, cause).has_value();
    const auto open = view.open_transactions();
    return std::ranges::any_of(open, [&](const Xid& xid) {
        const TransactionPtr tx = view.find(xid);
        if (!tx || !tx->stuck(now_hlc)) return false;
        if (no_majority && !tx->decision_durable) return true;
        if (link) return keeps_apart({cause.node, cause.peer, cause.bidirectional}, *tx, coordinator_life(view, xid));
        const Branch* branch = tx->branch(cause.node);
        return branch ? branch->in_doubt() || vote_missing(*tx, *branch) : tx->xid.coordinator == cause.node;
    });
}

bool lacks_votes(const View& view, const Cause& cause) {
    return cause.kind == Cause::Kind::not_delivered && !cause.payments.empty() && std::ranges::all_of(cause.payments, [&](const Xid& xid) {
               const TransactionPtr tx = view.find(xid);
               return tx && tx->decision == Outcome::none;
           });
}

WaitsBesides waits_besides(const View& view, const Cause& cause) {
    using Kind = Cause::Kind;
    const bool node = node_is_away(cause.kind);
    WaitsBesides besides;
    if (cause.repaired_hlc != 0 || (!node && cause.kind != Kind::cut_link)) return besides;
    std::vector<NodeId> away;
    for (const NodeRow& row : view.nodes())
        if ((view.is_away(row.node) || row.state == NodeState::unreachable) && !(node && row.node == cause.node)) away.push_back(row.node);
    std::vector<CutLink> cuts = view.cuts();
    std::erase_if(cuts, [&](const CutLink& cut) {
        return !node && ((cut.from == cause.node && cut.to == cause.peer) || (cut.from == cause.peer && cut.to == cause.node));
    });
    if (away.empty() && cuts.empty()) return besides;
    std::vector<bool> nodes_met(away.size()), cuts_met(cuts.size());
    for (const Xid& xid : cause.payments) {
        const TransactionPtr tx = view.find(xid);
        if (!tx) continue;
        bool waits = false;
        for (std::size_t i = 0; i < away.size(); ++i)
            if (waits_for_node(*tx, away[i], cause.node != tx->xid.coordinator || !node)) waits = nodes_met[i] = true;
        for (std::size_t i = 0; i < cuts.size(); ++i)
            if (keeps_apart(cuts[i], *tx, coordinator_life(view, xid))) waits = cuts_met[i] = true;
        besides.payments += waits;
    }
    for (std::size_t i = 0; i < away.size(); ++i)
        if (nodes_met[i]) besides.names.push_back(away[i].name());
    for (std::size_t i = 0; i < cuts.size(); ++i)
        if (cuts_met[i]) besides.names.push_back(text(cuts[i]));
    return besides;
}

AlsoWait also_wait(const View& view, std::string_view written, std::int64_t now_hlc) {
    auto pieces = split_at(written, '.');
    pieces.resize(3);
    const std::string_view kind = pieces[0];
    const auto node = NodeId::parse(pieces[1]), peer = NodeId::parse(pieces[2]);
    AlsoWait also;
    const auto cuts = view.cuts();
    const auto cut = std::ranges::find_if(cuts, [&](const CutLink& one) {
        return kind == word(Cause::Kind::cut_link) && node && peer &&
               ((one.from == *node && one.to == *peer) || (one.from == *peer && one.to == *node));
    });
    const bool stopped = (kind == word(Cause::Kind::node_down) || kind == word(Cause::Kind::node_suspended)) && node && view.is_away(*node);
    const bool away = stopped || (kind == word(Cause::Kind::node_unreachable) && node && is_unreachable(view, *node));
    if (cut == cuts.end() && !away) return also;
    std::set<Xid> waiting;  // one payment may have several causes
    for (const Cause& cause : view.causes(now_hlc)) {
        bool listed = false;
        for (const Xid& xid : cause.payments) {
            const TransactionPtr tx = view.find(xid);
            if (!tx || !tx->open()) continue;
            if (!(away ? waits_for_node(*tx, *node, true) : keeps_apart(*cut, *tx, coordinator_life(view, xid)))) continue;
            waiting.insert(xid);
            listed = true;
        }
        if (listed) also.listed.push_back(cause.place());
    }
    also.payments = waiting.size();
    return also;
}

std::size_t still_collected(const View& view, const Cause& cause) {
    if (cause.repaired_hlc == 0 || cause.kind != Cause::Kind::cut_link) return 0;
    return static_cast<std::size_t>(std::ranges::count_if(cause.payments, [&](const Xid& xid) {
        const TransactionPtr tx = view.find(xid);
        const NodeRow* coordinator = view.node(xid.coordinator);
        return tx && tx->decision == Outcome::none && coordinator && coordinator->incarnation == xid.incarnation;
    }));
}

std::string cause_id(std::string_view written) {
    const std::string_view kind = written.substr(0, written.find('.'));
    if (cause_kind(kind) != Cause::Kind::not_delivered) return std::string(written);
    return std::string(word(root(Cause::Kind::not_delivered))).append(written.substr(kind.size()));
}

Text cut_text(const CutLink& cut) {
    const std::string from = cut.from.name(), to = cut.to.name();
    return cut.bidirectional ? msg("the link between %1 and %2 is cut: both are up but cannot communicate", from, to)
                             : msg("the link from %1 to %2 is cut: %2 receives no messages from %1", from, to);
}

std::string text(const CutLink& cut) { return cut.from.name() + (cut.bidirectional ? " - " : " -> ") + cut.to.name(); }

}  // namespace indoubt::view
