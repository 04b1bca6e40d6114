// SPDX-License-Identifier: GPL-3.0-or-later
// Banks that count what they owe each other. In some lives windows are closed and settled while things go wrong, and once more when all is
// healed.
#pragma once
#include "verify/simulation/operators.h"

namespace indoubt::clearing {
struct Standing;
}

namespace indoubt::simulation {

bool clears(std::uint64_t seed);  // in the life of this seed; drawn from a sequence of its own, so that all other lives stay as they are

class Treasurer {
  public:
    explicit Treasurer(World& world, Coverage& coverage) : m_world(&world), m_coverage(&coverage) {}
    // Tight: each bank has a cap that a few payments reach, and too little money at the agent, so that the guarantee fund has to pay.
    enum class Means : std::uint8_t { ample, tight };
    static Means means_in(std::uint64_t seed);
    void open_accounts(Means means);
    events::PaymentPtr counted(events::PaymentPtr payment) const;
    // Closes the window that is open, settles what is due, or has the guarantee fund pay for who is short, whichever there is.
    void plan(std::int64_t at_ns);

  private:
    void act();
    void cover(const clearing::Standing& standing);
    World* m_world;
    Coverage* m_coverage;
    int m_windows = 0, m_covers = 0;
    bool m_was_short = false;  // the agent has refused a settlement for lack of money
    std::string m_last;        // the number of the last window
};

}  // namespace indoubt::simulation
