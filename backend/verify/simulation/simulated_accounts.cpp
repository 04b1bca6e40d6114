// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/simulated_accounts.h"

namespace indoubt::simulation {

void SimulatedAccounts::call(ports::AccountsCall call) {
    constexpr std::int64_t timeout_ns = 400 * ms;
    const auto happens = [&](std::uint32_t per_mille, const char* what) {
        if (m_scheduler.now_ns() >= unreliable_until_ns || !m_prng.chance(per_mille)) return false;
        ++m_coverage.faults[what];
        return true;
    };
    const auto latency_ns = [&] { return happens(150, "accounts: slow") ? m_prng.between(ms, timeout_ns / 2) : ms; };
    const bool lost = down || happens(30, "accounts: call lost");
    const bool late = !lost && happens(50, "accounts: effect after the timeout");
    const bool times_out = lost || late || happens(40, "accounts: answer lost");
    const bool votes_yes = call.method != ports::AccountsMethod::prepare || !happens(60, "accounts: NO");
    const std::int64_t there_ns = late ? m_prng.between(timeout_ns, 6 * timeout_ns) : latency_ns(), back_ns = latency_ns();

    if (times_out) m_scheduler.after(timeout_ns, [reply = answered, call] { reply(timeout_of(call)); });
    if (lost) return;
    m_scheduler.after(there_ns, [=, this, reply = answered, call = std::move(call)] {
        if (row_lock_timeout_ns != 0 && call.method == ports::AccountsMethod::prepare) return lock_row(call, reply);
        const ports::AccountsAnswer answer = execute(call, votes_yes);
        pass_row_on();
        if (!times_out) m_scheduler.after(back_ns, [reply, answer] { reply(answer); });
    });
}

void SimulatedAccounts::lock_row(const ports::AccountsCall& call, const std::function<void(ports::AccountsAnswer)>& reply) {
    m_row_waiters.emplace_back(call.xid, [=, this] { m_scheduler.after(ms, [reply, answer = execute(call, true)] { reply(answer); }); });
    pass_row_on();
    m_scheduler.after(row_lock_timeout_ns, [=, this] {
        if (std::erase_if(m_row_waiters, [&](const auto& waiter) { return waiter.first == call.xid; }) > 0)
            reply({.method = call.method, .xid = call.xid, .refusal = events::Refusal::lock_timeout});
    });
}

void SimulatedAccounts::pass_row_on() {
    if (m_row_waiters.empty() || !m_model.prepared.empty()) return;
    m_row_waiters.front().second();
    m_row_waiters.pop_front();
}

void SimulatedAccounts::end_by_hand(const base::Xid& xid, events::Outcome outcome) {
    ++m_coverage.faults["accounts: ended by hand"];
    m_history[xid].by_hand = true;
    execute({outcome == events::Outcome::commit ? ports::AccountsMethod::commit : ports::AccountsMethod::abort, xid}, true);
}

ports::AccountsAnswer SimulatedAccounts::execute(const ports::AccountsCall& call, bool votes_yes) {
    if (call.method == ports::AccountsMethod::prepare) {
        ++m_history[call.xid].prepares;
        if (votes_yes) m_history[call.xid].prepared_ns = m_scheduler.now_ns();
    } else if (m_model.prepared.contains(call.xid)) {
        m_history[call.xid].ended_ns = m_scheduler.now_ns();
        if (call.orphan) ++m_coverage.faults["accounts: orphan aborted"];
    }
    return m_model.execute(call, votes_yes);
}

}  // namespace indoubt::simulation
