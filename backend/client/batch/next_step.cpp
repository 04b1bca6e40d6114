// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/batch/next_step.h"

#include <algorithm>

#include "alerts/rules/built_in.h"
#include "engine/commit/declared.h"
#include "events/alert_names.h"
#include "view/fold/accounts/external.h"
#include "view/fold/causes/cause_text.h"
#include "view/fold/causes/causes.h"
#include "view/fold/causes/majority.h"
#include "view/fold/causes/obstacles.h"
#include "view/fold/view.h"
#include "view/fold/xa.h"

namespace indoubt::batch {
namespace {

using CauseKind = view::Cause::Kind;

// A restored link does not bring back a vote that was lost. Only decisions are delivered again.
Text wait_after_repair(const view::View& view, const view::Cause& cause) {
    const std::size_t votes = view::still_collected(view, cause);
    if (votes == 0) return msg("They are retried automatically within seconds.");
    const std::string coordinator = cause.payments.front().coordinator.name();
    if (!view.shape() || !commit::declared_of(view.shape()->protocol.name).acceptors)
        return votes == 1 ? msg("1 payment will fail when the vote timeout expires at %1.", coordinator)
                          : msg("%1 payments will fail when the vote timeout expires at %2.", votes, coordinator);
    return votes == 1 ? msg("1 payment will be decided when the vote timeout expires at %1.", coordinator)
                      : msg("%1 payments will be decided when the vote timeout expires at %2.", votes, coordinator);
}

bool awaits_decision(const view::View& view, const view::Cause& cause) {
    return std::ranges::any_of(cause.payments, [&view](const base::Xid& xid) {
        const view::TransactionPtr payment = view.find(xid);
        return payment && payment->open();
    });
}

// Another restart would fail in the same way.
bool start_has_failed(const view::View& view, const view::Cause& cause) {
    const view::NodeRow* row = cause.kind == CauseKind::node_down ? view.node(cause.node) : nullptr;
    return row != nullptr && !row->why_not_started.empty();
}

Text step_for_kind(const view::View& view, const view::Cause& cause, const view::Transaction* first) {
    const std::string node = cause.node.name();
    if (view::disk_problem(view, cause).sync_ns != 0)
        return cause.kind == CauseKind::not_known ? msg("check the disks") : msg("check the disk of %1", node);
    switch (cause.kind) {
        case CauseKind::node_down:
            return start_has_failed(view, cause) ? msg("run `indoubtctl doctor`, because %1 cannot start as it is", node)
                                                 : msg("restart %1", node);
        case CauseKind::node_suspended:
            return msg("resume %1", node);
        case CauseKind::node_unreachable:
            return view.node(cause.node) ? msg("check host %1 and the network", view.node(cause.node)->host) : Text();
        case CauseKind::external_accounts:
            return msg("check the service or database");
        case CauseKind::no_answer:
            if (view::is_etcd(cause.node)) return msg("restore a majority of etcd's members, and the network to them");
            return cause.late ? msg("check %1 and the network", node) : msg("query %1 again", node);
        case CauseKind::held_message:
            return msg("release the message");
        case CauseKind::cut_link:
            return msg("restore the link");
        case CauseKind::lock_wait:
            return msg("resolve the payment that holds the lock");
        case CauseKind::not_delivered:
            return msg("retry the delivery");
        case CauseKind::heuristic:
            return awaits_decision(view, cause) ? msg("close each case once its decision is known") : msg("close each case");
        case CauseKind::damage:
            if (first && view::is_xa(first->xid)) return msg("correct the data, then forget the branch");
            return first && first->forced_open() && !first->damage_open() ? msg("close each case once the branch has received the decision")
                                                                          : msg("close each case as paid or unpaid");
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

// What has to be brought back, apart from injected faults.
std::vector<StepAction> repairs_of(const view::View& view, const view::Cause& cause) {
    using enum StepAction::Kind;
    if (cause.repaired_hlc != 0) return {};
    if (view::is_etcd(cause.node) || cause.rule.starts_with("etcd.")) return {{restore_etcd}};
    if (cause.kind == CauseKind::external_accounts) return {{check_accounts, cause.node}};
    if (cause.kind == CauseKind::node_unreachable) return {{check_host, cause.node}};
    if (start_has_failed(view, cause)) return {{run_doctor, cause.node}};
    if (!view::node_is_away(cause.kind)) return {};
    return {{cause.kind == CauseKind::node_down ? restart : resume, cause.node}};
}

}  // namespace

std::string_view word(StepAction::Kind kind) {
    using enum StepAction::Kind;
    switch (kind) {
        case remove_fault:
            return "remove-fault";
        case restart:
            return "restart";
        case resume:
            return "resume";
        case check_host:
            return "check-host";
        case check_accounts:
            return "check-accounts";
        case restore_etcd:
            return "restore-etcd";
        case run_doctor:
            return "run-doctor";
    }
    return {};
}

NextStep next_step(const view::View& view, const view::Cause& cause) {
    const bool repaired = cause.repaired_hlc != 0;
    const std::vector<StepAction> repairs = repairs_of(view, cause);
    // A fault goes first. Otherwise it would stop the node again, or keep the next payments waiting.
    if (const auto faults = view::faults_behind(view, cause); !faults.empty()) {
        NextStep step{faults.size() == 1 ? msg("remove the fault") : msg("remove the %1 faults", faults.size())};
        for (const view::FaultRow& fault : faults) step.actions.push_back({StepAction::Kind::remove_fault, {}, fault});
        step.actions.insert(step.actions.end(), repairs.begin(), repairs.end());
        if (!repairs.empty()) step.text = msg("%1, then %2", step.text, step_for_kind(view, cause, nullptr));
        return step;
    }
    if (cause.over() && view::root(cause.kind) == CauseKind::no_answer && !cause.in_time)
        return {msg("No later payment has shown a recovery, so the problem may persist."), true};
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
    return {step_for_kind(view, cause, first.get()), false, repairs};
}

}  // namespace indoubt::batch
