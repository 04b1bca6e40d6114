// SPDX-License-Identifier: GPL-3.0-or-later
// Exports an account's statement, and reconciles a bank's statement with it. The calls block.
#pragma once
#include <string>
#include <vector>

#include "client/api/replies.h"
#include "client/books/period.h"
#include "payments/camt/statement_reader.h"
#include "payments/statements/compare.h"

namespace indoubt::books {

// `node` is needed only if several participants have the account.
struct AccountChoice {
    std::string account, node;
};

// The account's details and the cluster's current day, without its postings.
base::Result<statements::LedgerStatement> statement_account(client::OperatorClient& client, const AccountChoice& choice);
base::Result<statements::LedgerStatement> statement_of(client::OperatorClient& client, const AccountChoice& choice, const Period& period);

struct ReconcileRequest {
    std::vector<std::string> files;
    AccountChoice ledger;
    std::string bank_account;  // the number in the files, if the bank uses another one
    std::string actor;
    bool dry_run = false;  // finds the differences of this statement alone, and records nothing
};

struct Reconciled {
    camt::BankStatement bank;
    statements::LedgerStatement ledger = {};
    bool inverted = false;
    std::size_t matched = 0;
    std::vector<statements::ProbableMatch> probable = {};
    statements::Recorded recorded = {};
    statements::DifferenceList open = {};
};

base::Result<Reconciled> reconcile(client::OperatorClient& client, const ReconcileRequest& request);

// The account numbers that the files have statements for.
base::Result<std::vector<std::string>> accounts_in(const std::vector<std::string>& files);

}  // namespace indoubt::books
