// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/bank_gate.h"

#include <algorithm>
#include <utility>

#include "base/reason_code.h"

namespace indoubt::operators {
// An earlier primary may have postponed stored payments.
BankGate::BankGate(Host& host) : SubmissionQueue(Awaited::bank), m_host(host) {
    Availability now = host.availability();
    now.absent.merge(now.draining);
    for (const NodeId bank : now.absent) m_awaited.emplace(bank, nullptr);
    if (!m_awaited.empty()) m_task.wake();
}

void BankGate::stop() {
    std::unique_lock lock(m_mutex);
    if (std::exchange(m_stopped, true)) return;
    lock.unlock();
    m_task.stop();
    m_waiting.clear();
    m_added.clear();
    m_size = 0;
}

// A payment that is stored needs its banks only when it is due.
BankGate::Obstacle BankGate::obstacle_of(const events::Payment& payment, const Availability& now) const {
    if (!now.coordinator.empty()) return {now.coordinator, true};
    if (now.is_complete() || events::is_stored_first(payment) || events::day_of(payment.execution_date) > m_host.today()) return {};
    Obstacle found;
    for (const events::Leg& leg : payment.legs) {
        if (now.draining.contains(leg.node)) return {leg.node, true};
        if (now.absent.contains(leg.node)) found = {leg.node, false};
    }
    return found;
}

// A prepared branch in a database locks its rows, so other payments of the same account would fail until this one has timed out. In a
// sandbox or a drill, that is what users want to see.
bool BankGate::would_lock_rows(const events::Payment& payment, NodeId absent) const {
    const auto locks = [&](const events::Leg& leg) { return leg.node != absent && m_host.facts().shape.has_external_accounts(leg.node); };
    return !m_host.facts().faults_allowed && std::ranges::any_of(payment.legs, locks);
}

bool BankGate::must_wait(const Submission& submission) {
    if (submission.passes_bank_gate) return false;
    const events::Payment& payment = *submission.payment;
    const Obstacle obstacle = obstacle_of(payment, m_host.availability());
    if (obstacle.is_draining) return true;
    if (submission.request.is_call) return !obstacle.node.empty() && !(submission.bank_place && submission.absent_bank == obstacle.node);
    if (m_size == 0 || submission.has_waited_for(awaited)) return false;
    const std::lock_guard lock(m_mutex);
    return std::ranges::any_of(payment.legs, [this](const events::Leg& leg) { return m_by_bank[leg.node] > 0; });
}

// Requires m_mutex.
void BankGate::count(const events::Payment& payment, int change) {
    for (const events::Leg& leg : payment.legs) m_by_bank[leg.node] += change;
    if ((m_by_key[payment.idempotency_key] += change) == 0) m_by_key.erase(payment.idempotency_key);
    change > 0 ? ++m_size : --m_size;
}

int BankGate::waiting_with(const std::string& key) const {
    const std::lock_guard lock(m_mutex);
    const auto found = m_by_key.find(key);
    return found == m_by_key.end() ? 0 : found->second;
}

void BankGate::add(SubmissionPtr submission) {
    const std::lock_guard lock(m_mutex);
    if (m_stopped) return;
    count(*submission->payment, 1);
    m_added.push_back(std::move(submission));
    m_task.wake();
}

std::shared_ptr<void> BankGate::take_place(NodeId bank) {
    const std::lock_guard lock(m_calls->mutex);
    if (m_calls->total == calls_max || (!bank.empty() && m_calls->by_bank[bank] == calls_per_absent_bank)) return nullptr;
    ++m_calls->total;
    ++m_calls->by_bank[bank];
    return {m_calls.get(), [calls = m_calls, bank](void*) {
                const std::lock_guard leaving(calls->mutex);
                --calls->total;
                --calls->by_bank[bank];
            }};
}

Progress BankGate::rejection_of(const events::PaymentPtr& payment, const Obstacle& obstacle) {
    const std::string name = obstacle.node.name();
    if (!payment->queued)
        m_host.count_rejected(payment, obstacle.is_draining ? msg("%1 was draining", name) : msg("%1 was unavailable", name),
                              obstacle.node);
    if (const std::lock_guard lock(m_mutex); obstacle.is_draining) m_rejected_ns[obstacle.node] = m_host.now_ns();
    const Text why = obstacle.is_draining ? msg("node %1 is draining, so the payment was not started; try again later", name)
                                          : msg("bank %1 is unavailable, so the payment was not started; try again later", name);
    return rejected_with(base::unavailable(why, base::ReasonCode::bank_unavailable));
}

// Whether the submission stays at the gate. If it does not, `obstacle` is left only if it must be rejected.
bool BankGate::holds(Submission& submission, Obstacle& obstacle) {
    const bool is_call = submission.request.is_call;
    const auto gets_place = [&](NodeId absent) {
        if (!submission.bank_place || submission.absent_bank != absent) {
            submission.bank_place.reset();
            submission.bank_place = take_place(absent);
            submission.absent_bank = absent;
        }
        if (submission.bank_place && submission.request.on_bank_wait) std::exchange(submission.request.on_bank_wait, nullptr)();
        return submission.bank_place != nullptr;
    };
    if (obstacle.is_draining) return m_host.clock().now() < submission.first_wait.value() + hold_time_max && (!is_call || gets_place({}));
    if (obstacle.node.empty()) submission.bank_place.reset();
    if (obstacle.node.empty() || !is_call || (!would_lock_rows(*submission.payment, obstacle.node) && gets_place(obstacle.node)))
        obstacle = {};
    return false;
}

void BankGate::release() {
    {
        const std::lock_guard lock(m_mutex);
        m_waiting.splice(m_waiting.end(), m_added);
    }
    const Availability now = m_host.availability();
    struct Leaving {
        SubmissionPtr submission;
        Obstacle rejected_for;
        bool has_twin;  // Another submission of its key is at the gate, and may still be paid.
    };
    std::vector<Leaving> leaving;
    std::vector<std::string> keys;
    m_waiting.remove_if([&](const SubmissionPtr& submission) {
        Obstacle obstacle = obstacle_of(*submission->payment, now);
        if (holds(*submission, obstacle)) return false;
        if (!obstacle.node.empty()) keys.push_back(submission->key());
        leaving.push_back({submission, obstacle, waiting_with(submission->key()) > 1});
        return true;
    });
    const std::vector<bool> unused = keys.empty() ? std::vector<bool>() : m_host.keys_are_unused(keys);
    std::size_t asked = 0;
    for (const auto& [submission, rejected_for, has_twin] : leaving) {
        const events::PaymentPtr payment = submission->payment;
        const bool is_rejected = !rejected_for.node.empty() && unused.at(asked++);
        if (!rejected_for.node.empty()) submission->bank_place.reset();
        submission->passes_bank_gate = !rejected_for.node.empty() && !is_rejected;
        if (is_rejected && has_twin)
            submission->resume(fail(base::unavailable(
                msg("another call with this idempotency key is waiting for node %1; repeat this one later", rejected_for.node.name()))));
        else
            submission->resume(is_rejected ? StageResult(Answer{rejection_of(payment, rejected_for)}) : StageResult());
        const std::lock_guard lock(m_mutex);
        count(*payment, -1);
    }
    notify_schedule(now);
    if (!m_waiting.empty()) m_task.wake(std::chrono::milliseconds(20));
}

NodeId BankGate::awaited_by_due(const events::Payment& payment, const Availability& now) {
    const auto away = std::ranges::find_if_not(payment.legs, [&now](const events::Leg& leg) { return now.has(leg.node); });
    return away == payment.legs.end() ? m_host.node_below_reserve(payment) : away->node;
}

bool BankGate::postpones(const events::PaymentPtr& payment) {
    const NodeId node = awaited_by_due(*payment, m_host.availability());
    if (node.empty()) return false;
    if (const std::lock_guard lock(m_mutex); m_awaited.insert_or_assign(node, payment).second && !m_stopped) m_task.wake();
    return true;
}

void BankGate::notify_schedule(const Availability& now) {
    std::unique_lock lock(m_mutex);
    const auto has_returned = [&](const auto& one) {
        return now.has(one.first) && (!one.second || m_host.node_below_reserve(*one.second) != one.first);
    };
    const bool returned = std::erase_if(m_awaited, has_returned) > 0;
    if (!m_awaited.empty()) m_task.wake(std::chrono::milliseconds(250));
    lock.unlock();
    if (returned) m_host.retry_stored_payments();
}

std::int64_t BankGate::last_rejection_ns(NodeId bank) const {
    const std::lock_guard lock(m_mutex);
    const auto found = m_rejected_ns.find(bank);
    return found == m_rejected_ns.end() ? 0 : found->second;
}

}  // namespace indoubt::operators
