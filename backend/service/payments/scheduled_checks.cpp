// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/scheduled_checks.h"

#include "base/text.h"
#include "engine/ledger/wording.h"
#include "events/clearing_leg.h"
#include "service/host/cancellation_logs.h"
#include "service/payments/file_import.h"
#include "service/payments/submission.h"
#include "view/fold/causes/reachability.h"

namespace indoubt::operators {

std::optional<Progress> answer_if_cancelled(Host& host, const events::Payment& request) {
    if (!host.hub().has_seen_scheduled_payments()) return std::nullopt;
    const auto row = host.hub().with_view([&](const view::View& view) { return view.scheduled(request.idempotency_key); });
    if (!row || row->end() != events::ParkedEnd::withdrawn) return std::nullopt;
    if (cancellation_of(host, request.idempotency_key)) return std::nullopt;  // The Key stage answers.
    // The key of a held payment stays taken even without a date, so that a reviewer does not release a replacement unseen.
    if (request.execution_date.empty() && (!row->in_review() || row->payment()->queued)) return std::nullopt;
    return aborted_with(events::Refusal::suspected_duplicate,
                        msg("%1; this submission was not accepted. If the key has not been paid since, use another key to pay",
                            withdrawn_words(*row->over)));
}

static Result<ledger::Verdict> vote_on_accounts(const view::View& view, const events::ClusterShape& shape, const events::Payment& payment,
                                                const Openings& planned) {
    namespace wording = ledger::wording;
    for (const events::Leg& leg : payment.legs) {
        if (shape.has_external_accounts(leg.node) || is_planned(planned, leg) || events::keeps_position(leg)) continue;
        const auto account = view.account(leg.node, leg.name());
        if (!account) {
            const view::NodeRow* node = view.node(leg.node);
            if (node && node->state == view::NodeState::unreachable)
                return base::unavailable(msg("%1, so the account %2 cannot be checked; the payment was not accepted",
                                             view::unreachable_text(*node), leg.name()));
            if (!node || node->state == view::NodeState::down || node->state == view::NodeState::unknown)
                return base::unavailable(msg(
                    "node %1 is not up, so the account %2 cannot be checked; the payment was not accepted. Try again when the node is up",
                    leg.node.name(), leg.name()));
            return wording::unknown_account(leg.name());
        }
        if (account->state == events::AccountState::closed) return wording::account_closed(leg.name(), false);
        if (account->currency != leg.amount.currency) return wording::wrong_currency(leg.name(), account->currency, leg.amount.currency);
        if (leg.kind == events::LegKind::debit && account->limit_minor >= 0 && leg.amount.minor > account->limit_minor)
            return wording::over_limit(leg.name(), account->limit_minor, leg.amount.minor, account->currency);
    }
    return ledger::Verdict{};
}

Result<ledger::Verdict> predict_vote(Host& host, const events::Payment& payment, const Openings& planned) {
    const auto day = events::day_of(payment.execution_date);
    if (!day || *day < host.today() || (*day == host.today() && !payment.recurrence)) return ledger::Verdict{};
    return host.hub().with_view([&](const view::View& view) -> Result<ledger::Verdict> {
        // A retry gets its answer from the schedule, even if an account has been closed since.
        if (const auto earlier = view.scheduled(payment.idempotency_key); earlier && !earlier->over) return ledger::Verdict{};
        return vote_on_accounts(view, host.facts().shape, payment, planned);
    });
}

}  // namespace indoubt::operators
