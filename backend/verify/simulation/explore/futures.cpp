// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/explore/futures.h"

#include <algorithm>
#include <numeric>

#include "verify/simulation/explore/transitions.h"

namespace indoubt::simulation::explore {

std::vector<std::uint8_t> futures_of(Model& model, const StateSet& seen, const std::function<std::uint8_t(const std::uint32_t*)>& decided,
                                     const std::function<void(std::uint32_t, std::uint32_t, std::uint32_t)>& visit) {
    std::vector<std::uint8_t> futures(seen.size());
    std::vector<std::uint32_t> next;  // of all states, one after the other
    std::vector<std::uint64_t> begin{0};
    Transitions transitions(model, seen);
    std::vector<std::uint32_t> ids;
    for (std::uint32_t first = 0; first < seen.size(); first += Transitions::batch) {
        ids.resize(std::min<std::size_t>(Transitions::batch, seen.size() - first));
        std::iota(ids.begin(), ids.end(), first);
        transitions.each(ids, [&](std::uint32_t id, std::span<const Transition> found) {
            futures[id] = decided(seen.state(id));
            for (const auto& [action, to] : found) {
                visit(action, id, to);
                if (to != id) next.push_back(to);
            }
            begin.push_back(next.size());
        });
    }
    // States found later are mostly nearer to the end: from the back, until nothing changes.
    for (bool changed = true; changed;) {
        changed = false;
        for (std::uint32_t id = seen.size(); id-- > 0;) {
            std::uint8_t all = futures[id];
            for (std::uint64_t i = begin[id]; i < begin[id + 1]; ++i) all |= futures[next[i]];
            changed = changed || all != futures[id];
            futures[id] = all;
        }
    }
    return futures;
}

}  // namespace indoubt::simulation::explore
