// SPDX-License-Identifier: GPL-3.0-or-later
// Requests from a message queue are scheduled payments (core_scheduled.cpp) with stricter rules, because a broker may deliver a request
// again after its sender has seen the answer. Only the stored request starts attempts, and a rejected one keeps its key.
#include "base/limits.h"
#include "base/text.h"
#include "engine/runtime/core.h"
#include "engine/runtime/digest.h"

namespace indoubt::runtime {

// Answers a client whose key belongs to a queued request, or whose queued request cannot be stored now. Returns false otherwise.
// The client never joins a running attempt, whose abort need not be the final answer.
bool Core::answer_queued(const Submit& submit, const base::Digest128& key, std::uint64_t token, Outputs& outputs) {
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
    if (entry && entry->holds_key() && (entry->queued() || payment.queued)) {
        if (!repeats_stored(*entry->scheduled->payment, payment)) return reject(key_stored_for(*entry->scheduled));
        answer.duplicate = answer.applied = true;
        if (entry->waits()) {
            answer.parked_until = entry->scheduled->parking->due;
            answer.text = msg("scheduled for %1", answer.parked_until);
        } else {
            answer.outcome = events::Outcome::abort;
            answer.xid = entry->over->parking->xid;
            answer.refusal = entry->over->refusal;
            answer.text = msg("the queued request with this idempotency key was rejected; use a new key to try again");
        }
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

// Whether the entry is a queued request that admission has rejected or that has expired.
bool Core::is_unpayable(const ScheduledPayments::Entry& entry) const {
    if (!entry.queued()) return false;
    const events::QueuedRequest& request = *entry.scheduled->payment->queued;
    return !request.rejection.empty() || (request.expires_at_ns != 0 ? request.expires_at_ns <= m_now_ns : entry.due + 1 < m_today);
}

// Call it only if the key is unused: an attempt from before a crash or a change of leader may have committed, or may still commit.
bool Core::end_unpayable(const base::Digest128& key, std::uint64_t token, Outputs& outputs) {
    const auto* entry = m_scheduled.find(key);
    if (!entry || !is_unpayable(*entry)) return false;
    const events::RecordPtr scheduled = entry->scheduled;
    const events::QueuedRequest& request = *scheduled->payment->queued;
    const bool expired = request.rejection.empty();
    events::Record over;
    over.outcome = events::Outcome::abort;
    over.refusal = expired ? events::Refusal::timeout : request.refusal;
    over.text = expired ? msg("the request expired before it could be paid") : request.rejection;
    end_scheduled(scheduled, expired ? events::ParkedEnd::expired : events::ParkedEnd::refused, std::move(over), std::nullopt, token,
                  outputs);
    begin_scheduled(token, outputs);
    return true;
}

}  // namespace indoubt::runtime
