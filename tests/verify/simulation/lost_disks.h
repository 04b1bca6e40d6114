// SPDX-License-Identifier: GPL-3.0-or-later
// Random runs in which one node, or the coordinator and another node, restart with an older or empty disk. No protocol covers this, but the
// cluster guarantees that no branch aborts what another has committed, and that once nothing is in doubt the balances are as if no disk had
// been lost.
#pragma once
#include <map>
#include <optional>
#include <string>

#include "verify/simulation/seed.h"
#include "verify/simulation/seed_payments.h"
#include "verify/simulation/world.h"

namespace indoubt::tests {

// The total of all accounts minus their opening balances. Empty if a branch is in doubt, its node is down, or an outcome was forced.
inline std::optional<std::map<std::string, std::int64_t>> gained(const simulation::World& world) {
    for (const auto& event : world.trace())
        if (event.kind == events::EventKind::append && event.record() && event.record()->kind == events::RecordKind::heuristic)
            return std::nullopt;
    std::map<std::string, std::int64_t> sums;
    for (const auto node : world.participants()) {
        const runtime::Core* core = world.core(node);
        if (!core || core->losses().open()) return std::nullopt;
        for (const auto& [xid, stands] : core->describe())  // a lost branch holds only the accounts that are known
            if (const auto* branch = core->instance(xid, false); branch && branch->phase() == commit::Phase::prepared) return std::nullopt;
        const auto& accounts = core->books().ledger().accounts();
        for (const auto& opening : simulation::seed_accounts(node)) {
            const auto* found = accounts.find(opening.name());
            if (!found) continue;
            if (found->held_minor != 0 || found->expected_minor != 0) return std::nullopt;
            const bool lacks_opening = core->losses().unopened().contains(opening.name());
            sums[std::string(opening.currency.code())] += found->posted_minor - (lacks_opening ? 0 : opening.posted_minor);
        }
    }
    return sums;
}

struct LostDisks {
    int judged = 0;
    std::string broken;
};

inline LostDisks lose_disks(const std::string& protocol, int disks, std::uint64_t first, std::uint64_t last) {
    LostDisks found;
    for (std::uint64_t seed = first; seed <= last; ++seed) {
        const auto broken = [&](const std::string& what) {
            found.broken += protocol + ", " + std::to_string(disks) + " lost, seed " + std::to_string(seed) + ": " + what + "\n";
        };
        simulation::SeedOptions options;
        options.protocol = protocol;
        options.lost_disks = disks;
        options.at_end = [&](const simulation::World& world) {
            const auto sums = gained(world);
            found.judged += sums ? 1 : 0;
            if (sums)
                for (const auto& [currency, sum] : *sums)
                    if (sum != 0) broken(std::to_string(sum) + " " + currency + " too much");
        };
        const auto report = simulation::run_seed(seed, options);
        if (!report.problem.empty() && report.committed + report.aborted > 0) broken(report.problem);
        for (const auto& check : report.checks)
            if (!check.holds && check.name == "TCConsistent") broken(check.why);
    }
    return found;
}

}  // namespace indoubt::tests
