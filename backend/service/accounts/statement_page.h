// SPDX-License-Identifier: GPL-3.0-or-later
// Reads an account's postings from its participant's log. On a worker.
#pragma once
#include "payments/statements/statement.h"
#include "service/host/host.h"
#include "view/fold/accounts/account_identity.h"

namespace indoubt::operators {

// Postings do not store balances, so the pages run backwards from the current balance.
Result<statements::LedgerStatement> statement_page(Host& host, const statements::StatementQuery& query);

// Appends the entry of a posting of `folded`. If the last entry is of the same payment and time, it adds the amount there instead.
void add_statement_entry(Host& host, const view::View& folded, const view::AccountId& account, const view::Posting& posting,
                         std::vector<statements::Entry>& entries);

constexpr bool mirrors_another_account(events::AccountKind kind) {
    return kind == events::AccountKind::mirror || kind == events::AccountKind::outside;
}

}  // namespace indoubt::operators
