// SPDX-License-Identifier: GPL-3.0-or-later
// The files beside the nodes' logs that more than one part of the program knows.
#pragma once
#include <filesystem>
#include <string>

namespace indoubt::storage {

inline constexpr const char* cluster_lock_file = "cluster.lock";  // held by the process whose cluster runs on the directory
inline constexpr const char* protocol_file = "protocol";          // of payments that name none, as the cluster was last started
inline constexpr const char* users_file = "people.json";          // who has a token of their own, and may do what (service/access/users.h)
inline constexpr const char* types_file = "types.txt";            // payment types of the users' own (service/payments/type_registry.h)
inline constexpr const char* risk_file = "risk.txt";              // the risk rules (service/payments/risk_control.h)
inline constexpr const char* manifest_file = "backup";            // of a backup, which is no data directory
inline constexpr const char* restored_file = "restored";          // of a directory made from one: as of when, and of what
inline constexpr const char* restoring_word = "unfinished";       // ...and what it says until that is done

std::string first_line(const std::filesystem::path& file);  // empty: it is not there

}  // namespace indoubt::storage
