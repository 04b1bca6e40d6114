// SPDX-License-Identifier: GPL-3.0-or-later
// Decides which events may be under way at the same time. An event waits until the earlier ones of its payment's chain are confirmed. An
// event without a chain, such as the opening of an account, waits for all earlier events, and all later ones wait for it.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "messaging/outbox/event.h"

namespace indoubt::delivery {

class ChainOrder {
  public:
    explicit ChainOrder(std::span<const outbox::Event> events) : m_events(events), m_states(events.size()) {}

    // Returns the index of the oldest event that may be sent now. Each index is returned once.
    std::optional<std::size_t> start_next();
    void confirm(std::size_t index);

    std::size_t confirmed_prefix() const { return m_prefix; }
    std::vector<std::size_t> confirmed_after_prefix() const;  // as offsets from the end of the prefix

  private:
    enum class State : std::uint8_t { waiting, started, confirmed };

    std::span<const outbox::Event> m_events;
    std::vector<State> m_states;
    std::size_t m_prefix = 0;
};

}  // namespace indoubt::delivery
