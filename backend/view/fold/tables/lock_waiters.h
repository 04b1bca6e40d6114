// SPDX-License-Identifier: GPL-3.0-or-later
// The branches that wait for a lock on an account.
#pragma once
#include <algorithm>
#include <string>
#include <vector>

#include "view/fold/tables/payment_table.h"

namespace indoubt::view {

class LockWaiters {
  public:
    struct Entry {
        Slot slot;
        NodeId node;
        std::string account;
    };
    const std::vector<Entry>& entries() const { return m_entries; }  // In order of arrival.

    void start_waiting(Slot slot, Branch& branch, const events::Note& wait, std::int64_t hlc) {
        stop_waiting(slot, branch);
        branch.waiting = true;
        branch.waiting_hlc = hlc;
        branch.waits_for = events::lock_blockers(wait);
        branch.waits_at = wait.account;
        if (wait.topic == events::NoteTopic::accounts_waiting) branch.accounts_wait = wait.text;
        m_entries.push_back({slot, branch.node, wait.account});
    }
    void stop_waiting(Slot slot, Branch& branch) {
        if (!branch.waiting) return;
        if (std::find(m_waited.begin(), m_waited.end(), slot) == m_waited.end()) m_waited.push_back(slot);
        branch.waiting = false;
        branch.waiting_hlc = 0;
        branch.waits_for = {};
        branch.waits_at.clear();
        branch.accounts_wait.clear();
        std::erase_if(m_entries, [&](const Entry& entry) { return entry.slot == slot && entry.node == branch.node; });
    }
    // Forgets a payment that has finished. Returns whether it ever waited.
    bool finish(Slot slot) { return std::erase(m_waited, slot) > 0; }

  private:
    std::vector<Entry> m_entries;
    std::vector<Slot> m_waited;
};

}  // namespace indoubt::view
