// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/bank_gate.h"

#include <algorithm>
#include <utility>

#include "base/reason_code.h"
#include "events/likeness.h"

namespace indoubt::operators {
namespace {

base::Error stopped_before_start() {
    return base::unavailable(msg("the service is stopping, so this call was not executed; repeat it with the same key"),
                             base::ReasonCode::no_primary);
}

}  // namespace

// An earlier primary may have postponed stored payments.
BankGate::BankGate(Host& host) : m_host(host) {
    Availability now = host.availability();
    m_awaited = std::move(now.absent);
    m_awaited.merge(now.draining);
    if (!m_awaited.empty()) m_task.wake();
}

void BankGate::stop() {
    std::unique_lock lock(m_mutex);
    if (std::exchange(m_stopped, true)) return;
    lock.unlock();
    m_task.stop();
    m_waiting.splice(m_waiting.end(), m_added);
    for (const Waiting& request : std::exchange(m_waiting, {})) request.progress(rejected_with(stopped_before_start()));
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

bool BankGate::must_wait(const events::Payment& payment, bool is_call) {
    const Obstacle obstacle = obstacle_of(payment, m_host.availability());
    if (obstacle.is_draining || (is_call && !obstacle.node.empty())) return true;
    if (is_call || m_size == 0) return false;
    const std::lock_guard lock(m_mutex);
    if (events::comes_from_file(payment) && m_by_bank[{}] > 0) return true;
    return std::ranges::any_of(payment.legs, [this](const events::Leg& leg) { return m_by_bank[leg.node] > 0; });
}

// Requires m_mutex.
void BankGate::count(const events::Payment& payment, int change) {
    for (const events::Leg& leg : payment.legs) m_by_bank[leg.node] += change;
    if (events::comes_from_file(payment)) m_by_bank[{}] += change;
    if ((m_by_key[payment.idempotency_key] += change) == 0) m_by_key.erase(payment.idempotency_key);
    change > 0 ? ++m_size : --m_size;
}

int BankGate::waiting_with(const std::string& key) const {
    const std::lock_guard lock(m_mutex);
    const auto found = m_by_key.find(key);
    return found == m_by_key.end() ? 0 : found->second;
}

Result<> BankGate::add(Request request) {
    const std::lock_guard lock(m_mutex);
    if (m_stopped) return stopped_before_start();
    count(*request.payment, 1);
    m_added.push_back({std::move(request), m_host.clock().now() + hold_time_max});
    m_task.wake();
    return base::Ok{};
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

void BankGate::reject(const Waiting& request, const Obstacle& obstacle) {
    const std::string name = obstacle.node.name();
    if (!request.payment->queued)
        m_host.count_rejected(request.payment, obstacle.is_draining ? msg("%1 was draining", name) : msg("%1 was unavailable", name),
                              obstacle.node);
    if (const std::lock_guard lock(m_mutex); obstacle.is_draining) m_rejected_ns[obstacle.node] = m_host.now_ns();
    const Text why = obstacle.is_draining ? msg("node %1 is draining, so the payment was not started; try again later", name)
                                          : msg("bank %1 is unavailable, so the payment was not started; try again later", name);
    request.progress(rejected_with(base::unavailable(why, base::ReasonCode::bank_unavailable)));
}

void BankGate::release() {
    {
        const std::lock_guard lock(m_mutex);
        m_waiting.splice(m_waiting.end(), m_added);
    }
    const Availability now = m_host.availability();
    struct Leaving {
        Waiting request;
        Obstacle rejected_for;
        bool has_twin;  // Another submission of its key is at the gate, and may still be paid.
    };
    std::vector<Leaving> leaving;
    std::vector<std::string> keys;
    bool row_is_held = false;
    for (auto next = m_waiting.begin(); next != m_waiting.end();) {
        Waiting& request = *next;
        Obstacle obstacle = obstacle_of(*request.payment, now);
        const bool is_row = events::comes_from_file(*request.payment);
        if (obstacle.is_draining && request.is_call && !request.place) request.place = take_place({});
        const bool is_held = obstacle.is_draining && m_host.clock().now() < request.until && (request.place || !request.is_call);
        if (is_held || (is_row && row_is_held)) {
            row_is_held = row_is_held || is_row;
            ++next;
            continue;
        }
        request.place.reset();
        if (!obstacle.node.empty() && !obstacle.is_draining) {
            if (request.is_call && !would_lock_rows(*request.payment, obstacle.node)) request.place = take_place(obstacle.node);
            if (request.place || !request.is_call) obstacle = {};
        }
        if (!obstacle.node.empty()) keys.push_back(request.payment->idempotency_key);
        const bool has_twin = waiting_with(request.payment->idempotency_key) > 1;
        leaving.push_back({std::move(request), obstacle, has_twin});
        next = m_waiting.erase(next);
    }
    const std::vector<bool> unused = keys.empty() ? std::vector<bool>() : m_host.keys_are_unused(keys);
    std::size_t asked = 0;
    for (const auto& [request, rejected_for, has_twin] : leaving) {
        const auto keeping_place = [place = request.place, progress = request.progress](const Progress& step) { progress(step); };
        const bool is_rejected = !rejected_for.node.empty() && unused.at(asked++);
        if (is_rejected && has_twin)
            request.progress(failed_with(base::unavailable(
                msg("another call with this idempotency key is waiting for node %1; repeat this one later", rejected_for.node.name()))));
        else if (is_rejected)
            reject(request, rejected_for);
        else if (const auto sent = request.admit(keeping_place); !sent)
            request.progress(rejected_with(sent.error()));
        const std::lock_guard lock(m_mutex);
        count(*request.payment, -1);
    }
    notify_schedule(now);
    if (!m_waiting.empty()) m_task.wake(std::chrono::milliseconds(20));
}

bool BankGate::postpones(const events::Payment& payment) {
    const Availability now = m_host.availability();
    const auto away = std::ranges::find_if_not(payment.legs, [&now](const events::Leg& leg) { return now.has(leg.node); });
    if (away == payment.legs.end()) return false;
    if (const std::lock_guard lock(m_mutex); m_awaited.insert(away->node).second && !m_stopped) m_task.wake();
    return true;
}

void BankGate::notify_schedule(const Availability& now) {
    std::unique_lock lock(m_mutex);
    const bool returned = std::erase_if(m_awaited, [&now](NodeId bank) { return now.has(bank); }) > 0;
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
