// SPDX-License-Identifier: GPL-3.0-or-later
// Interbank clearing in a seeded run. In some runs, windows are closed and settled during the faults, and once more after all are repaired.
#pragma once
#include "verify/simulation/operators.h"
#include "view/fold/rows.h"

namespace indoubt::clearing {
struct Standing;
}

namespace indoubt::simulation {

// Whether the run of this seed has clearing. It uses its own random sequence, so that other runs are unaffected.
bool clears(std::uint64_t seed);

class Treasurer {
  public:
    explicit Treasurer(World& world, Coverage& coverage) : m_world(&world), m_coverage(&coverage) {}
    // Tight: each bank has a cap that a few payments reach, and too little money at the agent, so that the guarantee fund has to pay.
    enum class Means : std::uint8_t { ample, tight };
    static Means means_in(std::uint64_t seed);
    void open_accounts(Means means);
    events::PaymentPtr counted(events::PaymentPtr payment) const;
    // Closes the open window, settles what is due, or has the guarantee fund cover a bank's shortfall, whichever applies.
    void plan(std::int64_t at_ns);

  private:
    void act();
    bool correct_dismissals(const view::View& view);  // false: none awaits its correction
    void cover(const clearing::Standing& standing);
    World* m_world;
    Coverage* m_coverage;
    int m_windows = 0, m_covers = 0;
    bool m_was_short = false;  // the agent has rejected a settlement for insufficient funds
    std::string m_last;        // the number of the last window
};

}  // namespace indoubt::simulation
