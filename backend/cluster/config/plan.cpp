// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/config/plan.h"

#include <algorithm>

#include "accounts/factory/factory.h"
#include "base/text.h"
#include "base/time_zone.h"

namespace indoubt::cluster {
namespace {

// What the files of the nodes show. A new directory has no participants.
hosts::Configuration found_in(const DataDirectory& directory) {
    const auto made = directory.made_as();
    hosts::Configuration found = made.value_or(hosts::Configuration{
        .environment = "sandbox", .participants = directory.participants_found(), .faults = directory.managers_found() / 2});
    directory.read_released_settings(found);
    if (made) {
        found.faults = made->faults;
        found.colocated = made->colocated;
        found.participants = std::max(made->participants, directory.participants_found());  // Banks may have been added since.
    }
    return found;
}

base::Result<> check_same_nodes(const hosts::Configuration& wanted, const hosts::Configuration& found, int stored_participants,
                                const DataDirectory& directory) {
    const std::string path = directory.path().string();
    const bool adds_banks = wanted.participants == stored_participants && stored_participants > found.participants;
    if (found.participants > 0 && wanted.participants != found.participants && !adds_banks)
        return base::failed_precondition(
            msg("the directory %1 contains a cluster of %2 participants; start it with --participants %3, or choose another directory",
                path, found.participants, found.participants));
    if (wanted.colocated && found.faults > 0 && !found.colocated)
        return base::failed_precondition(
            msg("the directory %1 contains a cluster with dedicated coordinator nodes; start it without --colocated, or choose another "
                "directory",
                path));
    // The nodes' logs verify the coordinators of a colocated cluster when they are opened.
    if (wanted.faults == found.faults || (wanted.colocated && !found.colocated) || directory.managers_found() == 0) return base::Ok{};
    return base::failed_precondition(
        found.faults > 0
            ? msg("the directory %1 contains a cluster of %2 coordinator nodes; start it with --faults %3, or choose another directory",
                  path, 2 * found.faults + 1, found.faults)
            : msg("the directory %1 contains a cluster of 1 coordinator node; start it with --faults 0, or choose another directory",
                  path));
}

}  // namespace

base::Result<> complete(ClusterOptions& options, const DataDirectory& directory) {
    if (options.xa) {
        configure(options, overridden({.name = "Databases", .environment = "sandbox"}, options));
        return base::Ok{};
    }
    options.time_zone_given = !options.time_zone.empty();
    options.environment_given = !options.environment.empty();
    const auto stored = directory.configuration();
    if (!stored) return stored.error();
    const hosts::Configuration found = found_in(directory);
    hosts::Configuration defaults = stored->value_or(found);
    if (!*stored) {
        if (defaults.participants == 0) defaults.participants = hosts::participants_for(options.banks);
        const std::string environment = overridden(defaults, options).environment;
        if (defaults.name.empty() || defaults.name == "Local sandbox") defaults.name = "Local " + environment;
        defaults.demo_accounts = hosts::opens_demo_accounts_by_default(environment);
        defaults.time_zone = base::machine_time_zone();
        defaults.accounts.clear();
    }
    options.logged_accounts = found.accounts;  // Opening replaces these with the latest addresses.
    options.accounts = factory::with_verified_tls(options.accounts, *stored ? defaults.accounts : found.accounts);
    const hosts::Configuration wanted = overridden(defaults, options);
    if (auto same = check_same_nodes(wanted, found, defaults.participants, directory); !same) return same;
    if (auto valid = wanted.validate(); !valid) return valid;
    if (auto allowed = check_bench_accounts(options, wanted.environment); !allowed) return allowed;
    factory::Addresses addresses = wanted.accounts;
    addresses.insert(found.accounts.begin(), found.accounts.end());
    if (auto usable = factory::check_cluster(addresses, wanted.participants, wanted.protocol); !usable) return usable;
    configure(options, wanted);
    return base::Ok{};
}

}  // namespace indoubt::cluster
