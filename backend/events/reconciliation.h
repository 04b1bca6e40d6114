// SPDX-License-Identifier: GPL-3.0-or-later
// What the log keeps of a reconciliation: the differences that it opened and closed. event.proto describes the fields.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "base/ids.h"
#include "base/money.h"

namespace indoubt::events {

enum class EntryKind : std::uint8_t { payment = 0, reversal = 1, returned = 2, cash = 3, charge = 4 };

struct StatementEntry {
    std::string day = {};
    std::int64_t minor = 0;
    base::Xid xid = {};
    std::int64_t hlc = 0;
    std::string uetr = {}, end_to_end_id = {}, reference = {}, batch = {}, party = {}, party_account = {};
    // These only guide the matching. They are not part of the digest or of a difference's id.
    std::string structured = {}, narrative = {}, party_aliases = {}, party_banks = {};
    EntryKind kind = EntryKind::payment;
    bool unnamed = false, id_from_bank = false;
    friend bool operator==(const StatementEntry&, const StatementEntry&) = default;
};

enum class DifferenceKind : std::uint8_t { only_in_statement = 0, only_in_ledger = 1, amount = 2, balance = 3, other_account = 4 };
enum class DifferenceState : std::uint8_t { open = 0, resolved = 1, matched = 2, offset = 3 };

struct Difference {
    std::string id = {};
    DifferenceKind kind = DifferenceKind::only_in_statement;
    StatementEntry entry = {};
    std::int64_t statement_minor = 0, ledger_minor = 0;
    std::uint64_t entry_key = 0;
    friend bool operator==(const Difference&, const Difference&) = default;
};

struct ClosedDifference {
    std::string id = {};
    DifferenceState state = DifferenceState::open;
    friend bool operator==(const ClosedDifference&, const ClosedDifference&) = default;
};

struct Reconciliation {
    base::NodeId node = {};
    std::string account = {};
    base::Currency currency = {};
    std::string statement = {}, last_day = {};
    std::int64_t closing_minor = 0;
    std::vector<Difference> opened = {};
    std::vector<ClosedDifference> closed = {};
    friend bool operator==(const Reconciliation&, const Reconciliation&) = default;
};

// It is stored as the note's evidence, which the audit hash chain covers, so this function must not change.
std::string digest_of(const Reconciliation& change);

}  // namespace indoubt::events
