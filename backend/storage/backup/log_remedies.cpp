// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/backup/log_remedies.h"

namespace indoubt::backup {
namespace {

Commands replace_log_files(const Site& site, const std::vector<base::NodeId>& nodes, const std::string& source) {
    std::vector<std::string> patterns;
    std::string copy = "cp -p";
    for (const base::NodeId node : nodes) copy += " " + source + "/" + patterns.emplace_back(node.name() + ".db*");
    return site.set_aside(patterns) + Commands{copy + " " + shell_word(site.data / "")};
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
            site.running ? Commands{"indoubtctl node restart " + node.name() + " --accept-loss --reason TEXT"} : site.start_accepting(lost),
            loss_of_log(keeps_schedule)};
}

rpcs::Remedy discard_log(const Site& site, base::NodeId node, bool keeps_schedule, const std::vector<base::NodeId>& lost) {
    rpcs::Remedy remedy = accept_lost_log(site, node, keeps_schedule, lost);
    const std::string database = node.name() + ".db";  // Its lock file stays, because it says how many records the node had.
    if (!site.is_host()) remedy.commands = site.set_aside({database, database + "-wal", database + "-shm"}) + remedy.commands;
    return remedy;
}

rpcs::Remedy restore_host_again(const Site& site) {
    const std::string data = shell_word(site.data);
    return {"restore",
            msg("If the hosts were restored from different backups, stop them all, empty etcd, and restore the same backup on each."),
            site.stop() + Commands{"mv -T --backup=numbered " + data + " " + shell_word(site.data.string() + ".set-aside"),
                                   "indoubtctl --cluster " + shell_word(site.cluster_file) + " restore BACKUP --data " + data},
            msg("all payments and changes since the backup")};
}

rpcs::Remedy start_outdated_log(const Site& site, base::NodeId node, bool keeps_schedule) {
    return {"accept", msg("Otherwise, start the node as it is. It then rebuilds what the other logs prove."),
            site.running ? Commands{"indoubtctl node start " + node.name()} : site.start(), loss_of_log(keeps_schedule)};
}

}  // namespace indoubt::backup
