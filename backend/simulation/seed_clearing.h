// SPDX-License-Identifier: GPL-3.0-or-later
// Banks that count what they owe each other. In some lives windows are closed and settled while things go wrong, and once more when all is
// healed.
#pragma once
#include "simulation/operators.h"

namespace indoubt::simulation {

bool clears(std::uint64_t seed);  // in the life of this seed; drawn from a sequence of its own, so that all other lives stay as they are

class Treasurer {
  public:
    explicit Treasurer(World& world, Coverage& coverage) : m_world(&world), m_coverage(&coverage) {}
    void open_accounts();
    events::PaymentPtr counted(events::PaymentPtr payment) const;
    // Closes the window that is open, or settles what is due, whichever there is.
    void plan(std::int64_t at_ns);

  private:
    void act();
    World* m_world;
    Coverage* m_coverage;
    int m_windows = 0;
    std::string m_last;  // the number of the last window
};

}  // namespace indoubt::simulation
