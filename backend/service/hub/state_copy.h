// SPDX-License-Identifier: GPL-3.0-or-later
// A view's state at one point of the stream, from which a later reader can start. It is restated as events: those of nodes, the accounts,
// and the events of unfinished payments. Immutable; any thread.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "service/hub/open_events.h"
#include "view/fold/view.h"

namespace indoubt::operators {

class StateCopy {
  public:
    StateCopy() = default;
    StateCopy(const view::View& view, OpenEvents& open);  // It prunes `open` first.

    // Events that bring an empty view to this state. They are not in the order of their positions.
    void restate(const TakeEvent& take) const;
    std::vector<events::Event> restate() const;
    void restate(const Xids& payments, const TakeEvent& take) const;  // only nodes, faults and these payments
    // The flow from the second `since` on, to be folded before the state. `begun` is the number of all payments so far.
    std::vector<events::Event> flow(std::int64_t since, std::uint64_t begun) const;

    const view::View& tables() const { return m_tables; }  // View::without_payments()
    const OpenEvents& open() const { return m_open; }
    // The memory that a copy ends up not sharing with the view, roughly.
    static std::size_t bytes(const view::View& view, const OpenEvents& open);

  private:
    view::View refolded() const;
    void restate_accounts(const TakeEvent& take) const;

    view::View m_tables;
    OpenEvents m_open;
};

}  // namespace indoubt::operators
