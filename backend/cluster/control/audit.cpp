// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/control/audit.h"

#include <future>

#include "base/text.h"

namespace indoubt::cluster {

namespace {
constexpr auto audit_most = std::chrono::milliseconds(500);
}  // namespace

// The action is logged at the coordinator, or else at the next node that is up. The affected node is used only if there is no other, so
// that its unsynced records stay unsynced when it is crashed. The record is on disk before the action runs, unless that disk has stalled,
// because an emergency action must not wait for it.
bool Audit::write(Text action, const events::OperatorNote& note, base::NodeId struck) const {
    auto order = std::make_shared<events::OperatorNote>(note);
    order->action = std::move(action);
    if (!struck.empty()) order->facts.target = struck;
    if (!order->facts.target.empty()) order->facts.kind = events::NoteKind::action;
    std::vector<Member*> candidates;
    for (const auto& node : m_members)
        if (node->id() != struck) candidates.push_back(node);
    if (Member* last = m_members.find(struck)) candidates.push_back(last);
    for (Member* node : candidates) {
        const auto life = node->reach();
        if (!life) continue;
        const auto written = (*life)->ask(runtime::AuditOrder{0, order});
        if (!written) continue;
        if (written->wait_for(audit_most) != std::future_status::ready)
            m_log(Remark::trouble,
                  "node " + node->id().name() + " has not yet logged the action: " + order->action.english() + " by " + order->actor);
        return true;
    }
    return false;
}

}  // namespace indoubt::cluster
