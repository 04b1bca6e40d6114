// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/advice/closing.h"

#include <algorithm>
#include <functional>

#include "base/check.h"
#include "events/closing.h"
#include "view/advice/evidence.h"
#include "view/fold/outcomes/booked_result.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/outcomes/decision_record.h"
#include "view/fold/outcomes/result.h"
#include "view/fold/view.h"
#include "view/fold/xa.h"
#include "view/queries/payment_status.h"

namespace indoubt::advice {

namespace {

class ClosingPlanner {
  public:
    ClosingPlanner(const view::View& view, const view::Transaction& payment, events::Outcome result)
        : m_view(view), m_payment(payment), m_result(result), m_paid(result == events::Outcome::commit) {
        m_decision = payment.decision_durable ? payment.decision : events::Outcome::none;
        for (const view::Branch& branch : payment.branches)
            if (branch.updater && branch.enrolled) m_branches.push_back(&branch);
        m_kept =
            m_decision != result && std::ranges::all_of(m_branches, [this](const auto* branch) { return was_forced_to_result(*branch); });
    }

    WholePlan plan() const {
        WholePlan plan;
        view::WholeOutcome& report = plan.report;
        report.refusal = objection();
        report.forces = m_kept;
        for (const view::Branch* branch : m_branches) report.branches.push_back(standing(*branch, report.refusal.empty()));
        std::ranges::sort(report.branches, {}, &view::BranchResult::node);
        if (!report.refusal.empty() || (!m_payment.forced_open() && !m_payment.open())) return plan;
        report.way = way();
        plan.closing_steps = next_steps();
        const auto is_closed_now = [&](const view::Branch* branch) {
            const auto step = std::ranges::find(plan.closing_steps, branch->node, &ClosingStep::node);
            return !view::forced_open(m_payment, *branch) || (step != plan.closing_steps.end() && !lacks_decision(*branch));
        };
        plan.ends_closing = !m_payment.open() && std::ranges::all_of(m_branches, is_closed_now);
        if (std::ranges::any_of(plan.closing_steps, [this](const ClosingStep& step) { return !reached(m_view, step.node); }))
            plan.closing_steps.clear();
        return plan;
    }

  private:
    using Branches = std::vector<const view::Branch*>;

    bool has_result(const view::Branch& branch) const { return !branch.in_doubt() && view::is_booked(m_payment, branch) == m_paid; }
    bool was_forced_to_result(const view::Branch& branch) const {
        return branch.heuristic == (m_paid ? events::Heuristic::commit : events::Heuristic::rollback) && has_result(branch);
    }
    bool needs_compensation(const view::Branch& branch) const { return view::forced_open(m_payment, branch) && !has_result(branch); }
    // Without a decision, only a branch that must be compensated needs a ruling.
    bool lacks_decision(const view::Branch& branch) const {
        const bool unheard = view::forced_open(m_payment, branch) && !branch.heard;
        return branch.in_doubt() || (unheard && (m_decision != events::Outcome::none || needs_compensation(branch)));
    }
    std::vector<events::Leg> owed(const view::Branch& branch) const {
        return m_payment.payment ? events::compensation_of(*m_payment.payment, branch.node, m_result).legs : std::vector<events::Leg>();
    }
    const view::Branch* first_where(const std::function<bool(const view::Branch&)>& holds) const {
        const auto found = std::ranges::find_if(m_branches, [&](const view::Branch* branch) { return holds(*branch); });
        return found == m_branches.end() ? nullptr : *found;
    }

    Text objection() const {
        if (m_payment.heuristic == events::Heuristic::none) return msg("no outcome was forced, so there is no case to close");
        if (m_decision == events::Outcome::none && m_payment.open())
            return msg("the decision is still unknown; start the coordinator, or resolve the branches that are in doubt");
        if (!m_payment.forced_open() && !m_payment.open()) {
            const events::Outcome closed_as = view::as_outcome(view::result_of(m_payment));
            if (closed_as == m_result) return {};
            if (closed_as == events::Outcome::none)
                return msg("its damage was forgotten without compensation; settle it with a separate payment");
            return m_paid ? msg("it is already closed as unpaid") : msg("it is already closed as paid");
        }
        if (const auto kept = events::kept_result(m_payment.intent.get()); kept != events::Outcome::none && kept != m_result)
            return msg("%1 has already chosen to %2", m_payment.intent->actor, m_payment.intent->action);
        if (m_kept) return {};
        const bool may_rule =
            m_decision == events::Outcome::none && first_where([this](const auto& one) { return was_forced_to_result(one); });
        if (m_decision != m_result && !may_rule) {
            const view::Branch* other = first_where([this](const auto& one) { return !was_forced_to_result(one); });
            return m_paid ? msg("%1 has not booked the payment, and the decision is not COMMIT; close it as unpaid", other->node.name())
                          : msg("%1 has not rolled back the payment, and the decision is not ABORT; close it as paid", other->node.name());
        }
        const auto* lost = first_where([this](const auto& one) { return one.phase == view::BranchPhase::forgotten && !has_result(one); });
        if (!lost) return {};
        return msg("the branch at %1 was forgotten, so it can no longer be compensated", lost->node.name());
    }

    Text way() const {
        if (m_kept)
            return m_paid ? msg("No balance changes. The forced commit is kept, and the payment counts as paid.")
                          : msg("No balance changes. The forced rollback is kept, and the payment counts as unpaid.");
        if (!first_where([this](const auto& one) { return needs_compensation(one); }))
            return msg("No balance changes, because the forced outcome agrees with the decision.");
        if (m_paid) return msg("The missing legs are booked, and the payment counts as paid.");
        if (is_still_scheduled(m_view, m_payment))
            return msg("The forced bookings are reversed. The payment is still scheduled, so a new attempt then pays it.");
        return msg("The forced bookings are reversed, and the payment counts as unpaid.");
    }

    view::BranchResult standing(const view::Branch& branch, bool possible) const {
        using Kind = view::BranchResult::Kind;
        const Text booked = branch.in_doubt() ? msg("in doubt") : view::is_booked(m_payment, branch) ? msg("booked") : msg("not booked");
        if (!possible) return {branch.node, has_result(branch) ? Kind::done : Kind::contradicts, booked};
        if (!branch.in_doubt() && !view::forced_open(m_payment, branch)) return {branch.node, Kind::done, booked};
        if (!reached(m_view, branch.node)) return {branch.node, Kind::unreachable, msg("not responding; it follows when it is back")};
        if (branch.in_doubt()) return {branch.node, Kind::pending, msg("in doubt; it receives the decision")};
        if (!needs_compensation(branch)) return {branch.node, Kind::pending, booked};
        std::vector<Text> postings;
        for (const events::Leg& leg : owed(branch))
            postings.push_back(events::takes(leg.kind) ? msg("will debit %1", base::text(leg.amount, true))
                                                       : msg("will credit %1", base::text(leg.amount, true)));
        return {branch.node, Kind::pending, base::join(postings)};
    }

    ClosingStep delivery_to(const view::Branch& branch) const {
        const bool commits = m_decision == events::Outcome::none ? m_paid : m_decision == events::Outcome::commit;
        const auto kind = commits ? events::OrderKind::deliver_commit : events::OrderKind::deliver_abort;
        if (m_decision == events::Outcome::none) {  // The coordinator has lost it, so the record of another forced branch stands in.
            const view::Branch* model = first_where([this](const auto& one) { return was_forced_to_result(one); });
            return {branch.node, kind, model->decided_lsn, model->node};
        }
        const auto proof = view::decision_record(m_payment);
        return proof ? ClosingStep{branch.node, kind, proof->lsn, proof->node} : ClosingStep{branch.node, events::OrderKind::retry};
    }

    // Money is taken back before any is given, because only a debit can fail for lack of funds.
    std::vector<ClosingStep> next_steps() const {
        if (const auto* uninformed = first_where([this](const auto& one) { return lacks_decision(one); }))
            return {delivery_to(*uninformed)};
        const auto must_take = [this](const view::Branch& branch) {
            return needs_compensation(branch) && std::ranges::any_of(owed(branch), events::takes, &events::Leg::kind);
        };
        const view::Branch* wrong = first_where(must_take);
        if (!wrong) wrong = first_where([this](const auto& one) { return needs_compensation(one); });
        INDOUBT_CHECK(!wrong || m_decision == m_result, "a compensation books the decision, so that must be the chosen result");
        if (wrong) return {{wrong->node, events::OrderKind::compensate}};
        std::vector<ClosingStep> steps;
        for (const view::Branch* branch : m_branches)
            if (view::forced_open(m_payment, *branch)) steps.push_back({branch->node, events::OrderKind::forget});
        return steps;
    }

    const view::View& m_view;
    const view::Transaction& m_payment;
    const events::Outcome m_result;
    const bool m_paid;
    events::Outcome m_decision;
    Branches m_branches;  // those that move money
    bool m_kept = false;
};

}  // namespace

WholePlan plan_closing(const view::View& view, const view::Transaction& payment, events::Outcome result) {
    return ClosingPlanner(view, payment, result).plan();
}

// Somebody has acted outside Indoubt on an XA transaction or an external branch, so an operator must see those.
events::Outcome result_by_itself(const view::Transaction& payment) {
    const auto needs_operator = [](const view::Branch& branch) { return branch.damage || branch.ended_externally; };
    const bool agrees = payment.decision_durable && view::booked_result(payment) == view::BookedResult::as_decided;
    const bool is_open_case = !payment.open() && payment.forced_open() && !view::is_xa(payment.xid);
    return is_open_case && agrees && std::ranges::none_of(payment.branches, needs_operator) ? payment.decision : events::Outcome::none;
}

bool is_still_scheduled(const view::View& view, const view::Transaction& attempt) {
    const auto request = attempt.payment ? view.scheduled(attempt.payment->idempotency_key) : std::nullopt;
    return request && !request->over && view::cancel_state_of(attempt) == view::CancelState::none;
}

Text case_text(const view::View& view, const view::Transaction& payment) {
    const view::BookedResult result = view::booked_result(payment);
    if (result == view::BookedResult::kept_commit) return msg("closed as paid; the forced commit was kept at every bank");
    if (result == view::BookedResult::kept_rollback) return msg("closed as unpaid; the forced rollback was kept at every bank");
    if (result == view::BookedResult::dismissed) return msg("its damage was forgotten without compensation");
    if (payment.open() || !payment.forced_open() || payment.decision == events::Outcome::none || view::is_xa(payment.xid)) return {};
    if (result == view::BookedResult::as_decided)
        return result_by_itself(payment) == events::Outcome::none
                   ? msg("the forced outcome agrees with the decision; close the case")
                   : msg("the forced outcome agrees with the decision, so the case closes by itself once its banks are up");

    const bool commits = payment.decision == events::Outcome::commit;
    Text as_decided = commits ? msg("the forced rollback contradicts the decision; close the case as paid to book what is missing")
                              : msg("the forced commit contradicts the decision; close the case as unpaid to reverse it");
    if (!commits && is_still_scheduled(view, payment)) as_decided = msg("%1 and let the schedule pay it again", as_decided);
    if (!plan_closing(view, payment, commits ? events::Outcome::abort : events::Outcome::commit).report.refusal.empty()) return as_decided;
    return commits ? msg("%1, or as unpaid to keep it", as_decided) : msg("%1, or as paid to keep it", as_decided);
}

events::Outcome kept_by_forgetting(const view::View& view, view::Transaction payment, const std::vector<base::NodeId>& branches) {
    for (view::Branch& branch : payment.branches) {
        if (std::ranges::count(branches, branch.node) == 0) continue;
        const bool awaits_decision = !branch.heard && (payment.open() || payment.decision != events::Outcome::none);
        if (!view::forced_open(payment, branch) || awaits_decision) return events::Outcome::none;
        branch.corrected_by_hand = view::declares_correction(view.shape(), branch);
        branch.phase = view::BranchPhase::forgotten;
    }
    return view::was_kept(payment) ? view::as_outcome(view::result_of(payment)) : events::Outcome::none;
}

}  // namespace indoubt::advice
