// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/plan.h"

#include <algorithm>

#include "accounts/factory/factory.h"
#include "base/text.h"

namespace indoubt::cluster {

base::Result<Plan> plan_of(const ClusterOptions& options, const DataDirectory& directory) {
    const auto made = directory.made_as();
    const int found = made ? made->participants : directory.participants_found();
    const int participants = options.participants.value_or(found > 0 ? found : 3);
    if (found > 0 && participants != found)
        return base::failed_precondition(
            msg("the directory %1 contains a cluster of %2 participants; start it with --participants %3, or choose another directory",
                directory.path().string(), found, found));
    Started before = directory.started();
    if (made) before.colocated_faults = made->colocated ? made->faults : 0;
    const int managers = made ? made->colocated ? 1 : 2 * made->faults + 1 : directory.managers_found();
    const int faults_found = std::max(managers / 2, before.colocated_faults);
    const int faults = options.faults.value_or(faults_found);
    if (options.colocated && managers > 1)
        return base::failed_precondition(
            msg("the directory %1 contains a cluster with dedicated coordinator nodes; start it without --colocated, or choose another "
                "directory",
                directory.path().string()));
    const bool reminded = options.colocated && faults > 0;  // the nodes' logs verify this later
    if (managers > 0 && faults != faults_found && !reminded)
        return base::failed_precondition(
            faults_found > 0
                ? msg("the directory %1 contains a cluster of %2 coordinator nodes; start it with --faults %3, or choose another directory",
                      directory.path().string(), 2 * faults_found + 1, faults_found)
                : msg("the directory %1 contains a cluster of 1 coordinator node; start it with --faults 0, or choose another directory",
                      directory.path().string()));
    ClusterOptions wanted = options;
    if (!wanted.protocol) wanted.protocol = before.protocol.value_or(events::ProtocolChoice{});
    wanted.protocol->cooperative = wanted.protocol->cooperative || wanted.cooperative;
    wanted.colocated = wanted.colocated || before.colocated_faults > 0;
    if (wanted.colocated && participants < 2 * faults)
        return base::invalid_argument(
            msg("colocated: each of the %1 additional acceptors or replicas needs a participant node", 2 * faults));
    if (made) wanted.accounts.insert(made->accounts.begin(), made->accounts.end());  // Opening replaces these with the latest addresses.
    if (const auto usable = factory::check_cluster(wanted.accounts, participants, wanted.protocol->name); !usable) return usable.error();
    Plan plan;
    plan.shape = make_shape(wanted, participants, faults);
    plan.started = {plan.shape.protocol, wanted.colocated ? faults : 0};
    return plan;
}

}  // namespace indoubt::cluster
