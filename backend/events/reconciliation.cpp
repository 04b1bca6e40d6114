// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/reconciliation.h"

#include "base/hash.h"

namespace indoubt::events {

std::string digest_of(const Reconciliation& change) {
    base::Hasher hasher;
    const auto add_numbers = [&hasher](auto... numbers) { (hasher.add(static_cast<std::uint64_t>(numbers)), ...); };
    hasher.add(change.account).add(change.statement).add(change.last_day);
    add_numbers(change.node.packed(), change.currency.packed(), change.closing_minor, change.opened.size());
    for (const Difference& difference : change.opened) {
        const StatementEntry& entry = difference.entry;
        hasher.add(difference.id).add(entry.day).add(entry.xid.text()).add(entry.uetr).add(entry.end_to_end_id);
        hasher.add(entry.reference).add(entry.batch).add(entry.party).add(entry.party_account);
        add_numbers(difference.kind, difference.statement_minor, difference.ledger_minor, difference.entry_key, entry.minor, entry.hlc);
    }
    for (const ClosedDifference& closed : change.closed) hasher.add(closed.id).add(static_cast<std::uint64_t>(closed.state));
    return std::to_string(hasher.value());
}

}  // namespace indoubt::events
