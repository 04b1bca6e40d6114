// SPDX-License-Identifier: GPL-3.0-or-later
// The safeguards of a node's core or mirror, for other threads. They stay readable while the node is down.
#pragma once
#include <atomic>
#include <memory>
#include <mutex>

#include "engine/runtime/core.h"

namespace indoubt::cluster {

class PublishedSafeguards {
  public:
    struct State {
        std::shared_ptr<const events::Safeguards> table;  // null: this process has not read the log
        base::Incarnation incarnation = 0;
        std::uint64_t started_lsn = 0;  // the record that begins it; 0 in a mirror
        std::uint64_t last_lsn = 0;     // up to which `table` has seen the log, which may not be on disk yet
    };

    // Call it on the core's thread.
    void publish(const runtime::Core& core, std::uint64_t last_lsn) {
        const std::lock_guard lock(m_mutex);
        m_state.last_lsn = last_lsn;
        if (m_state.table && m_state.incarnation == core.incarnation() && m_state.table->version() == core.safeguards().version()) return;
        m_state = {std::make_shared<const events::Safeguards>(core.safeguards()), core.incarnation(), core.start_lsn(), last_lsn};
        m_awaits_controls = core.config().participates() && core.safeguards().loss_state() != events::Safeguard::State::settled;
    }
    State get() const {
        const std::lock_guard lock(m_mutex);
        return m_state;
    }
    bool awaits_controls() const { return m_awaits_controls; }  // It is a bank that refuses new payments.

  private:
    mutable std::mutex m_mutex;
    State m_state;
    std::atomic<bool> m_awaits_controls = false;
};

}  // namespace indoubt::cluster
