// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/components.h"

#include "service/convert/users_file.h"

namespace indoubt::operators {

Components::Components(Host& cluster, const std::string& token, const std::optional<OperatorServer::Gateway>& as_gateway)
    : host(cluster),
      gateway(as_gateway),
      users(host.facts().shape.environment, [this](const Users::State& state) { return write_users_file(host, state); }),
      gate(users, refusals, gateway ? gateway->role.owner_token_hash : token, gateway.has_value()) {
    if (!gateway) following.emplace(host.history());
    if (gateway && !gateway->role.primary) return;
    admission.emplace(host);
    settlement.emplace(host, *admission);
    lag.emplace(host, subscriptions);
    alerts.emplace(host, &*lag, &admission->risk());
    intents.start();
}

void Components::stop() {
    intents.stop();
    if (alerts) alerts->stop();
    if (lag) lag->stop();
    if (settlement) settlement->stop();
    queued.stop();
    if (admission) admission->stop();
    for (Worker* worker : {&clock, &queries, &payments, &searches, &exports, &records, &past, &causes, &trials, &subscription_calls,
                           &reports, &rule_calls, &settling, &audit, &differences, &accounts, &orders, &control, &backups})
        worker->stop();
    refusals.stop();  // The workers may still have reported rejections to it.
}

}  // namespace indoubt::operators
