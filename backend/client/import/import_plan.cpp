// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/import/import_plan.h"

#include <algorithm>
#include <limits>
#include <tuple>

#include "base/reason_code.h"
#include "base/shell_command.h"
#include "base/written_amount.h"
#include "client/import/account_places.h"
#include "client/import/other_readings.h"
#include "client/import/payee_names.h"
#include "client/import/row_doubts.h"
#include "client/import/saved_answers.h"
#include "engine/ledger/wording.h"
#include "events/iso_status.h"
#include "events/likeness.h"
#include "payments/files/currency_words.h"
#include "payments/files/execution_time.h"
#include "payments/files/text.h"
#include "view/fold/accounts/account_identity.h"

namespace indoubt::workload {

namespace {

using events::AccountLine;
using events::LegKind;
using events::Payment;

const events::Party& party_of(const Payment& payment, const events::Leg& leg) {
    return leg.kind == LegKind::debit ? payment.debtor : payment.creditor;
}

// Infers each account's currency from the file, which may state it in another payment. Otherwise the currency of the account's country is
// preferred over others that are paid from it.
class AccountCurrencies {
  public:
    void learn(const events::Leg& leg, const PaymentOrder& order) {
        const events::Currency said = leg.kind == LegKind::debit ? order.debtor_currency : order.creditor_currency;
        const int certainty = !said.empty() ? 2 : leg.amount.currency == currency_of_iban(leg.account) ? 1 : 0;
        const auto [known, is_new] = m_known.try_emplace({leg.node, leg.name()}, NamedAccount{leg.amount.currency, -1});
        if (certainty > known->second.certainty) known->second = {said.empty() ? leg.amount.currency : said, certainty};
    }
    events::Currency of(const events::Leg& leg) const { return m_known.at({leg.node, leg.name()}).currency; }

  private:
    struct NamedAccount {
        events::Currency currency;
        int certainty;
    };
    std::map<std::pair<base::NodeId, std::string>, NamedAccount> m_known;
};

// An account whose opening record was lost counts as missing. When it is reopened, its participant adds the opening amount.
bool is_there(const Plan& plan, const events::Leg& leg) {
    const view::AccountRow* known = plan.account_of(leg);
    return (known && !known->unopened) || plan.mapping.is_external(leg.node);
}

bool payer_is_there(const Plan& plan, const Payment& payment) {
    return std::all_of(payment.legs.begin(), payment.legs.end(),
                       [&](const events::Leg& leg) { return leg.kind != LegKind::debit || is_there(plan, leg); });
}

// Finds the distinct accounts in the file that do not exist.
base::Result<Openings> find_accounts_to_open(const std::vector<PaymentOrder>& orders, const std::string& amount, bool of_payees,
                                             const Plan& plan) {
    Openings openings;
    AccountCurrencies currencies;
    for (std::size_t i = 0; i < orders.size(); ++i)
        if (const auto& payment = plan.payments[i])
            for (const events::Leg& leg : payment->legs) currencies.learn(leg, orders[i]);
    for (std::size_t i = 0; i < orders.size(); ++i) {
        const auto& payment = plan.payments[i];
        if (!payment || (of_payees && !payer_is_there(plan, *payment))) continue;
        for (const events::Leg& leg : payment->legs) {
            if (is_there(plan, leg) || openings[leg.node].contains(leg.name())) continue;
            const events::Currency currency = currencies.of(leg);
            const auto opening = base::typed_amount(amount, currency);
            if (!opening) return base::invalid_argument("--open-accounts: " + opening.error().message);
            openings[leg.node].emplace(leg.name(),
                                       AccountLine{leg.account, party_of(*payment, leg).name, currency, opening->minor, -1, leg.bank});
        }
    }
    std::erase_if(openings, [](const auto& at) { return at.second.empty(); });
    return openings;
}

ledger::Verdict verdict_on(const Plan& plan, const events::Leg& leg) {
    namespace wording = ledger::wording;
    if (plan.mapping.is_external(leg.node)) return {};
    const view::AccountRow* account = plan.account_of(leg);
    if (!account) {
        const AccountLine* opening = plan.opening_of(leg);
        if (!opening) return wording::unknown_account(leg.name());
        return opening->currency == leg.amount.currency ? ledger::Verdict{}
                                                        : wording::wrong_currency(leg.name(), opening->currency, leg.amount.currency);
    }
    if (!leg.bank.empty() && view::banks_of(*account).size() > 1) return wording::bank_unclear(leg.account, account->bank);
    if (account->currency != leg.amount.currency) return wording::wrong_currency(leg.name(), account->currency, leg.amount.currency);
    if (account->state == events::AccountState::closed) return wording::account_closed(leg.name(), false);
    if (leg.kind == LegKind::debit && account->limit_minor >= 0 && leg.amount.minor > account->limit_minor)
        return wording::over_limit(leg.name(), account->limit_minor, leg.amount.minor, account->currency);
    return {};
}

// A scheduled payment reaches the participants only on its day, so what they would certainly reject is rejected now.
std::optional<OrderResult> rejection_before_its_day(const Plan& plan, const PaymentOrder& order, const Payment& payment) {
    for (const events::Leg& leg : payment.legs)
        if (const ledger::Verdict verdict = verdict_on(plan, leg); verdict.vote == events::Vote::no)
            return rejection_of(order, events::iso_reason(verdict.refusal), verdict.text);
    return std::nullopt;
}

std::optional<OrderResult> rejection_before_its_time(const PaymentOrder& order, std::int64_t now_ns) {
    if (order.unused_due_date > date_of_ns(now_ns))
        return rejection_of(
            order, "DT01",
            msg("it may not be due until %1; to schedule it, map that column to execution_date with --map", order.unused_due_date));
    if (is_start_of_day(order.execution_time) || execution_ns(order.execution_date, order.execution_time) <= now_ns) return std::nullopt;
    return rejection_of(order, "DT01",
                        msg("the execution time %1 may be in the future, and payments can be scheduled only by date; import the file again "
                            "after that time, or remove the time to pay now",
                            order.execution_time));
}

OrderResult read_differently(const PaymentOrder& order, client::EarlierPayment earlier) {
    earlier.suspicion = msg("the same row of the same file, imported with another column mapping");
    OrderResult result =
        rejection_of(order, events::iso_reason(events::Refusal::suspected_duplicate), msg("suspected duplicate: %1", earlier.suspicion));
    result.suspected = true;
    result.earlier = std::move(earlier);
    return result;
}

std::string purpose_of(const Payment& payment) {
    const events::Likeness like = events::likeness_of(payment);
    return like.money + ' ' + (like.reference.empty() ? like.end_to_end_id : like.reference);
}

// Marking a row as cancelled does not cancel a payment that an earlier import has scheduled, so the row is reported as still scheduled.
base::Result<> find_still_scheduled(client::OperatorClient& client, const PaymentFile& file, Plan& plan) {
    if (std::all_of(file.orders.begin(), file.orders.end(), [](const PaymentOrder& one) { return one.withheld.empty(); }))
        return base::Ok{};
    const auto waiting = client.scheduled("state:waiting", std::numeric_limits<std::size_t>::max());
    if (!waiting) return waiting.error();
    std::multimap<std::string, const client::ParkedPayment*> scheduled;
    for (const client::ParkedPayment& one : waiting->payments)
        if (one.payment && !one.payment->recurrence) scheduled.emplace(purpose_of(*one.payment), &one);
    const auto take = [&](const Payment& payment) -> const client::ParkedPayment* {
        const auto [from, to] = scheduled.equal_range(purpose_of(payment));
        auto found = std::find_if(from, to, [&](const auto& one) { return one.second->due == payment.execution_date; });
        if (found == to && (!payment.legs.empty() || !payment.execution_date.empty())) return nullptr;
        return from == to ? nullptr : scheduled.extract(found == to ? from : found).mapped();
    };
    for (const auto& payment : plan.payments)  // The file still wants these.
        if (payment && !scheduled.empty()) take(*payment);
    for (std::size_t i = 0; i < file.orders.size(); ++i) {
        const PaymentOrder& order = file.orders[i];
        if (order.withheld.empty()) continue;
        Payment payment;
        payment.refs = order.refs;
        payment.debtor = order.debtor;
        payment.creditor = order.creditor;
        for (events::Party* party : {&payment.debtor, &payment.creditor})
            if (const auto* place = plan.mapping.placed(*party); place && place->by_alias) party->account = place->number;
        payment.amount = order.amount;
        payment.execution_date = order.execution_date;
        const client::ParkedPayment* earlier = take(payment);
        if (!earlier) continue;
        const events::References& refs = earlier->payment->refs;
        OrderResult& result = plan.results[i] = {};
        result.position = order.position;
        result.outcome = OrderOutcome::scheduled;
        result.duplicate = result.contradicts_file = true;
        result.parked_until = earlier->due;
        result.earlier =
            client::EarlierPayment{{}, {}, earlier->payment->execution_date, refs.end_to_end_id, refs.reference, refs.file, earlier->due};
        result.reason = msg("still scheduled for %1, although this file says not to pay it; to cancel it: %2", earlier->due,
                            base::command_text("indoubtctl scheduled cancel {} --reason TEXT", earlier->payment->idempotency_key));
    }
    return base::Ok{};
}

}  // namespace

const view::AccountRow* Plan::account_of(const events::Leg& leg) const {
    const auto found = accounts.find({leg.node, leg.name()});
    return found == accounts.end() ? nullptr : found->second.get();
}

const AccountLine* Plan::opening_of(const events::Leg& leg) const {
    const auto at = to_open.find(leg.node);
    if (at == to_open.end()) return nullptr;
    const auto line = at->second.find(leg.name());
    return line == at->second.end() ? nullptr : &line->second;
}

static base::Result<Plan> plan_payments(client::OperatorClient& client, const PaymentFile& file, const Mapping& mapping,
                                        const ImportOptions& options) {
    Plan plan{mapping, {}, {}, {}, {}, {}};
    if (auto placed = place_accounts(client, file, plan.mapping); !placed) return placed.error();
    plan.payments.resize(file.orders.size());
    plan.results.resize(file.orders.size());
    for (std::size_t i = 0; i < file.orders.size(); ++i) {
        const PaymentOrder& order = file.orders[i];
        const auto& payment = plan.payments[i] = payment_of(order, plan.mapping, options.now_ns, plan.results[i]);
        if (!payment) continue;
        for (const base::Doubt& doubt : order.doubts) plan.doubts.emplace(i, doubt);
        for (const events::Leg& leg : payment->legs)
            if (const auto* place = plan.mapping.placed(leg.kind == LegKind::debit ? order.debtor : order.creditor);
                place && place->account)
                plan.accounts.try_emplace({leg.node, leg.name()}, place->account);
    }
    return plan;
}

// The first releases did not record which row a payment came from, so only their reading of the file can find it.
static base::Result<> find_paid_unmapped(client::OperatorClient& client, const PaymentFile& unmapped, const Mapping& mapping,
                                         std::int64_t now_ns, Plan& plan) {
    ImportOptions options;
    options.now_ns = now_ns;
    auto earlier = plan_payments(client, unmapped, mapping, options);
    if (!earlier) return earlier.error();
    const auto answered = compare_with_paid(client, *client.submit_session(), unmapped, options, *earlier);
    if (!answered) return answered.error();
    for (const std::size_t i : *answered)
        if (const OrderResult& result = earlier->results[i]; result.earlier)
            plan.read_otherwise.emplace(unmapped.orders[i].line, read_differently(unmapped.orders[i], *result.earlier));
    return base::Ok{};
}

base::Result<Plan> plan_of(client::OperatorClient& client, const PaymentFile& file, const Mapping& mapping, const ImportOptions& options) {
    if (auto understood = check_ignored(file, false); !understood) return understood.error();
    auto planned = plan_payments(client, file, mapping, options);
    if (!planned) return planned;
    Plan& plan = *planned;
    if (file.unmapped)
        if (auto found = find_paid_unmapped(client, *file.unmapped, mapping, options.now_ns, plan); !found) return found.error();
    if (auto found = find_still_scheduled(client, file, plan); !found) return found.error();
    if (options.open_accounts) {
        auto found = find_accounts_to_open(file.orders, *options.open_accounts, false, plan);
        if (!found) return found.error();
        plan.to_open = std::move(*found);
    } else if (options.open_payees) {
        plan.to_open = accounts_of_new_payees(file, plan);
    }
    if (auto checked = check_payee_names(client, plan); !checked) return checked.error();
    return planned;
}

Openings accounts_of_new_payees(const PaymentFile& file, const Plan& plan) {
    auto found = find_accounts_to_open(file.orders, "0", true, plan);  // zero is valid in every currency
    return found ? std::move(*found) : Openings();
}

base::Result<std::vector<std::size_t>> compare_with_paid(client::OperatorClient& client, client::SubmitSession& session,
                                                         const PaymentFile& file, const ImportOptions& options, Plan& plan) {
    std::vector<std::size_t> places, answered;
    std::vector<Payment> rows;  // borrowed from the plan, so that a large file is not in memory twice
    for (std::size_t i = 0; i < plan.payments.size(); ++i) {
        if (!plan.payments[i]) continue;
        places.push_back(i);
        rows.push_back(std::move(*plan.payments[i]));
    }
    if (rows.empty()) return answered;
    const auto answers = session.compare(rows);
    for (std::size_t k = 0; k < places.size(); ++k) plan.payments[places[k]] = std::move(rows[k]);
    if (!answers)
        return base::Error{answers.error().code,
                           msg("cannot check whether the file was already paid, so nothing was paid: %1", answers.error().message)};
    std::vector<bool> is_new(plan.payments.size());
    std::vector<std::size_t> unpaid;
    for (std::size_t k = 0; k < places.size(); ++k) {
        const base::Result<client::SubmitReply>& answer = (*answers)[k];
        is_new[places[k]] = answer && answer->outcome == events::Outcome::none && answer->parked_until.empty();
        if (answer && !answer->duplicate) unpaid.push_back(places[k]);
    }
    if (auto found = find_paid_misread(client, file, unpaid, options.now_ns, plan); !found) return found.error();
    doubt_repeated_rows(file, is_new, plan);
    const std::string today = date_of_ns(options.now_ns);
    for (std::size_t k = 0; k < places.size(); ++k) {
        const std::size_t i = places[k];
        const PaymentOrder& order = file.orders[i];
        const base::Result<client::SubmitReply>& answer = (*answers)[k];
        if (answer && answer->risk != events::RiskForecast{}) plan.risk.emplace(i, answer->risk);
        std::optional<OrderResult> result = is_new[i] ? std::nullopt : std::optional(result_of(*plan.payments[i], order.position, answer));
        const auto other = plan.read_otherwise.find(order.line);
        if (other != plan.read_otherwise.end() && (!result || (result->suspected && other->second.duplicate))) {
            result = other->second;
            result->position = order.position;
        }
        if (!result && !answer->text.empty()) plan.tries.emplace(i, answer->text);
        if (result && result->doubt == base::DoubtKind::cancelled) {
            plan.doubts.emplace(i, base::Doubt{base::DoubtKind::cancelled, result->reason});
            if (!result->suspected) result.reset();
        }
        if (result && result->suspected) {
            plan.doubts.emplace(i, base::Doubt{base::DoubtKind::duplicate, result->reason});
            plan.allowed.emplace(i, *std::exchange(result, std::nullopt));
        }
        if (!result)
            result = plan.payments[i]->execution_date > today ? rejection_before_its_day(plan, order, *plan.payments[i])
                                                              : rejection_before_its_time(order, options.now_ns);
        if (!result) continue;
        if (is_new[i]) plan.first_dropped = std::min(plan.first_dropped, i);
        plan.allowed.erase(i);
        plan.payments[i].reset();
        plan.results[i] = std::move(*result);
        answered.push_back(i);
    }
    answered.append_range(reject_unanswered(file, options, plan));
    std::ranges::sort(answered);
    return answered;
}

OrderResult rejection_of(const PaymentOrder& order, std::string_view code, Text reason) {
    OrderResult result;
    result.position = order.position;
    result.outcome = OrderOutcome::rejected;
    result.code = code;
    result.reason = std::move(reason);
    return result;
}

OrderResult result_of(const Payment& payment, std::uint32_t position, const base::Result<client::SubmitReply>& reply) {
    OrderResult result;
    result.position = position;
    result.remark = payment.remark;
    if (!reply) {
        const bool refused = reply.error().code == base::ErrorCode::invalid_argument;
        const bool cancelled = reply.error().reason == base::ReasonCode::payment_cancelled;
        const bool spent = cancelled || reply.error().reason == base::ReasonCode::key_spent;
        result.outcome = refused || spent ? OrderOutcome::rejected : OrderOutcome::unknown;
        result.code = refused ? "FF01" : cancelled ? events::iso_reason(events::Refusal::cancelled) : spent ? "MS03" : "";
        // After a denial the outcome stays unknown, because an earlier import may have paid the row.
        const bool responded = refused || spent || reply.error().reason == base::ReasonCode::forced_outcome_pending ||
                               reply.error().code == base::ErrorCode::permission_denied;
        result.reason =
            responded ? reply.error().message : msg("no response (%1); importing the file again is safe", reply.error().message);
        return result;
    }
    result.xid = reply->xid;
    result.earlier = reply->earlier;
    const bool cancelled = reply->refusal == events::Refusal::cancelled;
    result.suspected = reply->refusal == events::Refusal::suspected_duplicate || (cancelled && reply->earlier);
    if (result.suspected || cancelled) result.doubt = cancelled ? base::DoubtKind::cancelled : base::DoubtKind::duplicate;
    result.duplicate = reply->duplicate && reply->outcome == events::Outcome::commit;
    switch (reply->outcome) {
        case events::Outcome::commit:
            result.outcome = OrderOutcome::committed;
            if (result.duplicate) {
                result.reason = msg("paid before");
                result.remark.clear();  // it describes what would have been done today
            }
            break;
        case events::Outcome::abort:
            result.outcome = OrderOutcome::rejected;
            result.code = events::iso_reason(reply->refusal, reply->text.english(), payment);
            result.reason = reply->text.empty() ? base::term(events::word(reply->refusal)) : reply->text;
            break;
        case events::Outcome::none:
            if (!reply->parked_until.empty()) {
                result.outcome = OrderOutcome::scheduled;
                result.parked_until = reply->parked_until;
                result.held = reply->held;
                result.duplicate = reply->duplicate;
                result.reason = reply->text;
                break;
            }
            result.reason = reply->text.empty()
                                ? msg("not decided yet; see `%1`", base::command_text("indoubtctl tx show {}", reply->xid.text()))
                                : reply->text;
            break;
    }
    return result;
}

void add_remarks(Text& remark, const Plan& plan, std::size_t order) {
    for (auto [doubt, end] = plan.doubts.equal_range(order); doubt != end; ++doubt)
        if (doubt->second.kind != base::DoubtKind::other_name)
            client::add_clause(remark, doubt->second.evidence);  // The payment has that one.
    if (const auto before = plan.tries.find(order); before != plan.tries.end()) client::add_clause(remark, before->second);
}

}  // namespace indoubt::workload
