// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/reach.h"

#include <algorithm>

namespace indoubt::simulation {

using runtime::FaultAct;
using runtime::FaultRule;

bool Reach::carries(NodeId from, NodeId to, events::MessageKind kind, const Xid& xid) const {
    if (!there(from) || !there(to)) return false;
    if (from == to) return true;
    if (!m_world->network().open(from, to) || m_world->network().loss_per_thousand >= 1000) return false;
    const auto strikes = [&](const FaultRule& rule) {
        if (rule.act == FaultAct::crash || rule.times != 0 || (!rule.xid.empty() && rule.xid != xid)) return false;
        if (rule.what != "any" && rule.what != events::word(kind)) return false;
        return rule.covers(from, to);
    };
    // As in the FaultBox, the first matching rule applies: once at the sender, and once at the recipient for rules that hold messages.
    const auto leaving =
        std::find_if(m_rules.begin(), m_rules.end(), [&](const FaultRule& rule) { return rule.act != FaultAct::hold && strikes(rule); });
    const auto arriving =
        std::find_if(m_rules.begin(), m_rules.end(), [&](const FaultRule& rule) { return rule.act == FaultAct::hold && strikes(rule); });
    if (arriving != m_rules.end()) return false;
    if (leaving == m_rules.end() || leaving->act == FaultAct::duplicate) return true;
    return leaving->act == FaultAct::delay && leaving->delay_ms < base::limits::backoff_most_ms;
}

}  // namespace indoubt::simulation
