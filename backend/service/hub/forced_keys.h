// SPDX-License-Identifier: GPL-3.0-or-later
// The idempotency keys under which an outcome was ever forced, with those attempts. The hub adds what it folds, and the service adds the
// older ones from the payment history. Quick and thread-safe.
#pragma once
#include <algorithm>
#include <atomic>
#include <mutex>
#include <string>
#include <unordered_map>
#include <vector>

#include "view/fold/transaction.h"

namespace indoubt::operators {

class ForcedKeys {
  public:
    void add(const view::Transaction& forced) {
        if (!forced.payment || forced.payment->idempotency_key.empty()) return;
        const std::lock_guard lock(m_mutex);
        std::vector<base::Xid>& known = m_attempts[forced.payment->idempotency_key];
        if (std::ranges::count(known, forced.xid) == 0) known.push_back(forced.xid);
    }
    std::vector<base::Xid> attempts(const std::string& key) const {
        const std::lock_guard lock(m_mutex);
        const auto found = m_attempts.find(key);
        return found == m_attempts.end() ? std::vector<base::Xid>() : found->second;
    }
    bool contains(const std::string& key) const { return !attempts(key).empty(); }

    // Until the history has been read, a key that is missing here may have been forced before this process started.
    bool has_history() const { return m_has_history; }
    void set_has_history() { m_has_history = true; }

  private:
    mutable std::mutex m_mutex;
    std::unordered_map<std::string, std::vector<base::Xid>> m_attempts;
    std::atomic<bool> m_has_history = false;
};

}  // namespace indoubt::operators
