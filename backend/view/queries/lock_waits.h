// SPDX-License-Identifier: GPL-3.0-or-later
// Who waits behind whose lock: a queue for each account that somebody waits for, with those who have it and why they keep it. It looks at
// every open payment: for a worker, not for each frame. Waits are reported as they begin and end; no log keeps them.
#pragma once
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "view/fold/view.h"

namespace indoubt::view {

struct LockHolder {
    // The gravest last: its vote is on its way; it has voted and knows no outcome; it waits itself, for another lock; it is in doubt for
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
    std::vector<LockHolder> holders;  // the gravest first, then who has it longest. Empty: it was let go this moment
    std::vector<LockWaiter> waiters;  // first come first; never empty
    Text external = {};               // what external accounts report about the lock; its holder need not be a payment
    const LockHolder* head() const { return holders.empty() ? nullptr : &holders.front(); }
};

// Queues whose head is gravest first, then where somebody waits longest. `payments`: those that wait, and those that keep them waiting;
// others do not matter.
std::vector<LockQueue> lock_queues(std::span<const TransactionPtr> payments, std::int64_t now_hlc);
std::vector<LockQueue> lock_queues(const View& view, std::int64_t now_hlc);

}  // namespace indoubt::view
