// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/accounts/client_legs.h"

#include "base/shell_command.h"
#include "base/text.h"
#include "events/loan.h"
#include "events/series.h"
#include "payments/types/bank_books.h"

namespace indoubt::operators {

// The schedule repays exactly the principal, so other payments may only settle the balance of a loan that is no longer collected.
static Result<> check_loan_leg(Host& host, const std::string& name, const events::Leg& leg) {
    const std::string key = events::loan_key(name);
    for (const view::ScheduledRow& row : host.hub().snapshot().scheduled())
        if (!row.over && events::is_of_loan(*row.payment()) && events::series_key(row.key()) == key)
            return base::invalid_argument(msg("%1 is repaid by instalments; to repay it early, use `%2`", leg.account,
                                              base::command_text("indoubtctl loan payoff {}", name)));
    return base::Ok{};
}

// Only the ledger can enforce this limit for concurrent payments. Where it is evident, the caller gets an error, not an abort.
static Result<> check_loan_debit(Host& host, const events::Payment& payment, const events::Leg& leg) {
    if (!events::takes(leg.kind) || types::purpose_of(leg.node, leg.account).empty()) return base::Ok{};
    const auto row = host.hub().with_view([&](const view::View& view) { return view.account(leg.node, leg.account); });
    if (!row || !events::is_loan_account(leg.node, leg.account, row->kind) || leg.amount.minor <= row->posted_minor ||
        !host.key_is_unused(payment.idempotency_key))
        return base::Ok{};
    return base::invalid_argument(msg("%1 is the account of a loan; only an overpayment can be transferred from it", leg.account));
}

static auto account_row(Host& host, const events::Leg& leg) {
    return host.hub().with_view([&](const view::View& view) {
        auto named = view.account(leg.node, leg.name());
        return named ? named : view.account(leg.node, leg.account);
    });
}

bool is_internal(Host& host, const events::Leg& leg) {
    const std::string_view purpose = types::purpose_of(leg.node, leg.account);
    if (purpose.empty()) return false;
    const auto row = account_row(host, leg);
    // An account that is not in the view may have just been opened.
    return row ? is_of_bank(row->kind) : types::is_usual_purpose(purpose) || host.facts().shape.has_external_accounts(leg.node);
}

Result<> client_may_book(Host& host, const events::Leg& leg) {
    const std::string_view purpose = types::purpose_of(leg.node, leg.account);
    if (purpose.empty()) return base::Ok{};
    if (const auto row = account_row(host, leg); row && events::is_loan_account(leg.node, leg.account, row->kind))
        return check_loan_leg(host, leg.account.substr(events::loan_account_name(leg.node, "").size()), leg);
    if (!is_internal(host, leg)) return base::Ok{};
    if (types::is_for_settlement(purpose))
        return base::invalid_argument(
            msg("%1 is an internal account and is reserved for settlement; specify a customer account", leg.account));
    if (events::takes(leg.kind))
        return base::invalid_argument(msg("%1 is an internal account: only payment types and settlement can debit it", leg.account));
    if (events::gives(leg.kind) && types::is_for_authorisations(purpose))
        return base::invalid_argument(
            msg("%1 is an internal account: only authorisations can credit it; specify a customer account", leg.account));
    return base::Ok{};
}

Result<> client_may_pay(Host& host, const events::Payment& payment) {
    if (types::is_settlement_type(payment.type))
        return base::invalid_argument(msg("payment.type: the type %1 is reserved for settlement; omit the type", payment.type));
    if (types::pays_a_wallet(payment.type) || types::takes_from_a_wallet(payment.type))
        return base::invalid_argument(msg("payment.legs: must be omitted, because the type %1 generates the legs", payment.type));
    for (const events::Leg& leg : payment.legs) {
        if (auto may = client_may_book(host, leg); !may) return may;
        if (auto covered = check_loan_debit(host, payment, leg); !covered) return covered;
    }
    return base::Ok{};
}

}  // namespace indoubt::operators
