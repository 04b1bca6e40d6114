// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/node/store_lineage.h"

#include <algorithm>

namespace indoubt::cluster {

base::Result<StoreLineage> read_lineage(const storage::SqliteLog& log, std::uint64_t lsn, StoreIds ids, const LookUp& look_up) {
    const auto record = log.read(lsn, 1);
    if (!record) return record.error();
    const auto rows = look_up({.method = ports::AccountsMethod::look_up, .ids = std::move(ids), .versions = true});
    if (!rows) return rows.error();
    StoreLineage lineage{{lsn, record->empty() ? 0 : record->front().hlc}};
    for (const ports::CommittedBranch& row : rows->described) lineage.versions[row.id] = row.version;
    return lineage;
}

bool continues_lineage(const StoreLineage& lineage, const storage::SqliteLog& log, const adapter::BranchIds& ids, const LookUp& look_up) {
    constexpr std::uint64_t later_records_max = 200'000;  // Many more than a bank logs between two Recover calls.
    const std::uint64_t last_lsn = log.stats().synced_lsn;
    if (lineage.versions.empty() || last_lsn < lineage.until.lsn || last_lsn - lineage.until.lsn > later_records_max) return false;
    StoreIds rows;
    for (const auto& [id, version] : lineage.versions) rows.push_back(id);
    if (const auto found = read_lineage(log, lineage.until.lsn, std::move(rows), look_up); !found || *found != lineage) return false;
    for (std::uint64_t next = lineage.until.lsn + 1; next <= last_lsn;) {
        const auto page = log.read(next, adapter::listed_ids_max);
        if (!page || page->empty()) return false;
        next += page->size();
        ports::AccountsCall later{ports::AccountsMethod::look_up};
        for (const events::Event& event : *page)
            if (const auto booking = event.record() && !event.record()->coordinator ? booking_of(event) : std::nullopt)
                later.ids.push_back(booking_id(ids, booking->xid, booking->reversal));
        if (later.ids.empty()) continue;
        if (const auto present = look_up(later); !present || present->committed.size() != later.ids.size()) return false;
    }
    return true;
}

}  // namespace indoubt::cluster
