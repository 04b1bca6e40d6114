// SPDX-License-Identifier: GPL-3.0-or-later
// The search along likely traces (likely.h), on its own thread and model beside the complete search. It ends after a number of states and
// never by time, so the caller gets the same answer on every run. Its memory, 256 MiB at most, is not counted in that of the complete
// search.
#pragma once
#include <atomic>
#include <future>
#include <optional>

#include "verify/simulation/explore/run.h"

namespace indoubt::simulation::explore {

class Scout {
  public:
    struct Finding {
        Violation violation;
        std::uint64_t states = 0;  // visited
    };

    // With `options.shortest` it does not search.
    explicit Scout(const ExploreOptions& options);
    ~Scout() { m_called_off = true; }

    bool has_found() const { return m_has_found; }  // does not wait
    // Waits for the search to end. Empty if it found nothing.
    const std::optional<Finding>& finding() const { return m_finding.get(); }

  private:
    std::optional<Finding> look(ClusterSetup setup, const Bounds& bounds);

    std::atomic<bool> m_called_off = false, m_has_found = false;
    std::shared_future<std::optional<Finding>> m_finding;  // last: its destructor waits for the thread, which uses the others
};

}  // namespace indoubt::simulation::explore
