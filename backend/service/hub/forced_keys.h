// SPDX-License-Identifier: GPL-3.0-or-later
// The idempotency keys under which an outcome was ever forced, with those attempts. The hub adds what it folds, and the service adds the
// older ones from the payment history. Quick and thread-safe.
#pragma once
#include <algorithm>
#include <atomic>
#include <functional>
#include <mutex>
#include <string>
#include <unordered_map>
#include <vector>

#include "events/likeness.h"
#include "events/series.h"
#include "view/fold/transaction.h"

namespace indoubt::operators {

class ForcedKeys {
  public:
    void add(const view::Transaction& forced) {
        if (!forced.payment || forced.payment->idempotency_key.empty()) return;
        const std::lock_guard lock(m_mutex);
        std::vector<base::Xid>& known = m_attempts[forced.payment->idempotency_key];
        if (known.empty() && events::comes_from_file(*forced.payment)) m_rows.push_back(events::likeness_of(*forced.payment));
        if (events::is_instalment(*forced.payment)) m_has_instalments = true;
        if (std::ranges::count(known, forced.xid) == 0) known.push_back(forced.xid);
    }
    std::vector<base::Xid> attempts(const std::string& key) const {
        const std::lock_guard lock(m_mutex);
        const auto found = m_attempts.find(key);
        return found == m_attempts.end() ? std::vector<base::Xid>() : found->second;
    }
    bool contains(const std::string& key) const { return !attempts(key).empty(); }
    // The keys of the matching rows of payment files. The same row can have another key in an edited file.
    std::vector<std::string> keys_of_rows(const std::function<bool(const events::Likeness&)>& matches) const {
        const std::lock_guard lock(m_mutex);
        std::vector<std::string> keys;
        for (const events::Likeness& row : m_rows)
            if (matches(row)) keys.push_back(row.key);
        return keys;
    }

    bool has_instalments() const { return m_has_instalments; }

    // Until the history has been read, a key that is missing here may have been forced before this process started.
    bool has_history() const { return m_has_history; }
    void set_has_history() { m_has_history = true; }
    // The history is scanned at the start, and again while it is inexact or a forgotten branch is recorded in only one log.
    void request_scan() { m_needs_scan = true; }
    bool take_scan_request() { return m_needs_scan.exchange(false); }

  private:
    mutable std::mutex m_mutex;
    std::unordered_map<std::string, std::vector<base::Xid>> m_attempts;
    std::vector<events::Likeness> m_rows;
    std::atomic<bool> m_has_instalments = false, m_has_history = false, m_needs_scan = true;
};

}  // namespace indoubt::operators
