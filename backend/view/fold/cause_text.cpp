// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/cause_text.h"

#include <algorithm>
#include <cctype>
#include <set>

#include "base/text.h"
#include "view/fold/causes.h"
#include "view/fold/foreign.h"
#include "view/fold/obstacles.h"
#include "view/fold/other_program.h"

namespace indoubt::view {

namespace {

// "Coordinator T"; a participant by its own name.
std::string name_in(const View& view, NodeId node) {
    if (view.shape() && view.shape()->coordinator == node) return "Coordinator " + node.name();
    const NodeRow* row = view.node(node);
    return row && !row->title.empty() ? row->title : node.name();
}

bool is_away(const View& view, NodeId node) {
    const NodeRow* row = view.node(node);
    return row && (row->state == NodeState::down || row->state == NodeState::suspended);
}

// A coordinator that is back aborts what it had not decided: then only who has said YES has to hear of it.
bool waits_for_node(const Transaction& tx, NodeId node, bool votes_count) {
    if (node == answer_at(tx)) return true;
    const Branch* branch = tx.branch(node);
    if (!branch) return false;
    const bool to_commit =
        tx.decision == Outcome::commit && branch->updater && (branch->phase == BranchPhase::none || branch->phase == BranchPhase::active);
    return branch->in_doubt() || to_commit || (votes_count && vote_missing(tx, *branch));
}

// What is still listed, though nothing waits for it.
std::string over_text(const std::string& name, const Cause& cause) {
    switch (cause.kind) {
        case Cause::Kind::lock_wait:
            return "nothing waits behind a lock at " + name + " any more";
        case Cause::Kind::lost_records:
            return "nothing is in doubt any more for the records that " + name + " has lost";
        case Cause::Kind::not_known:
            return "nothing waits any more; for what payments waited then is not known";
        default:
            return cause.in_time ? name + " answers in time again" : "nothing waits for " + name + " any more";
    }
}

}  // namespace

Text text(const View& view, const Cause& cause) {
    using Kind = Cause::Kind;
    const bool foreign = is_other_program(view, cause.node);
    const std::string name = foreign ? program_name(view, cause) : name_in(view, cause.node);
    if (cause.over()) return over_text(name, cause);
    const bool repaired = cause.mended_hlc != 0;
    if (cause.node == own_node) return "a decision has yet to be carried out by a server";
    if (foreign && settles_itself(cause.node))
        return "a PostgreSQL subscription has prepared transactions: leave them alone, it ends them by itself";
    if (foreign) return name + " has prepared transactions and does not end them";
    if (cause.kind == Kind::damage && view.shape() && has_databases(*view.shape()))
        return name + " has ended a transaction against the decision";
    switch (cause.kind) {
        case Kind::node_down:
            return repaired ? name + " is back, and what waited for it has yet to be tried again" : name + " does not answer";
        case Kind::node_suspended:
            return repaired ? name + " goes on, and what waited for it has yet to be tried again" : name + " is suspended";
        case Kind::no_answer:
            if (!cause.said.empty()) return name + " is slow: " + cause.said;
            return name + (cause.late ? " answers late" : " is up but does not answer");
        case Kind::held_message:
            return "a message to " + name + " is held back";
        case Kind::cut_link: {
            if (repaired)
                return "the link between " + cause.node.name() + " and " + cause.peer.name() +
                       " is whole again, and what waited for it is not over yet";
            // cut_text() begins with the same words and goes on that both are up, which is wrong while one of them is away. Without the
            // mark behind the bracket these would pass for a part of that sentence, and nobody would translate them.
            if (is_away(view, cause.node) || is_away(view, cause.peer)) {  // translated: whole sentences
                const std::string from = cause.node.name(), to = cause.peer.name();
                return cause.both_ways ? "the link between " + from + " and " + to + " is cut"
                                       : "the link from " + from + " to " + to + " is cut";
            }
            return cut_text({cause.node, cause.peer, cause.both_ways});
        }
        case Kind::lock_wait:
            return "payments wait behind a lock at " + name;
        case Kind::not_delivered:
            if (cause.late) return name + " answers late";
            if (!lacks_votes(view, cause)) return "a decision does not reach " + name;
            if (view.find(cause.payments.front())->xid.coordinator == cause.node) return "a vote has not reached " + name;
            return "a vote of " + name + " was lost: it answers other payments";
        case Kind::heuristic:
            return "outcomes were forced at " + name;
        case Kind::damage:
            return "an outcome forced at " + name + " contradicts the decision";
        case Kind::lost_records:
            return name + " has lost its records of that time, and no branch that answers knows the outcome";
        case Kind::not_known:
            if (!cause.said.empty()) return "not known who is slow: " + cause.said;
            return "not known: no record tells what payments waited for then";
        case Kind::rule:
            return cause.rule + ": " + cause.said;
    }
    return {};
}

bool waited_for_besides(const View& view, const Cause& cause, std::int64_t now_hlc) {
    const bool link = cause.kind == Cause::Kind::cut_link && cause.mended_hlc == 0;
    const bool node = cause.kind == Cause::Kind::node_down || cause.kind == Cause::Kind::node_suspended;
    if (!cause.payments.empty() || cause.over() || (!link && !node)) return false;
    const auto open = view.open_transactions();
    return std::any_of(open.begin(), open.end(), [&](const Xid& xid) {
        const TransactionPtr tx = view.find(xid);
        if (!tx || !tx->stuck(now_hlc)) return false;
        const NodeRow* coordinator = view.node(xid.coordinator);
        if (link) return keeps_apart({cause.node, cause.peer, cause.both_ways}, *tx, coordinator ? coordinator->incarnation : 0);
        const Branch* branch = tx->branch(cause.node);
        return branch ? branch->in_doubt() || vote_missing(*tx, *branch) : tx->xid.coordinator == cause.node;
    });
}

bool lacks_votes(const View& view, const Cause& cause) {
    return cause.kind == Cause::Kind::not_delivered && !cause.payments.empty() &&
           std::all_of(cause.payments.begin(), cause.payments.end(), [&](const Xid& xid) {
               const TransactionPtr tx = view.find(xid);
               return tx && tx->decision == Outcome::none;
           });
}

WaitsBesides waits_besides(const View& view, const Cause& cause) {
    using Kind = Cause::Kind;
    const bool node = cause.kind == Kind::node_down || cause.kind == Kind::node_suspended;
    WaitsBesides besides;
    if (cause.mended_hlc != 0 || (!node && cause.kind != Kind::cut_link)) return besides;
    std::vector<NodeId> away;
    for (const NodeRow& row : view.nodes())
        if (is_away(view, row.node) && !(node && row.node == cause.node)) away.push_back(row.node);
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
        const NodeRow* coordinator = view.node(tx->xid.coordinator);
        for (std::size_t i = 0; i < cuts.size(); ++i)
            if (keeps_apart(cuts[i], *tx, coordinator ? coordinator->incarnation : 0)) waits = cuts_met[i] = true;
        besides.payments += waits;
    }
    for (std::size_t i = 0; i < away.size(); ++i)
        if (nodes_met[i]) besides.names.push_back(away[i].name());
    for (std::size_t i = 0; i < cuts.size(); ++i)
        if (cuts_met[i]) besides.names.push_back(text(cuts[i]));
    return besides;
}

AlsoWait also_wait(const View& view, std::string_view written, std::int64_t now_hlc) {
    const auto next = [&written] {
        const std::string_view piece = written.substr(0, written.find('.'));
        written.remove_prefix(std::min(written.size(), piece.size() + 1));
        return piece;
    };
    const std::string_view kind = next();
    const auto node = NodeId::parse(next()), peer = NodeId::parse(next());
    AlsoWait also;
    const auto cuts = view.cuts();
    const auto cut = std::find_if(cuts.begin(), cuts.end(), [&](const CutLink& one) {
        return kind == word(Cause::Kind::cut_link) && node && peer &&
               ((one.from == *node && one.to == *peer) || (one.from == *peer && one.to == *node));
    });
    const bool away = (kind == word(Cause::Kind::node_down) || kind == word(Cause::Kind::node_suspended)) && node && is_away(view, *node);
    if (cut == cuts.end() && !away) return also;
    std::set<Xid> waiting;  // one payment may have several causes
    for (const Cause& cause : view.causes(now_hlc)) {
        bool listed = false;
        for (const Xid& xid : cause.payments) {
            const TransactionPtr tx = view.find(xid);
            if (!tx || !tx->open()) continue;
            const NodeRow* coordinator = view.node(xid.coordinator);
            if (!(away ? waits_for_node(*tx, *node, true) : keeps_apart(*cut, *tx, coordinator ? coordinator->incarnation : 0))) continue;
            waiting.insert(xid);
            listed = true;
        }
        if (listed) also.listed.push_back(cause.place());
    }
    also.payments = waiting.size();
    return also;
}

std::size_t still_collected(const View& view, const Cause& cause) {
    if (cause.mended_hlc == 0 || cause.kind != Cause::Kind::cut_link) return 0;
    return static_cast<std::size_t>(std::count_if(cause.payments.begin(), cause.payments.end(), [&](const Xid& xid) {
        const TransactionPtr tx = view.find(xid);
        const NodeRow* coordinator = view.node(xid.coordinator);
        return tx && tx->decision == Outcome::none && coordinator && coordinator->incarnation == xid.incarnation;
    }));
}

std::string cause_id(std::string_view written) {
    const std::string_view kind = written.substr(0, written.find('.')), delivered = word(Cause::Kind::not_delivered);
    const auto alike = [](char a, char b) { return std::tolower(static_cast<unsigned char>(a)) == b; };
    if (!std::equal(kind.begin(), kind.end(), delivered.begin(), delivered.end(), alike)) return std::string(written);
    return std::string(word(root(Cause::Kind::not_delivered))).append(written.substr(kind.size()));
}

Text cut_text(const CutLink& cut) {
    const std::string from = cut.from.name(), to = cut.to.name();
    return cut.both_ways ? "the link between " + from + " and " + to + " is cut: both are up and cannot talk"
                         : "the link from " + from + " to " + to + " is cut: " + to + " does not hear " + from;
}

std::string text(const CutLink& cut) { return cut.from.name() + (cut.both_ways ? " - " : " -> ") + cut.to.name(); }

}  // namespace indoubt::view
