// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/explore/scout.h"

#include <pthread.h>

#include <algorithm>

#include "verify/simulation/explore/likely.h"

namespace indoubt::simulation::explore {

Scout::Scout(const ExploreOptions& options) {
    if (options.shortest) {
        m_finding = std::async(std::launch::deferred, [] { return std::optional<Finding>(); });
        return;
    }
    Bounds bounds;
    bounds.states_max = std::min(options.bounds.states_max, options.likely_states_max);
    bounds.memory_bytes_max = std::min<std::uint64_t>(options.bounds.memory_bytes_max, 256u << 20);
    m_finding = std::async(std::launch::async, [this, setup = options.setup, bounds] { return look(setup, bounds); });
}

std::optional<Scout::Finding> Scout::look(ClusterSetup setup, const Bounds& bounds) {
    pthread_setname_np(pthread_self(), "explore-likely");
    setup.patient = !setup.accurate_detector;
    ClusterModel model(setup);
    const LikelyTrace found = search_likely_traces(model, bounds, [this] { return !m_called_off; });
    if (found.invariant.empty()) return {};
    m_has_found = true;
    return Finding{violation_of(model, base::term(found.invariant), found.trace_steps), found.states};
}

}  // namespace indoubt::simulation::explore
