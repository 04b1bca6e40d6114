// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/risk/observation.h"

#include <tuple>
#include <utility>

#include "base/wide_sum.h"
#include "payments/types/bank_books.h"
#include "view/fold/text_match.h"

namespace indoubt::risk {
namespace {

using events::FraudLabel;
using events::Leg;

Account account_of(const Leg& leg) {
    const std::uint64_t number = name_hash(leg.account);
    return {base::Hasher().add(leg.node.packed()).add(leg.account).add(leg.bank).value(), number,
            leg.bank.empty() ? number : name_hash(leg.name())};
}

// Only the standard names count, because a customer's account may also have a name such as A/1234.
bool is_own(const Leg& leg) {
    const std::string_view purpose = types::purpose_of(leg.node, leg.account);
    return !purpose.empty() && (types::is_usual_purpose(purpose) || purpose.starts_with("interest") || purpose.starts_with("loan-"));
}

// The payer and the payee come from the legs, because a client can name any party. A card authorisation only checks its payee.
std::optional<Observation> from_legs(const events::Payment& payment, std::string_view key, std::int64_t at_ns) {
    if (payment.legs.empty() || types::is_settlement_type(payment.type)) return std::nullopt;
    const auto each_leg = [&](const auto& visit) {
        for (const auto* legs : {&payment.legs, &payment.elsewhere})
            for (const Leg& leg : *legs) visit(leg);
    };
    const auto rank = [](const Leg& leg) { return std::tuple(leg.moves_money(), leg.amount.minor, std::string_view(leg.account)); };
    const Leg *payer = nullptr, *payee = nullptr;
    each_leg([&](const Leg& leg) {
        if (is_own(leg)) return;
        const Leg*& chosen = events::takes(leg.kind) ? payer : payee;
        if (!chosen || rank(leg) > rank(*chosen)) chosen = &leg;
    });
    Observation seen{.key = base::Hasher().add(key).value(),
                     .amount = payment.amount,
                     .type = name_hash(payment.type.empty() ? std::string_view("transfer") : payment.type),
                     .at_ns = at_ns};
    each_leg([&](const Leg& leg) {
        (&leg == payer ? seen.payer : &leg == payee ? seen.payee : seen.others.emplace_back()) = account_of(leg);
    });
    if (!payer) return seen;
    base::WideSum taken = 0;  // The stated amount omits own-out legs and other currencies.
    each_leg([&](const Leg& leg) {
        if (events::takes(leg.kind) && !is_own(leg) && leg.amount.currency == payer->amount.currency) taken += leg.amount.minor;
    });
    seen.amount = {base::saturated(taken), payer->amount.currency};
    return seen;
}

// Live rules learn of a commit from the first branch. Unlike the time of the decision, that time is the same after a restart.
std::int64_t first_booked_ns(const view::Transaction& transaction) {
    std::int64_t first = 0;
    for (const view::Branch& branch : transaction.branches)
        if (branch.phase == view::BranchPhase::committed && (first == 0 || branch.decided_hlc < first)) first = branch.decided_hlc;
    return std::max(first != 0 ? first : transaction.decided_hlc, transaction.begun_hlc);
}

std::optional<Observation> returned_for_fraud(const events::Payment& payment, std::int64_t at_ns) {
    auto seen = from_legs(payment, payment.follows, at_ns);
    if (!seen) return seen;
    std::swap(seen->payer, seen->payee);
    seen->label = FraudLabel::fraud;
    seen->labelled_ns = at_ns;
    seen->label_only = true;
    return seen;
}

}  // namespace

std::uint64_t name_hash(std::string_view name) {
    std::string plain = view::lower(name);
    std::erase(plain, ' ');
    return base::Hasher().add(plain).value();
}

std::optional<Observation> observe(const events::Payment& payment, std::int64_t at_ns) {
    if (!payment.follows.empty() || (payment.recurrence && payment.recurrence->is_loan())) return std::nullopt;
    return from_legs(payment, payment.idempotency_key, at_ns);
}

std::optional<Observation> observe(const view::Transaction& transaction, bool committed) {
    if (!transaction.payment) return std::nullopt;
    const events::Payment& payment = *transaction.payment;
    committed = committed || transaction.state == view::PaymentState::committing || transaction.state == view::PaymentState::committed;
    const std::int64_t decided_ns = first_booked_ns(transaction);
    if (committed && !payment.follows.empty() && payment.reason_code == "FRAD") return returned_for_fraud(payment, decided_ns);
    const events::Assessment* assessment = payment.assessment.get();
    auto seen = observe(payment, assessment && payment.execution_date.empty() ? assessment->at_ns : transaction.begun_hlc);
    if (!seen) return seen;
    if (committed) seen->committed_ns = decided_ns;
    seen->label = transaction.label;
    seen->labelled_ns = transaction.labelled_hlc;
    const bool repeats = payment.recurrence && payment.recurrence->number > 1;
    if (committed && !repeats && seen->label == FraudLabel::none && assessment &&
        assessment->verdict == events::RiskVerdict::review) {  // It was released.
        seen->label = FraudLabel::good;
        seen->labelled_ns = transaction.begun_hlc;
    }
    return seen;
}

std::optional<Observation> observe(const view::ScheduledRow& row) {
    const events::Assessment* assessment = row.payment()->assessment.get();
    if (!assessment || assessment->verdict == events::RiskVerdict::accept || !row.xid().empty()) return std::nullopt;
    auto seen = observe(*row.payment(), assessment->at_ns);
    if (seen && row.end() == events::ParkedEnd::refused && row.over->order) {  // A reviewer rejected it.
        seen->label = FraudLabel::fraud;
        seen->labelled_ns = row.over_hlc;
    }
    return seen;
}

}  // namespace indoubt::risk
