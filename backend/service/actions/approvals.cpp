// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/approvals.h"

#include <algorithm>

#include "base/reason_code.h"
#include "events/notes.h"
#include "service/host/operator_notes.h"
#include "view/audit/past_requests.h"
#include "view/fold/written_time.h"

namespace indoubt::operators {

namespace {

using End = view::ForceRequest::End;
using base::ReasonCode;

std::string time_of(std::int64_t hlc) {
    const std::string text = view::utc_text(hlc);  // 2026-11-20T08:15:30.000000000Z
    return text.substr(0, 10) + " " + text.substr(11, 8) + " UTC";
}

std::string wanted(const view::ForceRequest& request) {
    return std::string(events::word(request.kind())) + (request.branch.empty() ? "" : " at " + request.branch.name());
}

// Whether a branch that the request concerns was forced to that outcome, or has since learned the decision.
bool is_forced(const view::Transaction& payment, const events::ApprovalRequest& asked) {
    const auto outcome = asked.kind == Action::force_commit ? events::Heuristic::commit : events::Heuristic::rollback;
    return std::any_of(payment.branches.begin(), payment.branches.end(), [&](const view::Branch& branch) {
        return (asked.branch.empty() || branch.node == asked.branch) && (branch.heuristic == outcome || branch.heard);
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
    m_host.hub().catch_up();
    return node;
}

bool Approvals::is_own_request() const {
    const view::ForceRequest& request = *m_payment.request;
    if (m_caller.owner && request.owner && !m_users.practises()) return true;  // the owner is one user, whatever name was given
    return same_person(request.asked_by, m_note.actor);
}

std::string Approvals::approvers() const {
    const std::string& asker = m_payment.request ? m_payment.request->asked_by : m_note.actor;
    const bool by_owner = m_payment.request ? m_payment.request->owner : m_caller.owner;
    std::string names = m_users.who_may(Right::approve, asker);
    if (!by_owner) names += (names.empty() ? "" : " or ") + std::string("the owner of the cluster");
    // Only the cluster's own token can act under another name.
    if (by_owner && m_users.practises())
        names += (names.empty() ? "" : ", or ") +
                 std::string(m_caller.owner ? "you under another name, to practise" : "the owner of the cluster under another name");
    return names.empty() ? "nobody yet has the right to" : names;
}

std::string Approvals::how_to_approve() const { return "who may approve it: " + approvers(); }

std::string Approvals::declined_text() const {
    return is_own_request() ? "done: the request is withdrawn" : "done: declined; nothing was forced";
}

ActionReply Approvals::cluster_wide_reply(std::string text) const {
    ActionReply reply{std::move(text)};
    for (const NodeFacts& facts : m_host.nodes()) reply.nodes.push_back(facts.node);
    return reply;
}

base::Error Approvals::request(const events::ApprovalRequest& asked, const events::Amount& above) const {
    if (const auto& open = m_payment.request; open && open->stands()) {
        const std::string since = time_of(open->asked_hlc);
        if (same_person(open->asked_by, m_note.actor) && open->kind() == asked.kind && open->branch == asked.branch)
            return base::failed_precondition("you have asked for this already, at " + since + "; " + how_to_approve());
        return base::failed_precondition(open->asked_by + " has asked to " + wanted(*open) + ", at " + since +
                                         "; that has to be approved or declined first");
    }
    const events::Evidence facts = evidence();  // read once, so that the answer names the facts that were logged even if a node changes
    const events::NoteFacts content{
        .kind = events::NoteKind::request, .comment = m_note.facts.comment, .request = asked, .informed = m_note.facts.informed};
    if (const auto written = write(content, facts); !written) return written.error();
    const auto updated = m_serializer.with_recent_writes(m_host, std::make_shared<view::Transaction>(m_payment));
    const Approvals now(m_host, m_users, m_serializer, m_caller, *updated, m_note);
    return provisional(base::failed_precondition("the request is made: a forced outcome of more than " + base::text(above, true) +
                                                     " needs a second person; " + now.how_to_approve() +
                                                     ". It holds until one of these facts changes: " + events::text(facts),
                                                 ReasonCode::approval_pending));
}

Result<ActionReply> Approvals::replay_request(const events::ApprovalRequest& asked) const {
    const auto& request = m_payment.request;
    const bool newest = !request || (request->asked_by == m_note.actor && request->reason == m_note.reason &&
                                     request->kind() == asked.kind && request->branch == asked.branch);
    if (newest) return current_state();
    if (is_forced(m_payment, asked)) return cluster_wide_reply("done: it was approved");
    return provisional(base::failed_precondition(
        "not carried out, and " + request->asked_by + " has asked to " + wanted(*request) + " since", ReasonCode::request_superseded));
}

Result<ActionReply> Approvals::replay_answer(Action answer, std::int64_t asked_hlc) const {
    if (answer == Action::decline_request) return ActionReply{declined_text()};
    if (const auto same = check_same_request(asked_hlc); !same) return provisional(same.error());
    return current_state();
}

Result<ActionReply> Approvals::current_state() const {
    const auto& request = m_payment.request;
    if (!request) return base::unavailable("the request is written down, and not known here yet; look again");
    if (request->end == End::approved) {
        if (is_forced(m_payment, {request->kind(), request->branch}))
            return cluster_wide_reply("done: " + request->ended_by + " has approved it");
        return provisional(base::failed_precondition(
            request->ended_by + " has approved it, and it was not carried out; if it is still needed, it has to be asked for again",
            ReasonCode::approved_not_carried_out));
    }
    if (view::is_withdrawn(*request))
        return base::failed_precondition("not carried out: " + request->ended_by + " has withdrawn the request",
                                         ReasonCode::request_withdrawn);
    if (request->end == End::declined)
        return base::failed_precondition("not carried out: " + request->ended_by + " has declined it: " + request->ended_reason,
                                         ReasonCode::request_declined);
    if (!request->changed.empty())
        return provisional(base::failed_precondition("not carried out: the request has lapsed, for since then: " + request->changed,
                                                     ReasonCode::request_expired));
    return provisional(base::failed_precondition("the request is made, and nobody has answered it yet; " + how_to_approve(),
                                                 ReasonCode::approval_pending));
}

Result<> Approvals::check_same_request(std::int64_t asked_hlc) const {
    const view::ForceRequest& request = *m_payment.request;
    if (asked_hlc == 0 || asked_hlc == request.asked_hlc) return base::Ok{};
    return base::failed_precondition("that was another request; " + request.asked_by + " has asked to " + wanted(request) + ", at " +
                                     time_of(request.asked_hlc) + ": look again");
}

Result<> Approvals::check_open(std::int64_t asked_hlc) const {
    if (auto same = check_same_request(asked_hlc); !same) return same;
    const auto& request = m_payment.request;
    if (request->end == End::none) return base::Ok{};
    if (view::is_withdrawn(*request))
        return base::failed_precondition(request->ended_by + " has withdrawn it already, at " + time_of(request->ended_hlc));
    return base::failed_precondition(request->ended_by + " has " + (request->end == End::approved ? "approved" : "declined") +
                                     " it already, at " + time_of(request->ended_hlc));
}

Result<ActionReply> Approvals::approve(std::int64_t asked_hlc) const {
    if (const auto open = check_open(asked_hlc); !open) return open.error();
    const auto& request = m_payment.request;
    if (is_own_request())
        return base::Error{base::ErrorCode::permission_denied,
                           "you have asked for this, so somebody else has to approve it: " + approvers()};
    if (!request->changed.empty())
        return base::failed_precondition("not carried out: the request has lapsed, for since then: " + request->changed +
                                             "; look again, and ask anew if it is still needed",
                                         ReasonCode::request_expired);
    const std::optional<NodeId> branch = request->branch.empty() ? std::nullopt : std::optional(request->branch);
    const auto plan = plan_order(request->kind(), branch, request->reason, m_payment, m_host.nodes());
    if (!plan) return plan.error();
    if (const auto written = write(m_note.facts, evidence()); !written) return written.error();
    events::NoteFacts facts{.kind = events::NoteKind::action,
                            .comment = request->facts.comment,
                            .approved_by = m_note.actor,
                            .informed = request->facts.informed};
    const events::OperatorNote order = events::with_facts({request->asked_by, {}, request->ticket, {}, {}}, std::move(facts));
    auto reply = execute_plan(m_host, request->kind(), order, m_payment, *plan);
    if (!reply)
        return base::Error{
            reply.error().code,
            "approved, and not carried out: " + reply.error().message + "; if it is still needed, it has to be asked for again",
            ReasonCode::approved_not_carried_out};
    reply->text = reply->text + ", as " + request->asked_by + " had asked";
    return reply;
}

Result<ActionReply> Approvals::decline(std::int64_t asked_hlc) const {
    if (const auto open = check_open(asked_hlc); !open) return open.error();
    const auto& request = m_payment.request;
    const bool own = is_own_request();
    if (!own && !has(m_caller.person, Right::approve))
        return base::Error{base::ErrorCode::permission_denied,
                           "only who may approve can decline what " + request->asked_by + " has asked for: " + approvers()};
    if (!own && m_note.reason.empty()) return base::invalid_argument("reason: " + request->asked_by + " will ask; say why it is declined");
    const auto node = own ? write({.kind = events::NoteKind::withdrawal, .comment = m_note.reason}, {}) : write(m_note.facts, evidence());
    if (!node) return node.error();
    return ActionReply{declined_text(), {*node}};
}

}  // namespace indoubt::operators
