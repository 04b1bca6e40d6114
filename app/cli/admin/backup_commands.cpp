// SPDX-License-Identifier: GPL-3.0-or-later
// backup DIR, restore DIR --data NEW.
#include <fmt/format.h>

#include <filesystem>

#include "alerts/rules/book.h"
#include "base/shell_command.h"
#include "cli/admin/host_backups.h"
#include "cli/admin/logs.h"
#include "cli/common/context.h"
#include "cli/common/render.h"
#include "storage/backup/backup.h"

namespace indoubt::cli {

namespace {

Json manifest_json(const backup::Manifest& manifest) {
    Json nodes = Json::array();
    for (const auto& log : manifest.logs)
        nodes.push_back({{"node", log.node.name()}, {"last_lsn", log.last_lsn}, {"bytes", log.bytes}, {"damage", log.damage}});
    Json json = {{"cluster", manifest.name},
                 {"identity", fmt::format("{:016x}", manifest.identity)},
                 {"cut", manifest.hlc},
                 {"nodes", nodes},
                 {"damaged", names_of(manifest.damaged())}};
    if (!manifest.journal_damage.empty()) json["journal_damage"] = manifest.journal_damage;
    return json;
}

// "47 records of 3 nodes"
std::string size_text(const backup::Manifest& manifest) {
    std::uint64_t records = 0, nodes = 0;
    for (const auto& log : manifest.logs) {
        records += log.last_lsn;
        nodes += log.saved() ? 1 : 0;
    }
    return counted(records, "record") + " of " + counted(nodes, "node");
}

void print_damaged(const backup::Manifest& manifest) {
    for (const auto& log : manifest.logs) {
        if (log.damage.empty()) continue;
        const std::string how = !log.lacks_end() ? "LACKS OLD RECORDS, but has all balances and keys, and can start"
                                : log.saved()    ? "IS INCOMPLETE: only the first " + counted(log.last_lsn, "record") + " could be read"
                                                 : "IS MISSING";
        say("{} {}; its log was damaged when the backup was made\n", log.node.name(), how);
    }
    if (!manifest.journal_damage.empty()) say("The journal of outages, faults and rejections IS MISSING: {}\n", manifest.journal_damage);
}

void make_backup(Context& context, const std::string& directory) {
    const auto targets = context.targets();
    if (!context.take(targets)) return;
    const auto made = maintenance::back_up(*targets, directory, tell_progress(context, "copied"), tell_progress(context, "verified"));
    if (!context.take(made)) return;
    const auto& [manifest, verdict] = *made;
    if (!verdict.whole()) context.fail_expectation();
    const std::vector<std::string> problems = maintenance::problems_of(verdict);
    for (const base::NodeId node : made->without_snapshot())
        context.message(fmt::format(
            "the saved log of {} is long but has no snapshot, so a restored node would load all of it into memory; back up again later",
            node.name()));
    if (context.json) {
        Json document{{"directory", directory}};
        document.update(manifest_json(manifest));
        document["whole"] = verdict.whole();
        document["problems"] = problems;
        document["without_snapshot"] = names_of(made->without_snapshot());
        return context.print(document);
    }
    say("Backed up {} as of {} to {}\n", size_text(manifest), local_time(manifest.hlc), directory);
    print_damaged(manifest);
    for (const auto& problem : problems) say("DAMAGED, in the cluster as well as in the backup: {}\n", problem);
    if (targets->empty() || targets->front().cluster_file.empty())
        say("To restore it: {}\n", base::command_text("indoubtctl restore {} --data NEW", directory));
    else
        say("To restore it, run on each host: {}\n",
            base::command_text("indoubtctl --cluster HOST/cluster.json restore {} --data HOST/data", directory));
}

void restore_backup(Context& context, const std::string& directory, const std::string& data) {
    const bool one_host = !context.cluster_file.empty();
    auto manifest = one_host ? restore_host(context.cluster_file, directory, data) : backup::restore(directory, data);
    if (!context.take(manifest)) return;
    if (context.json) {
        Json document{{"data_directory", data}};
        document.update(manifest_json(*manifest));
        return context.print(document);
    }
    say("{} now contains \"{}\" as of {}: {}\n", data, manifest->name, local_time(manifest->hlc), size_text(*manifest));
    print_damaged(*manifest);
    if (one_host)
        say("When every host is restored, start this one with: {}\n",
            base::command_text("indoubtd --cluster {} --data {}", context.cluster_file, data));
    else
        say("Start it with: {}\n", base::command_text("indoubtd --data {}", data));
    say("Its scheduled payments, if any, wait until you have reviewed them: indoubtctl recovery show\n"
        "Until then, a production cluster pays nothing and needs --connect.\n");
    std::error_code code;
    if (std::filesystem::exists(std::filesystem::path(directory) / rules::book_file, code))
        say("Notifications are disabled, because the original cluster may still be running. To enable them: indoubtctl channel set "
            "--enable\n");
    if (manifest->subscriptions) say("Subscriptions are paused. To resume one: indoubtctl subscription resume NAME\n");
    for (const auto& log : manifest->logs)
        if (log.lacks_end())
            say("{} will stay down until you accept the data loss: {}. It then recovers what it can from the other nodes' logs.\n",
                log.node.name(), base::command_text("indoubtctl node restart {} --accept-loss --reason TEXT", log.node.name()));
}

}  // namespace

void add_backup_commands(CLI::App& app, Context& context) {
    auto directory = std::make_shared<std::string>(), data = std::make_shared<std::string>();
    auto* save = app.add_subcommand("backup", "make a consistent online backup of all node logs");
    save->add_option("directory", *directory, "the backup directory, which must be new or empty")->required()->type_name("DIR");
    save->callback([&context, directory] { make_backup(context, *directory); });
    auto* back = app.add_subcommand("restore", "create a data directory from a backup; the original cluster may keep running");
    back->add_option("directory", *directory, "the backup directory")->required()->type_name("DIR");
    back->add_option("--data", *data, "the data directory to create, which must be new or empty")->required()->type_name("NEW");
    back->callback([&context, directory, data] { restore_backup(context, *directory, *data); });
}

}  // namespace indoubt::cli
