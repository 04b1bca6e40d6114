// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/commit/etcd/coordinator.h"

#include <algorithm>

namespace indoubt::commit::etcd {

// NOLINTBEGIN(bugprone-parent-virtual-call): the overrides of raft::Coordinator that are skipped here deal with terms.

void Coordinator::step(const Input& input, Effects& effects) {
    if (const auto* notice = std::get_if<commit::Told>(&input); notice && notice->kind != commit::ToldKind::admitted)
        return on_notice(*notice, effects);
    const auto* begin = m_phase == Phase::none ? std::get_if<Begin>(&input) : nullptr;
    if (begin) {
        m_term = begin->term;
        notify(commit::ToldKind::undecided, effects);
    }
    Base::step(input, effects);
    if (!begin || m_term != 0 || (begin->payment->execution_date.empty() && !events::is_stored_first(*begin->payment))) return;
    // At a single coordinator, only BEGIN connects a scheduled payment with its XID. If a crash lost it, a payment that has committed could
    // still be cancelled.
    for (Effect& effect : effects)
        if (auto* append = std::get_if<Append>(&effect)) append->record.forced = true;
}

void Coordinator::on_notice(const commit::Told& notice, Effects& effects) {
    if (m_phase != Phase::none && m_phase != Phase::deciding) return;
    switch (notice.kind) {
        case commit::ToldKind::chosen:
            return commit(two_phase::all_votes_in(), voters(), effects);
        case commit::ToldKind::adopt: {
            commit::Told stored = notice;
            if (m_payment) stored.entry.idempotency_key = m_payment->idempotency_key;
            m_phase = Phase::none;
            m_branches.clear();
            return adopt(stored, effects);
        }
        case commit::ToldKind::fenced:
            if (m_id.xid.incarnation != m_id.context.incarnation)
                return abort(Refusal::coordinator_restart, msg("the coordinator failed before etcd stored a decision: presumed abort"),
                             effects);
            return abort(Refusal::terminated, msg("%1 was fenced before etcd stored the decision", m_id.context.self.name()), effects);
        case commit::ToldKind::deposed:
            if (notice.term != 0) return abort(Refusal::deposed, msg("%1 no longer owns the schedule", m_id.context.self.name()), effects);
            m_phase = Phase::none;
            effects.emplace_back(Answer{Outcome::none, Refusal::deposed, msg("etcd has lost data, so the outcome is unknown")});
            effects.emplace_back(Finish{});
            return;
        default:
            return;
    }
}

// Without a decision in the log, only etcd knows whether COMMIT was stored before the crash.
void Coordinator::on_restart(const Restart& restart, Effects& effects) {
    const auto decides = [](const events::RecordPtr& record) { return record->kind == events::RecordKind::decision; };
    if (std::ranges::any_of(restart.records, decides)) return Base::on_restart(restart, effects);
    const Record& begin = *restart.records.front();
    m_payment = begin.payment;
    for (const Enrolled& enrolled : begin.enrolled) m_branches.emplace_back().enrolled = enrolled;
    m_phase = Phase::deciding;
    notify(commit::ToldKind::undecided, effects);
}

void Coordinator::finish(Effects& effects) {
    Base::finish(effects);
    notify(commit::ToldKind::ended, effects);
}

void Coordinator::notify(commit::ToldKind kind, Effects& effects) const {
    commit::Told notice{kind, {}};
    notice.entry.xid = m_id.xid;
    effects.emplace_back(Tell{Xid{}, std::move(notice)});
}

base::Result<> Coordinator::permits(const Order& order) const {
    if (m_phase == Phase::deciding && (order.kind == OrderKind::abort || order.kind == OrderKind::retry))
        return base::failed_precondition(msg("the coordinator is waiting for etcd, which may already have stored COMMIT"));
    return Base::permits(order);
}

std::string Coordinator::describe() const { return Base::describe(); }

// NOLINTEND(bugprone-parent-virtual-call)

}  // namespace indoubt::commit::etcd
