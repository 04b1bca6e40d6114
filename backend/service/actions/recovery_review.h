// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the safeguards in the logs up to date, and ends the review of an item (recovery_items.h) when an operator accepts it.
#pragma once
#include <functional>
#include <mutex>
#include <string>
#include <vector>

#include "base/periodic_task.h"
#include "service/actions/recovery_items.h"
#include "service/host/act_parts.h"

namespace indoubt::operators {

class RecoveryReview {
  public:
    using Reload = std::function<void(const std::string& file)>;  // loads a settings file again

    // A standby only compares its own files.
    RecoveryReview(Host& host, bool primary, Reload reload);
    void stop();

    // Without `ids`, it accepts all but single payments and the clock. It waits for the nodes' disks, and returns what it has accepted.
    Result<std::vector<rpcs::RecoveryItem>> accept(const std::vector<std::string>& ids, const Requester& by);

  private:
    void run();
    void copy_controls();
    void follow_restored_file();
    Result<> accept(const OpenItem& item, events::OperatorNote note);
    Result<> accept_restore();
    void follow_acceptance();
    events::Safeguard settled(events::Safeguard safeguard) const;

    Host& m_host;
    const bool m_primary;
    const Reload m_reload;
    bool m_saw_restored_file = false;
    bool m_is_stopped_copy;  // when follow_acceptance() last ran, under m_mutex
    std::mutex m_mutex;      // orders acceptances
    base::PeriodicTask m_task;
};

}  // namespace indoubt::operators
