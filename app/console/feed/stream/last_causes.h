// SPDX-License-Identifier: GPL-3.0-or-later
// Caches the causes. Deriving them takes milliseconds with thousands of stuck payments, and all panes ask in the same turn of the event
// loop. While time advances, causes that block about as many payments keep their order. GUI thread.
#pragma once
#include <cstdint>
#include <utility>
#include <vector>

#include "view/fold/view.h"
#include "view/queries/held_order.h"

namespace indoubt::console::feed {

class LastCauses {
  public:
    // `events`: how many the view has folded.
    const std::vector<view::Cause>& of(const view::View& view, std::uint64_t events, std::int64_t nowHlc) {
        constexpr std::int64_t soon = 50'000'000;  // too short a delay to be noticed
        const Key key{events, view.last_hlc(), nowHlc / soon};
        if (key != m_key) {
            constexpr std::int64_t goes_on = 10'000'000'000;  // a larger step is a jump to another point in time
            auto causes = view.causes(nowHlc);
            if (nowHlc >= m_nowHlc && nowHlc - m_nowHlc < goes_on) view::hold_order(view, causes, m_causes);
            m_causes = std::move(causes);
            m_nowHlc = nowHlc;
            m_key = key;
        }
        return m_causes;
    }

  private:
    struct Key {
        std::uint64_t events = 0;
        std::int64_t last_hlc = -1, now = 0;
        bool operator==(const Key&) const = default;
    };
    Key m_key;
    std::int64_t m_nowHlc = 0;
    std::vector<view::Cause> m_causes;
};

}  // namespace indoubt::console::feed
