// SPDX-License-Identifier: GPL-3.0-or-later
// The transitions between the states that a search has seen. The search does not store them, so the model recomputes them, on two threads
// if the model allows that.
#pragma once
#include <span>
#include <vector>

#include "verify/simulation/explore/helper_thread.h"
#include "verify/simulation/explore/search.h"

namespace indoubt::simulation::explore {

struct Transition {
    std::uint32_t action, to;
};

class Transitions {
  public:
    static constexpr std::size_t batch = 2048;  // enough states to be worth splitting between threads

    Transitions(Model& model, const StateSet& seen) : m_model(model), m_seen(seen) {}

    // Calls `visit` for each of the states, in their order and on this thread, with its transitions to states that were seen.
    void each(const std::vector<std::uint32_t>& ids, const std::function<void(std::uint32_t id, std::span<const Transition>)>& visit);

  private:
    Model& m_model;
    const StateSet& m_seen;
    std::vector<std::vector<Transition>> m_found;  // by index in `ids`
    SecondCore m_second;
};

}  // namespace indoubt::simulation::explore
