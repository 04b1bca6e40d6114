// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/action_pipeline.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <optional>

#include "base/encoding.h"
#include "base/hash.h"
#include "base/reason_code.h"
#include "base/text.h"
#include "events/closing.h"
#include "events/notes.h"
#include "service/access/permissions.h"
#include "service/actions/approvals.h"
#include "service/actions/cancellations.h"
#include "service/actions/earlier_actions.h"
#include "service/actions/intents.h"
#include "service/actions/remarks.h"
#include "service/history/forced_attempts.h"
#include "service/history/forgotten_branches.h"
#include "service/history/past.h"
#include "service/history/payment_history.h"
#include "service/history/request_notes.h"
#include "service/host/barrier.h"
#include "service/host/cancellation_logs.h"
#include "service/host/operator_notes.h"
#include "storage/disk/directory_files.h"
#include "view/advice/cancellation.h"
#include "view/advice/closing.h"
#include "view/fold/outcomes/result.h"
#include "view/fold/xa.h"
#include "view/queries/payment_status.h"

namespace indoubt::operators {

// One request on its way through the stages.
class ActionPipeline::Job {
  public:
    Job(ActionPipeline& pipeline, const Caller& caller, const ActionRequest& request)
        : m_host(pipeline.m_host),
          m_users(pipeline.m_users),
          m_serializer(pipeline.m_serializer),
          m_started_ns(pipeline.m_started_ns),
          m_caller(caller),
          m_request(request),
          m_action(request.action) {}

    Result<ActionReply> run() {
        if (auto allowed = authorise(m_users, m_caller, requirement_of(m_action, m_request.pays_file)); !allowed) return allowed.error();
        if (auto valid = validate(); !valid) return valid.error();
        if (!concerns_payment()) return write_remark();
        if (view::is_request(m_xid)) return annotate_request();
        if (auto loaded = serialise(); !loaded) return loaded.error();
        return m_request.after_rollback == events::AfterRollback::cancel && m_request.whole != Whole::preview ? cancel_and_act() : act();
    }

  private:
    using Whole = ActionRequest::Whole;

    // The cancellation can end the attempt by itself, and the attempt may have ended a moment before. The action has then succeeded.
    Result<ActionReply> cancel_and_act() {
        if (const Text why = advice::why_not_cancellable(*m_payment, view::CancelExtent::occurrence); !why.empty())
            return base::failed_precondition(msg("the payment cannot be cancelled, because %1; nothing was done", why));
        if (m_note.facts.comment.empty()) return base::invalid_argument(msg("reason: required to cancel a payment"));
        if (view::is_paid(*m_payment)) return act();
        const std::string key = m_payment->payment->idempotency_key;
        const bool was_open = m_payment->open();
        if (!cancellation_of(m_host, key)) {
            if (auto allowed = authorise_cancellation(m_users, m_caller, *m_payment); !allowed) return allowed.error();
            if (auto logged = audit_and_cancel(m_host, m_note, {m_payment}, {}); !logged) return logged.error();
            m_host.hub().refresh();
            if (auto loaded = load_payment(); !loaded) return loaded.error();
        }
        auto reply = act();
        if (!reply && reply.error().reason == base::ReasonCode::approval_pending) {
            base::Error pending = reply.error();
            pending.message = msg("no new attempt can be paid, even if the request is declined; %1", pending.message);
            return pending;
        }
        m_host.hub().refresh();
        if (const auto alone = reply && was_open ? base::Ok{} : require_no_other_attempt(key); !alone) return alone.error();
        if (reply) return reply;
        if (!load_payment() || view::may_have_paid(*m_payment))
            return base::Error{reply.error().code, msg("no new attempt can be paid, but %1", reply.error().message), reply.error().reason};
        ActionReply done = whole_reply(m_host, *m_payment, {Action::force_rollback, {}, true, true});
        if (m_request.whole == Whole::no) done = {msg("done: the payment is cancelled, and its attempt has aborted")};
        return done;
    }

    // After this attempt has ended, a retry may have begun.
    Result<> require_no_other_attempt(const std::string& key) const {
        const auto lead = row_to_cancel(m_host, key, view::CancelExtent::occurrence);
        if (!lead) return lead.error();
        const view::Transaction& other = **lead;
        if (other.xid == m_xid || other.stored || !view::may_have_paid(other)) return base::Ok{};
        return base::failed_precondition(
            view::is_paid(other) ? msg("it is too late to cancel the payment, because its attempt %1 has paid", other.xid.short_text())
                                 : msg("no new attempt can be paid, but the attempt %1 may still commit", other.xid.short_text()));
    }

    bool rolls_back() const {
        return m_action == Action::abort || m_action == Action::refuse || (m_action == Action::force_rollback && !m_request.closes);
    }

    // Indoubt never pays again by itself without being told. An abort needs no choice, because it ends a scheduled payment.
    Result<> require_choice() const {
        if (!rolls_back() || m_action == Action::abort || m_request.after_rollback != events::AfterRollback::unspecified) return base::Ok{};
        view::WholeOutcome rollback;
        const view::Transaction attempt = with_cancellation(m_host, *m_payment);
        m_host.hub().with_view([&](const view::View& view) { advice::add_next_attempt(view, attempt, false, rollback); });
        if (rollback.next_attempt != view::NextAttempt::scheduled) return base::Ok{};
        base::Error error = base::invalid_argument(
            msg("after_rollback: the payment is still scheduled, so say whether it is cancelled or may be tried again; nothing was done"),
            base::ReasonCode::choice_required);
        error.provisional = true;
        return error;
    }

    Result<ActionReply> act() {
        if (m_request.whole != Whole::no) return resolve_whole();
        if (auto earlier = replay()) return std::move(*earlier);
        if (events::is_remark(m_action)) return write_remark();
        if (m_action == Action::approve_request) return approvals().approve(m_request.asked_hlc);
        if (m_action == Action::decline_request) return approvals().decline(m_request.asked_hlc);

        if (m_action == Action::forget && is_closed_by_itself()) return ActionReply{msg("done: the case has closed by itself")};

        const CompetingAction competitor(m_serializer.last_action(m_xid), *m_payment, m_note.actor, m_received_ns);
        const auto plan = plan_order(m_action, m_branch, m_note.reason.english(), *m_payment, m_host.nodes());
        if (!plan) return competitor.explain(plan.error(), m_action, m_branch);
        if (auto fresh = competitor.reject_duplicate(*plan); !fresh) return fresh.error();
        if (auto chosen = require_choice(); !chosen) return chosen.error();
        if (forces_outcome(m_action) || (m_action == Action::forget && forgetting_departs(*m_payment, *plan))) {
            if (const auto known = m_host.settings().check(storage::users_file); !known) return known.error();  // It has the thresholds.
            if (const auto threshold = m_users.second_above(*m_payment)) return approvals().request(forced_outcome(), *threshold);
        }
        if (m_action == Action::compensate && events::kept_result(m_payment->intent.get()) != events::Outcome::none)
            return base::failed_precondition(msg("%1 has already chosen to %2", m_payment->intent->actor, m_payment->intent->action));
        auto reply = execute_action(m_host, m_action, m_note, *m_payment, *plan);
        if (!reply) return competitor.explain(reply.error(), *plan);
        record(plan->steps, reply->missed);
        return reply;
    }

    // It concerns the named branch, if there is one.
    bool is_closed_by_itself() const {
        const auto is_meant = [this](const view::Branch& branch) {
            return (!m_branch || branch.node == *m_branch) && was_closed_by_itself(branch);
        };
        return std::ranges::any_of(m_payment->branches, is_meant) && (m_branch || !m_payment->forced_open());
    }

    // One batch has one requester, one action and one reason, whatever keys its callers choose.
    std::string batch_of(const events::ApprovalRequest& asked) const {
        constexpr std::size_t digits = 12;
        if (m_request.batch_key.empty()) return {};
        base::Hasher hasher;
        hasher.add(m_note.actor).add(m_request.batch_key).add(events::whole_action(asked).english());
        hasher.add(m_note.facts.comment.english()).add(m_note.ticket);
        return base::hex_number(hasher.value()).substr(0, digits);
    }

    Result<ActionReply> resolve_whole() {
        if (view::is_xa(m_xid)) return base::failed_precondition(msg("the branches of an XA transaction are resolved one by one"));
        events::ApprovalRequest asked{m_action, {}, true, false, m_request.closes};
        auto report = std::make_shared<view::WholeOutcome>(plan_whole(m_host, *m_payment, asked).report);
        if (asked.closes) asked.safe_only = !report->forces;
        if (m_request.whole != Whole::preview)
            if (auto earlier = replay_whole(asked)) return std::move(*earlier);

        const bool departs = report->forces || (asked.closes && closing_chooses_result(*m_payment));
        if (const auto known = m_host.settings().check(storage::users_file); !known && departs) return known.error();
        const auto threshold = departs ? m_users.second_above(*m_payment) : std::nullopt;
        if (threshold) report->approval_above = *threshold;
        if (asked.closes && report->refusal.empty() && report->way.empty() && is_closed_by_itself()) {
            if (m_request.whole == Whole::preview) report->way = msg("The case has closed by itself with this result.");
            return ActionReply{.text = {}, .whole = report};
        }
        if (report->refusal.empty() && report->way.empty())
            report->refusal =
                asked.closes ? msg("the case is already closed with this result") : msg("every branch already has this outcome");
        const bool keeps_commit = asked.closes && report->forces && m_action == Action::force_commit;
        if (keeps_commit && report->refusal.empty()) {
            const auto other = other_paid_attempt(m_host, *m_payment);
            if (!other) return other.error();
            if (*other)
                report->refusal = msg("the attempt %1 has also paid this key; close this one as unpaid", (*other)->xid.short_text());
        }
        if (m_request.whole == Whole::preview) return ActionReply{.text = {}, .whole = report};

        if (m_note.facts.comment.empty())
            return base::invalid_argument(asked.closes ? msg("reason: required to close a case")
                                                       : msg("reason: required for a forced outcome"));
        if (!m_lock->acquired())
            return base::unavailable(msg("another action on this payment is in progress; check its state, then try again"));
        if (!report->refusal.empty()) return base::failed_precondition(report->refusal);
        if (report->forces && m_request.whole == Whole::safe_only)
            return base::failed_precondition(msg("the evidence has changed, and the outcome would now have to be forced; review it again"));
        if (auto chosen = require_choice(); !chosen) return chosen.error();
        if (threshold) return approvals().request(asked, *threshold, batch_of(asked));
        asked.safe_only = !report->forces;
        const events::OperatorNote intent = events::with_facts(
            m_note,
            {.kind = events::NoteKind::intent, .comment = m_note.facts.comment, .request = asked, .informed = m_note.facts.informed});
        if (const auto written = write_down(m_host, m_xid, m_payment.get(), intent); !written) return written.error();
        m_serializer.record_note(m_host, *m_payment, intent);
        return whole_reply(m_host, *m_payment, asked, carry_out_intent(m_host, m_xid, intent, false));
    }

    std::optional<Result<ActionReply>> replay_whole(const events::ApprovalRequest& asked) const {
        const auto earlier = EarlierAttempts::find(m_host, m_xid, m_note);
        if (!earlier) return earlier.error();
        const auto requested = earlier->requested(asked);
        if (!requested) return requested.error();
        if (*requested) return approvals().replay_request(asked);
        const auto intended = earlier->intended(asked);
        if (!intended) return intended.error();
        if (!*intended) return std::nullopt;
        return whole_reply(m_host, *m_payment, **intended);
    }

    bool imports_file() const { return m_action == Action::note && m_request.pays_file; }
    bool concerns_payment() const { return m_action != Action::unmask && !imports_file(); }
    bool answers_request() const { return m_action == Action::approve_request || m_action == Action::decline_request; }
    events::ApprovalRequest forced_outcome() const { return {m_action, m_branch.value_or(NodeId())}; }
    Approvals approvals() const { return {m_host, m_users, m_serializer, m_caller, *m_payment, m_note}; }

    Result<> validate() {
        if (m_action == Action{}) return base::invalid_argument(msg("action: required"));
        Requester by = m_request.by;
        by.actor = acting_name(m_caller, m_request.by.actor);
        const auto& informed = m_request.informed;
        const bool may_inform = m_action == Action::note ? by.reason.empty() : forces_outcome(m_action) && informed.size() == 1;
        if (!informed.empty() && !may_inform)
            return base::invalid_argument(
                msg("informed: allowed only in a note without a comment, or as one sentence with a forced outcome"));
        by.reason = events::request_reason(m_action, by.reason, informed);
        auto note = signed_note_of(by, imports_file() ? msg("pay file") : base::term(events::word(m_action)));
        if (!note) return note.error();
        m_note = std::move(note).value();
        if (imports_file()) m_note.facts.action_kind = events::ActionKind::pay_file;
        const std::int64_t reminder_ns = m_note.look_again_ns = m_request.look_again_ns;
        if (reminder_ns != 0 && !events::is_remark(m_action))
            return base::invalid_argument(msg("look_again_ns: allowed only with a note, a claim or a release"));
        if (reminder_ns != 0 && (!concerns_payment() || reminder_ns < events::OperatorNote::look_no_more))
            return base::invalid_argument(msg("look_again_ns: invalid reminder time"));
        if (m_action == Action::note && m_note.reason.empty() && reminder_ns == 0)
            return base::invalid_argument(msg("reason: a note must not be empty"));
        if (m_request.after_rollback > (rolls_back() ? events::AfterRollback::cancel : events::AfterRollback::unspecified))
            return base::invalid_argument(msg("after_rollback: it must be a known value, and is allowed only with an abort or a rollback"));
        if (!concerns_payment()) return base::Ok{};
        if (!m_request.xid) return m_request.xid.error();
        m_xid = *m_request.xid;
        if (view::is_request(m_xid)) return base::Ok{};
        if (m_xid.cluster != m_host.facts().shape.tag()) return of_another_cluster(m_xid, m_host.facts().shape);
        if (m_request.branch.empty() || events::is_remark(m_action)) return base::Ok{};
        const auto branch = node_named(m_request.branch, "branch");
        if (!branch) return branch.error();
        m_branch = *branch;
        return base::Ok{};
    }

    void set_facts() {
        m_note.facts = {
            .kind = events::note_kind(m_action), .comment = base::verbatim(as_typed(m_request.by.reason)), .informed = m_request.informed};
    }

    // If the payment's lock times out, an action proceeds without it, because the nodes check each step themselves. No node checks an
    // approval, so that needs both the lock and an up-to-date view.
    Result<> serialise() {
        m_received_ns = m_host.now_ns();
        if (m_action != Action::note) m_lock.emplace(m_serializer, m_xid, order_answer_most);
        if (auto current = await_barrier(m_host); !current) return current;
        if (m_action == Action::approve_request && !m_host.hub().catch_up())
            return base::unavailable(msg("the cluster is busy and the payment's state may be out of date; try again in a moment"));
        if (auto loaded = load_payment(); !loaded) return loaded;
        set_facts();
        if (!answers_request()) return base::Ok{};
        if (!m_lock->acquired())
            return base::unavailable(msg("another action on this payment is in progress; check its state, then try again"));
        if (!m_payment->request) return base::failed_precondition(msg("this payment has no approval request"));
        return base::Ok{};
    }

    // A finished payment may be only in the logs. It can still get a note, and other actions report its outcome.
    Result<> load_payment() {
        auto payment = m_host.hub().find(m_xid);
        // The replay at the start may have lacked the log that holds a claim.
        const bool replayed = payment && !payment->open() && payment->begun_hlc < m_started_ns && events::is_remark(m_action);
        const bool fragment = payment && !payment->payment && payment->branches.empty();  // only a late event of an evicted payment
        if (!payment || replayed || fragment) {
            auto past = past_transaction(m_host, m_xid);
            auto whole = past.complete ? past.transaction : stored_payment();
            if (whole && (!payment || fragment || !whole->open())) payment = std::move(whole);
            if (!payment) payment = std::move(past.transaction);
            if (!payment) return past.complete ? unknown_payment(m_xid) : not_all_asked(m_host);
        }
        m_payment = m_serializer.with_recent_writes(m_host, std::move(payment));
        return base::Ok{};
    }

    // The read model also follows the logs of nodes that are down. It is used only if it has every readable record.
    view::TransactionPtr stored_payment() const {
        auto reading = m_host.history().read(PaymentHistory::Needs::actions);
        if (!reading || !reading->file() || !reading->caught_up()) return nullptr;
        auto found = reading->checked(reading->file()->find(m_xid));
        return found ? *found : nullptr;
    }

    // Returns nothing if this is the first attempt with the idempotency key, or if no earlier attempt had an effect.
    std::optional<Result<ActionReply>> replay() const {
        const auto earlier = EarlierAttempts::find(m_host, m_xid, m_note);
        if (!earlier) return earlier.error();
        if (events::is_remark(m_action) || answers_request()) {
            const auto node = earlier->written_at();
            if (!node) return node.error();
            if (!*node) return std::nullopt;
            if (answers_request()) return approvals().replay_answer(m_action, m_request.asked_hlc);
            return written_reply(**node);
        }
        if (forces_outcome(m_action) || m_action == Action::forget) {
            const auto requested = earlier->requested(forced_outcome());
            if (!requested) return requested.error();
            if (*requested) return approvals().replay_request(forced_outcome());
        }
        const auto executed = earlier->executed(m_action, m_branch, *m_payment);
        if (!executed) return executed.error();
        if (executed->steps.empty()) return std::nullopt;
        return executed_reply(m_action, executed->steps, executed->missed);
    }

    static ActionReply written_reply(NodeId node) { return {msg("done: logged at %1", node.name()), {node}}; }

    Result<ActionReply> annotate_request() {
        if (m_action != Action::note || m_note.look_again_ns != 0)
            return base::failed_precondition(msg("this payment has no transaction; it accepts a note, but no claim, reminder or outcome"));
        set_facts();
        const auto node = write_note_on_request(m_host, m_xid, m_note);
        if (!node) return node.error();
        return written_reply(*node);
    }

    Result<ActionReply> write_remark() {
        auto note = m_payment ? prepare_remark(m_host, m_serializer, *m_payment, m_action, m_note) : m_note;
        if (!note) return note.error();
        const auto node = write_down(m_host, m_xid, m_payment.get(), *note);
        if (!node) return node.error();
        if (m_lock) m_serializer.record_note(m_host, *m_payment, *note);
        m_host.hub().refresh();
        return written_reply(*node);
    }

    void record(std::vector<OrderStep> steps, const std::vector<NodeId>& missed) {
        std::erase_if(steps, [&](const OrderStep& step) { return std::find(missed.begin(), missed.end(), step.node) != missed.end(); });
        m_serializer.record_note(m_host, *m_payment, m_note);
        m_serializer.record_action(m_xid, {m_note.actor, m_action, std::move(steps), m_received_ns, m_host.now_ns()});
    }

    Host& m_host;
    const Users& m_users;
    ActionSerializer& m_serializer;
    const std::int64_t m_started_ns;
    const Caller& m_caller;
    const ActionRequest& m_request;

    // Set by validate().
    Action m_action;
    events::OperatorNote m_note;
    Xid m_xid;
    std::optional<NodeId> m_branch;
    // Set by serialise().
    std::int64_t m_received_ns = 0;  // before the wait for the lock
    std::optional<ActionSerializer::Lock> m_lock;
    view::TransactionPtr m_payment;
};

Result<ActionReply> ActionPipeline::run(const Caller& caller, const ActionRequest& request) { return Job(*this, caller, request).run(); }

void ActionPipeline::resume_intents() {
    constexpr std::chrono::seconds again_after{10};
    const auto now = m_host.clock().now();
    std::erase_if(m_failed_intents, [now](const auto& entry) { return entry.second <= now; });
    const auto candidates = m_host.hub().with_view([](const view::View& view) {
        std::vector<view::TransactionPtr> payments;
        for (const Xid& xid : view.open_transactions()) payments.push_back(view.find(xid));
        for (const Xid& xid : view.forced_transactions())
            if (auto payment = view.find(xid); !payment->open()) payments.push_back(std::move(payment));
        return payments;
    });
    for (const view::TransactionPtr& candidate : candidates) {
        const Xid& xid = candidate->xid;
        if (m_failed_intents.contains(xid) || !pending_intent(m_host, *candidate)) continue;
        const ActionSerializer::Lock lock(m_serializer, xid, {});
        const view::TransactionPtr payment = lock.acquired() ? m_host.hub().find(xid) : nullptr;
        const auto intent = payment ? pending_intent(m_host, *payment) : std::nullopt;
        if (!intent) continue;
        const advice::WholePlan plan = plan_whole(m_host, *payment, intent->facts.request);
        const bool has_step = plan.safe_step || !plan.closing_steps.empty() || (!plan.to_force.empty() && !intent->facts.request.safe_only);
        if (has_step && !carry_out_intent(m_host, xid, *intent, true)) m_failed_intents[xid] = now + again_after;
    }
}

void ActionPipeline::finish_intent(const Xid& xid) {
    const ActionSerializer::Lock lock(m_serializer, xid, order_answer_most);
    const view::TransactionPtr payment = lock.acquired() ? m_host.hub().find(xid) : nullptr;
    if (const auto intent = payment ? pending_intent(m_host, *payment) : std::nullopt) (void)carry_out_intent(m_host, xid, *intent, false);
}

}  // namespace indoubt::operators
