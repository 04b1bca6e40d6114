// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/maintenance/new_cluster.h"

#include <chrono>
#include <future>

#include "accounts/factory/factory.h"
#include "net/security/files.h"
#include "storage/backup/backup.h"
#include "storage/disk/directory_files.h"

namespace indoubt::maintenance {
namespace {

base::Result<> test_address(base::NodeId node, const std::string& address, const std::stop_token& stop) {
    std::promise<ports::AccountsAnswer> promise;
    auto answer = promise.get_future();
    const auto accounts = factory::open({.address = address,
                                         .ids = {0, node},
                                         .answered = [&promise](ports::AccountsAnswer one) { promise.set_value(std::move(one)); },
                                         .waiting = [](const ports::AccountsWait&) {},
                                         .install = false});
    if (!accounts) return accounts.error();
    (*accounts)->call({.method = ports::AccountsMethod::recover});
    while (answer.wait_for(std::chrono::milliseconds(50)) != std::future_status::ready)
        if (stop.stop_requested()) return base::unavailable(msg("the request was cancelled"));
    // A database that lacks the tables reports a mismatch. The first start creates them.
    const ports::AccountsAnswer result = answer.get();
    return result.failed && !result.mismatch ? base::unavailable(result.text) : base::Result<>(base::Ok{});
}

}  // namespace

base::Result<> test_accounts(const hosts::Configuration& configuration, const std::stop_token& stop) {
    if (auto usable = factory::check_cluster(configuration.accounts, configuration.participants, configuration.protocol); !usable)
        return usable;
    for (const auto& [node, address] : configuration.accounts)
        if (const auto works = test_address(node, address, stop); !works)
            return base::Error{works.error().code, msg("accounts of %1: %2", node.name(), works.error().message)};
    return base::Ok{};
}

base::Result<> create_cluster(const hosts::Configuration& configuration, const std::filesystem::path& directory,
                              const std::stop_token& stop) {
    if (auto valid = configuration.validate(); !valid) return valid;
    if (auto works = test_accounts(configuration, stop); !works) return works;
    if (auto made = backup::make_empty(directory); !made) return made;
    return store_change(configuration, directory);
}

base::Result<hosts::Plan<hosts::Configuration>> plan_change(const std::filesystem::path& directory, const hosts::Change& change) {
    const auto has = [&](const std::filesystem::path& name) {
        std::error_code error;
        return std::filesystem::exists(directory / name, error);
    };
    if (has(storage::manifest_file)) return base::failed_precondition(msg("%1 is a backup, which cannot be changed", directory.string()));
    if (has(storage::host_marker) || (directory.filename() == "gateway" && has(std::filesystem::path("..") / storage::host_marker)))
        return base::failed_precondition(
            msg("%1 belongs to one host; use the directory that `indoubtctl cluster init` created", directory.string()));
    if (!has(storage::configuration_file))
        return base::not_found(
            msg("%1 is not the directory of a cluster, or the cluster has not been started since its upgrade", directory.string()));
    const auto before = hosts::Configuration::read(directory / storage::configuration_file);
    if (!before) return before.error();
    return hosts::plan_change(*before, change);
}

base::Result<> store_change(const hosts::Configuration& after, const std::filesystem::path& directory) {
    return security::write_private_file(directory / storage::configuration_file, after.json());
}

}  // namespace indoubt::maintenance
