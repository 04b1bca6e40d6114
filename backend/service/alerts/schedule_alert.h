// SPDX-License-Identifier: GPL-3.0-or-later
// The built-in alert for scheduled payments that were refused or have expired. It fires until an operator acknowledges it, and again at
// the next failure. It is logged like the alert of a rule, and its last record restores its state after a restart. Not thread-safe.
#pragma once
#include <cstdint>
#include <optional>

#include "base/clock.h"
#include "base/text.h"
#include "events/notes.h"
#include "view/fold/rows.h"

namespace indoubt::operators {

class ScheduleAlert {
  public:
    ScheduleAlert() = default;
    // Continues from the last record of this alert, which was written at `hlc`.
    ScheduleAlert(const events::Alert& last, std::int64_t hlc);

    // Returns the alert if it fires now, or if further failures have changed its text.
    std::optional<events::Alert> update(const view::View& view, base::Clock::Time now);
    // A due payment could not be checked against the block lists. Returns the alert unless it is already firing.
    std::optional<events::Alert> report_postponed(std::int64_t now_ns);
    // Covers the failures that the alert has reported so far.
    void acknowledge();
    std::int64_t since_ns() const { return m_since_ns; }  // 0: it is not firing

  private:
    std::int64_t m_since_ns = 0;
    std::int64_t m_acknowledged_ns = 0, m_reported_ns = 0;  // failures up to these times
    Text m_text;
    std::uint64_t m_version = 0;  // of the scheduled payments in the view
    base::Clock::Time m_next_update;
};

}  // namespace indoubt::operators
