// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/payments/submit_checks.h"

#include "base/account_number.h"
#include "base/shell_command.h"
#include "base/strings.h"
#include "cli/common/doubts.h"
#include "events/likeness.h"
#include "payments/statements/counterparty.h"
#include "view/filter/filter.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::cli {

base::Result<bool> key_by_uetr(client::OperatorClient& client, events::Payment& payment, bool has_key) {
    const std::string uetr = events::likeness_of(payment).uetr;
    if (uetr.empty() || !payment.follows.empty() || uetr.find_first_not_of("0123456789abcdef-") != std::string::npos) return has_key;
    if (!has_key) payment.idempotency_key = "uetr-" + uetr;
    const auto earlier =
        client.page({.filter = "uetr:" + uetr, .wanted = client::PageRequest::Wanted::rows, .scope = view::Scope::payments});
    if (!earlier) return earlier.error();
    for (const view::TransactionPtr& one : earlier->transactions) {
        if (!one->payment || !one->payment->follows.empty() || view::ended_unpaid(*one)) continue;
        const std::string& key = one->payment->idempotency_key;
        const bool is_same = one->payment->amount == payment.amount && one->payment->creditor.account == payment.creditor.account;
        if (key != payment.idempotency_key || !is_same)
            return base::failed_precondition("this UETR belongs to an earlier payment, and is not paid again; see `" +
                                             base::command_text("indoubtctl payment show {}", key) + "`");
    }
    return true;
}

bool accept_payee(Context& context, client::OperatorClient& client, const events::Payment& payment) {
    const auto found = client.accounts_of({payment.creditor.account});
    if (!context.take(found)) return false;
    const std::string name = events::account_name(payment.creditor.account, payment.creditor.bic);
    for (const view::AccountRow& row : found->accounts) {
        if (row.account != name && row.account != payment.creditor.account) continue;
        if (!payment.legs.empty() && payment.legs.at(1).node != row.node)
            continue;  // The debit comes first. Typed payments have no legs yet.
        const statements::NameCheck check = statements::check_name(payment.creditor.name, row.holder);
        if (check == statements::NameCheck::close_match) context.message("note: the account belongs to " + row.holder + " (close match)");
        if (check == statements::NameCheck::no_match)
            return is_answered(context, {base::DoubtKind::other_name, statements::other_name_text(payment.creditor.name, row.holder)});
    }
    return true;
}

}  // namespace indoubt::cli
