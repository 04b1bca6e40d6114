// SPDX-License-Identifier: GPL-3.0-or-later
#include "console/support/protocol_case.h"

#include <algorithm>

#include "base/check.h"
#include "verify/simulation/scenario.h"
#include "verify/simulation/seed.h"

namespace indoubt::tests {

ProtocolCase protocol_case(const std::string& scenario, std::int64_t moment_ms) {
    const auto result = simulation::run_scenario(scenario, "a moment");
    INDOUBT_CHECK(result.ok(), result ? "" : result.error().message.c_str());
    INDOUBT_CHECK(!result->trace.empty() && result->transactions.size() == 1, "one payment");
    ProtocolCase made;
    made.xid = result->transactions.front().xid;
    std::int64_t begun = 0;  // steps count from the submit, which the scenario has at 0
    for (const auto& event : result->trace)
        if (event.kind == events::EventKind::submit) begun = event.hlc;
    for (const auto& event : result->trace) (event.hlc < begun + moment_ms * 1'000'000 ? made.until : made.later).push_back(event);
    return made;
}

std::vector<events::Event> random_run(const std::string& protocol, std::uint64_t seed) {
    simulation::SeedOptions options;
    options.protocol = protocol;
    options.keep_trace = true;
    std::vector<events::Event> trace = simulation::run_seed(seed, options).trace;
    std::ranges::stable_sort(trace, {}, events::position);
    return trace;
}

}  // namespace indoubt::tests
