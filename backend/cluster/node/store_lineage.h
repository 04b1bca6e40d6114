// SPDX-License-Identifier: GPL-3.0-or-later
// Proves without an audit that a restarted or promoted PostgreSQL has lost no commit. The functions block.
//
// A physical copy of a server has a prefix of its write-ahead log. If it has the very rows that the newest commits wrote, its timeline
// contains those commits, and therefore all earlier ones. A replayed dump has the same ids in other rows, so it proves nothing.
#pragma once

#include "cluster/node/store_claim.h"
#include "cluster/node/store_comparison.h"

namespace indoubt::cluster {

// `ids` must stand for all commits that the log has up to `lsn`.
base::Result<StoreLineage> read_lineage(const storage::SqliteLog& log, std::uint64_t lsn, StoreIds ids, const LookUp& look_up);

// Whether the store has these rows unchanged, and every commit that was logged after them.
bool continues_lineage(const StoreLineage& lineage, const storage::SqliteLog& log, const adapter::BranchIds& ids, const LookUp& look_up);

}  // namespace indoubt::cluster
