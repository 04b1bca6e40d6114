// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/explore/transitions.h"

#include <algorithm>

namespace indoubt::simulation::explore {

void Transitions::each(const std::vector<std::uint32_t>& ids,
                       const std::function<void(std::uint32_t, std::span<const Transition>)>& visit) {
    if (ids.empty()) return;
    m_found.resize(std::max(m_found.size(), ids.size()));
    const std::size_t length = m_model.concurrent() ? batch / 16 : ids.size();
    m_second.share((ids.size() + length - 1) / length, [&](std::size_t piece) {
        Successors next(m_model.words());
        for (std::size_t at = piece * length; at < std::min(ids.size(), (piece + 1) * length); ++at) {
            next.clear();
            m_model.successors(m_seen.state(ids[at]), next);
            m_found[at].clear();
            for (std::size_t i = 0; i < next.size(); ++i)
                if (const std::uint32_t to = m_seen.find(next.state(i)); to != StateSet::none) m_found[at].push_back({next.action(i), to});
        }
    });
    for (std::size_t at = 0; at < ids.size(); ++at) visit(ids[at], m_found[at]);
}

}  // namespace indoubt::simulation::explore
