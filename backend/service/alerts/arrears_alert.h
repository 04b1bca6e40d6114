// SPDX-License-Identifier: GPL-3.0-or-later
// The built-in alert that fires while any loan has an overdue instalment. It is logged like the alert of a rule. Not thread-safe.
#pragma once
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/result.h"
#include "events/likeness.h"
#include "events/note_facts.h"
#include "view/fold/rows.h"

namespace indoubt::operators {

class ArrearsAlert {
  public:
    // Continues from the last record of this alert.
    void resume(const events::Alert& last) { m_last = last; }
    using Missed = base::Result<std::vector<view::TransactionPtr>>;  // as missed_instalments() returns them
    bool is_due(base::Clock::Time now) const { return now >= m_next_check; }
    // Returns the alert if it fires or resolves now, or if its text has changed.
    std::optional<events::Alert> update(const view::View& view, const Missed& missed, events::Day today, base::Clock::Time now,
                                        std::int64_t now_ns);
    bool firing() const { return m_last && m_last->firing; }

  private:
    std::optional<events::Alert> m_last;
    bool m_pending = false;                           // the previous check found that it should fire or resolve
    std::pair<std::uint64_t, events::Day> m_checked;  // the version of the scheduled payments, and the date
    base::Clock::Time m_next_check;
};

}  // namespace indoubt::operators
