// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/config/copies.h"

#include "base/shell_command.h"
#include "base/text.h"
#include "base/time_text.h"
#include "net/security/files.h"
#include "storage/disk/directory_files.h"

namespace indoubt::cluster {

base::Result<> check_no_backup(const std::filesystem::path& directory) {
    std::error_code code;
    if (std::filesystem::exists(directory / storage::manifest_file, code))
        return base::failed_precondition(msg("%1 is a backup, not a data directory; restore it with: %2", directory.string(),
                                             base::command_text("indoubtctl restore {} --data NEW", directory.string())));
    if (const auto target = storage::moved_to(directory); !target.empty())
        return base::failed_precondition(
            msg("the cluster in %1 has moved to several hosts (%2), and would pay its scheduled payments a second time; if those hosts "
                "have never started, delete %3 to undo the move",
                directory.string(), target.string(), (directory / storage::retired_file).string()));
    if (storage::first_line(directory / storage::restored_file) == storage::restoring_word)
        return base::failed_precondition(
            msg("the restore into %1 did not finish; empty the directory and restore again", directory.string()));
    return base::Ok{};
}

base::Result<> mark_as_host(const std::filesystem::path& directory) {
    if (std::error_code code; std::filesystem::exists(directory / storage::host_marker, code)) return base::Ok{};
    return security::write_private_file(directory / storage::host_marker,
                                        "This directory belongs to one host of a cluster on several hosts.\n");
}

base::Result<> check_no_host(const std::filesystem::path& directory) {
    std::error_code code;
    const auto has = [&](const std::filesystem::path& file) { return std::filesystem::exists(file, code); };
    // Released versions wrote no marker. Only a host has a gateway, and only one process stored its protocol.
    const auto belongs_to_host = [&](const std::filesystem::path& path) {
        return has(path / storage::host_marker) || has(path / "gateway" / storage::cluster_lock_file) ||
               (has(path.parent_path() / "cluster.json") && has(path / storage::cluster_lock_file) && path.filename() == "data" &&
                !has(path / storage::protocol_file) && !has(path / storage::configuration_file));
    };
    const auto path = std::filesystem::weakly_canonical(directory, code);
    if (!belongs_to_host(path) && (path.filename() != "gateway" || !belongs_to_host(path.parent_path()))) return base::Ok{};
    return base::failed_precondition(
        msg("%1 belongs to one host of a cluster on several hosts; start that host with `indoubtd --cluster FILE`, and connect with its "
            "cluster file",
            directory.string()));
}

std::string restored_notice(const std::filesystem::path& directory) {
    const std::string line = storage::first_line(directory / storage::restored_file);
    if (line.empty()) return {};
    const std::size_t space = line.find(' ');
    return "this cluster is a restored copy of \"" + (space == std::string::npos ? std::string() : line.substr(space + 1)) + "\" as of " +
           base::utc_text(storage::restored_ns(directory), base::readable_second) +
           "; it does not contain later payments of the original. If it permanently replaces the original, check `indoubtctl recovery "
           "show` and then remove " +
           (directory / storage::restored_file).string() + ", which also releases the backup's scheduled payments";
}

}  // namespace indoubt::cluster
