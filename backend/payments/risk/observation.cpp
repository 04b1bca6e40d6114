// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/risk/observation.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/wide_sum.h"
#include "events/loan.h"
#include "events/series.h"
#include "payments/types/bank_books.h"
#include "payments/types/type.h"
#include "view/fold/accounts/account_identity.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/outcomes/result.h"
#include "view/fold/text_match.h"
#include "view/fold/view.h"

namespace indoubt::risk {
namespace {

using events::FraudLabel;
using events::Leg;

std::uint64_t account_id(const Leg& leg) {
    const view::AccountId id = view::identity_of(leg);
    return base::Hasher().add(id.node.packed()).add(id.name).value();
}

Account account_of(const Leg& leg) {
    const std::uint64_t number = name_hash(leg.account);
    return {account_id(leg), number, leg.bank.empty() ? number : name_hash(leg.name()), {}, leg.node};
}

bool is_own(const Leg& leg) { return is_internal(leg.node, leg.account); }
bool is_customer_money(const Leg& leg) { return !is_own(leg) && !leg.amount.currency.is_instrument(); }

template <class Visit>
void each_leg(const events::Payment& payment, const Visit& visit) {
    for (const auto* legs : {&payment.legs, &payment.elsewhere})
        for (const Leg& leg : *legs) visit(leg);
}

// The payer and the payee come from the legs, because a client can name any party. A card authorisation only checks its payee.
struct CustomerLegs {
    const Leg *payer = nullptr, *payee = nullptr;
    base::WideSum taken = 0, given = 0;
};

CustomerLegs customer_legs(const events::Payment& payment, std::optional<base::Currency> currency) {
    const auto rank = [](const Leg& leg) { return std::tuple(leg.moves_money(), leg.amount.minor, std::string_view(leg.account)); };
    CustomerLegs found;
    each_leg(payment, [&](const Leg& leg) {
        if ((currency && leg.amount.currency != *currency) || !is_customer_money(leg)) return;
        const Leg*& chosen = events::takes(leg.kind) ? found.payer : found.payee;
        if (!chosen || rank(leg) > rank(*chosen)) chosen = &leg;
        if (leg.moves_money()) (events::takes(leg.kind) ? found.taken : found.given) += leg.amount.minor;
    });
    return found;
}

// If no customer pays or receives in this currency, as in an exchange, the payer or payee of the whole payment stands in.
CurrencyPart part_in(const events::Payment& payment, base::Currency currency, const CustomerLegs& all) {
    const CustomerLegs legs = customer_legs(payment, currency);
    const auto account = [](const Leg* leg) { return leg ? account_of(*leg) : Account{}; };
    std::int64_t minor = base::saturated(std::max(legs.taken, legs.given));  // The stated amount omits own-out legs.
    if (!all.payer && currency == payment.amount.currency) minor = std::max(minor, payment.amount.minor);
    return {account(legs.payer ? legs.payer : all.payer), account(legs.payee ? legs.payee : all.payee), {minor, currency}};
}

std::optional<Observation> from_legs(const events::Payment& payment, std::string_view key, std::int64_t at_ns) {
    if (payment.legs.empty() || payment.amount.currency.is_instrument() || types::is_settlement_type(payment.type)) return std::nullopt;
    const CustomerLegs all = customer_legs(payment, std::nullopt);
    const CurrencyPart first = part_in(payment, all.payer ? all.payer->amount.currency : payment.amount.currency, all);
    Observation seen{.key = key_hash(key),
                     .payer = first.payer,
                     .payee = first.payee,
                     .amount = first.amount,
                     .type = name_hash(payment.type.empty() ? std::string_view("transfer") : payment.type),
                     .at_ns = at_ns,
                     .repetition = events::is_repetition(payment)};
    if (const auto day = events::day_of(payment.execution_date); day && *day > events::day_of_ns(at_ns)) seen.due = *day;
    each_leg(payment, [&](const Leg& leg) {
        if (const std::uint64_t id = account_id(leg); id != seen.payer.id && id != seen.payee.id) seen.others.push_back(account_of(leg));
        const auto covers = [&](const CurrencyPart& part) { return part.amount.currency == leg.amount.currency; };
        if (!covers(first) && leg.moves_money() && is_customer_money(leg) && std::ranges::none_of(seen.other_currencies, covers))
            seen.other_currencies.push_back(part_in(payment, leg.amount.currency, all));
    });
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
    for (CurrencyPart& part : seen->other_currencies) std::swap(part.payer, part.payee);
    seen->label = FraudLabel::fraud;
    seen->labelled_ns = at_ns;
    seen->label_only = true;
    return seen;
}

}  // namespace

// Only the standard names count, because a customer's account may also have a name such as A/1234.
bool is_internal(base::NodeId node, std::string_view account) {
    const std::string_view purpose = types::purpose_of(node, account);
    return !purpose.empty() && (types::is_usual_purpose(purpose) || purpose.starts_with("interest") || purpose.starts_with("loan-"));
}

std::uint64_t name_hash(std::string_view name) {
    std::string plain = view::lower(name);
    std::erase(plain, ' ');
    return base::Hasher().add(plain).value();
}

Observation in_currency(Observation payment, const CurrencyPart& part) {
    payment.others.push_back(std::exchange(payment.payer, part.payer));
    payment.others.push_back(std::exchange(payment.payee, part.payee));
    payment.amount = part.amount;
    payment.other_currencies.clear();
    return payment;
}

std::optional<Observation> observe(const events::Payment& payment, std::int64_t at_ns) {
    if (!payment.follows.empty() || events::is_of_loan(payment) || events::is_payoff(payment)) return std::nullopt;
    return from_legs(payment, payment.idempotency_key, at_ns);
}

std::optional<Observation> observe(const view::Transaction& transaction, bool committed) {
    if (!transaction.payment) return std::nullopt;
    const events::Payment& payment = *transaction.payment;
    // Until a bank has booked it, operators can still roll back every branch. A dismissed payment counts, because money has moved.
    const bool is_booked = !transaction.open() || std::ranges::any_of(transaction.branches, view::posted);
    committed = committed || view::is_dismissed(transaction) || (view::is_paid(transaction) && is_booked);
    const std::int64_t decided_ns = first_booked_ns(transaction);
    if (committed && !payment.follows.empty() && payment.reason_code == "FRAD") return returned_for_fraud(payment, decided_ns);
    const events::Assessment* assessment = payment.assessment.get();
    auto seen = observe(payment, assessment && payment.execution_date.empty() ? assessment->at_ns : transaction.begun_hlc);
    if (!seen) return seen;
    seen->started = !assessment || assessment->verdict != events::RiskVerdict::review;
    if (committed)
        seen->committed_ns = decided_ns;
    else if (!view::may_have_paid(transaction))
        seen->aborted_ns = decided_ns;
    seen->label = transaction.label;
    seen->labelled_ns = transaction.labelled_hlc;
    const bool repeats = payment.recurrence && payment.recurrence->number > 1;
    if (committed && !repeats && seen->label == FraudLabel::none && assessment && !assessment->awaits_history &&
        assessment->verdict == events::RiskVerdict::review) {  // A reviewer has released it.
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

// Money that goes back is never stopped, unless a refund pays it to a blocked account. A compensation is not a new payment at all.
std::optional<Observation> observe_for_block_lists(const events::Payment& payment, std::int64_t at_ns) {
    const bool follows = !payment.follows.empty();
    if (types::is_settlement_type(payment.type) || events::is_instalment(payment) || events::is_payoff(payment) ||
        (follows && payment.type == types::return_type))
        return std::nullopt;
    Observation seen{.at_ns = at_ns};
    for (const Leg& leg : payment.legs) {
        const bool refunds = payment.type == "refund" && events::takes(leg.kind);
        if (!follows || (leg.moves_money() && !leg.exempt && !is_own(leg) && !refunds)) seen.others.push_back(account_of(leg));
    }
    return seen.others.empty() ? std::nullopt : std::optional(std::move(seen));
}

void add_names(Observation& seen, const events::Payment& payment, const view::View& view, const events::ClusterShape& shape) {
    std::vector<Account*> accounts{&seen.payer, &seen.payee};
    for (Account& other : seen.others) accounts.push_back(&other);
    for (CurrencyPart& part : seen.other_currencies) accounts.insert(accounts.end(), {&part.payer, &part.payee});
    each_leg(payment, [&](const Leg& leg) {
        std::vector<std::uint64_t> names;
        for (const base::AccountName& name : view::names_of(view, shape, view::identity_of(leg)))
            names.push_back(name_hash(events::account_name(name.number, name.bank)));
        const std::uint64_t id = account_id(leg);
        for (Account* account : accounts)
            if (account->id == id) account->other_names = names;
    });
}

}  // namespace indoubt::risk
