// SPDX-License-Identifier: GPL-3.0-or-later
// Scheduled payments. They are stored in the coordinator's log, or in a Raft group's log (core_schedule_log.cpp). On its execution date
// a payment is submitted like any other, under the same idempotency key and by the same driver. A crash or a leader change may therefore
// start it twice, but it is paid once. It stays scheduled until its outcome is on disk, or it could be lost. engine/runtime/due_payments.h
// decides in which order the payments of a day begin, and when one that lacked funds is retried.
#include <algorithm>

#include "base/text.h"
#include "engine/runtime/core.h"
#include "engine/runtime/digest.h"
#include "events/series.h"

namespace indoubt::runtime {

using commit::TimerKind;
using events::Outcome;
using events::ParkedEnd;
using events::RecordKind;
using events::RecordPtr;
using Step = ScheduledPayments::Step;

namespace {

constexpr std::size_t begun_at_once = 64;  // limits concurrent due payments, so that a payroll leaves room for others
constexpr std::int64_t again_first_ms = 1000, again_most_ms = 600'000;

// Lack of funds is final only once the execution date is over, and at once for a queued or undated payment. An instalment of a loan is
// owed whatever the bank objects to, so it is retried until it is paid.
bool retries_for_funds(const ScheduledPayments::Entry& entry, const OutAnswer& answer, Day today) {
    const events::Payment& payment = *entry.scheduled->payment;
    if (answer.outcome != Outcome::abort) return false;
    if (events::is_instalment(payment)) return !passes(answer.refusal) && answer.refusal != events::Refusal::account_closed;
    return !payment.queued && !payment.execution_date.empty() && answer.refusal == events::Refusal::insufficient_funds &&
           today <= entry.due;
}

events::ParkingReason parking_reason(const events::Payment& payment) {
    using enum events::ParkingReason;
    if (payment.queued && !payment.queued->rejection.empty()) return queued;
    if (payment.assessment && payment.assessment->verdict == events::RiskVerdict::reject) return risk;
    if (payment.assessment && payment.assessment->verdict == events::RiskVerdict::review) return review;
    return payment.queued ? queued : dated;
}

// A standing order skips a payment that fails, unless the next would fail too. A loan skips none.
bool series_continues(const events::Payment& payment, const events::Record& over) {
    using enum events::Refusal;
    if (!payment.recurrence) return false;
    const bool skips = over.order && over.order->facts.action_kind == events::ActionKind::skip_occurrence;
    if (over.parking->reason != events::ParkingReason::dated)
        return events::is_repetition(payment) && (skips || over.parking->end == ParkedEnd::expired);
    if (skips || over.parking->end == ParkedEnd::started) return true;
    if (over.parking->end == ParkedEnd::withdrawn || payment.recurrence->is_loan()) return false;
    return over.refusal != account_closed && over.refusal != unknown_account && over.refusal != wrong_currency;
}

}  // namespace

// Returns false if the payment may begin now.
bool Core::park(const Submit& submit, const base::Digest128& key, std::uint64_t token, Outputs& outputs) {
    if (submit.scheduled || m_today == 0) return false;
    const auto asked = std::find_if(m_scheduled_asks.begin(), m_scheduled_asks.end(), [&](const ScheduledAsk& ask) {
        return ask.record->kind == RecordKind::scheduled && ask.record->idempotency_key == submit.payment->idempotency_key;
    });
    const auto* known = m_scheduled.find(key);
    const bool waits = known && known->waits();
    if (const RecordPtr before = waits ? known->scheduled : asked != m_scheduled_asks.end() ? asked->record : nullptr) {
        if (!repeats_stored(*before->payment, *submit.payment)) {
            OutAnswer another;
            another.request = submit.request;
            another.reject(key_stored_for(*before));
            outputs.push_back({std::move(another), 0, token});
            return true;
        }
        const bool is_held = waits && hold_of(*before) != events::Hold::none;
        if (waits && known->due <= m_today && !is_held) return false;  // it is due, so a resubmission may start it
        OutAnswer again = stored_answer(*before, submit.request);
        if (is_held) again.text = msg("scheduled for %1, and waiting for the review of a recovery", again.parked_until);
        again.duplicate = true;
        if (!waits)
            m_scheduled_asks.push_back({before, std::move(again), token});
        else
            answer_when_durable(known->lsn, std::move(again), token, outputs);
        return true;
    }
    const auto due = events::day_of(submit.payment->execution_date);
    const events::QueuedRequest* queued = submit.payment->queued.get();
    if (submit.payment->recurrence && (!due || *due < m_today)) {
        OutAnswer late;
        late.request = submit.request;
        late.reject(base::invalid_argument(msg("payment.execution_date: a standing order or a loan cannot start in the past")));
        outputs.push_back({std::move(late), 0, token});
        return true;
    }
    const auto reason = parking_reason(*submit.payment);
    const bool dated = waits_for_date(*submit.payment) && reason != events::ParkingReason::risk && (!queued || queued->rejection.empty());
    if (!dated && !events::is_stored_first(*submit.payment)) return false;
    auto record = std::make_shared<events::Record>();
    record->kind = RecordKind::scheduled;
    record->forced = true;
    record->idempotency_key = submit.payment->idempotency_key;
    record->payment = submit.payment;
    // A group's leader at that time starts it, and only the cluster's own protocol can be led by any replica.
    record->protocol = submit.protocol && !m_instances.contains({Xid{}, true}) ? *submit.protocol : events::ProtocolChoice{"", false};
    record->parking =
        std::make_shared<const events::Parking>(events::Parking{std::string(events::word(reason)),
                                                                dated ? submit.payment->execution_date : events::date_text(m_today),
                                                                ParkedEnd::none,
                                                                {},
                                                                reason,
                                                                reason == events::ParkingReason::review ? m_now_ns : 0});
    OutAnswer kept = stored_answer(*record, submit.request);
    write_scheduled(std::move(record), std::move(kept), token, outputs);
    if (!dated || *due < m_today || reason == events::ParkingReason::review) begin_scheduled(token, outputs);
    return true;
}

// If the clock was set back, payments that are no longer due keep waiting.
void Core::on_day(events::Day day, std::uint64_t token, Outputs& outputs) {
    m_today = day;
    m_books.begin_day(day);
    m_scheduled_tries = 0;
    release_held_for_clock();
    m_due.retry_all();  // the last attempt for those whose day has ended
    if (m_scheduled.waiting() > 0 || m_scheduled.has_local()) try_scheduled_again(token, outputs);
}

void Core::try_scheduled_again(std::uint64_t token, Outputs& outputs) {
    m_scheduled_armed = false;
    m_scheduled.try_again();
    offer_local(token, outputs);
    if (owns_schedule()) return begin_scheduled(token, outputs);
    const bool has_work = m_scheduled.next(m_today) || m_scheduled.next_expiry_ns();
    if (!m_started || m_today == 0 || !has_work || !m_instances.contains({Xid{}, true})) return;
    want_leader(token, outputs);
    wait_with_scheduled(outputs);
}

// An idle group does not notice that its leader is gone, so this prompts it to check.
void Core::want_leader(std::uint64_t token, Outputs& outputs) {
    const Key group{Xid{}, true};
    if (m_instances.contains(group)) run(group, commit::Told{commit::ToldKind::asked, {}}, token, outputs);
}

void Core::begin_scheduled(std::uint64_t token, Outputs& outputs) {
    if (m_today == 0 || m_scheduled.waiting() == 0 || !owns_schedule()) return;
    bool later = false;
    while (m_scheduled.under_way() < begun_at_once) {
        for (const auto& key : m_due.take_ready())
            if (const auto* entry = m_scheduled.find(key); entry && entry->step == Step::held) m_scheduled.set_step(key, Step::rests);
        const auto* next = m_scheduled.next(m_today);
        if (!next) break;
        const RecordPtr scheduled = next->scheduled;
        const auto key = key_digest(scheduled->idempotency_key);
        if (m_replicates_schedule && next->local()) {  // Its replicated copy will replace it.
            m_scheduled.set_step(key, Step::later);
            continue;
        }
        // on_submit() ends or holds these, after it has looked up the key.
        if (is_unpayable(*next) || hold_of(*scheduled) != events::Hold::none) {
            m_scheduled.set_step(key, Step::begins);
            outputs.push_back({OutBegin{scheduled}, 0, token});
            continue;
        }
        const auto& legs = scheduled->payment->legs;
        const bool connecting = std::any_of(
            legs.begin(), legs.end(), [this](const events::Leg& leg) { return !m_peers.contains(leg.node) && !m_away.contains(leg.node); });
        if (connecting && m_awaits_peers) {  // After a start, the order in which participants connect must not reorder the payments.
            later = true;
            break;
        }
        if (!next->queued() && !m_due.try_start(ScheduledPayments::place(key, *next), *scheduled->payment, m_host_ns)) {
            m_scheduled.set_step(key, Step::held);
            continue;
        }
        // A participant that has not been heard from in this incarnation would have to refuse, and one that is down does not answer.
        const bool all_here =
            !connecting && std::none_of(legs.begin(), legs.end(), [this](const events::Leg& leg) { return m_away.contains(leg.node); });
        m_scheduled.set_step(key, all_here ? Step::begins : Step::later);
        later = later || !all_here;
        if (all_here) outputs.push_back({OutBegin{scheduled}, 0, token});
    }
    if (later) wait_with_scheduled(outputs);
    arm_due_timer(outputs);
}

// This timer differs from that of wait_with_scheduled() in its `coordinator` flag.
void Core::arm_due_timer(Outputs& outputs) {
    auto next_ns = m_due.next_ns();
    if (const auto expiry_ns = m_scheduled.next_expiry_ns()) {
        // An expired request waits only if its last attempt is undecided, so it is not polled faster than others.
        const std::int64_t at_ns = m_host_ns + std::clamp(*expiry_ns - m_now_ns, again_first_ms * 1'000'000, again_most_ms * 1'000'000);
        next_ns = std::min(next_ns.value_or(at_ns), at_ns);
    }
    if (!next_ns || (m_due_armed_ns != 0 && m_due_armed_ns <= *next_ns)) return;
    m_due_armed_ns = *next_ns;
    // The host clock jumps ahead when a computer wakes up and timers do not, so a long delay is served in parts.
    const std::int64_t delay_ms = std::clamp<std::int64_t>((*next_ns - m_host_ns + 999'999) / 1'000'000, 1, again_most_ms);
    outputs.push_back({OutTimer{Xid{}, false, TimerKind::scheduled, delay_ms, false}, 0, 0});
}

// A client that submits a scheduled payment again on its day triggers an attempt. If that attempt lacks funds the payment is still
// scheduled, and the answer must say so: a client that read "aborted" would pay in another way as well.
bool Core::answer_retried(const base::Digest128& key, OutAnswer& out) const {
    const auto* entry = m_scheduled.find(key);
    if (!entry || !entry->waits() || entry->step != Step::begins || !retries_for_funds(*entry, out, m_today)) return false;
    out = stored_answer(*entry->scheduled, 0);
    out.text = msg("insufficient funds; the payment stays scheduled and is retried until the end of %1", out.parked_until);
    return true;
}

// A transaction, scheduled or not, has finished. If it committed, all its participants have booked it.
void Core::update_due(const Instance& instance, std::uint64_t token, Outputs& outputs) {
    const auto* entry = instance.key ? m_scheduled.find(*instance.key) : nullptr;
    if (instance.key && (!entry || !entry->waits() || entry->step == Step::ends)) m_due.forget(*instance.key);
    if (instance.outcome == Outcome::commit) m_due.booked(instance.payment.get(), m_host_ns);
    begin_scheduled(token, outputs);
}

void Core::wait_with_scheduled(Outputs& outputs) {
    if (m_scheduled_armed) return;
    m_scheduled_armed = true;
    const std::int64_t delay_ms = std::min(again_first_ms << std::min(m_scheduled_tries++, 10), again_most_ms);
    outputs.push_back({OutTimer{Xid{}, true, TimerKind::scheduled, delay_ms, false}, 0, 0});
}

// Handles the result of a payment that is, or may be, scheduled.
void Core::scheduled_answered(const base::Digest128& key, const OutAnswer& answer, std::uint64_t token, Outputs& outputs) {
    const auto* entry = m_scheduled.find(key);
    // A commit also counts if an earlier incarnation started the payment and crashed before it logged the end.
    if (!entry || !entry->waits() || entry->step == Step::ends || (entry->step != Step::begins && answer.outcome != Outcome::commit))
        return;
    const RecordPtr scheduled = entry->scheduled;
    const bool turned_away =
        answer.outcome == Outcome::none && answer.code != base::ErrorCode::ok && answer.code != base::ErrorCode::unavailable;
    if (answer.outcome == Outcome::commit) {
        m_scheduled_tries = 0;
        events::Record over;
        over.outcome = Outcome::commit;
        over.parking = std::make_shared<const events::Parking>(events::Parking{"", "", ParkedEnd::started, answer.xid});
        end_scheduled(scheduled, ParkedEnd::started, std::move(over), std::nullopt, token, outputs);
    } else if (retries_for_funds(*entry, answer, m_today)) {
        m_scheduled.set_step(key, Step::held);
        m_due.lacks_funds(key, m_host_ns);
        settle_attempts(key, token, outputs);
    } else if (turned_away || (answer.outcome == Outcome::abort && !passes(answer.refusal))) {
        events::Record over;
        over.outcome = Outcome::abort;
        over.refusal = answer.refusal;
        over.text = answer.text;
        over.parking = std::make_shared<const events::Parking>(events::Parking{"", "", ParkedEnd::refused, answer.xid});
        end_scheduled(scheduled, ParkedEnd::refused, std::move(over), std::nullopt, token, outputs);
    } else {
        m_scheduled.set_step(key, Step::later);
        wait_with_scheduled(outputs);
    }
    begin_scheduled(token, outputs);
}

void Core::on_withdraw(const WithdrawParked& withdraw, std::uint64_t token, Outputs& outputs) {
    OutAnswer answer;
    answer.request = withdraw.request;
    const auto turn_away = [&](const base::Error& error) {
        answer.reject(error);
        outputs.push_back({std::move(answer), 0, token});
    };
    const auto key = key_digest(withdraw.idempotency_key);
    if (const auto serves = may_serve_schedule(key); !serves) {
        answer.refusal = events::Refusal::not_leader;
        want_leader(token, outputs);
        return turn_away(serves.error());
    }
    const auto kind = withdraw.note ? withdraw.note->facts.action_kind : events::ActionKind::other;
    if (kind == events::ActionKind::accept_recovery) {
        if (const auto released = release_accepted(withdraw, token, outputs); !released) turn_away(released.error());
        return;
    }
    if (kind == events::ActionKind::release_review || kind == events::ActionKind::reject_review) {
        if (const auto decided = decide_review(withdraw, token, outputs); !decided) turn_away(decided.error());
        return;
    }
    const auto* entry = m_scheduled.find(key);
    if (!entry) return turn_away(base::not_found(msg("no scheduled payment has the key \"%1\"", withdraw.idempotency_key)));
    if (!entry->waits()) {
        const ParkedEnd end = entry->over->parking->end;
        if (end != ParkedEnd::withdrawn)
            return turn_away(base::failed_precondition(
                msg("this payment is no longer scheduled (%1); no money was moved", base::term(events::word(end)))));
        answer.duplicate = true;
        answer.text = msg("already cancelled");
        return answer_when_durable(entry->lsn, std::move(answer), token, outputs);
    }
    const auto asked = std::find_if(m_scheduled_asks.begin(), m_scheduled_asks.end(), [&](const ScheduledAsk& ask) {
        return ask.record->kind == RecordKind::scheduled_over && ask.record->idempotency_key == withdraw.idempotency_key;
    });
    if (asked != m_scheduled_asks.end()) {  // another request has cancelled it, and the group has not committed that yet
        const RecordPtr over = asked->record;
        answer.duplicate = true;
        answer.text = msg("already cancelled");
        m_scheduled_asks.push_back({over, std::move(answer), token});
        return;
    }
    const auto open = m_open_keys.find(key);  // it may have been opened by an earlier incarnation or leader
    const bool begun = open != m_open_keys.end() ? m_instances.at(open->second).outcome != Outcome::abort : m_keys.find(key).has_value();
    if (begun || may_be_paid(key) || entry->step == Step::begins || entry->step == Step::ends)
        return turn_away(
            base::failed_precondition(msg("the payment is already being executed; `indoubtctl payment cancel` may still stop it")));
    auto note = std::make_shared<events::OperatorNote>(withdraw.note ? *withdraw.note : events::OperatorNote{});
    if (note->action.empty()) note->action = msg("withdraw parked");
    observe_order({}, note, token, outputs);
    events::Record over;
    over.text = note->reason;
    if (entry->queued()) over.refusal = events::Refusal::operator_order;
    over.order = std::move(note);
    answer.text = msg("cancelled");
    end_scheduled(entry->scheduled, ParkedEnd::withdrawn, std::move(over), std::move(answer), token, outputs);
    begin_scheduled(token, outputs);  // starts the payments that were queued behind it
}

void Core::end_scheduled(const RecordPtr& scheduled, ParkedEnd end, events::Record&& over, std::optional<OutAnswer> answer,
                         std::uint64_t token, Outputs& outputs) {
    const auto key = key_digest(scheduled->idempotency_key);
    m_scheduled.set_step(key, Step::ends);
    if (end != ParkedEnd::started || !m_open_keys.contains(key)) m_due.forget(key);  // else update_due() follows
    auto parking = std::make_shared<events::Parking>(*scheduled->parking);
    parking->end = end;
    if (over.parking) parking->xid = over.parking->xid;
    if (end != ParkedEnd::started) {
        parking->metadata = scheduled->payment->metadata;
        parking->traceparent = scheduled->payment->traceparent;
        if (!scheduled->payment->follows.empty()) parking->chain_key = events::first_key_of_chain(*scheduled->payment);
    }
    auto record = std::make_shared<events::Record>(std::move(over));
    record->kind = RecordKind::scheduled_over;
    record->forced = end != ParkedEnd::started;
    record->idempotency_key = scheduled->idempotency_key;
    record->low_water = scheduled->low_water;
    record->parking = std::move(parking);
    if (series_continues(*scheduled->payment, *record)) {
        record->payment = events::next_in_series(*scheduled->payment);
        record->protocol = scheduled->protocol;
        record->forced = true;
        if (record->payment) record->safeguard = hold_for_next(*scheduled, *record);
    }
    if (m_replicates_schedule && scheduled->proof_lsn == 0) {  // An attempt from before the schedule was replicated has committed.
        record->coordinator = true;
        record->at_ns = m_now_ns;
        keep_scheduled(std::move(record), token, outputs);
        return;
    }
    write_scheduled(std::move(record), std::move(answer), token, outputs);
    settle_attempts(key, token, outputs);
}

}  // namespace indoubt::runtime
