// SPDX-License-Identifier: GPL-3.0-or-later
// The built-in alerts for subscriptions that lag or are blocked. They are logged like the alerts of rules. Not thread-safe.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "events/note_facts.h"
#include "service/feed/lag_monitor.h"

namespace indoubt::operators {

class SubscriptionAlerts {
  public:
    // Continues an alert that was firing before a restart.
    void resume(const events::Alert& alert) { m_firing.try_emplace(alert.rule, alert.since_ns); }
    // Returns the alerts that fire or resolve now. One with an earlier `since_ns` that still fires has only a new text.
    std::vector<events::Alert> update(const SubscriptionList& list, std::int64_t now_ns);

  private:
    // All are indexed by the name of the alert.
    std::map<std::string, std::int64_t> m_firing;  // since when
    std::map<std::string, std::int64_t> m_active;  // since when the subscription has been seen without a pause
    std::map<std::string, std::string> m_named;    // the id of the event that a firing alert names
};

}  // namespace indoubt::operators
