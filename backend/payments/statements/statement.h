// SPDX-License-Identifier: GPL-3.0-or-later
// Statements and differences as plain values. statement.proto describes the fields.
#pragma once
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "events/reconciliation.h"

namespace indoubt::statements {

using events::Difference;
using events::DifferenceKind;
using events::DifferenceState;
using Entry = events::StatementEntry;

inline constexpr std::size_t entries_max = 250'000;
inline constexpr std::size_t file_bytes_max = std::size_t{256} << 20;
inline constexpr std::size_t differences_max = 5'000;  // of one reconciliation, so that they fit into one request

struct Statement {
    std::string id = {}, account = {}, holder = {}, bank = {};
    base::Currency currency = {};
    std::string first_day = {}, last_day = {};
    std::int64_t opening_minor = 0, closing_minor = 0;
    std::vector<Entry> entries = {};
};

// The statement of an account in this cluster, or one page of it.
struct LedgerStatement : Statement {
    base::NodeId node = {};
    bool mirror = false;
    std::string today = {}, opened_on = {}, next_page_token = {};
};

struct StatementQuery {
    std::string account, node, first_day, last_day, page_token = {};
};

struct BooksQuery {
    std::string first_day, last_day;
    std::int64_t from_hlc = 0, until_hlc = 0;
    bool postings = false;
};

struct BookedAccount {
    base::NodeId node;
    std::string account;
    std::vector<Entry> entries = {};
    std::int64_t closing_minor = 0;
    std::string opened_on = {};
    std::int64_t opening_minor = 0;
};

struct BooksPart {
    std::vector<BookedAccount> postings, balances;
};

struct Findings {
    events::Reconciliation result = {};
    std::string first_day = {};
    std::int64_t statement_opening_minor = 0, ledger_opening_minor = 0;
};

struct Recorded {
    std::uint64_t opened = 0, closed = 0;
    std::string gap_after = {};
};

struct DifferenceRow {
    Difference difference = {};
    base::NodeId node = {};
    std::string account = {};
    base::Currency currency = {};
    std::string statement = {};
    std::int64_t opened_hlc = 0;
    std::string opened_by = {};
    DifferenceState state = DifferenceState::open;
    std::int64_t closed_hlc = 0;
    std::string closed_by = {}, reason = {};
    friend bool operator==(const DifferenceRow&, const DifferenceRow&) = default;
};

struct DifferenceQuery {
    std::string account = {}, node = {};
    bool closed = false;
    std::string after = {};
};

struct DifferenceList {
    std::vector<DifferenceRow> rows;
    bool more = false;
    Text incomplete;
};

// For base::term().
constexpr std::string_view kind_name(DifferenceKind kind) {
    switch (kind) {
        case DifferenceKind::only_in_statement:
            return translatable("only in statement");
        case DifferenceKind::only_in_ledger:
            return translatable("only in ledger");
        case DifferenceKind::amount:
            return translatable("different amount");
        case DifferenceKind::balance:
            return translatable("opening balance");
        case DifferenceKind::other_account:
            return translatable("other account");
    }
    return {};
}

inline Text other_account_text(const Difference& difference) {
    const Entry& entry = difference.entry;
    if (entry.party_aliases.empty())
        return msg("The bank paid %1, which the ledger does not name. Confirm that account with the payee.", entry.party_account);
    return msg("The bank paid %1, but the ledger has %2. Confirm that account with the payee: resolving this accepts it from now on.",
               entry.party_account, entry.party_aliases);
}

inline const std::string& shown_reference(const Entry& entry) { return entry.reference.empty() ? entry.end_to_end_id : entry.reference; }

// The name and the account, because either may be what differs.
inline std::string shown_party(const Entry& entry) {
    if (entry.party.empty() || entry.party == entry.party_account) return entry.party_account;
    return entry.party_account.empty() ? entry.party : entry.party_account + " " + entry.party;
}

}  // namespace indoubt::statements
