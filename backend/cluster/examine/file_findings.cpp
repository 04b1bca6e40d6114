// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/examine/file_findings.h"

#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>

#include "alerts/rules/findings.h"
#include "base/shell_command.h"
#include "cluster/config/copies.h"
#include "cluster/config/known_clusters.h"
#include "cluster/node/disk_gauge.h"
#include "net/security/directory_check.h"
#include "storage/disk/directory_files.h"
#include "storage/disk/file_lock.h"

namespace indoubt::cluster {
namespace {

using backup::add_finding;

bool file_is_present(const std::filesystem::path& path) {
    std::error_code code;
    return std::filesystem::exists(path, code);
}

rpcs::Remedy mount_volume() {
    return {"mount", msg("If the volume with the cluster's files is not mounted, mount it."), {"sudo mount VOLUME"}};
}

rpcs::Remedy restore_backup_here(const Site& site) {
    return {"restore",
            site.is_host() ? msg("If all hosts have lost their files, restore the same backup on each of them.")
                           : msg("If the files are gone, restore the newest backup."),
            {base::command_text("indoubtctl{} restore BACKUP --data {}", site.cluster_option(), site.data)},
            msg("all payments and changes since the backup")};
}

rpcs::Remedy remedy_for_copy(const Site& site) {
    if (file_is_present(site.data / storage::manifest_file))
        return {
            "restore", msg("Restore the backup to a new directory."), {base::command_text("indoubtctl restore {} --data NEW", site.data)}};
    if (const auto target = storage::moved_to(site.data); !target.empty())
        return {
            "examine", msg("Examine the hosts instead."), {base::command_text("indoubtctl --cluster {} doctor", target / "cluster.json")}};
    rpcs::Remedy again = restore_backup_here(site);
    again.commands.insert(again.commands.begin(), base::command_text("find {} -mindepth 1 -delete", site.data));
    return again;
}

rpcs::Remedy remedy_for_access(const Site& site) {
    struct stat status {};
    if (::stat(site.data.c_str(), &status) != 0 || status.st_uid == ::geteuid())
        return {"permit",
                msg("If only this cluster uses the directory, give it the right mode."),
                {base::command_text("chmod 700 {}", site.data)}};
    const passwd* owner = ::getpwuid(status.st_uid);
    const std::string user = owner ? owner->pw_name : "#" + std::to_string(status.st_uid);
    return {"examine",
            msg("Run this command, and the cluster, as the directory's owner."),
            {base::command_text("sudo -u {} indoubtctl doctor {}", user, site.data)}};
}

}  // namespace

bool examine_place(const Site& site, rpcs::Findings& findings) {
    const auto refuse = [&](FindingKind kind, const Text& problem, std::vector<rpcs::Remedy> remedies) {
        add_finding(findings, kind, site.data, problem, std::move(remedies));
        return false;
    };
    if (file_is_present(site.data)) {
        if (const auto own = security::check_private_directory(site.data, storage::cluster_lock_file); !own)
            return refuse(FindingKind::permission, own.error().message, {remedy_for_access(site)});
        if (::access(site.data.c_str(), R_OK | W_OK | X_OK) != 0)
            return refuse(FindingKind::permission, msg("cannot write to %1: %2", site.data.string(), std::strerror(errno)),
                          {remedy_for_access(site)});
    }
    if (const auto usable = check_no_backup(site.data); !usable)
        return refuse(FindingKind::directory, usable.error().message, {remedy_for_copy(site)});
    if (site.is_host()) return true;
    if (const auto single = check_no_host(site.data); !single)
        return refuse(
            FindingKind::directory, single.error().message,
            {{"examine", msg("Name the host's cluster file."), {base::command_text("indoubtctl --cluster FILE doctor {}", site.data)}}});
    if (const auto known = check_no_known_cluster_is_missing(site.data); !known)
        return refuse(FindingKind::directory, known.error().message, {mount_volume(), restore_backup_here(site)});
    return true;
}

std::optional<std::map<base::NodeId, Text>> examine_note(const Site& site, rpcs::Findings& findings) {
    const NoteComparison comparison = compare_with_note(site.data);
    std::map<base::NodeId, Text> outdated;
    std::vector<base::NodeId> nodes;
    for (const auto& [node, what] : comparison.outdated) outdated[nodes.emplace_back(node)] = what;
    const auto current = check_not_outdated(site.data, comparison, {});
    if (current || site.is_host()) return outdated;
    std::vector remedies{mount_volume()};
    if (comparison.verdict == NoteComparison::Verdict::another_cluster) {
        remedies.push_back({"accept",
                            msg("If this cluster is meant to replace the other, delete the machine's note."),
                            {base::command_text("rm {}", comparison.note)}});
    } else {
        backup::Commands& restore = remedies.emplace_back(restore_backup_here(site)).commands;  // It needs an empty directory.
        restore.insert(restore.begin(), base::command_text("mv -T --backup=numbered {} {}.set-aside", site.data, site.data));
        remedies.push_back({"accept",
                            msg("If the current files are gone and you have no newer backup, accept the loss. Keep your applications "
                                "stopped until you have repeated any lost freezes, closures and limits."),
                            site.start_accepting(nodes), msg("all payments and changes since these files were written")});
    }
    add_finding(findings, FindingKind::directory, site.data, current.error().message, std::move(remedies));
    return std::nullopt;
}

void examine_permissions(const Site& site, rpcs::Findings& findings) {
    constexpr std::array written{".db", ".db-index", ".sqlite", "-wal", "-shm", ".lock"};
    std::error_code code;
    for (const auto& entry : std::filesystem::directory_iterator(site.data, code)) {
        const std::string path = entry.path();
        if (std::ranges::none_of(written, [&path](const char* ending) { return path.ends_with(ending); })) continue;
        if (::access(path.c_str(), R_OK | W_OK) == 0 || errno == ENOENT) continue;
        add_finding(findings, FindingKind::permission, entry.path().filename(), msg("cannot write to %1: %2", path, std::strerror(errno)),
                    {permit_file(path)});
    }
}

rpcs::Remedy permit_file(const std::string& path) {
    backup::Commands commands{base::command_text("chmod 600 {}", path)};
    if (struct stat status{}; ::stat(path.c_str(), &status) == 0 && status.st_uid != ::geteuid())
        commands.insert(commands.begin(), base::command_text("sudo chown {} {}", ::geteuid(), path));
    return {"permit", msg("If no other user has changed the file, give it the right owner and mode."), commands};
}

void examine_disk(const Site& site, rpcs::Findings& findings) {
    view::NodeFacts node;
    node.database = site.data / storage::cluster_lock_file;
    node.disk = DiskGauge().measure(node.database);
    add_disk_findings({node}, findings);
}

void add_disk_findings(const std::vector<view::NodeFacts>& nodes, rpcs::Findings& findings) {
    for (const rules::Finding& disk : rules::findings_of_disks(nodes)) {
        const std::filesystem::path database = std::ranges::find(nodes, disk.host, &view::NodeFacts::host)->database;
        add_finding(findings, FindingKind::disk, disk.subject, disk.text,
                    {{"free-space",
                      msg("Delete other files from this file system, or enlarge it. Do not delete files in the data directory."),
                      {base::command_text("df -h {}", database.parent_path())}}});
    }
}

// It does not open the database, because closing it again would release the locks that SQLite holds in this process.
void examine_open_log(const Site& site, base::NodeId node, bool is_up, rpcs::Findings& findings) {
    const std::string database = site.data / (node.name() + ".db");
    const std::uint64_t place = storage::FileLock::look(database).place();
    const bool has_started = place % 2 == 1;  // Other values mark a copy, or an unknown place.
    std::error_code code;
    const bool is_replaced =
        std::filesystem::file_size(database, code) == 0 || code || (has_started && place != storage::FileLock::place_of(database));
    std::vector others{storage::FileLock::path_for(database)};
    if (is_up) others.push_back(database + "-wal");
    constexpr std::uintmax_t wal_header_bytes = 32;  // A node writes a record at each start.
    const auto gone = std::ranges::find_if(others, [&code](const std::string& path) {
        return !file_is_present(path) || (path.ends_with("-wal") && std::filesystem::file_size(path, code) <= wal_header_bytes);
    });
    if (!is_replaced && gone == others.end()) return;
    add_finding(findings, FindingKind::log_removed, node.name(), msg("%1 was deleted, emptied or replaced", is_replaced ? database : *gone),
                {{"stop", msg("Stop the node, so that it acknowledges nothing more, and its remaining files can be examined."),
                  site.is_host() ? site.stop() : backup::Commands{base::command_text("indoubtctl node stop {}", node.name())}}});
}

}  // namespace indoubt::cluster
