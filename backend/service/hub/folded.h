// SPDX-License-Identifier: GPL-3.0-or-later
// A fold that keeps only what a later reader needs to start from it. Not thread-safe.
#pragma once
#include <utility>

#include "service/hub/state_copy.h"
#include "view/fold/view.h"

namespace indoubt::operators {

class Folded {
  public:
    Folded() { m_view.set_retained_max(finished_payments_max); }

    void fold(events::Event&& event) {  // in the order of the stream
        m_view.fold(event);
        m_open.add(std::move(event));
        if (m_open.prune_due()) m_open.prune(m_view);
    }
    const view::View& view() const { return m_view; }
    StateCopy state() { return {m_view, m_open}; }
    std::vector<events::Event> restate() { return state().restate(); }

  private:
    static constexpr std::size_t finished_payments_max = 2048;  // Their last records may still arrive.
    view::View m_view;
    OpenEvents m_open;
};

}  // namespace indoubt::operators
