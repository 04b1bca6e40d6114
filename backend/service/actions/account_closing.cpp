// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/account_closing.h"

#include <algorithm>

#include "events/closing_transfer.h"
#include "service/accounts/account_settings.h"
#include "service/accounts/client_legs.h"
#include "service/actions/account_actions.h"
#include "service/actions/loan_payoff.h"
#include "service/actions/margin_debts.h"
#include "service/actions/scheduled_actions.h"
#include "service/host/barrier.h"
#include "view/fold/accounts/account_identity.h"

namespace indoubt::operators {
namespace {

using events::AccountState;

struct ClosingPlan {
    view::AccountRow account;
    std::optional<view::AccountRow> to;
    rpcs::AccountClosing shown;
};

bool has_leg_on(const events::Payment& payment, const view::AccountRow& row) {
    return std::ranges::any_of(payment.legs, [&](const events::Leg& leg) { return leg.node == row.node && leg.name() == row.account; });
}

bool waits_to_empty(const view::ScheduledRow& stored, const view::AccountRow& row) {
    return !stored.over && std::ranges::any_of(stored.payment()->legs, [&](const events::Leg& leg) {
        return events::is_closing_debit(*stored.payment(), leg) && leg.node == row.node && leg.name() == row.account;
    });
}

base::Error transfer_is_held(const view::AccountRow& row, const std::string& to) {
    return base::failed_precondition(msg(
        "the transfer of the balance to %2 is held for review, so account %1 stays in the closing state. Close it again after the release, "
        "or unfreeze it to cancel the transfer",
        view::full_name(row), to));
}

// A compensation may need the balance, and the bank does not close the account even if the forced outcome agrees with the decision.
Result<> require_no_case(const view::View& view, const view::AccountRow& row) {
    for (const Xid& xid : view.forced_transactions())
        if (const auto forced = view.find(xid); forced->payment && has_leg_on(*forced->payment, row)) return open_case_error(*forced);
    return base::Ok{};
}

Result<> check_closable(const view::AccountRow& row) {
    const std::string name = view::full_name(row);
    if (row.state == AccountState::closed) return base::failed_precondition(msg("account %1 is already closed", name));
    if (auto fits = fits_its_kind(row, {.state = AccountState::closed}); !fits) return fits;
    if (row.state == AccountState::frozen || row.state == AccountState::no_payments_out)
        return base::failed_precondition(msg("account %1 is frozen and cannot be closed; unfreeze it first", name));
    if (row.posted_minor < 0)
        return base::failed_precondition(
            msg("account %1 is overdrawn by %2; repay that before closing it", name, base::text({-row.posted_minor, row.currency})));
    if (row.floor_minor > 0 && row.posted_minor > 0)
        return base::failed_precondition(msg("account %1 has a minimum balance of %2; set that to 0 before closing it", name,
                                             base::text({row.floor_minor, row.currency})));
    return base::Ok{};
}

events::Leg closing_leg(const view::AccountRow& row, events::LegKind kind, std::int64_t minor) {
    const auto name = base::parts_of(row.account);
    return {row.node, kind, name.number, {minor, row.currency}, name.bank};
}

events::Payment closing_transfer(Host& host, const view::AccountRow& row, const view::AccountRow& to) {
    events::Payment payment;
    payment.legs = {closing_leg(row, events::LegKind::debit, row.posted_minor), closing_leg(to, events::LegKind::credit, row.posted_minor)};
    payment.idempotency_key = events::closing_key_prefix(row.node) + std::to_string(host.now_ns());
    payment.debtor = {row.holder, payment.legs[0].account, ""};
    payment.creditor = {to.holder, payment.legs[1].account, ""};
    payment.refs.reference = events::closing_reference(payment.debtor.account);
    payment.amount = payment.legs[0].amount;
    return payment;
}

// A rejected transfer would leave the account in the closing state.
Result<> check_risk(Host& host, RiskControl& risk, const view::View& view, const view::AccountRow& row, const view::AccountRow& to) {
    if (row.posted_minor == 0 || row.state == AccountState::closing) return base::Ok{};
    Progress answer;
    risk.preview(view, {{std::make_shared<const events::Payment>(closing_transfer(host, row, to)), &answer}}, std::identity());
    if (answer.stage == Progress::Stage::failed) return answer.error();
    if (answer.risk.verdict != events::RiskVerdict::reject) return base::Ok{};
    return base::failed_precondition(msg("the bank does not permit the transfer of the balance to %1", view::full_name(to)));
}

Result<> check_receiver(Host& host, const view::AccountRow& row, const view::AccountRow& to) {
    const std::string name = view::full_name(row), other = view::full_name(to);
    if (to.node == row.node && to.account == row.account)
        return base::invalid_argument(msg("account %1 cannot receive its own balance; specify another account", name));
    if (to.currency != row.currency)
        return base::failed_precondition(msg("account %1 is in %2, but %3 is in %4", name, row.currency.code(), other, to.currency.code()));
    if (to.state != AccountState::open && to.state != AccountState::no_payments_out)
        return base::failed_precondition(msg("account %1 is %2 and cannot receive payments", other, base::term(events::word(to.state))));
    if (row.posted_minor == 0) return base::Ok{};
    if (to.ceiling_minor != 0 && row.posted_minor > to.ceiling_minor - to.posted_minor)
        return base::failed_precondition(
            msg("account %1 would exceed its maximum balance of %2", other, base::text({to.ceiling_minor, to.currency})));
    return client_may_book(host, closing_leg(to, events::LegKind::credit, row.posted_minor));
}

Result<ClosingPlan> plan_closing(Host& host, PaymentAdmission& admission, const rpcs::ClosingQuery& query) {
    constexpr std::size_t listed_max = 100;
    const auto current = current_view(host);
    if (!current) return current.error();
    const view::View& view = *current;
    const auto row = account_named(view, query.account, query.node);
    if (!row) return row.error();
    if (auto heard = require_reachable(host, row->node); !heard) return heard.error();
    if (auto none = require_no_case(view, *row); !none) return none.error();
    if (auto closable = check_closable(*row); !closable) return closable.error();
    ClosingPlan plan{*row, {}, {row->account, row->node, {}, row->posted_minor}};
    if (!query.to.empty()) {
        const auto to = account_named(view, query.to, {});
        if (!to) return to.error();
        if (auto receives = check_receiver(host, *row, *to); !receives) return receives.error();
        if (auto permitted = check_risk(host, admission.risk(), view, *row, *to); !permitted) return permitted.error();
        plan.to = *to;
        plan.shown.to = to->account;
    }
    if (auto none = has_no_obligations(host, admission, *row); !none) return none.error();
    const auto list = [&](const events::PaymentPtr& payment, std::vector<std::string>& references) {
        if (payment && references.size() < listed_max && has_leg_on(*payment, *row)) references.push_back(events::best_reference(*payment));
    };
    for (const Xid& xid : view.open_transactions()) list(view.find(xid)->payment, plan.shown.in_progress);
    for (const view::ScheduledRow& stored : view.scheduled()) {
        const bool empties = waits_to_empty(stored, *row);
        if (empties && stored.held() && row->state == AccountState::closing)
            return transfer_is_held(*row, stored.payment()->creditor.account);
        if (!stored.over) list(stored.payment(), empties && !stored.held() ? plan.shown.in_progress : plan.shown.scheduled);
    }
    return plan;
}

Result<> check_transfer(const ClosingPlan& plan, const Caller& caller) {
    const view::AccountRow& row = plan.account;
    if (row.posted_minor == 0) return base::Ok{};
    if (!plan.to)
        return base::invalid_argument(msg("account %1 has a balance of %2; specify an account to transfer it to", view::full_name(row),
                                          base::text({row.posted_minor, row.currency})));
    if (has(caller.person, Right::submit)) return base::Ok{};
    return base::Error{base::ErrorCode::permission_denied,
                       msg("permission denied: transferring the remaining balance requires the submit permission")};
}

// The XID is empty if another payment of the account is still in progress.
Result<Xid> transfer_balance(Host& host, PaymentAdmission& admission, const Caller& caller, const Requester& by, const ClosingPlan& plan) {
    if (auto possible = check_transfer(plan, caller); !possible) return possible.error();
    const view::AccountRow &row = plan.account, &to = plan.to.value();
    PaymentRequest request{closing_transfer(host, row, to)};
    events::Payment& payment = request.payment;
    payment.remark = base::verbatim(by.reason);
    payment.by = by.actor;
    if (!caller.owner) request.user = by.actor;
    const Progress paid = await_payment(
        [&](ProgressCallback progress) { PaymentAdmission::Session(admission).submit(std::move(request), std::move(progress)); },
        2 * order_answer_most);
    if (paid.outcome == events::Outcome::commit) return paid.xid;
    if (paid.held) return transfer_is_held(row, to.account);
    const bool failed = paid.stage == Progress::Stage::failed;
    if (!failed && (paid.outcome == events::Outcome::none || paid.refusal == events::Refusal::account_closed)) return Xid();
    return base::Error{
        failed ? paid.code : base::ErrorCode::failed_precondition,
        msg("the remaining balance could not be transferred to %1: %2; the account stays in the closing state and accepts no "
            "other payments",
            view::full_name(to), paid.text)};
}

base::Error still_closing(const ClosingPlan& plan, const Text& obstacle) {
    constexpr std::size_t shown_max = 5;
    const auto& references = plan.shown.in_progress;
    std::vector<Text> shown;
    for (std::size_t i = 0; i < std::min(references.size(), shown_max); ++i) shown.push_back(base::verbatim(references[i]));
    const Text listed =
        references.size() > shown_max ? msg("%1 and %2 more", base::join(shown), references.size() - shown_max) : base::join(shown);
    return base::unavailable(msg("account %1 is closing and accepts no new payments. %2. Close it again when those payments have finished",
                                 view::full_name(plan.account), references.empty() ? obstacle : msg("In progress: %1", listed)));
}

}  // namespace

Result<> has_no_obligations(Host& host, PaymentAdmission& admission, const view::AccountRow& row) {
    if (row.unopened)
        return base::failed_precondition(msg("the opening balance of account %1 was lost; open the account again first", row.account));
    if (auto none = has_nothing_authorised(host, row, admission.types().started_ns()); !none) return none;
    if (auto none = owes_no_loan(host, row); !none) return none;
    return owes_no_margin(host, row);
}

Result<> cancel_closing_transfers(Host& host, const std::string& actor, const view::AccountRow& row) {
    for (const view::ScheduledRow& stored : host.hub().snapshot().scheduled()) {
        if (!waits_to_empty(stored, row)) continue;
        auto note = note_of({actor}, msg("withdraw parked"));
        if (!note) return note.error();
        note->reason = msg("the closing of the account was abandoned");
        if (const auto cancelled = send_decision(host, stored, *note); !cancelled) return cancelled.error();
    }
    return base::Ok{};
}

Result<rpcs::AccountClosing> preview_closing(Host& host, PaymentAdmission& admission, const rpcs::ClosingQuery& query) {
    const auto plan = plan_closing(host, admission, query);
    if (!plan) return plan.error();
    return plan->shown;
}

Result<rpcs::AccountClosing> close_account(Host& host, PaymentAdmission& admission, const Caller& caller, Requester by,
                                           const rpcs::ClosingQuery& query) {
    constexpr auto pause = std::chrono::milliseconds(100);
    by.idempotency_key.clear();  // Each step has its own audit record.
    if (by.actor.empty()) return actor_missing();
    if (by.reason.empty()) return base::invalid_argument(msg("reason: required for this account change"));
    auto plan = plan_closing(host, admission, query);
    if (!plan) return plan.error();
    if (auto possible = check_transfer(*plan, caller); !possible) return possible.error();
    rpcs::AccountClosing done = plan->shown;
    done.moved_minor = 0;
    const auto set = [&](AccountState state) { return set_account(host, admission, by, done.account, done.node.name(), {.state = state}); };
    if (plan->account.state != AccountState::closing)
        if (const auto begun = set(AccountState::closing); !begun) return begun.error();
    Text obstacle;
    for (const auto until = host.clock().now() + order_answer_most;; host.clock().sleep_for(pause)) {
        plan = plan_closing(host, admission, {done.account, done.node.name(), query.to});  // Money or a loan may have arrived meanwhile.
        if (!plan) return plan.error();
        view::AccountRow& row = plan->account;
        if (row.state != AccountState::closing)
            return base::failed_precondition(msg("account %1 is no longer being closed", view::full_name(row)));
        const bool released =
            std::ranges::count(plan->shown.in_progress, events::closing_reference(base::parts_of(row.account).number)) > 0;
        if (row.posted_minor > 0 && row.held_minor == 0 && !released) {
            const auto xid = transfer_balance(host, admission, caller, by, *plan);
            if (!xid) return xid.error();
            if (!xid->empty()) {
                done.xid = *xid;
                done.moved_minor += std::exchange(row.posted_minor, 0);
            }
        }
        if (row.posted_minor == 0) {
            const auto closed = set(AccountState::closed);
            if (closed) return done;
            if (closed.error().code != base::ErrorCode::failed_precondition) return closed.error();
            obstacle = closed.error().message;
        }
        if (host.clock().now() > until)
            return still_closing(*plan, obstacle.empty() ? msg("The transfer of its balance has not finished") : obstacle);
    }
}

}  // namespace indoubt::operators
