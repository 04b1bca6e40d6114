// SPDX-License-Identifier: GPL-3.0-or-later
// Two people who act on one payment at once: one order after the other, so that the second is judged by what the first has left, and told
// so. Orders for other payments do not wait. Internal to operator.
#pragma once
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <unordered_set>

#include "base/ids.h"

namespace indoubt::operators {

class Turns {
  public:
    class Turn {
      public:
        // Waits for whoever is at work on it, but not for ever: their node may be slow. Nodes check each order themselves, too.
        Turn(Turns& turns, const base::Xid& xid, std::chrono::milliseconds most) : m_turns(turns), m_xid(xid) {
            std::unique_lock lock(m_turns.m_mutex);
            m_turns.m_over.wait_for(lock, most, [&] { return !m_turns.m_busy.contains(m_xid); });
            m_mine = m_turns.m_busy.insert(m_xid).second;
        }
        ~Turn() {
            if (!m_mine) return;
            const std::lock_guard lock(m_turns.m_mutex);
            m_turns.m_busy.erase(m_xid);
            m_turns.m_over.notify_all();
        }
        // False: somebody else is still at work on it.
        bool mine() const { return m_mine; }
        Turn(const Turn&) = delete;
        Turn& operator=(const Turn&) = delete;

      private:
        Turns& m_turns;
        const base::Xid m_xid;
        bool m_mine = false;
    };

  private:
    std::mutex m_mutex;
    std::condition_variable m_over;
    std::unordered_set<base::Xid, base::IdHash> m_busy;
};

}  // namespace indoubt::operators
