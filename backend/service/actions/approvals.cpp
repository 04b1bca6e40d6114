// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/approvals.h"

#include <algorithm>

#include "base/reason_code.h"
#include "events/withdrawal.h"
#include "service/actions/earlier_actions.h"
#include "service/actions/order_steps.h"
#include "service/convert/convert.h"
#include "service/host/coverage.h"
#include "service/host/once.h"
#include "service/host/operator_notes.h"
#include "view/audit/past_requests.h"
#include "view/fold/written_time.h"

namespace indoubt::operators {

namespace {

using End = view::ForceRequest::End;
using grpc::Status;

std::string time_of(std::int64_t hlc) {
    const std::string text = view::utc_text(hlc);  // 2026-11-20T08:15:30.000000000Z
    return text.substr(0, 10) + " " + text.substr(11, 8) + " UTC";
}

std::string wanted(const view::ForceRequest& request) {
    return std::string(events::word(request.kind())) + (request.branch.empty() ? "" : " at " + request.branch.name());
}

// Whether a branch that this is about was forced so, or has heard since that this stands.
bool is_forced(const view::Transaction& payment, const events::Asked& asked) {
    const auto outcome = asked.kind == Action::force_commit ? events::Heuristic::commit : events::Heuristic::rollback;
    return std::any_of(payment.branches.begin(), payment.branches.end(), [&](const view::Branch& branch) {
        return (asked.branch.empty() || branch.node == asked.branch) && (branch.heuristic == outcome || branch.heard);
    });
}

// Whoever repeats the call is told how it stands by then.
Status for_now(const base::Error& error) { return OnceTable::for_now(to_status(error)); }

}  // namespace

std::string Approvals::evidence() const {
    return m_action_context.host.hub().with_view([&](const view::View& view) { return view::evidence_of(m_payment, view.nodes()); });
}

// `evidence`: what was on disk of the payment stands beside it.
Status Approvals::write(std::string action, const std::string& evidence, v1::OrderReply* reply) const {
    events::OperatorNote note = m_note;
    note.action = std::move(action);
    note.owner = m_caller.owner;
    note.evidence = evidence;
    const auto node = write_down(m_action_context.host, m_payment.xid, &m_payment, note);
    if (!node) return to_status(node.error());
    m_action_context.payments.wrote(m_action_context.host, m_payment, note);
    m_action_context.host.hub().catch_up();
    if (reply) cover(m_action_context.host, *node, *reply->mutable_coverage());
    return Status::OK;
}

bool Approvals::asked_myself() const {
    const view::ForceRequest& request = *m_payment.request;
    if (m_caller.owner && request.owner && !m_action_context.people.practises()) return true;  // whatever name was given
    return same_person(request.asked_by, m_note.actor);
}

std::string Approvals::who_else() const {
    const std::string& asker = m_payment.request ? m_payment.request->asked_by : m_note.actor;
    const bool by_owner = m_payment.request ? m_payment.request->owner : m_caller.owner;
    std::string names = m_action_context.people.who_may(Right::approve, asker);
    if (!by_owner) names += (names.empty() ? "" : " or ") + std::string("the owner of the cluster");
    // Only the cluster's own token can be somebody else.
    if (by_owner && m_action_context.people.practises())
        names += (names.empty() ? "" : ", or ") +
                 std::string(m_caller.owner ? "you under another name, to practise" : "the owner of the cluster under another name");
    return names.empty() ? "nobody yet has the right to" : names;
}

std::string Approvals::how_to_approve() const { return "who may approve it: " + who_else(); }

Status Approvals::ask(const events::Asked& asked, const events::Amount& above) const {
    const auto& open = m_payment.request;
    const std::string action = events::text(asked);
    if (open && open->stands()) {
        const std::string since = time_of(open->asked_hlc);
        if (same_person(open->asked_by, m_note.actor) && open->kind() == asked.kind && open->branch == asked.branch)
            return to_status(base::failed_precondition("you have asked for this already, at " + since + "; " + how_to_approve()));
        return to_status(base::failed_precondition(open->asked_by + " has asked to " + wanted(*open) + ", at " + since +
                                                   "; that has to be approved or declined first"));
    }
    const std::string facts = evidence();  // read once: a node may change before the answer is made, and the request rests on these
    if (const Status written = write(action, facts, nullptr); !written.ok()) return written;
    const auto asked_now = m_action_context.payments.as_written(m_action_context.host, std::make_shared<view::Transaction>(m_payment));
    const Approvals now(m_action_context, m_caller, *asked_now, m_note);
    return for_now(base::failed_precondition("the request is made: a forced outcome of more than " + base::text(above, true) +
                                                 " needs a second person; " + now.how_to_approve() +
                                                 ". It holds until one of these facts changes: " + facts,
                                             base::ReasonCode::approval_pending));
}

Status Approvals::repeated(const events::Asked& asked, v1::OrderReply& reply) const {
    const auto& request = m_payment.request;
    const bool newest = !request || (request->asked_by == m_note.actor && request->reason == m_note.reason &&
                                     request->kind() == asked.kind && request->branch == asked.branch);
    if (newest) return as_it_stands(reply);
    if (!is_forced(m_payment, asked))
        return for_now(
            base::failed_precondition("not carried out, and " + request->asked_by + " has asked to " + wanted(*request) + " since",
                                      base::ReasonCode::request_superseded));
    reply.set_text("done: it was approved");
    cover(m_action_context.host, *reply.mutable_coverage());
    return Status::OK;
}

Status Approvals::as_it_stands(v1::OrderReply& reply) const {
    const auto& request = m_payment.request;
    if (!request) return to_status(base::unavailable("the request is written down, and not known here yet; look again"));
    if (request->end == End::approved) {
        if (!is_forced(m_payment, {request->kind(), request->branch}))
            return for_now(base::failed_precondition(
                request->ended_by + " has approved it, and it was not carried out; if it is still needed, it has to be asked for again",
                base::ReasonCode::approved_not_carried_out));
        reply.set_text("done: " + request->ended_by + " has approved it");
        cover(m_action_context.host, *reply.mutable_coverage());
        return Status::OK;
    }
    if (view::is_withdrawn(*request))
        return to_status(base::failed_precondition("not carried out: " + request->ended_by + " has withdrawn the request",
                                                   base::ReasonCode::request_withdrawn));
    if (request->end == End::declined)
        return to_status(base::failed_precondition("not carried out: " + request->ended_by + " has declined it: " + request->ended_reason,
                                                   base::ReasonCode::request_declined));
    if (!request->changed.empty())
        return for_now(base::failed_precondition("not carried out: the request has lapsed, for since then: " + request->changed,
                                                 base::ReasonCode::request_expired));
    return for_now(base::failed_precondition("the request is made, and nobody has answered it yet; " + how_to_approve(),
                                             base::ReasonCode::approval_pending));
}

bool Approvals::is_another(std::int64_t asked_hlc) const { return asked_hlc != 0 && asked_hlc != m_payment.request->asked_hlc; }

base::Error Approvals::another() const {
    const view::ForceRequest& request = *m_payment.request;
    return base::failed_precondition("that was another request; " + request.asked_by + " has asked to " + wanted(request) + ", at " +
                                     time_of(request.asked_hlc) + ": look again");
}

Approvals::Beginning Approvals::begin_answer(const std::string& action, std::int64_t asked_hlc) const {
    const auto& request = m_payment.request;
    if (!request)
        return {to_status(base::failed_precondition("nobody has asked for a forced outcome of this payment that needs a second person"))};
    events::OperatorNote written = m_note;
    written.action = action;
    const auto before = written_before(m_action_context.host, written, m_payment.xid);
    if (!before) return {to_status(before.error())};
    if (*before) return {Status::OK, true};
    if (is_another(asked_hlc)) return {to_status(another())};
    if (request->end == End::none) return {};
    if (view::is_withdrawn(*request))
        return {to_status(base::failed_precondition(request->ended_by + " has withdrawn it already, at " + time_of(request->ended_hlc)))};
    return {to_status(base::failed_precondition(request->ended_by + " has " + (request->end == End::approved ? "approved" : "declined") +
                                                " it already, at " + time_of(request->ended_hlc)))};
}

Status Approvals::approve(std::int64_t asked_hlc, v1::OrderReply& reply) const {
    Host& host = m_action_context.host;
    const std::string action(events::word(events::OrderKind::approve_request));
    const auto& request = m_payment.request;
    const Beginning begun = begin_answer(action, asked_hlc);
    if (!begun.status.ok()) return begun.status;
    if (begun.repeated) return is_another(asked_hlc) ? for_now(another()) : as_it_stands(reply);
    if (asked_myself())
        return to_status(
            {base::ErrorCode::permission_denied, "you have asked for this, so somebody else has to approve it: " + who_else()});
    if (!request->changed.empty())
        return to_status(base::failed_precondition("not carried out: the request has lapsed, for since then: " + request->changed +
                                                       "; look again, and ask anew if it is still needed",
                                                   base::ReasonCode::request_expired));
    const std::optional<NodeId> branch = request->branch.empty() ? std::nullopt : std::optional(request->branch);
    const auto plan = plan_order(request->kind(), branch, request->reason, m_payment, host.nodes());
    if (!plan) return to_status(plan.error());
    if (const Status approved = write(action, evidence(), nullptr); !approved.ok()) return approved;
    events::OperatorNote order{
        request->asked_by, events::text(events::Approved{m_note.actor, request->reason}), request->ticket, {}, {}, 0};
    const Status done = carry_out(host, request->kind(), order, m_payment, *plan, reply);
    if (!done.ok())
        return to_status(
            {to_error(done).code,
             "approved, and not carried out: " + done.error_message() + "; if it is still needed, it has to be asked for again",
             base::ReasonCode::approved_not_carried_out});
    reply.set_text(reply.text() + ", as " + request->asked_by + " had asked");
    return Status::OK;
}

Status Approvals::decline(std::int64_t asked_hlc, v1::OrderReply& reply) const {
    const std::string action(events::word(events::OrderKind::decline_request));
    const auto& request = m_payment.request;
    const Beginning begun = begin_answer(action, asked_hlc);
    if (!begun.status.ok()) return begun.status;
    const bool own = asked_myself();
    if (!begun.repeated) {
        if (!own && !has(m_caller.person, Right::approve))
            return to_status({base::ErrorCode::permission_denied,
                              "only who may approve can decline what " + request->asked_by + " has asked for: " + who_else()});
        if (!own && m_note.reason.empty())
            return to_status(base::invalid_argument("reason: " + request->asked_by + " will ask; say why it is declined"));
        const std::string rests_on = own ? std::string(events::withdrawal_mark) : evidence();
        if (const Status declined = write(action, rests_on, &reply); !declined.ok()) return declined;
    }
    reply.set_text(own ? "done: the request is withdrawn" : "done: declined; nothing was forced");
    return Status::OK;
}

}  // namespace indoubt::operators
