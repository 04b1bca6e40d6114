// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/forgotten_branches.h"

#include <algorithm>

#include "events/closing.h"
#include "events/notes.h"
#include "service/host/operator_notes.h"
#include "view/fold/outcomes/booked_result.h"

namespace indoubt::operators {

bool witness_forgotten_branches(Host& host, const view::Transaction& payment) {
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
        if (!past.complete || !write_down(host, payment.xid, &payment, note)) return false;
    }
    return true;
}

}  // namespace indoubt::operators
