// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/payment_request.h"

#include <utility>

#include "base/text.h"
#include "service/payments/application_grant.h"
#include "service/payments/series_admission.h"
#include "service/payments/trade_admission.h"

namespace indoubt::operators {

Result<> validate_and_sign(PaymentRequest& request, const Users* users) {
    events::Payment& payment = request.payment;
    if (users && !request.by_application)
        if (auto allowed = check_reserved_keys(*users, payment); !allowed) return allowed;
    payment.queued = request.queued;
    payment.assessment.reset();
    payment.chain_key.clear();
    if (auto valid = events::validate_context(payment.metadata, payment.traceparent); !valid) return valid;
    payment.traceparent = events::parse_traceparent(payment.traceparent);
    if (payment.idempotency_key.empty())
        return base::invalid_argument(
            msg("payment.idempotency_key: required; use a unique key for each payment, so that a retry cannot pay twice"));
    if (payment.trade) {
        if (auto valid = check_trade_request(payment); !valid) return valid;
        payment.type = events::trade_type;
    }
    if (payment.recurrence && payment.recurrence->is_loan() && payment.amount.currency.is_instrument())
        return base::invalid_argument(msg("a loan must be in a currency; securities cannot be lent"));
    const bool names_an_account = !payment.debtor.account.empty() || !payment.creditor.account.empty();
    if (payment.legs.empty() && payment.type.empty() && payment.follows.empty() && names_an_account) payment.type = "transfer";
    const bool typed = is_typed(payment);
    if (!payment.follows.empty() && !typed)
        return base::invalid_argument(
            msg("payment.follows: specify the type and omit the legs; they are derived from the remaining amount of the original payment"));
    if (typed && request.has_amount && payment.amount.minor <= 0)
        return base::invalid_argument(
            msg("payment.amount: must be greater than zero; a follow-up without an amount uses the full remaining amount"));
    if (payment.expires_at_ns != 0 && !typed)
        return base::invalid_argument(msg("payment.expires_at_ns: only an authorisation that can be released may have an expiry"));
    for (const events::Leg& leg : payment.legs)
        if (leg.exempt) return base::invalid_argument(msg("payment.legs: only the service may mark a leg as exempt"));
    if (!typed)
        if (auto valid = events::validate(payment); !valid) return valid;
    // A payment with a malformed date would be paid at once.
    if (const std::string& date = payment.execution_date; !date.empty() && !events::day_of(date))
        return base::invalid_argument(msg("payment.execution_date: \"%1\" is not a valid date; use YYYY-MM-DD, such as 2026-12-31", date));
    payment.by_authenticated = request.user.has_value();
    if (request.user) payment.by = std::move(*request.user);
    return start_series(payment);
}

Result<> sign_for_application(PaymentRequest& request, const rpcs::Application& application, std::int64_t machine_ns) {
    if (auto valid = qualify_request(application, request.payment, machine_ns); !valid) return valid;
    request.by_application = true;
    PaymentRequest copy = request;
    return validate_and_sign(copy);
}

}  // namespace indoubt::operators
