// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/queued_requests.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <future>

#include "base/limits.h"
#include "base/reason_code.h"
#include "base/utf8.h"
#include "engine/runtime/digest.h"
#include "events/likeness.h"
#include "events/series.h"
#include "service/history/forced_attempts.h"
#include "service/host/act_parts.h"
#include "service/host/barrier.h"
#include "service/host/request_counter.h"
#include "service/host/restored_copy.h"
#include "service/payments/application_grant.h"

namespace indoubt::operators {
namespace {

constexpr std::chrono::seconds store_timeout{10};

// Calls `submit` with a progress callback, and returns its error or its first answer.
std::future<Progress> first_result(const std::function<Result<>(const ProgressCallback&)>& submit) {
    auto promise = std::make_shared<std::promise<Progress>>();
    auto future = promise->get_future();
    const ProgressCallback progress = [promise, done = std::make_shared<std::atomic<bool>>(false)](const Progress& step) {
        if (step.stage != Progress::Stage::accepted && !done->exchange(true)) promise->set_value(step);
    };
    if (const auto sent = submit(progress); !sent) progress(failed_with(sent.error()));
    return future;
}

Progress result_by(std::future<Progress>& future, base::Clock::Duration timeout) {
    try {
        if (future.wait_for(timeout) == std::future_status::ready) return future.get();
    } catch (const std::future_error&) {  // The callback was dropped.
        return failed_with(cluster_stopping());
    }
    return failed_with(base::unavailable(msg("the coordinator has not confirmed that the request is stored")));
}

events::QueuedRequest marker_of(const QueuedPayment& queued) {
    return {runtime::request_digest(queued.request.payment), queued.expires_at_ns};
}

// The service tracks follow-ups, expiring authorisations and rows of files from their admission, so they cannot wait at the coordinator.
Text why_not_queueable(const QueuedPayment& queued) {
    const events::Payment& payment = queued.request.payment;
    // No rejection can be stored under a reserved key. Admission returns an error for it, which makes the request a dead letter.
    if (events::series_key(payment.idempotency_key) != payment.idempotency_key) return {};
    if (!payment.follows.empty()) return msg("payment.follows: a follow-up cannot be queued; submit it directly");
    if (payment.expires_at_ns != 0)
        return msg("payment.expires_at_ns: an authorisation with an expiry cannot be queued; submit it directly");
    if (events::comes_from_file(payment)) return msg("payment.refs.file: a row of a payment file cannot be queued; import the file");
    if (!payment.legs.empty() && std::ranges::all_of(payment.legs, [](const events::Leg& leg) { return !leg.moves_money(); }))
        return msg("payment.legs: a payment that moves no money cannot be queued, because no event would report its outcome");
    return {};
}

Result<> admit_queued(PaymentAdmission& admission, const QueuedPayment& queued, const ProgressCallback& progress) {
    if (admission.is_reserved(queued.request.payment.idempotency_key)) return reserved_key_error(queued.request.payment.idempotency_key);
    if (Text why = why_not_queueable(queued); !why.empty()) {
        progress(aborted_with(events::Refusal::type_not_allowed, std::move(why)));
        return base::Ok{};
    }
    // The margin of a day allows for the cluster's time zone.
    const auto day = events::day_of(queued.request.payment.execution_date);
    if (day && queued.expires_at_ns != 0 && events::day_of_ns(queued.expires_at_ns) + 1 < *day)
        return base::invalid_argument(msg("expires_at: the request expires before its execution date"));
    PaymentRequest request = queued.request;
    request.queued = std::make_shared<const events::QueuedRequest>(marker_of(queued));
    PaymentAdmission::Session(admission).submit(std::move(request), progress);
    return base::Ok{};
}

// Only the coordinator reports duplicates, and it starts no transaction for the caller, so any other abort comes from admission.
bool rejected_by_admission(const Progress& answer) {
    return answer.stage == Progress::Stage::failed ? is_permanent(answer.error())
                                                   : answer.outcome == events::Outcome::abort && !answer.duplicate;
}

events::PaymentPtr with_rejection(const QueuedPayment& queued, const Progress& answer) {
    events::QueuedRequest marker = marker_of(queued);
    marker.refusal = answer.code == base::ErrorCode::not_found ? events::Refusal::unknown_account : answer.refusal;
    const bool unusable = answer.text.empty() || !base::valid_utf8(answer.text.english());
    marker.rejection = unusable ? msg("the request is invalid") : cut_to(answer.text, base::limits::reason_bytes_max);
    auto payment = std::make_shared<events::Payment>(queued.request.payment);
    payment->by = queued.request.user.value_or(payment->by);
    payment->by_authenticated = queued.request.user.has_value();
    payment->recurrence.reset();
    payment->assessment.reset();
    payment->chain_key.clear();
    payment->traceparent = events::parse_traceparent(payment->traceparent);
    if (!events::validate_context(payment->metadata, {})) payment->metadata.clear();
    payment->queued = std::make_shared<const events::QueuedRequest>(std::move(marker));
    return payment;
}

// An account that the view lacks may exist at a participant that is down, so its absence is not a final answer then.
Result<> knows_all_accounts(Host& host) {
    if (auto current = await_barrier(host); !current) return current;
    const events::ClusterShape& shape = host.facts().shape;
    return host.hub().with_view([&](const view::View& view) -> Result<> {
        for (const auto& member : shape.members) {
            const view::NodeRow* row = view.node(member.node);
            if (shape.participates(member.node) && !shape.has_external_accounts(member.node) && (!row || row->state != view::NodeState::up))
                return base::unavailable(msg("an account is unknown, but it may exist at %1, which is not up", member.node.name()));
        }
        return base::Ok{};
    });
}

}  // namespace

bool is_permanent(const base::Error& error) {
    return error.code == base::ErrorCode::invalid_argument || error.code == base::ErrorCode::not_found ||
           error.code == base::ErrorCode::failed_precondition || error.code == base::ErrorCode::out_of_range;
}

std::vector<Result<StoredRequest>> store_queued(Host& host, PaymentAdmission& admission,
                                                const std::vector<Result<QueuedPayment>>& requests) {
    const Result<> accounts_known = knows_all_accounts(host);
    std::vector<std::future<Progress>> pending;
    pending.reserve(requests.size());
    for (const auto& queued : requests)
        pending.push_back(first_result(
            [&](const ProgressCallback& progress) { return queued ? admit_queued(admission, *queued, progress) : queued.error(); }));

    std::vector<Progress> answers;
    auto deadline = host.clock().now() + store_timeout;
    for (std::size_t i = 0; i < requests.size(); ++i) {
        const Progress& answer = answers.emplace_back(result_by(pending[i], deadline - host.clock().now()));
        pending[i] = {};
        if (!requests[i] || !rejected_by_admission(answer)) continue;
        // A rejection that is stored under the key of a standing order's next payment would end that order. Under an application's
        // key, it would take that key from the application, and appear in its events. The same holds for another user's key.
        if (const std::string& key = requests[i]->request.payment.idempotency_key;
            events::series_key(key) != key || admission.is_reserved(key) || answer.reason == base::ReasonCode::key_reused)
            continue;
        pending[i] = first_result([&](const ProgressCallback& progress) -> Result<> {
            if (auto accepted = require_accepted_restore(host); !accepted) return accepted;
            if (answer.code == base::ErrorCode::not_found && !accounts_known) return accounts_known.error();
            // The feed must not report a key as refused if a bank has booked money under it.
            const std::string& key = requests[i]->request.payment.idempotency_key;
            if (auto known = require_forced_keys(host); !known) return known;
            if (const auto holder = forced_holder(host, key); !holder || *holder)
                return holder ? runtime::key_used_by(key, (*holder)->xid) : holder.error();
            return host.submit(with_rejection(*requests[i], answer), std::nullopt, progress);
        });
    }

    std::vector<Result<StoredRequest>> results;
    deadline = host.clock().now() + store_timeout;
    for (std::size_t i = 0; i < requests.size(); ++i) {
        const Progress answer = pending[i].valid() ? result_by(pending[i], deadline - host.clock().now()) : answers[i];
        // A stored request is counted when an attempt ends (AlertEvaluator::judge), and a redelivery is not counted again.
        const base::Amount amount = requests[i] ? requests[i]->request.payment.amount : base::Amount();
        if (answer.stage == Progress::Stage::failed)
            host.requests().failed(rejected_request(answer.code, amount));
        else if (!answer.duplicate && rejected_by_admission(answers[i]))
            host.requests().answered(answers[i], amount, 0);
        results.push_back(answer.stage == Progress::Stage::failed ? Result<StoredRequest>(answer.error())
                                                                  : StoredRequest{answer.duplicate});
    }
    return results;
}

}  // namespace indoubt::operators
