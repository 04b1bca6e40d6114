// SPDX-License-Identifier: GPL-3.0-or-later
// The account settings up to some event of a trace, derived from openings, changes and the state recovered at restarts. For checkers.
#pragma once
#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "events/account_settings.h"
#include "verify/checks/trace.h"

namespace indoubt::checks {

class AccountLines {
  public:
    void learn(const Event& event) {
        const events::Record* record = event.kind == EventKind::append || event.kind == EventKind::balance ? event.record() : nullptr;
        if (!record || (record->kind != RecordKind::account && record->kind != RecordKind::account_set)) return;
        for (const events::AccountLine& line : record->accounts) {
            Known& known = m_lines[{event.node, record->kind == RecordKind::account_set ? record->text.english() : line.name()}];
            known.line = line;
            known.lowest = std::min(known.lowest, floor_of(line));
        }
    }
    const events::AccountLine& of(NodeId node, const std::string& account) const {
        static const events::AccountLine plain;
        const auto found = m_lines.find({node, account});
        return found == m_lines.end() ? plain : found->second.line;
    }
    // The account's minimum balance: the current one, and the lowest that it has ever had. An overdraft that was granted earlier stays
    // valid.
    std::int64_t floor(NodeId node, const std::string& account) const { return floor_of(of(node, account)); }
    std::int64_t lowest_floor(NodeId node, const std::string& account) const {
        const auto found = m_lines.find({node, account});
        return found == m_lines.end() ? 0 : found->second.lowest;
    }

  private:
    struct Known {
        events::AccountLine line;
        std::int64_t lowest = 0;
    };
    static std::int64_t floor_of(const events::AccountLine& line) {
        return events::has_floor(line.kind) ? line.floor_minor : -(std::int64_t{1} << 61);
    }

    std::map<std::pair<NodeId, std::string>, Known> m_lines;
};

}  // namespace indoubt::checks
