// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/batch/next_step.h"

#include "alerts/rules/built_in.h"
#include "engine/commit/declared.h"
#include "events/alert_names.h"
#include "view/fold/accounts/external.h"
#include "view/fold/causes/cause_text.h"
#include "view/fold/causes/obstacles.h"
#include "view/fold/view.h"

namespace indoubt::batch {
namespace {

using CauseKind = view::Cause::Kind;

// A restored link does not bring back a vote that was lost. Only decisions are delivered again.
Text wait_after_repair(const view::View& view, const view::Cause& cause) {
    const std::size_t votes = view::still_collected(view, cause);
    if (votes == 0) return msg("They are retried automatically within seconds.");
    const std::string coordinator = cause.payments.front().coordinator.name();
    if (!view.shape() || !commit::declared_of(view.shape()->protocol.name).acceptors)
        return votes == 1 ? msg("1 payment will abort when the vote timeout expires at %1.", coordinator)
                          : msg("%1 payments will abort when the vote timeout expires at %2.", votes, coordinator);
    return votes == 1 ? msg("1 payment will be decided when the vote timeout expires at %1.", coordinator)
                      : msg("%1 payments will be decided when the vote timeout expires at %2.", votes, coordinator);
}

Text step_for_kind(const view::View& view, const view::Cause& cause, const Prospects& prospects, const view::Transaction* first) {
    const std::string node = cause.node.name();
    switch (cause.kind) {
        case CauseKind::node_down:
            return msg("restart %1", node);
        case CauseKind::node_suspended:
            return msg("resume %1", node);
        case CauseKind::node_unreachable:
            return view.node(cause.node) ? msg("check host %1 and the network", view.node(cause.node)->host) : Text();
        case CauseKind::external_accounts:
            return msg("check the service or database");
        case CauseKind::no_answer:
            return cause.late ? msg("check %1 and the network", node) : msg("query %1 again", node);
        case CauseKind::held_message:
            return msg("release the message");
        case CauseKind::cut_link:
            return prospects.deliver_first() ? msg("deliver the logged decisions") : msg("restore the link");
        case CauseKind::lock_wait:
            return msg("resolve the payment that holds the lock");
        case CauseKind::not_delivered:
            return msg("retry the delivery");
        case CauseKind::heuristic:
            return msg("compare with the coordinator's decision, then close the case");
        case CauseKind::damage:
            return first && first->forced_open() && !first->damage_open() ? msg("compensate once the branch has received the decision")
                                                                          : msg("compensate");
        case CauseKind::lost_records:
            return msg("resolve each payment on the Desk");
        case CauseKind::not_known:
            return cause.said.empty() ? msg("check the current state of each payment") : msg("open a payment's timeline to find the delay");
        case CauseKind::rule:
            if (Text step = rules::next_step_of(cause.rule); !step.empty()) return step;
            return events::is_subscription_alert(cause.rule) ? msg("check the subscription and its publisher")
                                                             : msg("review the matching payments");
    }
    return {};
}

}  // namespace

NextStep next_step(const view::View& view, const view::Cause& cause, const Prospects& prospects) {
    const bool repaired = cause.repaired_hlc != 0;
    const bool away = !repaired && (cause.kind == CauseKind::node_down || cause.kind == CauseKind::node_suspended);
    if (!away && view::fault_behind(view, cause)) return {msg("remove all faults")};
    if (cause.over()) return {msg("No action needed."), true};
    const view::TransactionPtr first = cause.payments.empty() ? nullptr : view.find(cause.payments.front());
    // Indoubt cannot act inside a user's service or database.
    if (view::is_external(view, cause.node)) {
        const view::Branch* branch = first ? first->branch(cause.node) : nullptr;
        if (cause.kind == CauseKind::lock_wait && branch && branch->waits_for.empty()) return {msg("release the lock in the database")};
    }
    if (repaired) return {wait_after_repair(view, cause), true};
    if (!cause.late && view::lacks_votes(view, cause))
        return {msg("They finish when the vote timeout expires at %1.", cause.payments.front().coordinator.name()), true};
    return {step_for_kind(view, cause, prospects, first.get())};
}

}  // namespace indoubt::batch
