// SPDX-License-Identifier: GPL-3.0-or-later
// The manifest is a text file that describes a backup. It is written last. A backup is valid only if the manifest exists and every file
// matches it.
#pragma once
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "base/ids.h"
#include "base/result.h"

namespace indoubt::backup {

struct SavedLog {
    base::NodeId node;
    std::uint64_t last_lsn = 0;
    base::Incarnation last_life = 0;
    std::uint64_t bytes = 0;
    std::uint32_t checksum = 0;  // CRC-32C of the file
    // For a damaged log, the file holds what could be saved. If nothing was readable, there is no file.
    std::string damage;                                        // a description; empty if the log is intact
    std::uint64_t written_lsn = 0;                             // a missing record, or a later one
    bool lacks_end() const { return written_lsn > last_lsn; }  // Otherwise its snapshot replaces what is missing.
    bool saved() const { return bytes > 0; }
    std::string file() const { return node.name() + ".log"; }
};

struct FileSum {
    std::uint64_t bytes = 0;
    std::uint32_t checksum = 0;
    friend bool operator==(const FileSum&, const FileSum&) = default;
};
base::Result<FileSum> sum_of(const std::filesystem::path& file);

struct Manifest {
    std::int64_t hlc = 0;        // the time of the cut; ns, UTC
    std::uint64_t identity = 0;  // of the cluster
    std::string name;            // of the cluster
    std::string protocol;        // only in backups of released versions, which have no configuration
    std::vector<SavedLog> logs;
    std::optional<FileSum> people = {};   // users; absent if only the owner has access
    std::optional<FileSum> rules = {};    // alert rules; absent if there are none, or in older backups
    std::optional<FileSum> types = {};    // payment types; absent if only the built-in ones exist
    std::optional<FileSum> journal = {};  // absent in older backups, or if it was damaged
    std::string journal_damage = {};      // why the journal could not be saved
    std::optional<FileSum> subscriptions = {};
    std::optional<FileSum> risk = {}, configuration = {}, feed_key = {};
    std::vector<base::NodeId> damaged() const;
};

std::string text(const Manifest& manifest);
// Errors: DATA_LOSS if it is damaged, FAILED_PRECONDITION if a newer version wrote it.
base::Result<Manifest> parse_manifest(const std::string& text);

}  // namespace indoubt::backup
