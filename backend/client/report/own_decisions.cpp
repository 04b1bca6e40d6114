// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/own_decisions.h"

#include <algorithm>

#include "base/shell_command.h"
#include "client/api/running.h"

namespace indoubt::report {
namespace {

using databases::Judgement;

// A copy of a cluster presumes that a payment has aborted, although the original may have committed it since. A copy that was not made by
// a restore shows only by its detached accounts.
bool may_be_a_copy(const client::ClusterInfo& info, const view::Transaction& payment) {
    return info.restored ||
           std::ranges::any_of(info.nodes, [&](const auto& node) { return payment.branch(node.node) && !node.accounts_problem.empty(); });
}

Judgement judgement_of(const view::Transaction& payment, const client::ClusterInfo& info) {
    const std::string& cluster = info.shape.name;
    const Text advise = msg("see %1", base::command_text("indoubtctl tx advise {}", payment.xid.text()));
    if (payment.heuristic != events::Heuristic::none || payment.damage)
        return {Judgement::Sure::unknown, {}, msg("its cluster has recorded a heuristic outcome; %1", advise), true};
    const bool commits = payment.decision == events::Outcome::commit && payment.decision_durable;
    const bool aborts =
        payment.state == view::PaymentState::aborted || (payment.decision == events::Outcome::abort && payment.decision_durable);
    if (commits)
        return {Judgement::Sure::certain, databases::Resolution::commit, msg("its cluster decided to commit: %1", cluster), false, cluster};
    if (aborts && may_be_a_copy(info, payment))
        return {Judgement::Sure::unknown,
                {},
                msg("its cluster has aborted it, but may be a copy that does not know what the original decided")};
    if (aborts)
        return {Judgement::Sure::certain, databases::Resolution::rollback, msg("its cluster decided to roll back: %1", cluster), false,
                cluster};
    return {Judgement::Sure::unknown, {}, msg("its cluster has not decided yet; %1", advise)};
}

void ask_cluster(const std::vector<client::Connection>& targets, const std::vector<std::string>& globals,
                 std::map<std::string, Judgement>& found) {
    const auto client = client::connect(targets);
    const auto info = client ? (*client)->info() : client.error();
    if (!info) return;
    for (const std::string& global : globals) {
        const auto xid = base::Xid::parse(global);
        if (!xid || xid->cluster != info->shape.tag()) continue;
        const auto payment = (*client)->show(*xid);
        if (!payment && payment.error().code != base::ErrorCode::not_found) return;
        const Judgement judgement =
            payment ? judgement_of(**payment, *info) : Judgement{Judgement::Sure::unknown, {}, msg("its cluster has no record of it")};
        // A restored copy has the identity of its original, and may have aborted what that has committed since.
        const auto [known, added] = found.emplace(global, judgement);
        if (!added && known->second.resolution != judgement.resolution)
            known->second = {Judgement::Sure::unknown, {}, msg("two copies of its cluster are running, and they disagree"), true};
    }
}

}  // namespace

databases::AskClusters own_decisions(std::vector<client::Connection> named) {
    return [named = std::move(named)](const std::vector<std::string>& globals) {
        std::map<std::string, Judgement> found;
        if (!named.empty()) ask_cluster(named, globals, found);
        for (const client::Running& cluster : client::running()) ask_cluster({cluster.connection}, globals, found);
        return found;
    };
}

}  // namespace indoubt::report
