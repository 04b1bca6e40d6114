// SPDX-License-Identifier: GPL-3.0-or-later
// Previews what an import would do with each row of a payment file. Nothing is paid, opened or stored.
//
// It makes the same queries as import_payments(): where the accounts are, what each row becomes, and which rows were paid before. The
// current risk rules, account states, funds and limits are applied row by row (forecast.h).
//
// Blocking; any thread.
#pragma once
#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "client/import/importer.h"
#include "events/stake.h"

namespace indoubt::workload {

enum class Fate : std::uint8_t {  // exceptions first: rows are shown in this order
    refused,                      // nothing will move: `code` and `reason` say why
    unknown,                      // cannot be predicted now (`reason`), such as while a bank is down
    suspected,                    // may have been paid before: paid only if that doubt is answered
    review,                       // the risk rules will hold it
    paid_before,
    ahead,  // scheduled: stored by the cluster and paid on its execution date
    now,
};
inline constexpr std::size_t fate_kinds = 7;
std::string_view word(Fate fate);  // "rejected", "uncertain", "suspected duplicate", "needs review", "already paid", "scheduled", "pay now"

struct PreviewRow {
    std::uint32_t position = 0;  // in the file, from 1
    Fate fate = Fate::now;
    std::string code;                                    // refused, suspected: the ISO 20022 reason code
    Text reason;                                         // refused, suspected, unknown
    Text remark;                                         // for a row that is paid: "execution date 2010-11-25 is past: paid today"
    std::string paid_on;                                 // ahead: "2027-01-03"
    std::optional<client::EarlierPayment> earlier = {};  // paid_before, suspected: the payment that it repeats
    bool waits = false;                                  // ahead: an earlier import has already scheduled it
    bool attempted = false;                              // unknown: the import submits it, so it may be paid
    bool held = false;                                   // waits: it is held for review
    statements::NameCheck name_check = {};
    std::optional<base::DoubtKind> doubt = {};
    bool contradicts_file = false;  // as in OrderResult
};

// An account for whose lack of funds rows are, or may be, rejected. `available`: before the import.
struct ShortOfMoney {
    std::string account;
    events::Amount takes, available;
};

// The number of missing payee accounts, and the participant that would hold them.
struct NewPayees {
    base::NodeId node;
    std::size_t accounts = 0;
};

struct FateTotal {
    std::uint64_t payments = 0;
    events::Sums sums;  // by currency
};

struct Preview {
    std::vector<PreviewRow> rows;  // parallel to PaymentFile::orders
    std::array<FateTotal, fate_kinds> totals;
    std::vector<ShortOfMoney> short_of_money;
    std::vector<NewPayees> new_payees;  // opened with ImportOptions::open_payees or open_accounts; else payments to them are refused
    std::size_t accounts_to_open = 0;   // with either of these options
    std::size_t strangers = 0;          // without them: payments that are rejected only because an account does not exist
    std::map<base::DoubtKind, std::size_t> doubts;  // the number of rows that raise each kind, whether it is answered or not

    const FateTotal& total(Fate fate) const { return totals[static_cast<std::size_t>(fate)]; }
    std::vector<std::size_t> exceptions_first() const;  // indexes into `rows`, by fate and then in file order
};

// `options` is as for the import. Only open_accounts, open_payees, now_ns, answered and allowed are used.
base::Result<Preview> preview_file(client::OperatorClient& client, const PaymentFile& file, const Mapping& mapping,
                                   const ImportOptions& options);

}  // namespace indoubt::workload
