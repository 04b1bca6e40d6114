// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/alerts/accepted_loss.h"

#include <algorithm>
#include <chrono>
#include <vector>

#include "service/host/safeguard_logs.h"

namespace indoubt::operators {

rules::Findings findings_of_accepted_losses(const Host& host) {
    rules::Findings found;
    for (const auto& member : host.facts().shape.members) {
        const auto table = host.safeguards(member.node);
        if (const events::Safeguard* loss = table ? table->unacknowledged_loss() : nullptr)
            found.push_back({rules::checks::accepted_loss, member.node.name(),
                             msg("node %1 has lost records and was started with --accept-loss, so balances and payments may be missing",
                                 member.node.name()),
                             loss->found_ns});
    }
    return found;
}

bool is_accepted_loss_alert(const std::string& alert) {
    const rules::BuiltInName name = rules::built_in_name(alert);
    return !name.subject.empty() && name.rule->word == rules::checks::accepted_loss;
}

Result<> acknowledge_accepted_loss(Host& host, const std::string& alert, const Text& reason, const std::function<Result<>()>& audit) {
    if (reason.empty()) return base::invalid_argument(msg("reason: required to acknowledge a loss of records"));
    const auto node = NodeId::parse(rules::built_in_name(alert).subject);
    const auto table = node ? host.safeguards(*node) : nullptr;
    const events::Safeguard* loss = table ? table->unacknowledged_loss() : nullptr;
    if (!loss) return base::not_found(msg("the alert \"%1\" is not firing", alert));
    if (std::ranges::none_of(host.nodes(), [&node](const NodeFacts& one) { return one.node == *node && one.state == "up"; }))
        return base::unavailable(msg("node %1 is down; start it first", node->name()));
    if (auto audited = audit(); !audited) return audited;
    std::vector<events::Safeguard> seen;
    for (const auto& [key, one] : table->all()) {
        if (one->kind != events::Safeguard::Kind::loss || !one->unattended) continue;
        const events::Safeguard* earlier = table->find(events::Safeguard::Kind::loss_seen, one->name);
        seen.push_back({.kind = events::Safeguard::Kind::loss_seen,
                        .name = one->name,
                        .at_ns = std::max(host.now_ns(), earlier ? earlier->at_ns + 1 : 0),
                        .found_ns = one->found_ns});
    }
    if (auto written = write_safeguards(host, {*node}, seen, 1); !written) return written;

    // The caller's next command should not see the alert again.
    const auto is_firing = [&alert](const view::View& view) {
        return std::ranges::any_of(view.causes(view.last_hlc()),
                                   [&](const view::Cause& cause) { return cause.rule == alert && !cause.over(); });
    };
    base::Clock& clock = host.clock();
    for (const auto until = clock.now() + std::chrono::seconds(4); clock.now() < until && is_firing(host.hub().snapshot());)
        clock.sleep_for(std::chrono::milliseconds(50));
    return base::Ok{};
}

}  // namespace indoubt::operators
