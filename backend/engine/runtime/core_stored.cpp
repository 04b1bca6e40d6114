// SPDX-License-Identifier: GPL-3.0-or-later
// Scheduled payments (core_scheduled.cpp) with stricter rules: requests from a queue, payments that the risk rules stop, and series.
// Only the stored payment starts attempts, so submitting it again can neither reverse a final answer nor bypass a review.
#include <algorithm>

#include "base/limits.h"
#include "base/text.h"
#include "engine/runtime/core.h"
#include "engine/runtime/digest.h"
#include "events/series.h"

namespace indoubt::runtime {

// The answer may reach a customer, so it names no rule.
static Text not_permitted() { return msg("the bank does not permit this payment"); }

OutAnswer Core::stored_answer(const events::Record& scheduled, std::uint64_t request) {
    OutAnswer answer;
    answer.request = request;
    answer.applied = true;                                                                         // there is nothing more to wait for
    if (scheduled.parking->reason == events::ParkingReason::risk && !scheduled.payment->queued) {  // The feed answers a queued request.
        answer.outcome = events::Outcome::abort;
        answer.refusal = events::Refusal::risk_control;
        answer.text = not_permitted();
        return answer;
    }
    answer.parked_until = scheduled.parking->due;
    answer.held = scheduled.parking->reason == events::ParkingReason::review;
    answer.text = answer.held ? msg("held for review") : msg("scheduled for %1", answer.parked_until);
    return answer;
}

// Answers a client whose key belongs to a stored payment, or whose queued request cannot be stored now. Returns false otherwise.
// The client never joins a running attempt, whose abort need not be the final answer.
bool Core::answer_stored(const Submit& submit, const base::Digest128& key, std::uint64_t token, Outputs& outputs) {
    if (submit.scheduled) return false;
    const events::Payment& payment = *submit.payment;
    OutAnswer answer;
    answer.request = submit.request;
    const auto reject = [&](const base::Error& error) {
        answer.reject(error);
        outputs.push_back({answer, 0, token});
        return true;
    };
    const auto* entry = m_scheduled.find(key);
    if (entry && entry->holds_key() && (events::is_stored_first(*entry->scheduled->payment) || events::is_stored_first(payment))) {
        if (!repeats_stored(*entry->scheduled->payment, payment)) return reject(key_stored_for(*entry->scheduled));
        if (entry->waits()) {
            answer = stored_answer(*entry->scheduled, submit.request);
        } else {
            const bool cancelled = entry->over->parking->end == events::ParkedEnd::withdrawn;
            answer.outcome = events::Outcome::abort;
            answer.xid = entry->over->parking->xid;
            answer.refusal = cancelled ? events::Refusal::operator_order : entry->over->refusal;
            answer.text = entry->queued() ? msg("the queued request with this idempotency key was rejected; use a new key to try again")
                          : entry->in_review() ? not_permitted()
                                               : msg("the first payment of this standing order was not made; `indoubtctl scheduled list` "
                                                     "shows whether the order continues");
        }
        answer.duplicate = answer.applied = true;
        answer_when_durable(entry->lsn, std::move(answer), token, outputs);
        return true;
    }
    if (!payment.queued) return false;
    if (const auto open = m_open_keys.find(key);
        open != m_open_keys.end() && m_instances.at(open->second).outcome != events::Outcome::commit)
        return reject(base::unavailable(msg("the idempotency key is in use by %1, which has not finished", open->second.xid.short_text())));
    if (m_scheduled.queued_waiting() < base::limits::queued_waiting_max) return false;
    return reject({base::ErrorCode::resource_exhausted,
                   msg("%1 queued requests are waiting; try again when some have finished", m_scheduled.queued_waiting())});
}

// Waiting for a review is no delay. A gap of the clock is one, so a payment that it has made too late expires when it is accepted.
bool Core::is_overdue(const ScheduledPayments::Entry& entry) const {
    const events::Payment& payment = *entry.scheduled->payment;
    if (entry.in_review()) return entry.due <= m_today;
    if (payment.queued && payment.queued->expires_at_ns != 0) return payment.queued->expires_at_ns <= m_now_ns;
    const int late_days = payment.queued ? 1 : events::scheduled_late_days;
    if ((!payment.queued && events::is_instalment(payment)) || entry.due + late_days >= m_today) return false;
    std::int64_t accepted_ns = m_safeguards.accepted_ns();
    if (const events::Safeguard* clock = m_safeguards.find(events::Safeguard::Kind::clock); clock && clock->accepted_ns != 0)
        if (clock->accepted_ns < clock->found_ns || entry.due + late_days >= events::day_of_ns(clock->found_ns))
            accepted_ns = std::max(accepted_ns, clock->accepted_ns);
    return accepted_ns == 0 || events::day_of_ns(accepted_ns) + late_days < m_today;
}

// Whether the entry, which is due, was rejected at admission or has expired.
bool Core::is_unpayable(const ScheduledPayments::Entry& entry) const {
    return entry.stopped_by_rules() || (entry.queued() && !entry.scheduled->payment->queued->rejection.empty()) || is_overdue(entry);
}

// Call it only if the key is unused: an attempt from before a crash or a change of leader may have committed, or may still commit.
bool Core::end_unpayable(const base::Digest128& key, const Screening& screening, std::uint64_t token, Outputs& outputs) {
    const auto* entry = m_scheduled.find(key);
    const bool blocked = screening.lists == BlockLists::blocked, loan_unpaid = screening.forced == ForcedOutcomes::loan_unpaid;
    if (!entry || (!blocked && !loan_unpaid && !screening.grant_lost && !is_unpayable(*entry)) || may_be_paid(key)) return false;
    const bool may_be_booked = screening.forced == ForcedOutcomes::pending || screening.forced == ForcedOutcomes::unknown;
    const bool awaits_settings = screening.lists == BlockLists::unavailable && !entry->queued() && !entry->stopped_by_rules();
    if (may_be_booked || awaits_settings) {
        OutAnswer postponed;
        postponed.code = base::ErrorCode::unavailable;
        scheduled_answered(key, postponed, token, outputs);
        return true;
    }
    const events::RecordPtr scheduled = entry->scheduled;
    const events::QueuedRequest* request = scheduled->payment->queued.get();
    bool expired = true;
    events::Record over;
    over.outcome = events::Outcome::abort;
    if (entry->stopped_by_rules()) {
        expired = entry->in_review();
        over.refusal = events::Refusal::risk_control;
        over.text = expired ? msg("the payment was not released in time") : not_permitted();
    } else if (request && !request->rejection.empty()) {
        expired = false;
        over.refusal = request->refusal;
        over.text = request->rejection;
    } else if (loan_unpaid) {
        expired = false;
        over.refusal = events::Refusal::operator_order;
        over.text = msg("the loan was not paid out");
    } else if (!events::is_stored_first(*scheduled->payment) && is_unpayable(*entry)) {
        over.outcome = events::Outcome::none;
        over.text = msg("it could not start on its execution date or within the next %1 days; submit it again if it is still required",
                        events::scheduled_late_days);
    } else if (screening.grant_lost) {
        expired = false;
        over.refusal = events::Refusal::declined;
        over.text = msg("its application was removed, or may no longer make this payment");
    } else if (blocked) {
        expired = false;
        over.refusal = events::Refusal::risk_control;
        over.text = msg("the bank no longer permits this payment");
    } else {
        over.refusal = events::Refusal::timeout;
        over.text = msg("the request expired before it could be paid");
    }
    end_scheduled(scheduled, expired ? events::ParkedEnd::expired : events::ParkedEnd::refused, std::move(over), std::nullopt, token,
                  outputs);
    begin_scheduled(token, outputs);
    return true;
}

// A held payment can end unpaid, so one that an earlier attempt may have booked is postponed instead. The key must be unused.
bool Core::hold_for_review(const base::Digest128& key, const Screening& screening, std::uint64_t token, Outputs& outputs) {
    const auto* entry = m_scheduled.find(key);
    if (!screening.review || !entry || screening.forced != ForcedOutcomes::none || may_be_paid(key)) return false;
    auto payment = std::make_shared<events::Payment>(*entry->scheduled->payment);
    payment->assessment = screening.review;
    auto held = std::make_shared<events::Record>(*entry->scheduled);
    held->forced = true;
    held->low_water = held->proof_lsn = 0;
    held->payment = std::move(payment);
    held->order = nullptr;
    constexpr auto review = events::ParkingReason::review;
    held->parking = std::make_shared<const events::Parking>(
        events::Parking{std::string(events::word(review)), events::date_text(m_today), events::ParkedEnd::none, {}, review, m_now_ns});
    m_scheduled.set_step(key, ScheduledPayments::Step::ends);  // until the new record replaces the entry
    m_due.forget(key);
    write_scheduled(std::move(held), std::nullopt, token, outputs);
    begin_scheduled(token, outputs);
    return true;
}

// The service has checked who the reviewer is. The name is compared again because the key may have been submitted anew since then.
base::Result<> Core::decide_review(const WithdrawParked& decision, std::uint64_t token, Outputs& outputs) {
    const auto key = key_digest(decision.idempotency_key);
    const auto* entry = m_scheduled.find(key);
    if (!entry) return base::failed_precondition(msg("this payment is not held for review"));
    const events::RecordPtr held = entry->scheduled;
    OutAnswer answer;
    answer.request = decision.request;
    if (const auto& earlier = entry->over ? entry->over->order : held->order;
        earlier && earlier->actor == decision.note->actor && earlier->facts.action_kind == decision.note->facts.action_kind) {
        answer.duplicate = true;
        answer_when_durable(entry->lsn, std::move(answer), token, outputs);
        return base::Ok{};
    }
    if (!entry->waits())
        return base::failed_precondition(msg("this payment has already ended (%1); no money was moved", entry->over->text));
    if (held->order) return base::failed_precondition(msg("%1 has already released this payment", held->order->actor));
    if (!entry->in_review()) return base::failed_precondition(msg("this payment is not held for review"));
    if (decision.note->actor == held->payment->by)
        return base::Error{base::ErrorCode::permission_denied, msg("a payment cannot be reviewed by its submitter")};
    const std::int64_t expiry_ns = entry->queued() ? held->payment->queued->expires_at_ns : 0;
    if (entry->due <= m_today || (expiry_ns != 0 && expiry_ns <= m_now_ns))
        return base::failed_precondition(doubts_clock() ? msg("review the clock first; `indoubtctl recovery show` says why")
                                                        : msg("the payment was not released in time"));
    if (entry->step != ScheduledPayments::Step::rests)
        return base::unavailable(msg("another decision on this payment is being logged; try again"));

    observe_order({}, decision.note, token, outputs);
    if (decision.note->facts.action_kind == events::ActionKind::reject_review) {
        events::Record over;
        over.outcome = events::Outcome::abort;
        over.refusal = events::Refusal::risk_control;
        over.text = not_permitted();
        over.order = decision.note;
        end_scheduled(held, events::ParkedEnd::refused, std::move(over), std::move(answer), token, outputs);
        return base::Ok{};
    }
    auto parking = std::make_shared<events::Parking>(*held->parking);
    parking->reason = entry->queued() ? events::ParkingReason::queued : events::ParkingReason::dated;
    parking->why = events::word(parking->reason);
    // The day on which it was held is not used, because a wrong clock may have given it.
    parking->due = waits_for_date(*held->payment) ? held->payment->execution_date : events::date_text(m_today);
    auto released = std::make_shared<events::Record>(*held);
    released->forced = true;
    released->low_water = released->proof_lsn = 0;
    released->parking = std::move(parking);
    released->order = decision.note;
    if (const events::Hold hold = hold_of(*held); hold == events::Hold::restore || hold == events::Hold::store)  // It still waits for that.
        released->safeguard = std::make_shared<const events::Safeguard>(
            events::Safeguard{.kind = events::Safeguard::Kind::restore,
                              .state = events::Safeguard::State::open,
                              .since_ns = m_safeguards.find(events::Safeguard::Kind::restore)->since_ns});
    m_scheduled.set_step(key, ScheduledPayments::Step::ends);  // until the new record replaces the entry
    write_scheduled(std::move(released), std::move(answer), token, outputs);
    begin_scheduled(token, outputs);
    return base::Ok{};
}

}  // namespace indoubt::runtime
