// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/follow_up_expansion.h"

#include <algorithm>
#include <vector>

#include "base/reason_code.h"
#include "base/text.h"
#include "engine/runtime/digest.h"
#include "events/application_key.h"
#include "events/loan.h"
#include "service/accounts/chain.h"
#include "service/host/barrier.h"
#include "service/payments/expansion.h"
#include "view/fold/causes/reachability.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::operators {
namespace {

// A party of the payment keeps the account that the payment used.
Result<types::Account> account_of(const view::View& view, const events::Payment& payment, const events::Party& party) {
    if (auto known = types::account_in(payment, party)) return std::move(*known);
    return account_at(view, party, "follows");
}

// The amount that remained before that follow-up began.
types::Remainder left_before(const view::TransactionPtr& continued, std::vector<view::TransactionPtr> follow_ups,
                             const view::Transaction& follow_up) {
    std::erase_if(follow_ups, [&](const auto& one) { return one->begun_hlc >= follow_up.begun_hlc; });
    return with_rest(continued, follow_ups).left;
}

// A stored request has no attempt yet, or has ended without one.
Result<> require_started(Host& host, const std::string& key) {
    const auto stored = host.hub().with_view([&](const view::View& view) { return view.scheduled(key); });
    if (!stored || stored->end() == events::ParkedEnd::started) return base::Ok{};
    if (stored->held())
        return base::failed_precondition(msg("the original payment is held for review; try again after it has been released"),
                                         base::ReasonCode::held_for_review);
    return base::failed_precondition(stored->over ? msg("the original payment was not committed")
                                                  : msg("the original payment is scheduled, and has not started yet"));
}

// A numbered key must be the next one, and any other key must be free.
Result<> check_follow_up_key(Host& host, const std::string& key, std::optional<std::uint32_t> number, types::Remainder& left) {
    const auto is_ahead = [&] { return types::is_numbered_key(key) && (!number || *number > left.next); };
    if (is_ahead())
        if (auto skipped = skip_foreign_keys(host, left); !skipped) return skipped;
    if (is_ahead())
        return base::invalid_argument(
            msg("payment.idempotency_key: the next follow-up of this payment must use the key \"%1\"", left.next_key()));
    if (number || host.key_is_unused(key)) return base::Ok{};
    const auto other = payment_with_key(host, key);
    if (!other) return other.error();
    return *other && view::may_have_paid(**other) ? runtime::key_used_by(key, (*other)->xid) : Result<>(base::Ok{});
}

// Completes the request from the payment that it continues.
Result<types::Asked> ask_after(Host& host, const types::Type& type, const events::Payment& continued, events::Payment request) {
    const bool back = type.goes_back();
    for (const auto& [given, known] : {std::pair(&request.debtor, back ? &continued.creditor : &continued.debtor),
                                       std::pair(&request.creditor, back ? &continued.debtor : &continued.creditor)})
        if (!given->account.empty() && given->account != known->account)
            return base::invalid_argument(
                msg("payment.follows: a follow-up uses the accounts of the original payment, not %1", given->account));
    if (request.amount.currency.empty()) request.amount.currency = continued.amount.currency;
    // An application can read its own follow-up, which therefore inherits nothing that an operator has written.
    if (types::follow_up_number(request.idempotency_key, request.follows) || events::application_of_key(request.follows).empty() ||
        !types::is_numbered_key(request.follows)) {
        if (request.refs.reference.empty()) request.refs.reference = continued.refs.reference;
        if (request.metadata.empty()) request.metadata = continued.metadata;
    }
    if (!continued.follows.empty()) request.chain_key = events::first_key_of_chain(continued);
    types::Asked asked;
    for (const auto& [party, into] : {std::pair(&continued.debtor, &asked.payer), std::pair(&continued.creditor, &asked.payee)}) {
        auto account = host.hub().with_view([&, whose = party](const view::View& view) { return account_of(view, continued, *whose); });
        if (!account) return account.error();
        *into = std::move(account).value();
    }
    asked.payment = std::move(request);
    return asked;
}

}  // namespace

void FollowUpExpansion::add(SubmissionPtr submission) {
    m_worker.run([this, submission = std::move(submission)]() mutable {
        StageResult step = make_legs(*submission);
        continues(step) ? start(std::move(submission)) : submission->resume(std::move(step));
    });
}

void FollowUpExpansion::start(SubmissionPtr submission) {
    using State = Unanswered::State;
    const std::string key = submission->key(), follows = submission->expanded->follows;
    const auto state = std::make_shared<std::atomic<State>>(State::running);
    auto first = std::make_shared<std::promise<void>>();
    std::future<void> answered = first->get_future();
    submission->watcher = [state, first = std::move(first)](const Progress& step) mutable {
        const bool unknown = step.code == base::ErrorCode::unavailable && step.refusal != events::Refusal::not_leader && !step.unsent;
        if (step.stage != Progress::Stage::accepted) *state = unknown ? State::interrupted : State::decided;
        if (const auto promise = std::exchange(first, nullptr)) promise->set_value();
    };
    std::set<Outage> outages;
    m_host.hub().with_view([&](const view::View& view) {
        for (const view::NodeRow& row : view.nodes())
            if (row.state == view::NodeState::unreachable) outages.emplace(row.node, row.reachable_hlc);
    });
    if (!m_host.hosts().empty())
        m_unanswered.emplace(follows, Unanswered{types::follow_up_number(key, follows), state, std::move(outages)});
    std::exchange(submission, nullptr)->resume();
    // The follow-ups of other banks must not queue behind one that is held.
    constexpr std::chrono::milliseconds pause{20};
    for (auto left = first_answer_timeout / pause; answered.wait_for(pause) != std::future_status::ready; --left) {
        if (left > 1 && !m_is_held(key)) continue;
        m_unaccepted[follows] = std::move(answered);
        return;
    }
}

// A follow-up is in the logs of its banks once they have voted. Before that, only its coordinator knows it. The banks reject a second
// follow-up with the same number, so repeating that one is safe.
Result<> FollowUpExpansion::require_follow_ups_known(const view::Transaction& original, Number number) {
    if (m_host.hosts().empty()) return base::Ok{};
    const std::set<NodeId> banks = chain_banks(*original.payment);
    using State = Unanswered::State;
    const bool interrupted = std::ranges::any_of(m_unanswered, [](const auto& one) { return *one.second.state == State::interrupted; });
    if (interrupted && require_reachable(m_host, &view::NodeRow::coordinator)) m_unanswered.clear();  // The view has them all now.
    std::erase_if(m_unanswered, [](const auto& one) { return *one.second.state == State::decided; });
    const auto earlier = m_unanswered.equal_range(original.payment->idempotency_key);
    const auto may_have_received_one = [&](const view::NodeRow& coordinator) {
        return std::any_of(earlier.first, earlier.second, [&](const auto& one) {
            return (!number || one.second.number != number) && !one.second.outages.contains({coordinator.node, coordinator.reachable_hlc});
        });
    };
    const auto may_run_one = [&](const view::NodeRow& coordinator) {
        if (may_have_received_one(coordinator)) return true;
        if (original.begun_hlc >= m_types.started_ns() || coordinator.since_hlc >= m_types.started_ns()) return false;
        // An earlier primary may have sent it one. That is rejected if it begins late, and aborts at the prepare timeout unless its banks
        // have voted. A numbered one usually has the same key as this one, which the banks refuse, so it waits less.
        const std::int64_t begun_hlc = coordinator.since_hlc + (number ? 0 : 2 * call_age_max_ns);
        return m_host.now_ns() < begun_hlc + m_host.facts().prepare_timeout_ms * 1'000'000;
    };
    if (auto heard = require_reachable(m_host, [&](const view::NodeRow& row) { return banks.contains(row.node); }); !heard) return heard;
    return m_host.hub().with_view([&](const view::View& view) -> Result<> {
        for (const view::NodeRow& row : view.nodes()) {
            if (!row.coordinator || row.state != view::NodeState::unreachable || !may_run_one(row)) continue;
            const Text remedy = may_have_received_one(row) ? msg("try again when it is reachable") : msg("try again in a few seconds");
            return base::unavailable(
                msg("%1, and may be running another follow-up of this payment; %2", view::unreachable_text(row), remedy));
        }
        return base::Ok{};
    });
}

Result<view::TransactionPtr> FollowUpExpansion::original_of(const events::Payment& request, Number number) {
    // A scheduled follow-up would not be counted until it starts, so the remaining amount could be used twice.
    if (const auto day = events::day_of(request.execution_date); day && *day > m_host.today())
        return base::invalid_argument(msg("execution_date: a follow-up is executed immediately; omit the date"));
    // What is left can be counted only from a view that shows every follow-up that was started.
    std::erase_if(m_unaccepted, [](const auto& one) { return one.second.wait_for(std::chrono::seconds(0)) == std::future_status::ready; });
    if (m_unaccepted.contains(request.follows))
        return base::unavailable(msg("an earlier follow-up of this payment is still waiting for the coordinator; try again"));
    if (!m_host.hub().catch_up() && !number) return base::unavailable(msg("the service is behind in processing events; try again"));
    auto before = payment_with_key(m_host, request.follows);
    if (!before) return before.error();
    if (!*before || !view::may_have_paid(**before))
        if (auto started = require_started(m_host, request.follows); !started) return started.error();
    if (!*before) return base::not_found(msg("follows: no payment has the idempotency key \"%1\"", request.follows));
    if (const auto& original = (*before)->payment; original && (events::is_of_loan(*original) || events::is_payoff(*original)))
        return base::failed_precondition(
            msg("a payment of a loan cannot have a follow-up, because the schedule would no longer repay the loan"));
    if (auto known = require_follow_ups_known(**before, number); !known) return known.error();
    return before;
}

StageResult FollowUpExpansion::make_legs(Submission& submission) {
    events::Payment& request = submission.request.payment;
    const auto book = m_types.shared_book();
    const auto named = book ? type_of_request(m_host, **book, request) : book.error();
    if (!named) return fail(named.error());
    const types::Type& type = **named;
    const Number number = types::follow_up_number(request.idempotency_key, request.follows);
    const auto original = original_of(request, number);
    const auto follow_ups = original ? follow_ups_of(m_host, **original, m_types.started_ns()) : original.error();
    if (!follow_ups) return fail(follow_ups.error());

    for (const auto& one : *follow_ups) {
        if (one->payment->idempotency_key != request.idempotency_key || !view::may_have_paid(*one)) continue;
        if (!is_repeated(type, request, *one, left_before(*original, *follow_ups, *one)))
            return fail(number ? base::failed_precondition(msg("another follow-up of this payment was submitted concurrently; check the "
                                                               "remaining amount, then try again"))
                               : runtime::key_used_by(request.idempotency_key, one->xid));
        submission.repeats = one->xid;
        submission.expanded = one->payment;
        return Continue{};
    }
    ChainLink link = with_rest(*original, *follow_ups);
    if (auto free = check_follow_up_key(m_host, request.idempotency_key, number, link.left); !free) return fail(free.error());
    if (auto may = may_continue(m_host, type, **original); !may) return fail(may.error());
    auto asked = ask_after(m_host, type, *(*original)->payment, std::move(request));
    if (!asked) return fail(asked.error());
    asked->left = link.left;
    auto filled = types::fill(type, *asked);
    if (!filled && filled.error().code == base::ErrorCode::failed_precondition)
        return Answer{aborted_with(events::Refusal::beyond_rest, filled.error().message)};
    if (!filled) return fail(filled.error());
    return set_expanded(m_host, submission, std::move(filled).value(), type, std::move(asked).value());
}

}  // namespace indoubt::operators
