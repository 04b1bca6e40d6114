// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/loan_payoff.h"

#include <set>

#include "base/reason_code.h"
#include "events/loan.h"
#include "events/series.h"
#include "service/accounts/chain.h"
#include "service/actions/loan_arrears.h"
#include "service/actions/scheduled_actions.h"
#include "service/host/barrier.h"
#include "view/fold/accounts/account_identity.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::operators {
namespace {

struct QuotedLoan {
    events::PaymentPtr payout;                     // Its legs are the debit of the loan's account and the credit of the borrower's.
    std::optional<view::ScheduledRow> instalment;  // empty: the loan is no longer collected
    rpcs::Payoff quote;
};

// Null if there is none.
Result<view::TransactionPtr> payout_of(Host& host, const std::string& loan) {
    auto found = payment_with_key(host, events::loan_key(loan));
    if (found && *found && (!(*found)->payment || !events::is_of_loan(*(*found)->payment))) return view::TransactionPtr();
    return found;
}

std::optional<view::ScheduledRow> latest_of_loan(const view::View& view, const std::string& key) {
    std::optional<view::ScheduledRow> latest;
    for (view::ScheduledRow& row : view.scheduled())
        if (events::is_of_loan(*row.payment()) && events::series_key(row.key()) == key &&
            (!latest || row.payment()->recurrence->number > latest->payment()->recurrence->number))
            latest = std::move(row);
    return latest;
}

bool owes_as_scheduled(const events::Recurrence& series, const std::set<std::uint32_t>& missed, std::int64_t owed_minor) {
    const auto schedule = events::loan_schedule(series.loan, series.count);
    if (series.number == 0 || series.number > schedule.size()) return false;
    for (const std::uint32_t number : missed) owed_minor -= schedule.at(number - 1).principal_minor;
    return owed_minor == schedule[series.number - 1].principal_minor + schedule[series.number - 1].remaining_minor;
}

Result<QuotedLoan> quoted_loan(Host& host, const std::string& name) {
    if (auto current = await_barrier(host); !current) return current.error();
    const auto payout = payout_of(host, name);
    if (!payout) return payout.error();
    if (*payout && view::is_pending(**payout)) return open_case_error(**payout);
    if (!*payout || !view::is_paid(**payout))
        return base::not_found(msg("no loan \"%1\" has been paid out; `indoubtctl loan list` shows all loans", name));
    const events::Payment& paid = *(*payout)->payment;
    const events::Leg& lent = paid.legs.at(0);
    if (auto heard = require_reachable(host, lent.node); !heard) return heard.error();
    const auto current = view_for_decision(host, view::on_account(lent.node, lent.account));
    if (!current) return current.error();
    const view::View& view = *current;
    const auto account = view.account(lent.node, lent.account);
    if (!account || account->unopened) return base::unavailable(msg("the balance of the account %1 is unknown", lent.account));
    const std::int64_t owed_minor = std::max<std::int64_t>(account->held_minor - account->posted_minor, 0);
    QuotedLoan loan{(*payout)->payment, {}, {paid.legs.at(1).name(), account->currency, events::date_text(host.today()), owed_minor}};
    const auto latest = latest_of_loan(view, paid.idempotency_key);
    if (latest && !latest->over) loan.instalment = latest;
    if (owed_minor == 0) return loan;
    if (!latest)  // The loan was stopped long ago, unless its schedule cannot be seen.
        for (const view::NodeRow& node : view.nodes())
            if (node.coordinator && node.state != view::NodeState::up)
                return base::unavailable(msg("the state of the loan is unknown, because %1 is unreachable", node.node.name()));
    const auto arrears = arrears_of(host, paid.idempotency_key, lent.node);
    if (!arrears) return arrears.error();
    if (!loan.instalment && arrears->instalments.empty()) return loan;  // Its interest was written off.

    const events::Recurrence& series = *(loan.instalment ? loan.instalment->payment() : arrears->instalments.front()->payment)->recurrence;
    if (loan.instalment && !owes_as_scheduled(series, arrears->numbers(), owed_minor))
        return base::unavailable(
            msg("the balance of %1 differs from the loan's schedule. If an instalment is being paid, try again; if one was forced, cancel "
                "the loan first",
                lent.account));
    const events::EarnedInterest earned = events::earned_interest(series, loan.quote.day, arrears->numbers());
    loan.quote.due_interest_minor = earned.due_minor;
    loan.quote.accrued_interest_minor = earned.accrued_minor;
    loan.quote.accrued_days = earned.days;
    return loan;
}

// The bank votes YES only if this repays exactly what is owed, so neither a retry nor an instalment can make the borrower pay twice.
events::Payment payoff_payment(const QuotedLoan& loan, std::int64_t now_ns) {
    const events::Leg &lent = loan.payout->legs.at(0), &borrowed = loan.payout->legs.at(1);
    const rpcs::Payoff& quote = loan.quote;
    events::Payment payment;
    payment.idempotency_key = loan.payout->idempotency_key + "/payoff-" + std::to_string(now_ns);
    payment.type = events::loan_payoff_type;
    payment.refs.reference = "Payoff " + loan.payout->refs.reference;
    payment.debtor = loan.payout->creditor;
    payment.creditor = loan.payout->debtor;
    payment.amount = {quote.total_minor(), quote.currency};
    payment.legs = {{borrowed.node, events::LegKind::debit, borrowed.account, payment.amount, borrowed.bank, true},
                    {lent.node, events::LegKind::credit, lent.account, {quote.principal_minor, quote.currency}}};
    if (const std::int64_t interest = quote.due_interest_minor + quote.accrued_interest_minor; interest > 0)
        payment.legs.push_back(
            {lent.node, events::LegKind::fee, loan.payout->recurrence->loan.interest_account, {interest, quote.currency}});
    return payment;
}

Result<Xid> submit_payoff(PaymentAdmission& admission, events::Payment payment) {
    if (auto balanced = events::validate(payment); !balanced) return balanced.error();
    const auto made = std::make_shared<const events::Payment>(std::move(payment));
    const Progress paid =
        await_payment([&](ProgressCallback progress) { admission.submit_internal(made, std::move(progress)); }, 2 * order_answer_most);
    if (paid.outcome == events::Outcome::commit) return paid.xid;
    if (paid.outcome == events::Outcome::abort) return base::failed_precondition(msg("the loan was not paid off: %1", paid.text));
    if (paid.stage == Progress::Stage::failed) return paid.error();
    return base::unavailable(msg("it is not known yet whether the loan was paid off; it is safe to try again"));
}

}  // namespace

Result<rpcs::Payoff> quote_payoff(Host& host, const std::string& loan) {
    const auto quoted = quoted_loan(host, loan);
    if (!quoted) return quoted.error();
    return quoted->quote;
}

// The payment comes first, so that a failure cannot write off the interest.
Result<rpcs::Payoff> pay_off_loan(Host& host, PaymentAdmission& admission, const Caller& caller, const Requester& by,
                                  const std::string& loan, std::int64_t total_minor) {
    auto note = signed_note_of(by, msg("pay off loan"));
    if (!note) return note.error();
    if (by.reason.empty()) note->reason = msg("the loan was paid off");
    auto quoted = quoted_loan(host, loan);
    if (!quoted) return quoted.error();
    rpcs::Payoff& quote = quoted->quote;
    if (quote.total_minor() != 0) {
        if (total_minor != 0 && total_minor != quote.total_minor())
            return base::failed_precondition(
                msg("paying off the loan now costs %1; nothing was paid", base::text({quote.total_minor(), quote.currency}, true)));
        events::Payment payment = payoff_payment(*quoted, host.now_ns());
        payment.remark = note->reason;
        payment.by = by.actor;
        payment.by_authenticated = !caller.owner;
        const auto xid = submit_payoff(admission, std::move(payment));
        if (!xid) return xid.error();
        quote.xid = *xid;
    }
    // Until the bank has booked the payoff, it can be forced to roll back, so the balance decides whether the collection ends. If it is
    // left running, the bank of a repaid loan rejects the next instalment, which also ends it.
    const auto after = quoted_loan(host, loan);
    if (!after && after.error().reason == base::ReasonCode::forced_outcome_pending) return after.error();
    if (after && after->instalment && after->quote.total_minor() == 0) (void)send_decision(host, *after->instalment, *note);
    return quote;
}

Result<> owes_no_loan(Host& host, const view::AccountRow& borrower) {
    const std::string prefix = events::loan_account_name(borrower.node, "");
    std::vector<view::AccountRow> unpaid;
    host.hub().snapshot().visit_accounts(borrower.node, prefix, [&](const view::AccountRow& row) {
        if (row.node != borrower.node || !row.account.starts_with(prefix)) return false;
        if (row.kind == events::AccountKind::loan && row.holder == borrower.holder && row.held_minor > row.posted_minor)
            unpaid.push_back(row);
        return true;
    });
    for (const view::AccountRow& row : unpaid) {
        const std::string name = row.account.substr(prefix.size());
        const auto payout = payout_of(host, name);
        if (!payout) return payout.error();
        if (!*payout || (*payout)->payment->legs.at(1).name() == borrower.account)
            return base::failed_precondition(msg("account %1 still owes %2 on the loan %3; pay the loan off first",
                                                 view::full_name(borrower),
                                                 base::text({row.held_minor - row.posted_minor, row.currency}, true), name));
    }
    return base::Ok{};
}

}  // namespace indoubt::operators
