// SPDX-License-Identifier: GPL-3.0-or-later
// The alerts that are firing, and the last resolved alert of each rule.
#pragma once
#include <string>
#include <utility>
#include <vector>

#include "view/fold/rows.h"

namespace indoubt::view {

class AlertTable {
  public:
    using Resolved = std::pair<std::string, std::int64_t>;  // The rule, and when the alert began to fire.

    void take(NodeId id, const events::RecordPtr& record, std::int64_t hlc);  // Ignores records that are not about an alert.
    const std::vector<AlertRow>& firing() const { return m_firing; }          // In order of arrival.
    const std::vector<Resolved>& resolved() const { return m_resolved; }

  private:
    static constexpr std::size_t resolved_max = 200;
    std::vector<AlertRow> m_firing;
    std::vector<Resolved> m_resolved;
};

}  // namespace indoubt::view
