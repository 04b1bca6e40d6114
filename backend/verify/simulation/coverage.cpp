// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/coverage.h"

#include "verify/checks/check.h"
#include "verify/checks/rules.h"
#include "verify/simulation/fault_plan.h"

namespace indoubt::simulation {

namespace {

constexpr const char* fault_kinds[] = {
    "crash", "crash of all nodes", "crash at a protocol point", "restart", "sync in flight lost", "sync in flight landed in part", "sync in flight landed",
    "loss", "delay", "duplication", "late duplicate", "reordering", "one-way cut", "isolated node", "halves", "dropped message", "held message", "doubled message",
    "delayed message", "slow disk", "pause", "clock step", "clock drift", "snapshot", "operator abort", "operator heuristic commit", "operator heuristic rollback",
    "operator compensate", "operator forget", "operator retry", "operator refuse", "client retry", "retry after a forced outcome"};

}  // namespace

void Coverage::merge(const Coverage& other) {
    for (const auto& [name, count] : other.faults) faults[name] += count;
    for (const auto& [name, count] : other.points) points[name] += count;
    for (const auto& [name, count] : other.checks) checks[name] += count;
}

std::vector<std::string> Coverage::missing(std::string_view protocol) const {
    std::vector<std::string> list;
    for (const char* name : fault_kinds)
        if (!faults.contains(name)) list.emplace_back(name);
    for (const PointKind& point : point_kinds())
        for (const std::string& name : {"before " + point.name(), "after " + point.name()})
            if (!points.contains(name)) list.push_back("crash " + name);
    for (const std::string_view name : checks::check_names())
        if (const auto at = checks.find(std::string(name)); checks::concerns(name, protocol) && (at == checks.end() || at->second == 0)) list.push_back("invariant " + std::string(name));
    return list;
}

}  // namespace indoubt::simulation
