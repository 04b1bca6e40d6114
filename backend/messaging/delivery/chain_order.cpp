// SPDX-License-Identifier: GPL-3.0-or-later
#include "messaging/delivery/chain_order.h"

#include <set>
#include <string_view>

namespace indoubt::delivery {

std::optional<std::size_t> ChainOrder::start_next() {
    std::set<std::string_view> unfinished;
    for (std::size_t index = m_prefix; index < m_events.size(); ++index) {
        if (m_states[index] == State::confirmed) continue;
        const std::string_view chain = m_events[index].chain;
        const bool is_next = chain.empty() ? index == m_prefix : unfinished.insert(chain).second;
        if (is_next && m_states[index] == State::waiting) {
            m_states[index] = State::started;
            return index;
        }
        if (chain.empty()) break;
    }
    return std::nullopt;
}

void ChainOrder::confirm(std::size_t index) {
    INDOUBT_CHECK(m_states.at(index) == State::started, "only a sent event is confirmed");
    m_states[index] = State::confirmed;
    while (m_prefix < m_states.size() && m_states[m_prefix] == State::confirmed) ++m_prefix;
}

std::vector<std::size_t> ChainOrder::confirmed_after_prefix() const {
    std::vector<std::size_t> offsets;
    for (std::size_t index = m_prefix; index < m_states.size(); ++index)
        if (m_states[index] == State::confirmed) offsets.push_back(index - m_prefix);
    return offsets;
}

}  // namespace indoubt::delivery
