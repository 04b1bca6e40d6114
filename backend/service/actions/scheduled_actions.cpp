// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/scheduled_actions.h"

#include <algorithm>
#include <chrono>
#include <memory>

#include "base/reason_code.h"
#include "base/text.h"
#include "events/loan.h"
#include "events/references.h"
#include "events/series.h"
#include "service/access/permissions.h"
#include "service/accounts/chain.h"
#include "service/actions/cancellations.h"
#include "service/actions/cancelled_schedule.h"
#include "service/actions/loan_arrears.h"
#include "service/history/forced_attempts.h"
#include "service/host/barrier.h"
#include "service/host/cancellation_logs.h"
#include "service/host/operator_notes.h"
#include "service/host/safeguard_logs.h"
#include "storage/disk/directory_files.h"
#include "view/fold/outcomes/result.h"
#include "view/queries/request_rows.h"

namespace indoubt::operators {
namespace {

constexpr auto leader_pause = std::chrono::milliseconds(50);

// Prefers a payment that is still scheduled, and otherwise the one that left the schedule last. The key of a series names all its payments.
Result<view::ScheduledRow> scheduled_named(const view::View& view, const std::string& name) {
    if (name.empty()) return base::invalid_argument(msg("payment: specify an idempotency key or a reference"));
    const auto keyed = view.scheduled(name);
    if (keyed && (!keyed->over || !keyed->payment()->recurrence)) return *keyed;
    std::vector<view::ScheduledRow> waiting, over;
    for (auto& row : view.scheduled()) {
        const bool of_series = events::series_key(row.key()) == name;
        if (of_series && !row.over) return std::move(row);
        if (of_series || row.key() == name || (!keyed && events::is_named(row.payment()->refs, name)))
            (row.over ? over : waiting).push_back(std::move(row));
    }
    if (waiting.size() > 1) {
        std::vector<Text> keys;
        for (std::size_t i = 0; i < std::min<std::size_t>(waiting.size(), 4); ++i) keys.push_back(base::verbatim(waiting[i].key()));
        return base::failed_precondition(msg("'%1' matches %2 scheduled payments; specify one by its key: %3", name, waiting.size(),
                                             base::join(keys) + (waiting.size() > 4 ? " ..." : "")));
    }
    if (!waiting.empty()) return waiting.front();
    if (over.empty()) return base::not_found(msg("no scheduled payment matches '%1'", name));
    return *std::max_element(over.begin(), over.end(), [](const auto& a, const auto& b) { return a.over_hlc < b.over_hlc; });
}

base::Error paid_already(const Xid& xid) {
    return base::failed_precondition(
        msg("the scheduled payment was already executed as %1; only a reverse payment can return the money", xid.short_text()));
}

// A payment that is not in the schedule may have the name as its key, and the operator may mean that one.
Result<> require_unambiguous(Host& host, const std::string& name, const std::string& matched_key) {
    if (matched_key == name || events::series_key(matched_key) == name) return base::Ok{};
    const auto keyed = payment_with_key(host, name);
    if (!keyed)
        return base::unavailable(msg("it is unknown whether '%1' is also the key of another payment, because %2. Or specify the key %3",
                                     name, keyed.error().message, matched_key));
    if (!*keyed) return base::Ok{};
    return base::failed_precondition(
        msg("'%1' is the key of the payment %2, and the reference of the scheduled payment with the key %3; "
            "nothing was changed. If you mean the scheduled payment, specify its key",
            name, (*keyed)->xid.short_text(), matched_key));
}

Result<view::ScheduledRow> find_scheduled(Host& host, const std::string& name) {
    if (const auto current = await_barrier(host); !current) return current.error();
    auto row = host.hub().with_view([&](const view::View& view) { return scheduled_named(view, name); });
    if (!row)  // An unreachable coordinator may have it.
        if (const auto heard = require_reachable(host, &view::NodeRow::coordinator); !heard) return heard.error();
    if (const auto clear = row ? require_unambiguous(host, name, row->key()) : base::Ok{}; !clear) return clear.error();
    return row;
}

// The owner's token can give any name. It counts as one person as soon as a user exists who could review instead.
Result<> check_reviewer(const Users& users, const Caller& caller, const std::string& reviewer, const events::Payment& payment) {
    if (same_person(reviewer, payment.by))
        return base::Error{base::ErrorCode::permission_denied, msg("a payment cannot be reviewed by its submitter")};
    const Text approvers = users.who_may(Right::approve);
    if (!caller.owner || users.practises() || approvers.empty() || payment.by_authenticated) return base::Ok{};
    return base::Error{base::ErrorCode::permission_denied,
                       msg("the owner cannot review a payment that was submitted with the owner's token; ask %1", approvers)};
}

Result<bool> is_repaid(Host& host, const events::Payment& instalment) {
    const NodeId bank = instalment.legs.at(1).node;
    const auto view = view_for_decision(host, view::on_account(bank, instalment.creditor.account));
    if (!view) return view.error();
    const auto lent = view->account(bank, instalment.creditor.account);
    return lent && lent->posted_minor >= lent->held_minor;
}

Result<> write_off_interest(Host& host, const events::Payment& instalment, const LoanArrears& arrears, events::OperatorNote note) {
    if (auto written = write_off(host, arrears, note); !written) return written;
    note.action = msg("write off the interest of the loan %1", instalment.refs.reference);
    note.reason = events::write_off_text(
        events::earned_interest(*instalment.recurrence, events::date_text(host.today()), arrears.numbers()), instalment.amount.currency);
    note.idempotency_key.clear();
    (void)write_down(host, {}, nullptr, std::move(note));
    return base::Ok{};
}

// The schedule no longer has a missed instalment, so the answer describes it as the schedule would after a cancellation.
DecidedPayment as_cancelled(Host& host, const view::Transaction& instalment, const events::OperatorNote& note) {
    events::Record scheduled, over;
    scheduled.idempotency_key = instalment.payment->idempotency_key;
    scheduled.payment = instalment.payment;
    scheduled.at_ns = instalment.begun_hlc;
    events::Parking parking{std::string(events::word(events::ParkingReason::dated)), instalment.payment->execution_date, {}, {}};
    scheduled.parking = std::make_shared<const events::Parking>(parking);
    parking.end = events::ParkedEnd::withdrawn;
    over.parking = std::make_shared<const events::Parking>(parking);
    over.order = std::make_shared<const events::OperatorNote>(note);
    over.text = note.reason;
    over.at_ns = host.now_ns();
    const NodeId node = instalment.xid.coordinator;
    return {{node, std::make_shared<const events::Record>(scheduled), std::make_shared<const events::Record>(over)}, node};
}

// The arrears of the loan that the name means, if any. The schedule forgets a loan some weeks after its last instalment.
Result<LoanArrears> arrears_named(Host& host, const Result<view::ScheduledRow>& row, const std::string& name) {
    if (row && !events::is_instalment(*row->payment())) return LoanArrears();
    if (row) return arrears_of(host, std::string(events::series_key(row->key())), row->payment()->legs.at(0).node);
    if (row.error().code != base::ErrorCode::not_found || !host.hub().forced_keys().has_instalments()) return LoanArrears();
    auto arrears = arrears_of(host, name);
    if (!arrears || !arrears->instalments.empty()) return arrears;
    arrears = arrears_of(host, events::loan_key(name));
    if (!arrears || arrears->instalments.empty()) return arrears;
    const auto clear = require_unambiguous(host, name, events::loan_key(name));
    return clear ? arrears : clear.error();
}

}  // namespace

Result<DecidedPayment> send_decision(Host& host, const view::ScheduledRow& row, const events::OperatorNote& note) {
    const auto until = host.clock().now() + order_answer_most;
    for (;;) {
        auto first = first_answer();
        if (auto sent = host.withdraw_scheduled(row.key(), note, std::move(first.callback)); !sent) return sent.error();
        if (first.future.wait_for(until - host.clock().now()) != std::future_status::ready)
            return base::Error{base::ErrorCode::deadline_exceeded,
                               msg("the action was accepted but has not completed yet; check the result before retrying")};
        const auto answer = first.future.get();
        if (answer.code == base::ErrorCode::ok) break;
        const bool no_leader = answer.refusal == events::Refusal::not_leader || answer.refusal == events::Refusal::deposed;
        if (!no_leader || host.clock().now() + leader_pause > until) return base::Error{answer.code, answer.text};
        host.clock().sleep_for(leader_pause);
    }
    if (auto copied = await_second_copy(host, row.node); !copied) return copied.error();
    const std::string& key = row.key();
    host.hub().refresh();
    const auto now = host.hub().with_view([&](const view::View& view) { return view.scheduled(key); });
    return DecidedPayment{now ? *now : row, row.node};
}

// After a forced outcome, an aborted attempt may be booked, and a committed one may not be.
Result<> require_unbooked(Host& host, const view::ScheduledRow& row) {
    const bool started = row.end() == events::ParkedEnd::started;
    if (!started && (row.over || events::day_of(row.due()) > host.today())) return base::Ok{};
    if (auto known = require_forced_keys(host); !known) return known;
    const auto holder = forced_holder(host, row.key());
    if (!holder) return holder.error();
    if (!*holder) return started ? paid_already(row.xid()) : Result<>(base::Ok{});
    if (view::is_paid(**holder)) return paid_already((*holder)->xid);
    if (!view::is_pending(**holder)) return base::failed_precondition(answer_by_bookings(**holder).text, base::ReasonCode::key_spent);
    return base::failed_precondition(msg("an outcome of its attempt %1 was forced; close that case first", (*holder)->xid.short_text()),
                                     base::ReasonCode::forced_outcome_pending);
}

// The row as ListParked shows it.
static DecidedPayment listed_now(Host& host, const view::ScheduledRow& row) {
    host.hub().refresh();
    const auto rows = schedule_with_cancellations(host, host.hub().snapshot());
    const auto now = std::ranges::find(rows, row.key(), &view::ScheduledRow::key);
    return {now == rows.end() ? row : *now, row.node};
}

// The interest that is written off depends on the result of an instalment, so none may be under way.
static Result<DecidedPayment> end_loan(Host& host, const Users& users, const Caller& caller, const events::OperatorNote& note,
                                       const Result<view::ScheduledRow>& row, const LoanArrears& arrears) {
    if (auto allowed = authorise(users, caller, {.rights = Right::submit, .loan = true}); !allowed) return allowed.error();
    const Result<> unbooked = row ? require_unbooked(host, *row) : row.error();
    if (!arrears.instalments.empty() && (!row || row->over)) {
        const view::Transaction& missed = *arrears.instalments.front();
        const auto repaid = is_repaid(host, *missed.payment);
        if (!repaid) return repaid.error();
        if (*repaid) return base::failed_precondition(msg("the loan %1 is already repaid", missed.payment->refs.reference));
        events::OperatorNote cancellation = note;
        cancellation.action = msg("cancel the loan %1", missed.payment->refs.reference);
        if (const auto recorded = write_down(host, {}, nullptr, std::move(cancellation)); !recorded) return recorded.error();
        if (auto written = write_off_interest(host, *missed.payment, arrears, note); !written) return written.error();
        return as_cancelled(host, missed, note);
    }
    if (!unbooked && unbooked.error().reason == base::ReasonCode::key_spent)
        return base::failed_precondition(msg("the loan %1 is already cancelled", row->payment()->refs.reference));
    if (!unbooked) return unbooked.error();
    // The node that holds the schedule may not know that the payment has begun: an earlier incarnation may have started it, and another
    // node may have finished it since.
    if (const auto begun = host.hub().with_view([&](const view::View& view) { return view::begun_as(view, row->key()); })) {
        if (view::is_paid(*begun)) return paid_already(begun->xid);
        return base::failed_precondition(msg("an instalment is being collected now; cancel the loan when that attempt has finished"));
    }
    if (row->over) return send_decision(host, *row, note);
    if (is_series_cancelled(host, row->key())) return listed_now(host, *row);
    const auto repaid = is_repaid(host, *row->payment());
    if (!repaid) return repaid.error();
    const auto logged = audit_and_cancel(host, note, {view::request_row(*row)}, {std::string(events::series_key(row->key()))});
    if (!logged) return logged.error();
    (void)send_decision(host, *row, note);  // If it fails, ScheduleSweeper repeats it.
    if (auto written = *repaid ? base::Ok{} : write_off_interest(host, *row->payment(), arrears, note); !written) return written.error();
    return listed_now(host, *row);
}

Result<> cancel_loan(Host& host, const Users& users, const Caller& caller, const Requester& by, const std::string& key) {
    const std::string loan(events::series_key(key));
    const auto note = note_of(by, msg("withdraw parked"));
    const auto row = find_scheduled(host, loan);
    const auto arrears = note ? arrears_named(host, row, loan) : note.error();
    const auto ended = arrears ? end_loan(host, users, caller, *note, row, *arrears) : arrears.error();
    return ended ? Result<>(base::Ok{}) : ended.error();
}

Result<DecidedPayment> withdraw_scheduled(Host& host, const Users& users, ActionPipeline& actions, const Caller& caller,
                                          const Requester& by, const std::string& name) {
    if (by.actor.empty()) return actor_missing();
    if (by.reason.empty()) return base::invalid_argument(msg("reason: required to cancel a scheduled payment"));
    const auto note = note_of(by, msg("withdraw parked"));
    if (!note) return note.error();
    const auto row = find_scheduled(host, name);
    const auto arrears = arrears_named(host, row, name);
    if (!arrears) return arrears.error();
    if (!arrears->instalments.empty() || (row && events::is_instalment(*row->payment())))
        return end_loan(host, users, caller, *note, row, *arrears);
    if (!row) return row.error();
    if (const auto unbooked = row->over ? require_unbooked(host, *row) : base::Ok{}; !unbooked) return unbooked.error();
    if (row->over && row->end() != events::ParkedEnd::withdrawn)
        return base::failed_precondition(
            msg("this payment is no longer scheduled (%1); no money was moved", base::term(events::word(row->end()))));

    const auto cancelled = cancel_payments(host, users, actions, caller, {{row->key()}, view::CancelExtent::series, by});
    if (!cancelled) return cancelled.error();
    const view::CancelResult& result = cancelled->results.front();
    if (result.state == view::CancelState::too_late) {
        base::Error paid = paid_already(result.payment->xid);
        if (row->payment()->recurrence) paid.message = msg("%1; no later payment of the series will be made", paid.message);
        return paid;
    }
    if (!result.payment->stored && view::may_have_paid(*result.payment))
        return base::failed_precondition(
            msg("the payment is not cancelled yet. %1", result.text),
            view::is_pending(*result.payment) ? base::ReasonCode::forced_outcome_pending : base::ReasonCode::general);
    // A replicated schedule may need an election first. Without its coordinator, the banks must have confirmed the cancellation.
    const auto withdrawn = send_decision(host, *row, *note);
    if (!withdrawn && result.state != view::CancelState::cancelled)
        return base::unavailable(msg("the payment is not cancelled yet. %1", result.text));
    return listed_now(host, *row);
}

Result<DecidedPayment> decide_review(Host& host, const Users& users, const Caller& caller, const Requester& by, const std::string& name,
                                     bool release) {
    auto note = signed_note_of(by, release ? msg("release held payment") : msg("reject held payment"));
    if (!note) return note.error();
    if (by.reason.empty()) return base::invalid_argument(msg("reason: required to release or reject a held payment"));
    note->facts.action_kind = release ? events::ActionKind::release_review : events::ActionKind::reject_review;
    note->owner = caller.owner;
    const auto row = find_scheduled(host, name);
    if (!row) return row.error();
    if (row->end() == events::ParkedEnd::started) return require_unbooked(host, *row).error();
    // A submitter can cancel the payment that the reviewer has checked, and submit another with the same reference.
    const auto is_replaced = [&](const view::ScheduledRow& other) {
        return other.in_review() && other.end() == events::ParkedEnd::withdrawn && events::is_named(other.payment()->refs, name);
    };
    if (release && !row->over && name != row->key() && std::ranges::any_of(host.hub().snapshot().scheduled(), is_replaced))
        return base::failed_precondition(
            msg("a held payment with this reference was cancelled; check the new one, and release it by its key: %1", row->key()));
    if (const auto known = host.settings().check(storage::users_file); release && !known) return known.error();  // It has the reviewers.
    if (row->in_review())
        if (auto allowed = check_reviewer(users, caller, by.actor, *row->payment()); !allowed) return allowed.error();
    return send_decision(host, *row, *note);
}

}  // namespace indoubt::operators
