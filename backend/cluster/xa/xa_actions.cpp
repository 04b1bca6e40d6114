// SPDX-License-Identifier: GPL-3.0-or-later
// The operator actions of an XA host. Those that concern a transaction go to the recovery, and come back as entries of its record.
#include <algorithm>
#include <utility>

#include "base/doubt.h"
#include "base/text.h"
#include "cluster/xa/server_facts.h"
#include "cluster/xa/xa_host.h"
#include "events/order.h"
#include "view/fold/xa.h"

namespace indoubt::cluster {

namespace {

using events::OrderKind;

bool resolves(OrderKind kind) {
    return kind == OrderKind::force_commit || kind == OrderKind::force_rollback || events::asked_for(kind) == OrderKind::deliver;
}

// A delivery names no resolution, so it can never change the decision. The API cannot answer a doubt about a namesake.
recovery::Request request_for(const RecordedId& recorded, OrderKind kind) {
    recovery::Request request{.transactions = {{recorded.id, recorded.use}},
                              .despite_namesakes = events::asked_for(kind) == OrderKind::deliver};
    if (kind == OrderKind::force_commit) request.resolution = recovery::Resolution::commit;
    if (kind == OrderKind::force_rollback) request.resolution = recovery::Resolution::rollback;
    return request;
}

base::Error namesake_error(const base::Error& conflict) {
    return base::failed_precondition(msg("%1. If they are unrelated, use `indoubtctl branches resolve` with %2", conflict.message,
                                         base::doubt_words(base::DoubtKind::namesake).option));
}

runtime::OutAnswer answer_for(const base::Xid& xid, const base::Result<>& result) {
    runtime::OutAnswer answer;
    answer.xid = xid;
    if (!result) answer.reject(result.error());
    return answer;
}

}  // namespace

base::Result<RecordedId> XaHost::recorded_id_of(const base::Xid& xid) {
    const std::lock_guard lock(m_mutex);
    const LoggedTransaction* logged = m_copier.logged().find(xid);
    if (logged && logged->recorded) return *logged->recorded;
    return base::failed_precondition(msg("transaction %1 is not in the decision record", xid.short_text()));
}

// The service sends one action for each server. This applies the checks for the whole transaction first.
base::Result<> XaHost::check_order(const base::Xid& xid, OrderKind kind, const std::vector<base::NodeId>& /*nodes*/) {
    if (!resolves(kind)) return base::Ok{};
    const auto recorded = recorded_id_of(xid);
    if (!recorded) return recorded.error();
    recovery::Request request = request_for(*recorded, kind);
    request.previewed = was_warned(*recorded);
    const auto outcomes = m_recovery.preview(request);
    if (!outcomes) return outcomes.error();
    const recovery::Outcome& outcome = outcomes->front();
    if (!outcome.error) return base::Ok{};
    if (outcome.namesake_conflict) return namesake_error(*outcome.error);
    // The error says to check the data of a vanished branch. The API has no preview, so the next request counts as having seen one.
    if (request.resolution &&
        std::ranges::count(outcome.transaction.branches, recovery::BranchState::vanished, &recovery::Branch::state) > 0) {
        const std::lock_guard lock(m_mutex);
        m_warned.insert(*recorded);
    }
    return *outcome.error;
}

bool XaHost::was_warned(const RecordedId& recorded) {
    const std::lock_guard lock(m_mutex);
    return m_warned.contains(recorded);
}

base::Result<> XaHost::order(base::NodeId node, runtime::OperatorOrder order, operators::AnswerCallback answer) {
    if (const auto log = m_logs.find(node); !log) return log.error();
    const bool queued = m_actions.run([this, node, order = std::move(order), answer = std::move(answer)] {
        if (m_stopped) return answer(answer_for(order.xid, operators::cluster_stopping()));
        answer(answer_for(order.xid, carry_out(node, order)));
    });
    return queued ? base::Result<>(base::Ok{}) : operators::cluster_stopping();
}

base::Result<> XaHost::carry_out(base::NodeId node, const runtime::OperatorOrder& order) {
    const auto recorded = recorded_id_of(order.xid);
    if (!recorded) return recorded.error();
    if (order.kind == OrderKind::retry) {
        m_refresher.wake();
        const std::lock_guard lock(m_mutex);
        return m_copier.write_note(node, order.xid, *order.note);
    }
    if (!resolves(order.kind) && order.kind != OrderKind::forget)
        return base::failed_precondition(
            msg("this action does not apply to an XA transaction. After a mixed outcome, correct the data and use `tx forget`"));
    std::unique_lock lock(m_mutex);
    // A repair covers the whole transaction, so the action for another server may have recorded it.
    if (order.kind == OrderKind::forget && m_copier.logged().at(order.xid).has(node, LoggedTransaction::Branch::ended)) return base::Ok{};
    m_copier.set_acting(RecordCopier::Acting{*recorded, order.kind, *order.note});
    lock.unlock();
    auto result = order.kind == OrderKind::forget ? m_recovery.add({.kind = recovery::Entry::Kind::repaired,
                                                                    .id = recorded->id,
                                                                    .use = recorded->use,
                                                                    .by = {order.note->actor, order.note->reason, order.note->ticket}})
                                                  : resolve(node, *recorded, order);
    import_changes();
    lock.lock();
    m_copier.set_acting(std::nullopt);
    return result;
}

base::Result<> XaHost::resolve(base::NodeId node, const RecordedId& recorded, const runtime::OperatorOrder& order) {
    recovery::Request request = request_for(recorded, order.kind);
    request.previewed = was_warned(recorded);
    request.server = m_logs.server_of(node);
    request.by = {order.note->actor, order.note->reason, order.note->ticket};
    const auto outcomes = m_recovery.resolve(request);
    if (!outcomes) return outcomes.error();
    if (const auto& error = outcomes->front().error) return outcomes->front().namesake_conflict ? namesake_error(*error) : *error;
    return base::Ok{};
}

base::Result<> XaHost::remark(base::NodeId node, const base::Xid& xid, std::shared_ptr<const events::OperatorNote> note,
                              operators::AnswerCallback answer) {
    if (const auto log = m_logs.find(node); !log) return log.error();
    std::unique_lock lock(m_mutex);
    const auto written = m_copier.write_note(node, xid, *note);
    lock.unlock();
    answer(answer_for(xid, written));
    return base::Ok{};
}

// This changes only how a server is presented. The next refreshes show again whether it answers.
base::Result<operators::NodeFacts> XaHost::control(base::NodeId node, operators::NodeAction action, const events::OperatorNote& note,
                                                   std::optional<base::Incarnation> /*seen*/) {
    std::unique_lock lock(m_mutex);
    const auto log = m_logs.find(node);
    if (!log) return log.error();
    const bool up = (*log)->facts().state == "up";
    if (action == operators::NodeAction::resume) return base::failed_precondition(msg("node %1 is not suspended", node.name()));
    if (action == operators::NodeAction::start && up) return base::failed_precondition(msg("node %1 is already up", node.name()));
    if (action == operators::NodeAction::stop && !up) return base::failed_precondition(msg("node %1 is already down", node.name()));
    m_failed_refreshes.erase(node);
    const auto turned = turn(node, action, note);
    lock.unlock();
    if (!turned) return turned.error();
    const std::vector<operators::NodeFacts> all = logs();
    return journalled<operators::NodeFacts>(*std::ranges::find(all, node, &operators::NodeFacts::node));
}

base::Result<> XaHost::turn(base::NodeId node, operators::NodeAction action, const events::OperatorNote& note) {
    const bool stops = action == operators::NodeAction::stop;
    const Text what = stops                                    ? msg("stop node %1", node.name())
                      : action == operators::NodeAction::start ? msg("start node %1", node.name())
                                                               : msg("restart node %1", node.name());
    if (auto written = audit(what, node, note); !written) return written;
    if (m_logs.find(node).value()->facts().state == "up") {
        const Text stopped = msg("stopped by %1", note.actor);
        if (auto ended = m_logs.end(node, note.reason.empty() ? stopped : msg("%1: %2", stopped, note.reason)); !ended) return ended;
    }
    return stops ? base::Result<>(base::Ok{}) : m_logs.start(node);
}

base::Result<> XaHost::audit(const Text& action, base::NodeId target, events::OperatorNote note) {
    note.action = action;
    note.facts.kind = events::NoteKind::action;
    note.facts.target = target;
    return m_copier.write_note(view::xa_node, {}, note);
}

void XaHost::keep_trace(const base::Xid& xid) {
    const std::lock_guard lock(m_mutex);
    if (m_locks_wanted.insert(xid).second) m_lock_queries.run([this, xid] { publish_locks(xid); });
}

void XaHost::publish_locks(const base::Xid& xid) {
    constexpr std::chrono::seconds repeat_after{60}, repeat_with_waiters_after{10};
    std::unique_lock lock(m_mutex);
    m_locks_wanted.erase(xid);
    const LoggedTransaction* found = m_copier.logged().find(xid);
    if (!found || !found->recorded || !found->open() || m_stopped) return;
    const LoggedTransaction logged = *found;
    lock.unlock();
    const auto transaction = m_recovery.find(logged.recorded->id, logged.recorded->use);
    if (!transaction) return;
    for (const auto& [node, state] : logged.branches) {
        auto branches = ask_about(m_recovery, *transaction, m_logs.server_of(node), m_clock.now_ns() / 1'000'000);
        if (branches.empty()) continue;
        const bool waited_for = std::ranges::any_of(branches, [](const events::AtServer& one) { return !one.waiters.empty(); });
        const auto now = std::chrono::steady_clock::now();
        const std::lock_guard again(m_mutex);
        std::erase_if(m_reported, [now](const auto& one) { return one.second.until <= now; });
        Reported& last = m_reported[{xid, node}];
        events::ServerReport report = events::report_of(std::move(branches));
        auto lasting = events::without_ages(report.branches);
        if (lasting == last.branches) continue;
        last = {std::move(lasting), now + (waited_for ? repeat_with_waiters_after : repeat_after)};
        events::Note note;
        note.at_server = std::make_shared<const events::ServerReport>(std::move(report));
        note.text = events::text(note.at_server->branches);
        m_logs.annotate(node, xid, std::move(note));
        static_cast<void>(m_logs.commit());
    }
}

}  // namespace indoubt::cluster
