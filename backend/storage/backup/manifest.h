// SPDX-License-Identifier: GPL-3.0-or-later
// What a backup says of itself: a file in its directory, lines of words, written last. Without it, or where a file is not as it
// says, there is no backup.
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
    // Of a log that was damaged: the file holds what could be read from its beginning on, and there is none where that was nothing.
    std::string damage;             // in words; empty: it is whole
    std::uint64_t written_lsn = 0;  // a record that is missing, or a later one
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
    std::int64_t hlc = 0;        // the moment at which all logs are cut; ns, UTC
    std::uint64_t identity = 0;  // of the cluster
    std::string name;            // of the cluster
    std::string protocol;        // the line that a data directory remembers, as it was
    std::vector<SavedLog> logs;
    std::optional<FileSum> people = {};  // who may do what there; nothing: nobody but its owner
    std::optional<FileSum> rules = {};   // for alerts; nothing: there are none, or an earlier version made the backup and did not say
    std::optional<FileSum> types = {};   // of payments; nothing: those that every cluster knows
    std::vector<base::NodeId> damaged() const;
};

std::string text(const Manifest& manifest);
// Errors: DATA_LOSS: it is damaged; FAILED_PRECONDITION: a newer version wrote it.
base::Result<Manifest> parse_manifest(const std::string& text);

}  // namespace indoubt::backup
