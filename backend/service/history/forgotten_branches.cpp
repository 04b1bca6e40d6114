// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/forgotten_branches.h"

#include <algorithm>

#include "events/closing.h"
#include "events/notes.h"
#include "service/history/past.h"
#include "service/host/operator_notes.h"
#include "view/fold/outcomes/booked_result.h"

namespace indoubt::operators {

// The repair of a log searches all others, so any node but the branch's own will do.
static bool write_elsewhere(Host& host, const Xid& xid, NodeId branch, const events::OperatorNote& note) {
    const auto nodes = host.nodes();
    const auto other = std::ranges::find_if(nodes, [&](const NodeFacts& one) { return one.state == "up" && one.node != branch; });
    return other != nodes.end() && write_down_at(host, other->node, xid, note).ok();
}

// A log that cannot be read may hold the note already, unless the branch has only just been forgotten.
static bool write_witnesses(Host& host, const view::Transaction& payment, bool just_forgotten) {
    if (view::booked_result(payment) == view::BookedResult::as_decided) return true;
    for (const view::Branch& branch : payment.branches) {
        const bool booked = view::is_booked(payment, branch);
        const events::Outcome outcome = booked ? events::Outcome::commit : events::Outcome::abort;
        const bool deviates = branch.heuristic != events::Heuristic::none && outcome != payment.decision;
        // External accounts keep their bookings when the node's log is lost.
        if (branch.phase != view::BranchPhase::forgotten || !deviates || host.facts().shape.has_external_accounts(branch.node)) continue;

        const Host::Past past = host.past_payment(payment.xid, true);
        const auto is_witness = [&](const events::Event& event) {
            return event.node != branch.node && event.record() && events::keeps_branch(event.record()->order.get(), branch.node);
        };
        if (std::ranges::any_of(past.events, is_witness)) continue;
        events::NoteFacts facts{.kind = events::NoteKind::remark,
                                .comment = booked ? msg("%1 keeps its forced commit", branch.node.name())
                                                  : msg("%1 keeps its forced rollback", branch.node.name()),
                                .request = events::closing(outcome, true)};
        facts.request.branch = branch.node;
        facts.request.all_branches = false;
        const auto note = events::with_facts({"indoubt", {}, {}, {}, {}}, std::move(facts));
        if (!past.complete && !just_forgotten) return false;
        if (!write_elsewhere(host, payment.xid, branch.node, note)) return false;
    }
    return true;
}

bool witness_forgotten_branches(Host& host, const view::Transaction& payment) { return write_witnesses(host, payment, false); }

void witness_after_forgetting(Host& host, const Xid& xid) {
    const view::TransactionPtr payment = host.hub().catch_up() ? find_payment(host, xid).transaction : nullptr;
    if (!payment || !write_witnesses(host, *payment, true)) host.hub().forced_keys().request_scan();
}

}  // namespace indoubt::operators
