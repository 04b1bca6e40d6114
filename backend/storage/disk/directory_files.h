// SPDX-License-Identifier: GPL-3.0-or-later
// The names of the files beside the nodes' logs that several components use.
#pragma once
#include <cstdint>
#include <filesystem>
#include <string>

namespace indoubt::storage {

inline constexpr const char* cluster_lock_file = "cluster.lock";         // held by the process whose cluster runs on the directory
inline constexpr const char* configuration_file = "configuration.json";  // net/hosts/configuration.h
inline constexpr const char* protocol_file = "protocol";                 // the default commit protocol, in released versions
inline constexpr const char* users_file = "people.json";                 // users, their tokens and permissions (service/access/users.h)
inline constexpr const char* types_file = "types.txt";                   // user-defined payment types (service/payments/type_registry.h)
inline constexpr const char* risk_file = "risk.txt";                     // the risk rules (service/payments/risk_control.h)
inline constexpr const char* feed_key_file = "feed.key";                 // the secret from which the feed derives account ids
inline constexpr const char* manifest_file = "backup";                   // marks a backup, which is not a data directory
inline constexpr const char* host_marker = "host";                       // marks the data directory of one of several hosts
inline constexpr const char* restored_file = "restored";                 // the time and origin of the backup that was restored here
inline constexpr const char* moved_file = "moved";                       // a host's logs began in one process
inline constexpr const char* retired_file = "retired";                   // the cluster has moved from here to several hosts
inline constexpr const char* restoring_word = "unfinished";              // its contents while the restore is in progress
inline constexpr const char* acceptance_word = "needs-acceptance";       // its last line since version 0.7.0

std::string first_line(const std::filesystem::path& file);  // empty if the file does not exist

std::int64_t restored_ns(const std::filesystem::path& data);  // the time of the backup in `restored_file`; 0 without that file
// The same, but 0 also if an earlier version wrote the file. Those paid at once, so it may have been forgotten in a live cluster.
std::int64_t restore_to_accept_ns(const std::filesystem::path& data);

// A move builds the new cluster's directory under this name, and takes effect by renaming it.
std::filesystem::path staging_of(const std::filesystem::path& cluster_directory);
// The directory of the cluster that has replaced this data directory. Empty if no move has finished.
std::filesystem::path moved_to(const std::filesystem::path& data);

}  // namespace indoubt::storage
