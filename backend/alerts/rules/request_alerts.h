// SPDX-License-Identifier: GPL-3.0-or-later
// The findings about the share of failed requests, and why an alert that depends on traffic has ended. One thread at a time.
//
// A finding begins when the share of the last minute reaches the threshold. It ends when that share is below it, when the latest requests
// show a clear recovery, or when no request is left in the minute.
#pragma once
#include <optional>

#include "alerts/rules/findings.h"
#include "alerts/rules/request_window.h"

namespace indoubt::rules {

class RequestAlerts {
  public:
    Findings update(const RequestWindow::Reading& reading);

    struct Ending {
        Text text = {};
        bool traffic_stopped = false;  // Nothing shows that the problem is resolved.
    };
    // For a built-in alert that is resolving now. Empty if the requests say nothing about its end.
    std::optional<Ending> ending_of(const BuiltInRule& rule, const RequestWindow::Reading& reading) const;

  private:
    struct Share {
        bool counts_funds = false, found = false;
        bool recovered = false;     // Enough requests showed that the last finding was over.
        std::int64_t ended_ns = 0;  // The next finding must not begin earlier, because its start identifies the alert.
        void update(const RequestWindow::Reading& reading, bool may_begin);
        std::int64_t since_ns(const RequestWindow::Reading& reading) const;
        std::uint64_t failed(const RequestWindow::Counts& counts) const { return counts.failed - (counts_funds ? 0 : counts.lacked_funds); }
    };
    Share m_critical, m_warning{true};
};

}  // namespace indoubt::rules
