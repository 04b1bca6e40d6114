// SPDX-License-Identifier: GPL-3.0-or-later
// What an operator may see of a node in a state: all that it has on disk and says now, or, when it is out of reach, what was seen of its disk at
// any time before, or nothing. Told as the events that a live cluster would send, so that it is read by the fold that everybody uses.
#pragma once
#include <functional>
#include <map>
#include <vector>

#include "verify/simulation/explore/local_states.h"
#include "view/fold/view.h"

namespace indoubt::simulation::explore {

using Distortion = std::function<void(events::Event&)>;

class Sights {
  public:
    Sights(std::shared_ptr<const events::ClusterShape> shape, const Xid& xid) : m_shape(std::move(shape)), m_xid(xid) {}

    // Numbers of all that may be seen of it; sorted. `remembers`: also what was seen before it was lost.
    std::vector<std::uint32_t> of(const LocalState& local, bool remembers);
    // What somebody knows who sees so much of each node.
    view::View together(const std::vector<std::uint32_t>& sights, const Distortion& distort = {}) const;
    bool shows_prepared(std::uint32_t sight) const;

  private:
    using Seen = std::vector<events::Event>;
    Seen seen(const LocalState& local, std::size_t records, view::NodeState contact) const;
    std::uint32_t number(Seen&& seen);

    std::shared_ptr<const events::ClusterShape> m_shape;
    Xid m_xid;
    std::vector<Seen> m_seen;
    std::map<std::vector<std::uint64_t>, std::uint32_t> m_numbers;
};

}  // namespace indoubt::simulation::explore
