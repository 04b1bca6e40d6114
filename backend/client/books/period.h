// SPDX-License-Identifier: GPL-3.0-or-later
// The trial balance and the journal of the built-in ledgers, which the service reads from the logs. The calls block, and fail unless
// every bank answers.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "base/csv_writer.h"
#include "base/wide_sum.h"
#include "client/api/replies.h"

namespace indoubt::books {

inline constexpr std::size_t journal_rows_max = 1'000'000;  // A spreadsheet has 1,048,576 rows.

// Both days are included. Each is "today", "yesterday" or a date, in the cluster's time zone.
struct Period {
    std::string first = "today", last = "today";
};
base::Result<Period> with_dates(const Period& period, const std::string& today);

struct TrialBalance {
    struct Line {
        view::AccountRow account;
        std::int64_t balance_minor = 0;  // positive: a credit balance
    };
    // No leg is the counterpart of an opening balance, so their sum stands on the debit side.
    struct Total {
        base::WideSum debit = 0, credit = 0, opening = 0;
        base::WideSum difference() const { return credit - debit - opening; }
    };
    // A payment that only some of its banks had posted.
    struct PartlyPosted {
        base::Xid xid;
        std::string reference;
        base::Currency currency;
        base::WideSum minor = 0;  // its credits minus its debits
    };
    Period period;             // as dates; the balances are those at its end
    std::string zone;          // empty if it has no name
    bool provisional = false;  // the last day has not ended
    bool external = false;     // the cluster also has external accounts, which are left out
    std::vector<Line> lines = {};
    std::map<base::Currency, Total> totals = {};
    std::vector<PartlyPosted> partly_posted = {};  // The causes of a difference that arose on the last day or in the week before it.

    bool balances() const;
    std::vector<Text> remarks() const;
};
base::Result<TrialBalance> trial_balance(client::OperatorClient& client, const std::string& day);

std::string trial_balance_csv(const TrialBalance& trial, const base::CsvStyle& style);

struct Journal {
    TrialBalance closing;
    std::size_t rows = 0;
    std::string csv = {};
};
base::Result<Journal> journal(client::OperatorClient& client, const Period& period, const base::CsvStyle& style);

}  // namespace indoubt::books
