// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/queries/waited.h"

#include "view/fold/causes/causes.h"
#include "view/fold/text_match.h"

namespace indoubt::view {

// Whether the payment needed this node during the outage. It did not if the branch had logged its outcome before the outage began, or did
// not need a decision that was made without it. Nor did it wait for a node that returned and voted in time.
static bool has_part(const Transaction& payment, NodeId node, std::int64_t since_hlc, std::int64_t until_hlc) {
    if (node.empty() || payment.xid.coordinator == node) return true;
    const Branch* branch = payment.branch(node);
    if (!branch || (branch->decided_hlc != 0 && branch->decided_hlc <= since_hlc)) return false;
    const bool needless = branch->prepared_hlc == 0 && (payment.decision == Outcome::abort || branch->phase == BranchPhase::read_only);
    if (needless && payment.decided_hlc != 0 && payment.decided_hlc <= since_hlc) return false;
    const bool back = until_hlc != 0 && branch->prepared_hlc >= until_hlc;
    return !back || branch->prepared_hlc - payment.begun_hlc > stuck_after_ns;
}

bool had_to_wait(const Transaction& payment, std::int64_t from_hlc, std::int64_t until_hlc, std::int64_t now_hlc) {
    const std::int64_t late = payment.begun_hlc + stuck_after_ns, end = payment.begun_hlc + payment.age_ns(now_hlc);
    return payment.begun_hlc != 0 && end > late && end > from_hlc && late <= until_hlc;
}

bool reported_afterwards(Cause::Kind kind) {
    using Kind = Cause::Kind;
    // Lock waits and forced outcomes are known only from the view.
    return kind == Kind::node_down || kind == Kind::node_suspended || kind == Kind::node_unreachable || kind == Kind::cut_link ||
           kind == Kind::external_accounts || root(kind) == Kind::no_answer;
}

bool waited_for(const Transaction& payment, const Cause& cause, std::int64_t until_hlc, std::int64_t now_hlc, bool listed) {
    if (!reported_afterwards(cause.kind)) return listed;
    const std::int64_t took = payment.age_ns(now_hlc);
    if (listed) return payment.open() || payment.begun_hlc == 0 || took > stuck_after_ns;
    const bool meanwhile = payment.begun_hlc + took > cause.since_hlc && (until_hlc == 0 || payment.begun_hlc < until_hlc);
    return payment.begun_hlc != 0 && took > stuck_after_ns && meanwhile && has_part(payment, cause.node, cause.since_hlc, until_hlc) &&
           has_part(payment, cause.peer, cause.since_hlc, until_hlc);
}

std::optional<EndedCause> ended_cause(std::string_view written) {
    const auto pieces = split_at(written, '.');
    if (pieces.size() < 4 || pieces.size() > 5) return std::nullopt;
    EndedCause ended;
    ended.until_hlc = cause_time(pieces.back());
    ended.cause.since_hlc = cause_time(pieces[pieces.size() - 2]);
    const auto node = NodeId::parse(pieces[1]), peer = NodeId::parse(pieces[2]);
    const bool link = pieces.size() == 5;
    if (ended.until_hlc == 0 || ended.cause.since_hlc == 0 || !node || (link && !peer)) return std::nullopt;
    ended.cause.node = *node;
    if (link) ended.cause.peer = *peer;
    const auto kind = cause_kind(pieces.front());
    if (!kind || !reported_afterwards(*kind) || link != (kind == Cause::Kind::cut_link)) return std::nullopt;
    ended.cause.kind = *kind;
    return ended;
}

std::int64_t stands_since(const Transaction& tx) {
    if (!tx.open()) return tx.ended_hlc;
    std::int64_t blocked = 0;
    for (const Branch& branch : tx.branches)
        if (branch.blocked && branch.blocked_hlc != 0 && (blocked == 0 || branch.blocked_hlc < blocked)) blocked = branch.blocked_hlc;
    if (tx.state == PaymentState::blocked && blocked != 0) return blocked;
    if ((tx.state == PaymentState::committing || tx.state == PaymentState::aborting) && tx.decided_hlc != 0) return tx.decided_hlc;
    return tx.in_doubt_hlc != 0 ? tx.in_doubt_hlc : tx.begun_hlc;
}

}  // namespace indoubt::view
