// SPDX-License-Identifier: GPL-3.0-or-later
// What other threads may know about a participant's external accounts. GuardedAccounts writes it.
#pragma once
#include <atomic>
#include <cstdint>

namespace indoubt::cluster {

struct StoreStatus {
    std::atomic<std::uint64_t> recoveries = 0;          // how many Recover calls have begun
    std::atomic<std::uint64_t> last_good_recovery = 0;  // the number of the last that has succeeded
    std::atomic<bool> differs = false;                  // The store is behind, ahead or foreign.
};

}  // namespace indoubt::cluster
