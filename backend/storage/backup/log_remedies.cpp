// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/backup/log_remedies.h"

#include "base/shell_command.h"

namespace indoubt::backup {
namespace {

Commands replace_log_files(const Site& site, const std::vector<base::NodeId>& nodes, const std::string& source) {
    std::vector<std::string> patterns;
    base::ShellCommand copy("cp -p");
    for (const base::NodeId node : nodes) {
        patterns.push_back(node.name() + ".db*");
        copy.add(" {}/{}.db*", source, node.name());
    }
    return site.set_aside(patterns) + Commands{copy.add(" {}", site.data / "").text()};
}

Text loss_of_log(bool keeps_schedule) {
    if (keeps_schedule)
        return msg(
            "the scheduled and held payments, standing orders, loan schedules and cancellations in the missing records. Submit the "
            "payments again under their keys, except those that you have cancelled, and schedule the rest of a series under a new key");
    return msg(
        "the opening balances in the missing records, which you then enter again. If the coordinator has lost records too, the "
        "payments within this bank are lost as well");
}

}  // namespace

rpcs::Remedy put_back_log(const Site& site, base::NodeId node) {
    return {"put-back",
            msg("If you have a copy of the node's files in the directory COPY, put back the newest one. To get one from a backup, restore "
                "that to COPY, but do not start it."),
            (site.is_host() ? site.stop() : Commands()) + replace_log_files(site, {node}, "COPY")};
}

rpcs::Remedy accept_lost_log(const Site& site, base::NodeId node, bool keeps_schedule, const std::vector<base::NodeId>& lost) {
    if (site.is_host())
        return {"mirror",
                msg("Otherwise, use a gateway's mirrors. Stop that gateway's host, copy its directory data/gateway to MIRROR on this host, "
                    "and start it again. All other hosts must be running."),
                site.stop() + replace_log_files(site, lost, "MIRROR") + site.start_accepting(lost),
                msg("the last records, if the mirrors lack them and no other log proves them")};
    Text advice = msg("Otherwise, accept the loss. The node then rebuilds what the other logs prove.");
    if (lost.size() > 1)
        advice = msg("%1 Keep your applications stopped until you have repeated any lost freezes, closures and limits.", advice);
    return {"accept", advice,
            site.running ? Commands{base::command_text("indoubtctl node restart {} --accept-loss --reason TEXT", node.name())}
                         : site.start_accepting(lost),
            loss_of_log(keeps_schedule)};
}

rpcs::Remedy discard_log(const Site& site, base::NodeId node, bool keeps_schedule, const std::vector<base::NodeId>& lost) {
    rpcs::Remedy remedy = accept_lost_log(site, node, keeps_schedule, lost);
    const std::string database = node.name() + ".db";  // Its lock file stays, because it says how many records the node had.
    if (!site.is_host()) remedy.commands = site.set_aside({database, database + "-wal", database + "-shm"}) + remedy.commands;
    return remedy;
}

rpcs::Remedy restore_host_again(const Site& site, const Commands& empty_etcd) {
    return {"restore",
            msg("If the hosts were restored from different backups, stop them all, empty etcd once, and restore the same backup on each."),
            site.stop() + empty_etcd +
                Commands{base::command_text("mv -T --backup=numbered {} {}.set-aside", site.data, site.data),
                         base::command_text("indoubtctl --cluster {} restore BACKUP --data {}", site.cluster_file, site.data)},
            msg("all payments and changes since the backup")};
}

rpcs::Remedy start_outdated_log(const Site& site, base::NodeId node, bool keeps_schedule) {
    return {"accept", msg("Otherwise, start the node as it is. It then rebuilds what the other logs prove."),
            site.running ? Commands{base::command_text("indoubtctl node start {}", node.name())} : site.start(),
            loss_of_log(keeps_schedule)};
}

}  // namespace indoubt::backup
