// SPDX-License-Identifier: GPL-3.0-or-later
// The part of SettlementScheduler that reports stops, and books corrections, adjustments and payments that were never cleared.
#include <algorithm>
#include <cstdint>
#include <limits>
#include <memory>
#include <utility>

#include "base/check.h"
#include "base/reason_code.h"
#include "base/shell_command.h"
#include "events/alert_names.h"
#include "events/clearing_leg.h"
#include "events/notes.h"
#include "payments/types/bank_books.h"
#include "service/accounts/account_settings.h"
#include "service/accounts/own_accounts.h"
#include "service/history/past.h"
#include "service/host/act_parts.h"
#include "service/host/barrier.h"
#include "service/host/operator_notes.h"
#include "service/settlement/settlement_scheduler.h"
#include "service/settlement/stops.h"

namespace indoubt::operators {

namespace {

// A suspense account can be negative, as a clearing account can. If its usual name is taken, it gets another.
Result<> open_suspense_accounts(Host& host, clearing::Postings& postings) {
    for (auto& [bank, account, change] : postings) {
        if (account != events::suspense_account(bank, change.currency)) continue;
        auto opened = own_account(host, bank, std::string(types::purpose_of(bank, account)), change.currency, events::AccountKind::mirror);
        if (!opened) return opened.error();
        account = std::move(*opened);
    }
    return base::Ok{};
}

// Whether the account is one that check_settlement() compares with others.
bool is_adjustable(const view::AccountRow& row, const clearing::Standing& standing) {
    return std::ranges::any_of(standing.banks, [&](const clearing::BankStanding& one) {
        return row.account == events::clearing_account(one.bank, row.currency) ||
               row.account == events::due_account(standing.agent, one.bank, row.currency) ||
               row.account == events::money_account(standing.agent, one.bank, row.currency) ||
               row.account == events::mirror_account(standing.agent, one.bank, row.currency);
    });
}

// The audit log gets the reason before anything is booked.
Result<NodeId> record_reason(Host& host, events::OperatorNote by, Text action) {
    by.action = std::move(action);
    by.idempotency_key.clear();
    return write_down(host, {}, nullptr, std::move(by));
}

}  // namespace

Result<> SettlementScheduler::correct(const std::string& item, bool as_paid, const events::OperatorNote& by) {
    const std::lock_guard turn(m_turn);
    if (auto heard = require_reachable(m_host, [](const view::NodeRow& row) { return !row.coordinator; }); !heard) return heard;
    const auto view = view_for_decision(m_host, [](const events::Payment& payment) { return payment.type == events::correction_type; });
    const auto open = view ? open_corrections(m_host) : view.error();
    if (!open) return open.error();
    const auto dismissal = std::ranges::find(*open, item, [](const clearing::Dismissal& one) { return review_item(one).id; });
    if (dismissal == open->end()) return base::not_found(msg("\"%1\" is not an open item; `indoubtctl recovery show` lists them", item));

    const std::string dismissed = dismissal->payment->xid.short_text();
    const Text action =
        as_paid ? msg("settle the dismissed payment %1 as paid", dismissed) : msg("settle the dismissed payment %1 as unpaid", dismissed);
    if (const auto recorded = record_reason(m_host, by, action); !recorded) return recorded.error();
    const auto book = [&](NodeId bank, clearing::Postings& postings) -> Result<> {
        if (auto opened = open_suspense_accounts(m_host, postings); !opened) return opened;
        const auto key = unspent_key(dismissal->key(bank), view->last_hlc());
        if (!key) return key.error();
        events::Payment payment = dismissal->correction(postings);
        payment.idempotency_key = *key;
        payment.remark = by.reason;
        const Progress booked = pay(std::move(payment), by.actor);
        if (booked.stage == Progress::Stage::failed) return booked.error();
        if (booked.outcome == events::Outcome::abort)
            return base::failed_precondition(msg("%1 has not booked its correction, so the item stays open: %2", bank.name(), booked.text));
        if (booked.outcome != events::Outcome::commit)
            return base::unavailable(msg("the correction at %1 is not decided yet; it is safe to try again", bank.name()));
        return base::Ok{};
    };
    std::vector<NodeId> finished;
    for (auto& [bank, postings] : dismissal->corrections(as_paid)) {
        if (const Result<> booked = book(bank, postings); !booked) {
            base::Error error = booked.error();
            if (!finished.empty())
                error.message =
                    msg("%1. The correction is already booked at %2, so repeat it with the same choice", error.message, names_of(finished));
            return error;
        }
        finished.push_back(bank);
    }
    m_host.hub().refresh();
    return base::Ok{};
}

// All banks book in one payment. Otherwise a crash between two of them would leave positions that do not sum to zero, which stops
// settlement.
Result<rpcs::RecoveryItem> SettlementScheduler::answer_uncleared(const std::string& item, rpcs::UnclearedAnswer answer,
                                                                 const events::OperatorNote& by) {
    INDOUBT_CHECK(answer != rpcs::UnclearedAnswer::none, "only an operator's answer closes the item");
    const bool elsewhere = answer == rpcs::UnclearedAnswer::settled_elsewhere;
    const std::lock_guard turn(m_turn);
    if (auto heard = require_reachable(m_host, [](const view::NodeRow& row) { return !row.coordinator; }); !heard) return heard.error();
    const auto view = view_for_decision(m_host, [](const events::Payment& payment) { return payment.type == events::correction_type; });
    const auto open = view ? uncleared() : view.error();
    if (!open) return open.error();
    const auto backlog = std::ranges::find(*open, item, [](const clearing::Backlog& one) { return review_item(one, 0).id; });
    if (backlog == open->end()) return base::not_found(msg("\"%1\" is not an open item; `indoubtctl recovery show` lists them", item));
    if (!backlog->unresolved.empty())
        return base::failed_precondition(
            msg("the payment %1 is not cleared either and has no result yet; resolve it first", backlog->unresolved.front().short_text()));
    const auto key = unspent_key(backlog->key(), view->last_hlc());
    if (!key) return key.error();

    rpcs::RecoveryItem answered = review_item(*backlog, 0);
    const std::string total = base::text({backlog->total_minor, backlog->currency}, true);
    const Text action =
        elsewhere ? msg("record uncleared payments of %1 as settled elsewhere", total) : msg("book uncleared payments of %1", total);
    if (const auto recorded = record_reason(m_host, by, action); !recorded) return recorded.error();
    const bool changes_positions = !elsewhere && !backlog->positions.empty();
    clearing::Postings postings = changes_positions ? backlog->booking() : backlog->memo(clearing::agent_of(*view));
    if (auto opened = open_suspense_accounts(m_host, postings); !opened) return opened.error();
    events::Payment payment = backlog->answer(postings, elsewhere);
    payment.idempotency_key = *key;
    payment.remark = by.reason;
    const Progress booked = pay(std::move(payment), by.actor);
    if (booked.stage == Progress::Stage::failed) return booked.error();
    if (booked.outcome == events::Outcome::abort)
        return base::failed_precondition(msg("the answer was not booked, so the item stays open: %1", booked.text));
    if (booked.outcome != events::Outcome::commit) return base::unavailable(msg("the answer is not decided yet; it is safe to try again"));
    m_host.hub().refresh();
    answered.consequence = elsewhere ? msg("the payments count as settled elsewhere, and no position has changed")
                                     : msg("the payments are now in the positions, and the next window settles them");
    return answered;
}

Result<> SettlementScheduler::adjust(const SettlementOrder& order, SettlementPayments& made) {
    const std::int64_t minor = order.amount_minor.value_or(0);
    if (minor == 0 || minor == std::numeric_limits<std::int64_t>::min()) return base::invalid_argument(msg("amount: must not be zero"));
    if (order.note.reason.empty()) return base::invalid_argument(msg("reason: required for an adjustment"));
    const auto key = key_of_order("adjustment/", order);
    if (!key) return key.error();

    const std::lock_guard turn(m_turn);
    const auto view = view_to_act_on();
    const auto row = view ? account_named(*view, order.account, {}) : view.error();
    if (!row) return row.error();
    const auto standing = clearing::standing_of(*view, row->currency);
    if (!standing || !is_adjustable(*row, *standing))
        return base::invalid_argument(msg("account: %1 is not a clearing, due-, for- or at- account", row->account));
    if (order.currency != row->currency.code())
        return base::invalid_argument(msg("amount: the account %1 is in %2", row->account, row->currency.code()));
    // Closing a case or correcting a dismissal would book the difference a second time. A retry still gets its first answer.
    if (m_host.key_is_unused(*key) || !has_paid(*key)) {
        clearing::Standing balanced = *standing;
        balanced.imbalance.clear();
        if (auto explained = check_settlement(*view, balanced, open_corrections(m_host)); !explained) return explained;
        const Text action = msg("adjust %1 by %2", row->account, base::text({minor, row->currency}, true));
        if (const auto recorded = record_reason(m_host, order.note, action); !recorded) return recorded.error();
    }

    auto postings = clearing::with_suspense({{row->node, row->account, {minor, row->currency}}});
    if (auto opened = open_suspense_accounts(m_host, postings); !opened) return opened;
    events::Payment payment = clearing::repair_payment(events::adjustment_type, "ADJUSTMENT " + row->account, postings);
    payment.idempotency_key = *key;
    payment.remark = order.note.reason;
    payment.by_authenticated = order.by_authenticated;
    if (auto valid = events::validate(payment); !valid) return valid;
    const events::Amount amount = payment.amount;
    if (order.needs_approval)  // The coordinator holds it until another user releases it.
        payment.assessment = std::make_shared<const events::Assessment>(
            events::Assessment{.verdict = events::RiskVerdict::review, .hits = {{"approval-threshold"}}, .at_ns = m_host.now_ns()});
    const Progress booked = pay(std::move(payment), order.actor);
    if (booked.held)
        return base::Error{
            .code = base::ErrorCode::failed_precondition,
            .message = msg("the adjustment exceeds the approval threshold and is held for review; another user must release it with `%1`",
                           base::command_text("indoubtctl review release {}", *key)),
            .reason = base::ReasonCode::approval_pending,
            .provisional = true};
    if (booked.refusal == events::Refusal::risk_control)
        return base::failed_precondition(msg("the adjustment with this key was rejected in review; use a new key to submit it again"));
    if (booked.xid.empty()) return booked.stage == Progress::Stage::failed ? booked.error() : base::failed_precondition(booked.text);
    made.push_back({booked, amount});
    m_host.hub().refresh();
    return base::Ok{};
}

void SettlementScheduler::find_stops() {
    const auto view = current_view(m_host);
    const auto corrections = view ? open_corrections(m_host) : view.error();
    std::optional<Stops> found(std::in_place);
    for (const Currency currency : view ? clearing::cleared(*view) : std::set<Currency>()) {
        const auto standing = clearing::standing_of(*view, currency);
        const Result<> checked = standing ? check_settlement(*view, *standing, corrections) : base::Ok{};
        if (is_stop(checked))
            found->emplace(currency.code(), checked.error().message);
        else if (!checked)
            found->merge(firing_stops(currency.code()));
    }
    const std::lock_guard lock(m_stops_mutex);
    m_stops = view ? std::move(found) : std::nullopt;
}

// While nothing better is known, an alert that fires goes on firing.
SettlementScheduler::Stops SettlementScheduler::firing_stops(const std::string& currency) const {
    const std::string prefix = events::settlement_alert_rule({});
    Stops firing;
    m_host.hub().with_view([&](const view::View& view) {
        for (const view::AlertRow& row : view.alerts())
            if (const auto alert = events::alert_of(*row.record->order); alert && alert->rule.starts_with(prefix + currency))
                firing.emplace(alert->rule.substr(prefix.size()), alert->text);
    });
    return firing;
}

SettlementScheduler::Stops SettlementScheduler::stops() const {
    std::unique_lock lock(m_stops_mutex);
    const std::optional<Stops> known = m_stops;
    const auto failures = m_failures;
    lock.unlock();
    Stops all = known ? *known : firing_stops({});
    for (const auto& [step, failure] : failures)
        if (failure.lasts) all.emplace(step.first.code(), msg("settlement in %1 keeps failing: %2", step.first.code(), failure.why));
    return all;
}

}  // namespace indoubt::operators
