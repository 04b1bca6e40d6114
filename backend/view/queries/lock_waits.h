// SPDX-License-Identifier: GPL-3.0-or-later
// Lock queues: one for each account that has waiters, with the lock's holders and why they keep it. This scans every open payment, so run
// it on a worker and not for each frame. Waits are reported as they begin and end, and are not logged.
#pragma once
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "view/fold/rows.h"

namespace indoubt::view {

struct LockHolder {
    // In ascending severity: its vote is pending; it has voted and knows no outcome; it waits for another lock; it has been in doubt for
    // too long.
    enum class Why : std::uint8_t { slow, in_doubt, waits, stuck };
    Xid xid;
    Why why = Why::slow;
    std::int64_t since_hlc = 0;  // 0: its vote is not on disk yet
};
std::string_view word(LockHolder::Why why);  // "slow", "in-doubt", "waits", "stuck"

struct LockWaiter {
    Xid xid;
    std::int64_t since_hlc = 0;
};

struct LockQueue {
    NodeId node;
    std::string account;
    std::vector<LockHolder> holders;  // by severity, then longest held first; empty: just released
    std::vector<LockWaiter> waiters;  // in order of arrival; never empty
    Text external = {};               // what external accounts report about the lock; its holder need not be a payment
    const LockHolder* head() const { return holders.empty() ? nullptr : &holders.front(); }
};

// Sorted by the severity of the first holder, then by the longest wait. `payments` need include only the waiters and the holders.
std::vector<LockQueue> lock_queues(std::span<const TransactionPtr> payments, std::int64_t now_hlc);
std::vector<LockQueue> lock_queues(const View& view, std::int64_t now_hlc);

}  // namespace indoubt::view
