// SPDX-License-Identifier: GPL-3.0-or-later
// Reads an account's postings from its participant's log. On a worker.
#pragma once
#include "payments/statements/statement.h"
#include "service/host/host.h"

namespace indoubt::operators {

// Postings do not store balances, so the pages run backwards from the current balance.
Result<statements::LedgerStatement> statement_page(Host& host, const statements::StatementQuery& query);

constexpr bool mirrors_another_account(events::AccountKind kind) {
    return kind == events::AccountKind::mirror || kind == events::AccountKind::outside;
}

}  // namespace indoubt::operators
