// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/operators.h"

#include <algorithm>

#include "base/text.h"
#include "verify/simulation/scheduler.h"

namespace indoubt::simulation {

using commit::OrderKind;
using commit::Phase;

namespace {

// It knows that what was forced there contradicts the decision.
bool is_damaged(const runtime::Core& core, const Xid& xid) {
    const auto* records = core.records(xid, false);
    return records && std::any_of(records->begin(), records->end(), [](const auto& record) { return record->kind == events::RecordKind::damage; });
}

std::vector<Xid> branches_in(Phase phase, const runtime::Core& core) {
    std::vector<Xid> found;
    for (const auto& [xid, text] : core.describe())
        if (core.instance(xid, false) && core.instance(xid, false)->phase() == phase) found.push_back(xid);
    return found;
}

}  // namespace

void Clients::plan(std::int64_t at_ns, const events::PaymentPtr& payment) {
    auto client = std::make_shared<Client>();
    client->payment = m_planned[payment->idempotency_key] = payment;
    m_world->scheduler().at(at_ns, [this, client] { submit(client); });
}

void Clients::repeat(const std::string& key) {
    const auto planned = m_planned.find(key);
    if (!retries || planned == m_planned.end()) return;
    for (const std::int64_t after_ms : {200, 2000})
        m_world->scheduler().after(after_ms * ms, [this, payment = planned->second] {
            if (m_world->submit(payment, std::nullopt, [](const runtime::OutAnswer&) {})) ++m_coverage->faults["retry after a forced outcome"];
        });
}

void Clients::submit(const std::shared_ptr<Client>& client) {
    ++client->tries;
    const bool taken = m_world->submit(client->payment, std::nullopt, [client](const runtime::OutAnswer&) { client->answered = true; });
    if (client->tries > 12) return;
    if (!taken) {
        m_world->scheduler().after(m_prng->between(100, 600) * ms, [this, client] { submit(client); });
    } else if (m_prng->chance(600) && retries) {
        m_world->scheduler().after(m_prng->between(300, 2500) * ms, [this, client] {
            if (client->answered && !m_prng->chance(50)) return;
            ++m_coverage->faults["client retry"];
            submit(client);
        });
    }
}

void Operators::give(NodeId node, const Xid& xid, OrderKind kind, const char* counted) {
    auto note = std::make_shared<events::OperatorNote>();
    note->actor = "ana";
    note->reason = base::verbatim("the customer is waiting");
    note->ticket = "OPS-7";
    runtime::OperatorOrder order;
    order.xid = xid;
    order.kind = kind;
    order.note = std::move(note);
    if (const runtime::Core* core = m_world->core(m_world->coordinator()))
        if (const auto* records = core->records(xid, true); records && !records->empty()) order.enrolled = records->front()->enrolled;
    const auto* branch = m_world->core(node) ? m_world->core(node)->records(xid, false) : nullptr;
    const bool forces = kind == OrderKind::force_commit || kind == OrderKind::force_rollback;
    if (forces && clients && branch && !branch->empty() && branch->front()->payment) clients->repeat(branch->front()->payment->idempotency_key);
    m_world->order(node, std::move(order), [this, counted](const runtime::OutAnswer& answer) {
        if (answer.code == base::ErrorCode::ok) ++m_coverage->faults[counted];
    });
}

void Operators::plan(std::int64_t at_ns) {
    m_world->scheduler().at(at_ns, [this] {
        const NodeId node = m_world->nodes()[m_prng->chance(300) ? 0 : m_prng->below(m_world->nodes().size())];
        const runtime::Core* core = m_world->core(node);
        if (!core || m_world->suspended(node)) return;
        const auto open = core->describe();
        if (node == m_world->coordinator()) {
            if (open.empty()) return;
            const Xid xid = open[m_prng->below(open.size())].first;
            const bool abort = m_prng->chance(700);
            return give(node, xid, abort ? OrderKind::abort : OrderKind::retry, abort ? "operator abort" : "operator retry");
        }
        const auto prepared = branches_in(Phase::prepared, *core);
        if (!prepared.empty() && m_prng->chance(800)) {
            const Xid xid = prepared[m_prng->below(prepared.size())];
            switch (m_prng->below(5)) {
                case 0:
                case 1: return give(node, xid, OrderKind::force_commit, "operator heuristic commit");
                case 2:
                case 3: return give(node, xid, OrderKind::force_rollback, "operator heuristic rollback");
                default: return give(node, xid, OrderKind::retry, "operator retry");
            }
        }
        refuse_unheard(node);
    });
}

// Somebody asks this branch to refuse what the coordinator still collects votes for.
bool Operators::refuse_unheard(NodeId node) {
    const runtime::Core *core = m_world->core(node), *coordinator = m_world->core(m_world->coordinator());
    if (!core || !coordinator || m_world->suspended(node)) return false;
    for (const auto& [xid, text] : coordinator->describe()) {
        if (coordinator->instance(xid, true)->phase() != Phase::preparing || core->instance(xid, false)) continue;
        give(node, xid, OrderKind::refuse, "operator refuse");
        return true;
    }
    return false;
}

void Operators::ask_to_refuse(std::int64_t at_ns, NodeId node) {
    constexpr int looks = 40;
    auto done = std::make_shared<bool>(false);
    for (int i = 0; i < looks; ++i)
        m_world->scheduler().at(at_ns + i * 25 * ms, [this, node, done] { *done = *done || refuse_unheard(node); });
}

void Operators::force_and_forget(std::int64_t at_ns, NodeId node) {
    m_world->scheduler().at(at_ns, [this, node] { watch(node, 60, false); });
}

void Operators::watch(NodeId node, int looks, bool forced) {
    const runtime::Core* core = m_world->core(node);
    if (core && !m_world->suspended(node)) {
        if (!branches_in(Phase::heuristic, *core).empty()) forget_at(node);
        else if (const auto prepared = branches_in(Phase::prepared, *core); !forced && !prepared.empty()) {
            forced = true;  // one is enough: the others shall end by the protocol
            give(node, prepared.front(), OrderKind::force_rollback, "operator heuristic rollback");
        }
    }
    if (looks > 1) m_world->scheduler().after(40 * ms, [this, node, looks, forced] { watch(node, looks - 1, forced); });
}

void Operators::forget_at(NodeId node) {
    const runtime::Core* core = m_world->core(node);
    if (!core) return;
    for (const Xid& xid : branches_in(Phase::heuristic, *core)) {
        // Of two damages one is made good, the other is only forgotten: both happen, and the books must tell them apart.
        if (is_damaged(*core, xid) && xid.counter % 2 == 0) {
            runtime::OperatorOrder order;
            order.xid = xid;
            order.kind = OrderKind::compensate;
            order.note = std::make_shared<const events::OperatorNote>(events::OperatorNote{"ben", base::verbatim("the forced outcome contradicts the decision"), "OPS-8", {}, {}, 0});
            m_world->order(node, std::move(order), [this](const runtime::OutAnswer& answer) {
                if (answer.code == base::ErrorCode::ok) ++m_coverage->faults["operator compensate"];
            });
        }
        give(node, xid, OrderKind::forget, "operator forget");
    }
}

void Operators::forget_all() {
    for (const NodeId node : m_world->nodes()) forget_at(node);
}

}  // namespace indoubt::simulation
