// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/components.h"

#include "service/convert/users_file.h"
#include "service/host/request_counter.h"
#include "storage/disk/directory_files.h"

namespace indoubt::operators {

Components::Components(Host& cluster, const std::string& token, const std::optional<OperatorServer::Gateway>& as_gateway)
    : host(cluster),
      gateway(as_gateway),
      users(host.facts().shape.environment, [this](const Users::State& state) { return write_users_file(host, state); }),
      gate(users, refusals, call_limits, gateway ? gateway->role.owner_token_hash : token, gateway.has_value(), &host.settings()) {
    const bool is_primary = !gateway || gateway->role.primary;
    host.requests().set_primary(is_primary);
    host.settings().read_files(!is_primary && gateway->settings_delay.count() > 0);
    if (!gateway) following.emplace(host.history());
    const auto reload_file = [this](const std::string& file) { reload(file); };
    if (!is_primary) {
        recovery.emplace(host, false, reload_file);
        return;
    }
    admission.emplace(host, &users);
    settlement.emplace(host, *admission);
    lag.emplace(host, subscriptions);
    alerts.emplace(host, &*lag, &admission->risk(), &*settlement, &admission->bank_gate());
    recovery.emplace(host, true, reload_file);
    webhooks.emplace(host, subscriptions);
    intents.start();
}

Result<> Components::load_users() {
    auto state = read_users_file(host.facts().data_directory);
    if (!state) return state.error();
    host.settings().reread(storage::users_file);
    users.restore(std::move(state).value());
    lasting.end_of_who_is_gone();
    return base::Ok{};
}

Result<std::int64_t> Components::application_added_ns(const std::string& name) const {
    if (!users.is_loaded()) return base::unavailable(msg("the applications are still being read; try again in a moment"));
    if (const auto application = users.application(name)) return application->added_ns;
    return base::not_found(msg("application %1 does not exist; `indoubtctl application list` shows all applications", name));
}

void Components::reload(const std::string& file) {
    if (file == storage::users_file) {
        auto state = read_users_file(host.facts().data_directory);
        users.restore(state ? std::move(state).value() : Users::State());
    }
    if (file == indoubt::subscriptions::file_name) subscriptions.reload();
    if (!admission) return;
    if (file == storage::risk_file) admission->risk().reload();
    if (file == storage::types_file) admission->types().reload();
    if (file == rules::book_file) alerts->reload();
}

void Components::stop() {
    intents.stop();
    if (recovery) recovery->stop();
    if (alerts) alerts->stop();
    if (lag) lag->stop();
    if (webhooks) webhooks->stop();
    feed_pages.worker().stop();
    if (settlement) settlement->stop();
    queued.stop();
    if (admission) admission->stop();
    statuses->stop();
    for (Worker* worker :
         {&clock,   &queries,    &payments, &searches, &exports,     &records,  &past,   &causes,  &trials,  &subscription_calls,
          &reports, &rule_calls, &settling, &audit,    &differences, &accounts, &orders, &answers, &control, &backups})
        worker->stop();
    refusals.stop();  // The workers may still have reported rejections to it.
}

}  // namespace indoubt::operators
