// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/batch/approval_batch.h"

#include <algorithm>
#include <tuple>

#include "view/advice/whole_outcome.h"
#include "view/fold/outcomes/damage.h"

namespace indoubt::batch {

bool ApprovalBatch::add(const view::Transaction& payment) {
    const auto shared = [](const view::ForceRequest& one) {
        return std::tie(one.facts.batch, one.asked_by, one.facts.request, one.reason, one.ticket);
    };
    if (!payment.request || (!requests.empty() && shared(common()) != shared(*payment.request))) return false;
    const view::ForceRequest& request = requests.emplace_back(*payment.request);
    plan.resolution = {request.commit, request.facts.request.closes};
    PlannedPayment& planned = plan.payments.emplace_back(PlannedPayment{{payment.xid, {}, {}}});
    if (payment.payment) {
        planned.payment.reference = events::best_reference(*payment.payment);
        planned.payment.amount = payment.payment->amount;
    }
    const auto is_corrected = [&](const view::Branch& branch) { return view::compensated(payment, branch); };
    if (request.stands() && plan.resolution.closes && (!payment.forced_open() || std::ranges::any_of(payment.branches, is_corrected))) {
        planned.reason = msg("the case has been corrected or closed since the request");
    } else if (request.stands()) {
        planned.course = plan.resolution.closes ? Course::kept : Course::forced;
        planned.at_stake = stake_at_banks(payment, [](const view::Branch&) { return true; });
    } else if (request.end == view::ForceRequest::End::approved) {
        const bool is_done = !advice::has_unfinished_intent(payment);
        planned.course = is_done ? Course::finished : Course::skipped;
        planned.reason = is_done ? msg("approved by %1", request.ended_by) : msg("approved by %1, but not finished yet", request.ended_by);
    } else if (request.end == view::ForceRequest::End::declined) {
        planned.reason = view::is_withdrawn(request) ? msg("withdrawn by %1", request.ended_by) : msg("declined by %1", request.ended_by);
    } else {
        planned.reason = msg("the request expired because the evidence changed: %1", request.changed);
    }
    return true;
}

base::Result<ApprovalBatch> read_approval_batch(client::OperatorClient& client, const std::string& id) {
    const base::Error unknown = base::not_found(msg("no request for approval belongs to the batch %1", id));
    if (id.empty() || id.find_first_not_of("0123456789abcdefABCDEF") != std::string::npos) return unknown;
    ApprovalBatch batch;
    bool is_uniform = true;
    client::PageRequest request;
    request.filter = "batch:" + id;
    const auto listed = client.export_payments(request, [&](const std::vector<view::TransactionPtr>& payments) {
        return is_uniform = std::ranges::all_of(payments, [&](const view::TransactionPtr& payment) { return batch.add(*payment); });
    });
    if (!is_uniform) return base::failed_precondition(msg("different requests have the batch id %1; answer them one by one", id));
    if (!listed) return listed.error();
    if (batch.requests.empty()) return unknown;
    batch.plan.complete_until = listed->complete_until;
    return batch;
}

}  // namespace indoubt::batch
