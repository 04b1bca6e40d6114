// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/config/memory.h"

#include <algorithm>
#include <chrono>
#include <cmath>

namespace indoubt::cluster {
namespace {

// Measured values. The sizes of events and payments are in bytes, for typical payments with three legs.
constexpr std::size_t process_mb = 60, node_mb = 15;
constexpr std::size_t of_an_event = 110, of_a_payment = 5000, of_a_traced_event = 2000;
constexpr std::size_t of_an_account = 1000, of_a_log_record = 1200, snapshot_records_min = 10'000;

constexpr std::size_t events_per_payment = 30, records_per_payment = 10;

constexpr double accounts_part_least = 0.25;
constexpr int looks_a_judgement = 4;
constexpr auto look_every = std::chrono::milliseconds(base::memory_judged_every) / looks_a_judgement;

}  // namespace

MemoryShares share_out(int memory_mb, std::size_t nodes) {
    const auto all = static_cast<std::size_t>(memory_mb), taken = process_mb + node_mb * nodes;
    const std::size_t rest = std::max(all > taken ? all - taken : 0, all / 4) * 1'000'000;
    MemoryShares shares;  // the remainder is for work in progress and the allocator
    shares.hub.bytes = rest / 5;
    shares.hub.events = std::min(base::limits::hub_events_max, shares.hub.bytes / of_an_event);
    shares.hub.payments = rest / 5 / of_a_payment;
    shares.trace_events = std::clamp<std::size_t>(rest / 5 / of_a_traced_event / nodes, 1024, base::limits::trace_ring_events_max);
    shares.snapshot_records =
        std::clamp<std::size_t>(rest / 2 / of_a_log_record / nodes, snapshot_records_min, base::limits::snapshot_records);
    return shares;
}

operators::HubLimits hub_limits(const ClusterOptions& options, const MemoryShares& shares) {
    if (!options.memory_payments) return shares.hub;
    const std::size_t payments = std::min(*options.memory_payments, shares.hub.payments);
    return {std::min(shares.hub.events, payments * events_per_payment), shares.hub.bytes, payments};
}

std::size_t replayed_records_max(const ClusterOptions& options) {
    if (!options.memory_payments) return options.retold_events_max;
    return std::min(options.retold_events_max, *options.memory_payments * records_per_payment);
}

operators::HubLimits part_of(const operators::HubLimits& share, double part) {
    const auto of = [part](std::size_t count) { return static_cast<std::size_t>(static_cast<double>(count) * part); };
    return {of(share.events), of(share.bytes), of(share.payments)};
}

MemoryKeeper::MemoryKeeper(operators::Hub& hub, const operators::HubLimits& share, int memory_mb)
    : m_hub(hub),
      m_share(share),
      m_allowance(static_cast<std::size_t>(memory_mb) * 1'000'000),
      m_task(base::real_clock(), "memory", base::memory_judged_every, [this] { run(); }) {
    m_task.start();
}

void MemoryKeeper::run() {
    const base::MemoryUse use = base::memory_use();
    base::give_spare_back(use);
    if (use.resident > use.allowed / 2) {
        m_task.wake(look_every);
        if (++m_runs % looks_a_judgement != 0) return;
    }
    // Under load the caches fill faster than they shrink, so the accounts are subtracted in advance. The events have a fifth of the budget.
    const auto accounts = m_hub.with_view([](const view::View& view) { return view.account_count(); });
    const double left = 1 - static_cast<double>(accounts * of_an_account) / static_cast<double>(5 * m_share.bytes);
    const double most = std::max(std::ceil(left * 20) / 20, accounts_part_least);
    if (const double now = std::min(base::part_of_share(m_part, use), most); now != m_part) m_hub.limit(part_of(m_share, m_part = now));
}

}  // namespace indoubt::cluster
