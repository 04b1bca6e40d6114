// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/series_admission.h"

#include <algorithm>

#include "base/account_number.h"
#include "base/limits.h"
#include "events/likeness.h"
#include "events/loan.h"
#include "events/series.h"
#include "service/accounts/aliases.h"
#include "service/host/act_parts.h"
#include "service/host/barrier.h"
#include "view/fold/accounts/account_identity.h"

namespace indoubt::operators {
namespace {

bool is_loan_name(const std::string& name) {
    const auto allowed = [](char c) {
        return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
    };
    return !name.empty() && name.size() <= base::limits::loan_name_bytes_max && std::ranges::all_of(name, allowed);
}

Result<events::LoanTerms> requested_terms(const events::Payment& payment, const events::Recurrence& series) {
    if (!is_loan_name(payment.refs.reference))
        return base::invalid_argument(
            msg("the name of a loan must have 1 to %1 ASCII letters, digits, hyphens or underscores", base::limits::loan_name_bytes_max));
    const std::string key = events::loan_key(payment.refs.reference);
    if (payment.type != events::loan_payout_type || payment.idempotency_key != key || series.every != events::Period::month ||
        !payment.legs.empty() || !payment.debtor.account.empty() || payment.amount.minor != series.loan.principal_minor)
        return base::invalid_argument(msg(
            "payment: a loan needs the type loan-pay-out, the key %1, a monthly period, the principal as its amount, and no legs or debtor",
            key));
    return events::annuity_terms(series.loan.principal_minor, series.loan.rate_ppm, series.count);
}

Result<view::AccountRow> borrower_of(const view::View& view, const events::Payment& payment) {
    const auto chosen = view::find_account(view, {payment.creditor.account, payment.creditor.bic});
    if (!chosen.unclear.empty()) return base::invalid_argument(chosen.unclear);
    if (!chosen.row)
        return base::not_found(
            msg("no running participant has the account %1 in its built-in ledger, which a loan needs", payment.creditor.account));
    const view::AccountRow& row = *chosen.row;
    if ((row.kind != events::AccountKind::current && row.kind != events::AccountKind::wallet) || row.state != events::AccountState::open)
        return base::failed_precondition(msg("a loan needs an open current account or wallet, and %1 is not one", row.account));
    if (row.currency != payment.amount.currency)
        return base::invalid_argument(msg("the account %1 is in %2, so the loan must be too", row.account, row.currency.code()));
    return row;
}

// An account with the same terms may exist from an earlier attempt. The payout's idempotency key decides whether it is paid.
Result<std::string> loan_account(Host& host, const events::Payment& payment, const view::AccountRow& borrower, Openings& planned) {
    const auto name_at = [&](NodeId node) { return events::loan_account_name(node, payment.refs.reference); };
    events::AccountLine line{name_at(borrower.node), borrower.holder, borrower.currency};
    line.kind = events::AccountKind::loan;
    line.floor_minor = -payment.amount.minor;
    const view::View view = host.hub().snapshot();
    for (const auto& member : host.facts().shape.members) {
        const auto row = view.account(member.node, name_at(member.node));
        if (!row) continue;
        if (row->node == borrower.node && row->kind == line.kind && row->holder == line.holder && row->currency == line.currency &&
            row->floor_minor == line.floor_minor)
            return line.account;
        return base::invalid_argument(msg("the account %1 belongs to a different loan; choose another name", row->account));
    }
    if (auto unused = check_new_names(view, borrower.node, {line}); !unused) return unused.error();
    if (events::day_of(payment.execution_date) < host.today())
        return base::invalid_argument(msg("payment.execution_date: a standing order or a loan cannot start in the past"));
    planned.push_back({borrower.node, line, {}});
    return line.account;
}

}  // namespace

Result<> start_series(events::Payment& payment) {
    if (events::series_key(payment.idempotency_key).size() != payment.idempotency_key.size())
        return base::invalid_argument(
            msg("payment.idempotency_key: keys that end in /from-DATE/no-NUMBER are reserved for standing orders and loans"));
    if (!payment.recurrence) return base::Ok{};
    if (payment.queued || events::comes_from_file(payment) || !payment.follows.empty() || payment.expires_at_ns != 0)
        return base::invalid_argument(
            msg("payment.recurrence: a queued request, a row of a file, a follow-up or an authorisation with an expiry cannot repeat"));
    if (auto key = fits("payment.idempotency_key", payment.idempotency_key, base::limits::series_key_bytes_max); !key) return key;
    auto series = std::make_shared<events::Recurrence>(*payment.recurrence);
    if (series->every == events::Period::none) return base::invalid_argument(msg("payment.recurrence.every: a period is required"));
    if (series->loan != events::LoanTerms{}) {
        auto terms = requested_terms(payment, *series);
        if (!terms) return terms.error();
        series->loan = std::move(terms).value();
    }
    series->number = series->is_loan() ? 0 : 1;
    series->first_date = payment.execution_date;
    if (events::date_in_series(*series, series->is_loan() ? series->count : 1).empty())
        return base::invalid_argument(
            msg("payment.execution_date: a standing order or a loan needs a start date, and cannot run past the year 2200"));
    payment.recurrence = std::move(series);
    return base::Ok{};
}

Result<events::PaymentPtr> prepare_payout(Host& host, events::Payment payment, Openings& planned) {
    if (auto current = await_barrier(host); !current) return current.error();
    const auto borrower = host.hub().with_view([&](const view::View& view) { return borrower_of(view, payment); });
    if (!borrower) return borrower.error();
    const auto account = loan_account(host, payment, *borrower, planned);
    if (!account) return account.error();
    const auto interest = plan_own_account(host, borrower->node, "interest", borrower->currency, planned);
    if (!interest) return interest.error();
    auto series = std::make_shared<events::Recurrence>(*payment.recurrence);
    series->loan.interest_account = *interest;
    payment.recurrence = std::move(series);
    const auto name = base::parts_of(borrower->account);
    payment.debtor = {{}, *account, {}};
    payment.creditor = {borrower->holder, name.number, name.bank};
    payment.legs = {{borrower->node, events::LegKind::debit, *account, payment.amount},
                    {borrower->node, events::LegKind::credit, name.number, payment.amount, name.bank}};
    return std::make_shared<const events::Payment>(std::move(payment));
}

}  // namespace indoubt::operators
