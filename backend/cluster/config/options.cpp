// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/config/options.h"

#include "cluster/config/memory.h"

namespace indoubt::cluster {

base::Result<> validate(const ClusterOptions& options) {
    if (options.data_directory.empty()) return base::invalid_argument(msg("data: a data directory is required"));
    // The stored configuration is not known yet, so each option that is left out gets a value that fits all others.
    hosts::Configuration given = overridden({.name = "-", .participants = base::limits::participants_max}, options);
    given.banks.clear();
    if (auto valid = given.validate(); !valid) return valid;
    if (!options.accept_loss.empty() && options.accept_note.reason.empty())
        return base::invalid_argument(
            msg("reason: required, because %1 cannot recover the lost records afterwards", options.accept_loss.front().name()));
    if (options.memory_mb < memory_mb_min) return base::invalid_argument(msg("memory: must be at least %1 MB", memory_mb_min));
    if (options.bench_accounts > 10'000'000) return base::invalid_argument(msg("bench accounts: at most 10,000,000 per participant"));
    return check_bench_accounts(options, options.environment);
}

base::Result<> check_bench_accounts(const ClusterOptions& options, const std::string& environment) {
    if (options.bench_accounts == 0 || environment != "production") return base::Ok{};
    return base::invalid_argument(msg("--bench-accounts opens accounts with invented balances, so it cannot be used in production"));
}

hosts::Configuration overridden(hosts::Configuration configuration, const ClusterOptions& options) {
    if (!options.name.empty()) configuration.name = options.name;
    if (!options.environment.empty()) configuration.environment = options.environment;
    if (!options.time_zone.empty()) configuration.time_zone = options.time_zone;
    if (options.protocol) {
        configuration.protocol = options.protocol->name;
        configuration.cooperative = options.protocol->cooperative;
    }
    configuration.cooperative = configuration.cooperative || options.cooperative;
    configuration.participants = options.participants.value_or(configuration.participants);
    configuration.faults = options.faults.value_or(configuration.faults);
    configuration.colocated = configuration.colocated || options.colocated;
    if (options.prepare_timeout_ms != 0) configuration.prepare_timeout_ms = options.prepare_timeout_ms;
    if (options.lock_timeout_ms != 0) configuration.lock_timeout_ms = options.lock_timeout_ms;
    configuration.demo_accounts = options.story_accounts.value_or(configuration.demo_accounts);
    for (const auto& [node, bank] : options.banks) configuration.banks[node] = bank;
    for (const auto& [node, address] : options.accounts) configuration.accounts[node] = address;
    return configuration;
}

void configure(ClusterOptions& options, const hosts::Configuration& configuration) {
    options.name = configuration.name;
    options.environment = configuration.environment;
    options.time_zone = configuration.time_zone;
    options.protocol = {configuration.protocol, configuration.cooperative};
    options.participants = configuration.participants;
    options.faults = configuration.faults;
    options.colocated = configuration.colocated;
    options.prepare_timeout_ms = configuration.prepare_timeout_ms;
    options.lock_timeout_ms = configuration.lock_timeout_ms;
    options.story_accounts = options.story_accounts.value_or(true) && configuration.demo_accounts;
    options.banks = configuration.banks;
    options.accounts = configuration.accounts;
}

Text demo_accounts_warning() {
    return msg(
        "this production cluster has demo accounts with invented balances; pay each balance out with `indoubtctl submit --type cash`, and "
        "then use `indoubtctl account close`");
}

}  // namespace indoubt::cluster
