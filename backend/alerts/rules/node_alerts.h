// SPDX-License-Identifier: GPL-3.0-or-later
// Evaluates the built-in rules. Their alerts are not logged, because the history already contains their causes.
#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "alerts/rules/built_in.h"
#include "base/clock.h"
#include "events/notes.h"

namespace indoubt::rules {

class NodeAlerts {
  public:
    static constexpr std::chrono::seconds resolve_delay{2};  // A node that fails again at once continues its alert.

    // Continues an alert of an earlier process. update() then reports it as firing or as resolved.
    void resume(const std::string& name, std::int64_t since_ns);
    // Returns the alerts that have fired or resolved. An alert does not resolve while the state of its node is unknown.
    std::vector<events::Alert> update(const view::View& view, base::Clock::Time now);
    std::int64_t firing_since_ns(const BuiltInRule& rule) const;  // of its oldest alert; 0: none is firing

  private:
    enum class Stage : std::uint8_t { pending, resumed, firing };
    struct Entry {
        std::int64_t since_ns = 0;
        Stage stage = Stage::pending;
        base::Clock::Time first_seen = {};
        std::optional<base::Clock::Time> clear_since = {};
    };
    std::map<std::string, Entry> m_entries;
};

}  // namespace indoubt::rules
