// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/support_requests.h"

#include <algorithm>
#include <chrono>

#include "base/encoding.h"
#include "base/hash.h"
#include "base/reason_code.h"
#include "events/loan.h"
#include "events/notes.h"
#include "payments/types/request_limits.h"
#include "service/access/permissions.h"
#include "service/accounts/chain.h"
#include "service/actions/cancellations.h"
#include "service/history/request_notes.h"
#include "service/host/barrier.h"
#include "service/host/cancellation_logs.h"
#include "service/host/operator_notes.h"
#include "view/advice/cancellation.h"
#include "view/queries/payment_rows.h"
#include "view/queries/payment_status.h"

namespace indoubt::operators {
namespace {

using RequestAnswer = events::SupportRequest::Answer;

struct RecentRequests {
    HistoryReading reading;
    std::vector<view::GivenOrder> notes, open;
};

Result<RecentRequests> read_recent_requests(Host& host) {
    if (const auto current = await_barrier(host); !current) return current.error();
    auto reading = host.history().read(PaymentHistory::Needs::actions);
    if (!reading) return reading.error();
    if (!reading->caught_up()) return base::unavailable(view::cause_text(reading->complete_until()));
    auto notes = support_notes(*reading, reading->now_hlc() - advice::support_request_lifetime.count());
    if (!notes) return notes.error();
    auto open = advice::open_support_requests(*notes, reading->now_hlc());
    return RecentRequests{std::move(reading).value(), std::move(notes).value(), std::move(open)};
}

view::CancelExtent extent_of(const events::SupportRequest& asked) {
    return asked.series ? view::CancelExtent::series : view::CancelExtent::occurrence;
}

// The owner is one user, whatever name was given.
Result<bool> is_requester(Host& host, const Users& users, const Caller& caller, const std::string& actor, const view::GivenOrder& request) {
    if (same_person(request.actor, actor)) return true;
    if (!caller.owner || users.practises()) return false;
    const auto logged = host.stored_records(request.node, request.lsn, 1);
    if (!logged) return logged.error();
    return logged->events.empty() || logged->events.front().record()->order->owner;
}

view::RequestReply requested_reply(const events::SupportRequest& asked) {
    return {asked, asked.cancels() ? msg("The request stops nothing: the payment can still be made until an approver has cancelled it.")
                                   : msg("No money moves until an approver has carried out the request.")};
}

}  // namespace

Result<view::OpenRequests> list_support_requests(Host& host) {
    auto recent = read_recent_requests(host);
    if (!recent) return recent.error();
    view::OpenRequests all;
    if (const auto grouped = recent->open.empty() ? base::Ok{} : recent->reading.group(); !grouped) return grouped.error();
    for (view::GivenOrder& note : recent->open) {
        const std::string& key = note.facts.support_request->payment;
        const auto rows = recent->reading.related(key);
        if (!rows) return rows.error();
        if (auto payment = view::meant_payment(view::payments_with_key(*rows, key))) all.requests.push_back({note, std::move(payment)});
    }
    return all;
}

Result<> SupportRequests::complete_cancellation(events::SupportRequest& asked) {
    const auto row = row_to_cancel(m_host, asked.payment, extent_of(asked));
    if (!row) return row.error();
    const events::Payment& payment = *(*row)->payment;
    asked = {.payment = payment.idempotency_key, .series = asked.series && payment.recurrence, .amount = payment.amount};
    if (asked.series ? is_series_cancelled(m_host, asked.payment) : cancellation_of(m_host, asked.payment) != nullptr)
        return base::failed_precondition(msg("the payment is already cancelled"));
    if (!asked.series && view::is_paid(**row))
        return base::failed_precondition(msg("the payment was already made; ask for a return or a refund instead"));
    return base::Ok{};
}

Result<> SupportRequests::complete_follow_up(events::SupportRequest& asked) {
    const auto book = m_admission.types().book();
    if (!book) return book.error();
    const types::Type* type = book->find(asked.type);
    if (!type || !(type->goes_back() || type->releases()))
        return base::invalid_argument(
            msg("request.type: only a follow-up that gives money back can be requested, such as return or refund"));
    if (!types::is_reason_code(asked.reason_code))
        return base::invalid_argument(msg("request.reason_code: it must have four letters or digits, such as AC04"));
    m_host.hub().refresh();
    const auto original = payment_with_key(m_host, asked.payment);
    if (!original) return original.error();
    if (!*original) return base::not_found(msg("no payment with this idempotency key was made"));
    if (events::is_of_loan(*(*original)->payment)) return base::failed_precondition(msg("a payment of a loan cannot be paid back"));
    if (auto possible = may_continue(m_host, *type, **original); !possible) return possible;
    const auto follow_ups = follow_ups_of(m_host, **original, m_admission.types().started_ns());
    if (!follow_ups) return follow_ups.error();
    ChainLink link = with_rest(*original, *follow_ups);
    if (auto skipped = skip_foreign_keys(m_host, link.left); !skipped) return skipped;
    const base::Amount left{types::left_for(*type, link.left), (*original)->payment->amount.currency};
    const base::Amount amount = asked.amount == base::Amount() ? left : asked.amount;
    if (amount.currency != left.currency || amount.minor <= 0 || amount.minor > left.minor || (!type->asks_amount() && amount != left))
        return base::failed_precondition(msg("this amount cannot be paid back; %1 is left of the payment", base::text(left)));
    asked = {.payment = asked.payment,
             .type = type->name,
             .amount = amount,
             .reason_code = asked.reason_code,
             .follow_up_key = link.left.next_key()};
    return base::Ok{};
}

Result<> SupportRequests::log(const Caller& caller, const Requester& by, const events::SupportRequest& request) {
    auto note = signed_note_of(by, {});
    if (!note) return note.error();
    note->owner = caller.owner;
    const events::NoteFacts facts{.kind = events::NoteKind::support_request,
                                  .comment = note->reason,
                                  .support_request = std::make_shared<const events::SupportRequest>(request)};
    const auto written = write_down(m_host, {}, nullptr, events::with_facts(*note, facts));
    return written ? Result<>(base::Ok{}) : written.error();
}

Result<view::RequestReply> SupportRequests::request(const Caller& caller, const Requester& by, events::SupportRequest asked) {
    if (by.reason.empty()) return base::invalid_argument(msg("reason: required for a request"));
    if (auto complete = asked.cancels() ? complete_cancellation(asked) : complete_follow_up(asked); !complete) return complete.error();
    const auto recent = read_recent_requests(m_host);
    if (!recent) return recent.error();
    for (const view::GivenOrder& note : recent->open) {
        const events::SupportRequest& open = *note.facts.support_request;
        if (open.payment != asked.payment || open.cancels() != asked.cancels()) continue;
        asked.id = open.id;
        if (open == asked && same_person(note.actor, by.actor)) return requested_reply(open);  // This call is a retry.
        return base::failed_precondition(
            msg("%1 has already asked to %2; that request must be approved or declined first", note.actor, events::wanted_text(open)));
    }
    constexpr std::size_t digits = 12;
    const auto now = static_cast<std::uint64_t>(m_host.now_ns());
    asked.id = base::hex_number(base::mix64(base::Hasher().add(asked.payment).add(now).value())).substr(0, digits);
    if (auto logged = log(caller, by, asked); !logged) return logged.error();
    return requested_reply(asked);
}

Result<view::RequestReply> SupportRequests::cancel(const Caller& caller, const Requester& by, const events::SupportRequest& asked) {
    const auto done = cancel_payments(m_host, m_users, m_actions, caller, {{asked.payment}, extent_of(asked), by});
    if (!done) return done.error();
    return view::RequestReply{asked, done->results.front().text, done->results.front().state};
}

Result<view::RequestReply> SupportRequests::pay(const Caller& caller, const Requester& by, const events::SupportRequest& asked) {
    PaymentRequest request{};
    request.payment.idempotency_key = asked.follow_up_key;
    request.payment.type = asked.type;
    request.payment.follows = asked.payment;
    request.payment.amount = asked.amount;
    request.payment.reason_code = asked.reason_code;
    request.payment.remark = cut_to(base::verbatim(by.reason), base::limits::text_bytes_max);
    request.payment.by = by.actor;
    if (!caller.owner) request.user = caller.person.name;
    request.is_call = true;
    const auto submit = [&](ProgressCallback progress) {
        PaymentAdmission::Session(m_admission).submit(std::move(request), std::move(progress));
    };
    const Progress answer = await_payment(submit, std::chrono::seconds(20));
    const std::string amount = base::text(asked.amount);
    if (answer.outcome == events::Outcome::commit && answer.stage != Progress::Stage::failed)
        return view::RequestReply{
            asked, answer.duplicate ? msg("%1 was already paid back, and was not paid again.", amount) : msg("%1 was paid back.", amount)};
    if (!answer.parked_until.empty()) return view::RequestReply{asked, msg("The payment of %1 is held for review.", amount)};
    const bool is_unpaid = answer.outcome == events::Outcome::abort || answer.unsent;
    if (const auto holder = is_unpaid ? holder_of_key(m_host, asked.follow_up_key) : view::TransactionPtr();
        (holder && *holder) || cancellation_of(m_host, asked.follow_up_key))
        return base::failed_precondition(
            msg("nothing was paid, because another follow-up was made since the request; decline it, and make a new one if it is still "
                "needed"));
    base::Error error = is_unpaid ? base::failed_precondition(msg("nothing was paid, and the request stays open: %1", answer.text))
                                  : base::unavailable(msg("the result is not known yet; approve the request again, which pays only once"));
    error.provisional = true;
    return error;
}

// The approval is logged last. If a crash prevents that, the request stays open, and approving it again pays nothing more.
Result<view::RequestReply> SupportRequests::answer(const Caller& caller, const Requester& by, const std::string& id, bool approves) {
    if (id.empty()) return base::invalid_argument(msg("id: required"));
    if (const auto signed_by = signed_note_of(by, {}); !signed_by) return signed_by.error();
    const auto recent = read_recent_requests(m_host);
    if (!recent) return recent.error();
    const auto id_of = [](const view::GivenOrder& note) -> const std::string& { return note.facts.support_request->id; };
    const auto last = std::ranges::find_last(recent->notes, id, id_of);
    if (last.empty()) return base::not_found(msg("there is no such request, or it has expired"));
    const view::GivenOrder& note = last.front();
    const events::SupportRequest& asked = *note.facts.support_request;
    if (asked.answer != RequestAnswer::none) {
        if (approves == (asked.answer == RequestAnswer::approved) && same_person(note.actor, by.actor))
            return view::RequestReply{asked, msg("You have already answered this request, and nothing was done again.")};
        return base::failed_precondition(msg("%1 has already answered this request: %2", note.actor, note.action));
    }
    const auto own = is_requester(m_host, m_users, caller, by.actor, note);
    if (!own) return own.error();
    if (*own && approves) return base::Error{base::ErrorCode::permission_denied, msg("you cannot approve your own request")};
    if (auto allowed = *own ? base::Ok{} : authorise(m_users, caller, {Right::approve}); !allowed) return allowed.error();
    if (auto allowed = approves ? authorise(m_users, caller, {Right::submit}) : base::Ok{}; !allowed) return allowed.error();
    if (!approves && !*own && by.reason.empty())
        return base::invalid_argument(msg("reason: required to decline the request from %1", note.actor));

    const Text why = msg("requested by %1: %2", note.actor, note.reason);
    const Requester acting{by.actor, cut_to(why, base::limits::reason_bytes_max).english(), note.ticket};
    auto reply = !approves         ? view::RequestReply{asked, *own ? msg("The request is withdrawn.") : msg("The request is declined.")}
                         : asked.cancels() ? cancel(caller, acting, asked)
                                   : pay(caller, acting, asked);
    if (!reply) return reply;
    reply->request.answer = approves ? RequestAnswer::approved : *own ? RequestAnswer::withdrawn : RequestAnswer::declined;
    if (const auto holder = approves || asked.cancels() ? view::TransactionPtr() : holder_of_key(m_host, asked.follow_up_key);
        holder && *holder)
        reply->text = msg("%1 A follow-up that was made since the request is not undone.", reply->text);
    if (auto logged = log(caller, by, reply->request); !logged) return logged.error();
    return reply;
}

}  // namespace indoubt::operators
