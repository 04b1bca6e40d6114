// SPDX-License-Identifier: GPL-3.0-or-later
// Writes log records in the formats of real transaction managers, for the drill and for tests. Pure functions; any thread.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "xa/databases/server.h"
#include "xa/databases/xa_id.h"

namespace indoubt::drill {

// The directory of Narayana's transaction records, relative to its object store.
inline constexpr std::string_view narayana_records =
    "ShadowNoFileLockStore/defaultStore/StateManager/BasicAction/TwoPhaseCoordinator/AtomicAction";

struct NarayanaProcess {
    std::string node;
    std::int32_t process = 0;
    std::int64_t started_s = 0;
};
// The numbers of the transaction and of the branch come from one counter of the process.
databases::XaId narayana_branch(const NarayanaProcess& manager, std::uint32_t transaction, std::uint32_t branch);
// The record that Narayana writes before it commits these branches, or after it has failed to roll them back.
std::string narayana_record(const std::vector<databases::XaId>& branches, databases::Resolution resolution, std::int64_t created_ms);

// One line of an Atomikos 6 log.
std::string atomikos_line(const std::string& id, std::string_view state, std::int64_t expires_ms, const std::string& manager);

}  // namespace indoubt::drill
