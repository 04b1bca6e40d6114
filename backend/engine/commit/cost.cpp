// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/commit/cost.h"

#include <algorithm>

#include "base/text.h"

namespace indoubt::commit {

namespace {

std::optional<CostFigures> asked(const std::string& protocol, const CostQuestion& question) {
    const bool makes_sense = question.noes + question.readers <= question.participants && (question.noes == 0 || question.readers == 0);
    const auto cost = declared_of(protocol).cost;
    return cost && makes_sense ? cost(question) : std::nullopt;
}

}  // namespace

std::optional<CostFigures> cost_due(const std::string& protocol, std::uint32_t n, std::uint32_t f, std::uint32_t noes, std::uint32_t readers) {
    return asked(protocol, {Convention::as_built, n, f, noes, readers, false});
}

std::optional<CostFigures> cost_in(const events::ClusterShape& cluster, const std::string& protocol, std::uint32_t n, std::uint32_t noes, std::uint32_t readers) {
    if (declared_of(protocol).uses_store) return std::nullopt;  // The trace of a live payment does not include etcd.
    const auto managers = cluster.managers();
    if (std::any_of(managers.begin(), managers.end(), [&](events::NodeId node) { return cluster.participates(node); })) return std::nullopt;
    return cost_due(protocol, n, static_cast<std::uint32_t>(managers.size() / 2), noes, readers);
}

std::optional<CostFigures> cost_seen(const std::string& protocol, std::uint32_t n, std::size_t managers, std::uint32_t noes, std::uint32_t readers) {
    if (declared_of(protocol).replicates || declared_of(protocol).uses_store) return std::nullopt;
    return cost_due(protocol, n, static_cast<std::uint32_t>(managers / 2), noes, readers);
}

std::vector<CostCase> cost_cases(const std::string& protocol, std::uint32_t n, std::uint32_t f, bool colocated) {
    std::vector<CostCase> list;
    if (colocated && n < f + 1) return list;  // each active manager needs a participant's node
    const auto add = [&](const Text& name, Convention convention, std::uint32_t noes, std::uint32_t readers) {
        if (const auto due = asked(protocol, {convention, n, f, noes, readers, colocated})) list.push_back({name, convention, noes, readers, *due});
    };
    if (colocated) {
        add(msg("commit, Gray-Lamport, co-located"), Convention::gray_lamport, 0, 0);
        return list;
    }
    add(msg("commit, as built"), Convention::as_built, 0, 0);
    if (n > 1) add(msg("commit, Gray-Lamport"), Convention::gray_lamport, 0, 0);  // the initiator is one of several
    add(msg("commit, without final ACKs"), Convention::unacknowledged, 0, 0);
    for (std::uint32_t k = 1; k <= n; ++k) add(msg("abort, %1 NO", k), Convention::as_built, k, 0);
    for (std::uint32_t r = 1; r <= n; ++r) add(r == n ? msg("commit, all read-only") : msg("commit, %1 read-only", r), Convention::as_built, 0, r);
    return list;
}

}  // namespace indoubt::commit
