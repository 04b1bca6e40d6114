// SPDX-License-Identifier: GPL-3.0-or-later
// Turns findings into alerts: one fires when its finding has lasted for the delay of its rule, and resolves when it has stayed away.
#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "alerts/rules/findings.h"
#include "base/clock.h"
#include "events/notes.h"

namespace indoubt::rules {

class BuiltInAlerts {
  public:
    struct Change {
        enum class Kind : std::uint8_t { fired, resumed, escalated, resolved };
        Kind kind;
        events::Alert alert;
    };

    // Continues an alert of an earlier process. update() then reports it as resumed or as resolved.
    void resume(const std::string& name, std::int64_t since_ns);
    // An alert about a node does not resolve while `view` does not know the node's state.
    std::vector<Change> update(const Findings& findings, const view::View& view, base::Clock::Time now, std::int64_t now_ns);
    std::int64_t firing_since_ns(const BuiltInRule& rule) const;  // of its oldest alert; 0: none is firing
    Severity severity_of(const std::string& name) const;          // `name` must be that of a built-in alert

  private:
    enum class Stage : std::uint8_t { pending, resumed, firing };
    struct Entry {
        std::int64_t since_ns = 0;
        Stage stage = Stage::pending;
        base::Clock::Time first_seen = {};
        std::optional<base::Clock::Time> clear_since = {};
        bool blocks = false;
    };

    std::map<std::string, Entry> m_entries;
};

}  // namespace indoubt::rules
