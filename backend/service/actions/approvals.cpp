// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/approvals.h"

#include <algorithm>

#include "base/reason_code.h"
#include "events/closing.h"
#include "events/notes.h"
#include "service/actions/intents.h"
#include "service/history/past.h"
#include "service/host/operator_notes.h"
#include "view/fold/outcomes/force_request.h"

namespace indoubt::operators {

namespace {

using End = view::ForceRequest::End;
using base::ReasonCode;

Text wanted(const view::ForceRequest& request) {
    if (request.facts.request.all_branches) return events::whole_action(request.facts.request);
    if (request.branch.empty()) return base::term(events::word(request.kind()));
    const std::string branch = request.branch.name();
    if (request.kind() == Action::forget) return msg("forget the forced outcome at %1", branch);
    return request.kind() == Action::force_commit ? msg("force COMMIT at %1", branch) : msg("force ROLLBACK at %1", branch);
}

// Whether a branch that the request concerns was forced to that outcome or has since learned the decision, or was forgotten as asked.
bool is_forced(const view::Transaction& payment, const events::ApprovalRequest& asked) {
    const auto outcome = asked.kind == Action::force_commit ? events::Heuristic::commit : events::Heuristic::rollback;
    return std::ranges::any_of(payment.branches, [&](const view::Branch& branch) {
        const bool is_done =
            asked.kind == Action::forget ? branch.phase == view::BranchPhase::forgotten : branch.heuristic == outcome || branch.heard;
        return (asked.branch.empty() || branch.node == asked.branch) && is_done;
    });
}

base::Error provisional(base::Error error) {
    error.provisional = true;
    return error;
}

}  // namespace

events::Evidence Approvals::evidence() const {
    return m_host.hub().with_view([&](const view::View& view) { return view::evidence_of(m_payment, view.nodes()); });
}

Result<NodeId> Approvals::write(events::NoteFacts facts, events::Evidence evidence) const {
    events::OperatorNote note = m_note;
    note.owner = m_caller.owner;
    facts.evidence = std::move(evidence);
    note = events::with_facts(std::move(note), std::move(facts));
    auto node = write_down(m_host, m_payment.xid, &m_payment, note);
    if (!node) return node;
    m_serializer.record_note(m_host, m_payment, note);
    m_host.hub().refresh();
    return node;
}

bool Approvals::is_own_request() const {
    const view::ForceRequest& request = *m_payment.request;
    if (m_caller.owner && request.owner && !m_users.practises()) return true;  // the owner is one user, whatever name was given
    return same_person(request.asked_by, m_note.actor);
}

Text Approvals::approvers() const {
    const std::string& asker = m_payment.request ? m_payment.request->asked_by : m_note.actor;
    const bool by_owner = m_payment.request ? m_payment.request->owner : m_caller.owner;
    const Text names = m_users.who_may(Right::approve, asker);
    if (!by_owner) return names.empty() ? msg("the cluster owner") : msg("%1 or %2", names, msg("the cluster owner"));
    if (!m_users.practises()) return names.empty() ? msg("none (no user has the approve permission)") : names;
    // Only the cluster's own token can act under another name.
    const Text owner = m_caller.owner ? msg("you under another name (for practice)") : msg("the cluster owner under another name");
    return names.empty() ? owner : msg("%1, or %2", names, owner);
}

Text Approvals::how_to_approve() const { return msg("approvers: %1", approvers()); }

Text Approvals::declined_text() const {
    const bool ends_case = m_payment.request->facts.request.closes || m_payment.request->kind() == Action::forget;
    if (!is_own_request() && ends_case) return msg("done: request declined; the case is still open");
    return is_own_request() ? msg("done: request withdrawn") : msg("done: request declined; no outcome was forced");
}

ActionReply Approvals::cluster_wide_reply(Text text) const {
    ActionReply reply{std::move(text)};
    for (const NodeFacts& facts : m_host.nodes()) reply.nodes.push_back(facts.node);
    return reply;
}

base::Error Approvals::request(const events::ApprovalRequest& asked, const events::Amount& above, const std::string& batch) const {
    if (const auto& open = m_payment.request; open && open->stands()) {
        const std::string since = utc_second(open->asked_hlc);
        if (same_person(open->asked_by, m_note.actor) && open->facts.request == asked)
            return base::failed_precondition(msg("you already requested this at %1; %2", since, how_to_approve()));
        return base::failed_precondition(msg("%1 requested approval to %2 at %3; that request must be approved or declined first",
                                             open->asked_by, wanted(*open), since));
    }
    const events::Evidence facts = evidence();  // read once, so that the answer names the facts that were logged even if a node changes
    const events::NoteFacts content{.kind = events::NoteKind::request,
                                    .comment = m_note.facts.comment,
                                    .request = asked,
                                    .informed = m_note.facts.informed,
                                    .batch = batch};
    if (const auto written = write(content, facts); !written) return written.error();
    const auto updated = m_serializer.with_recent_writes(m_host, std::make_shared<view::Transaction>(m_payment));
    const Approvals now(m_host, m_users, m_serializer, m_caller, *updated, m_note);
    return provisional(base::failed_precondition(msg("the request is made: %1 of more than %2 requires four-eyes approval; "
                                                     "%3. The request expires if any of these facts changes: %4",
                                                     asked.closes                   ? msg("closing a payment")
                                                     : asked.kind == Action::forget ? msg("forgetting a forced outcome")
                                                                                    : msg("a forced outcome"),
                                                     base::text(above, true), now.how_to_approve(), events::text(facts)),
                                                 ReasonCode::approval_pending));
}

Result<ActionReply> Approvals::replay_request(const events::ApprovalRequest& asked) const {
    const auto& request = m_payment.request;
    const bool newest = !request || (request->asked_by == m_note.actor && request->reason == m_note.reason &&
                                     request->kind() == asked.kind && request->branch == asked.branch);
    if (newest) return current_state();
    if (!asked.closes && is_forced(m_payment, asked)) return cluster_wide_reply(msg("done: the request was approved"));
    return provisional(
        base::failed_precondition(msg("not carried out: superseded by a request from %1 to %2", request->asked_by, wanted(*request)),
                                  ReasonCode::request_superseded));
}

Result<ActionReply> Approvals::replay_answer(Action answer, std::int64_t asked_hlc) const {
    if (answer == Action::decline_request) return ActionReply{declined_text()};
    if (const auto same = check_same_request(asked_hlc); !same) return provisional(same.error());
    return current_state();
}

Result<ActionReply> Approvals::current_state() const {
    const auto& request = m_payment.request;
    if (!request) return base::unavailable(msg("the request is logged but not visible yet; try again"));
    if (request->end == End::approved) {
        if (request->facts.request.all_branches) return whole_reply(m_host, m_payment, request->facts.request);
        if (is_forced(m_payment, {request->kind(), request->branch}))
            return cluster_wide_reply(msg("done: approved by %1", request->ended_by));
        return provisional(base::failed_precondition(
            msg("approved by %1, but not carried out; submit a new request if it is still needed", request->ended_by),
            ReasonCode::approved_not_carried_out));
    }
    if (view::is_withdrawn(*request))
        return base::failed_precondition(msg("not carried out: %1 withdrew the request", request->ended_by), ReasonCode::request_withdrawn);
    if (request->end == End::declined)
        return base::failed_precondition(msg("not carried out: %1 declined the request: %2", request->ended_by, request->ended_reason),
                                         ReasonCode::request_declined);
    if (!request->changed.empty())
        return provisional(base::failed_precondition(
            msg("not carried out: the request expired because the evidence changed: %1", request->changed), ReasonCode::request_expired));
    return provisional(
        base::failed_precondition(msg("the request is made and is awaiting approval; %1", how_to_approve()), ReasonCode::approval_pending));
}

Result<> Approvals::check_same_request(std::int64_t asked_hlc) const {
    const view::ForceRequest& request = *m_payment.request;
    if (asked_hlc == 0 || asked_hlc == request.asked_hlc) return base::Ok{};
    return base::failed_precondition(msg("the request has changed: %1 requested approval to %2 at %3; review it again", request.asked_by,
                                         wanted(request), utc_second(request.asked_hlc)));
}

Result<> Approvals::check_open(std::int64_t asked_hlc) const {
    if (auto same = check_same_request(asked_hlc); !same) return same;
    const auto& request = m_payment.request;
    if (request->end == End::none) return base::Ok{};
    const std::string &by = request->ended_by, at = utc_second(request->ended_hlc);
    if (view::is_withdrawn(*request)) return base::failed_precondition(msg("%1 already withdrew the request at %2", by, at));
    return base::failed_precondition(request->end == End::approved ? msg("%1 already approved the request at %2", by, at)
                                                                   : msg("%1 already declined the request at %2", by, at));
}

Result<ActionReply> Approvals::approve(std::int64_t asked_hlc) const {
    if (const auto open = check_open(asked_hlc); !open) return open.error();
    const auto& request = m_payment.request;
    if (is_own_request())
        return base::Error{base::ErrorCode::permission_denied, msg("you cannot approve your own request; approvers: %1", approvers())};
    if (!request->changed.empty())
        return base::failed_precondition(msg("not carried out: the request expired because the evidence changed: %1; review the payment, "
                                             "and submit a new request if it is still needed",
                                             request->changed),
                                         ReasonCode::request_expired);
    if (request->facts.request.all_branches) return approve_whole();
    const std::optional<NodeId> branch = request->branch.empty() ? std::nullopt : std::optional(request->branch);
    const auto plan = plan_order(request->kind(), branch, request->reason, m_payment, m_host.nodes());
    if (!plan) return plan.error();
    if (const auto written = write(m_note.facts, evidence()); !written) return written.error();
    events::NoteFacts facts{.kind = events::NoteKind::action,
                            .comment = request->facts.comment,
                            .approved_by = m_note.actor,
                            .informed = request->facts.informed};
    events::OperatorNote order = events::with_facts({request->asked_by, {}, request->ticket, {}, {}}, std::move(facts));
    auto reply = execute_action(m_host, request->kind(), order, m_payment, *plan);
    if (!reply)
        return base::Error{reply.error().code,
                           msg("approved, but not carried out: %1; submit a new request if it is still needed", reply.error().message),
                           ReasonCode::approved_not_carried_out};
    reply->text = msg("%1, as requested by %2", reply->text, request->asked_by);
    return reply;
}

Result<ActionReply> Approvals::approve_whole() const {
    const events::ApprovalRequest& asked = m_payment.request->facts.request;
    if (const Text refusal = plan_whole(m_host, m_payment, asked).report.refusal; !refusal.empty())
        return base::failed_precondition(refusal);
    if (const auto written = write(m_note.facts, evidence()); !written) return written.error();
    view::Transaction approved = m_payment;
    view::take_request(approved, m_note, m_host.now_ns());
    // The repair of a lost log looks for the intent itself.
    if (events::kept_result(approved.intent.get()) != events::Outcome::none)
        if (const auto written = write_down(m_host, m_payment.xid, &m_payment, *approved.intent); !written) return written.error();
    return whole_reply(m_host, m_payment, asked, carry_out_intent(m_host, m_payment.xid, *approved.intent, false));
}

Result<ActionReply> Approvals::decline(std::int64_t asked_hlc) const {
    if (const auto open = check_open(asked_hlc); !open) return open.error();
    const auto& request = m_payment.request;
    const bool own = is_own_request();
    if (!own && !has(m_caller.person, Right::approve))
        return base::Error{base::ErrorCode::permission_denied,
                           msg("only an approver can decline the request from %1; approvers: %2", request->asked_by, approvers())};
    if (!own && m_note.reason.empty())
        return base::invalid_argument(msg("reason: required to decline the request from %1", request->asked_by));
    const auto node = own ? write({.kind = events::NoteKind::withdrawal, .comment = m_note.reason}, {}) : write(m_note.facts, evidence());
    if (!node) return node.error();
    return ActionReply{declined_text(), {*node}};
}

}  // namespace indoubt::operators
