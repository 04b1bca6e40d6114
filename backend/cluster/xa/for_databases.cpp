// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/xa/for_databases.h"

#include "base/text.h"
#include "xa/databases/survey.h"
#include "xa/databases/terminal_password.h"

namespace indoubt::cluster {

base::Result<> choose_databases(ClusterOptions& options) {
    const auto attached = databases::Attached::read(databases::Attached::file());
    if (!attached) return attached.error();
    ChosenServers chosen;
    for (const auto& server : attached->servers())
        if (server.environment == options.environment) chosen.servers.push_back(server);
    options.databases = std::make_shared<const ChosenServers>(chosen);
    if (!chosen.servers.empty()) return base::Ok{};
    return base::not_found(
        msg("no database is attached in the environment %1. Attach one with `indoubtctl database add NAME URI`, or start two practice "
            "databases with `indoubtctl database drill`",
            options.environment));
}

std::vector<std::string> ask_for_passwords(const std::vector<databases::AttachedServer>& servers) {
    std::vector<std::string> without;
    for (const auto& one : databases::survey(servers, databases::terminal_password))
        if (!one.look && one.look.error().code == base::ErrorCode::unauthenticated)
            without.push_back(one.attached.name + ": " + one.look.error().message.english() +
                              ". Add the password to ~/.pgpass or a MariaDB option file, or start this program in a terminal to enter it");
    return without;
}

}  // namespace indoubt::cluster
