// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/seed_external_accounts.h"

#include <algorithm>
#include <set>

namespace indoubt::simulation {

namespace {

std::string compare_accounts_of(World& world, NodeId node) {
    using events::Outcome;
    using events::RecordKind;
    const AccountsModel& model = world.accounts(node)->model();
    auto history = world.accounts(node)->history();
    const runtime::Core& core = *world.core(node);
    const auto problem = [&](const Xid& xid, const char* what) {
        return "the branch of " + xid.short_text() + " at " + node.name() + what;
    };
    // After a lost disk, the node restores records from other logs, and leaves the branches in doubt that it cannot decide.
    const auto lost = [&](const Xid& xid) { return core.losses().cover(xid, node); };

    std::set<Xid> logged_commits, forced, decided_commits, compensated;
    for (const Event& event : world.trace())
        if (event.node == node && event.kind == events::EventKind::order &&
            event.note()->order->action == events::word(events::OrderKind::compensate))
            compensated.insert(event.xid);
    for (const Event& event : world.trace()) {
        const events::Record* record = event.kind == events::EventKind::append ? event.record() : nullptr;
        if (record && record->kind == RecordKind::decision && record->outcome == Outcome::commit && !record->coordinator)
            decided_commits.insert(event.xid);
        if (event.node != node || event.xid.empty()) continue;
        const SimulatedAccounts::History& branch = history[event.xid];
        const auto done = [&](std::int64_t at_ns) { return at_ns >= 0 && epoch_ns + at_ns <= event.hlc; };
        if (event.kind == events::EventKind::order) forced.insert(event.xid);
        if (event.kind == events::EventKind::send && event.message()->kind == events::MessageKind::ack &&
            model.committed.contains(event.xid) && !branch.by_hand && !done(branch.ended_ns))
            return problem(event.xid, " is acknowledged before it is booked");
        if (!record) continue;
        if (record->kind == RecordKind::prepared && !done(branch.prepared_ns) && !lost(event.xid))
            return problem(event.xid, " is logged as prepared without a YES from the accounts");
        if (record->kind != RecordKind::decision && record->kind != RecordKind::heuristic) continue;
        // A branch that was restored from other logs may never have been prepared, or its Prepare may still be on its way.
        const bool restored_abort = lost(event.xid) && record->outcome == Outcome::abort;
        if (restored_abort && model.outcome(event.xid) != Outcome::commit) continue;
        // A compensation may be booked without its record, if the node crashes in between.
        const bool superseded = compensated.contains(event.xid) && record->kind == RecordKind::heuristic;
        if (superseded) logged_commits.insert(event.xid);
        if (!done(branch.ended_ns) || (model.outcome(event.xid) != record->outcome && !superseded))
            return problem(event.xid, " is logged with an outcome that the accounts have not booked");
        if (events::ended_externally(*record) && !branch.by_hand && !forced.contains(event.xid))
            return problem(event.xid, " has a heuristic outcome although nobody interfered");
        if (record->outcome == Outcome::commit) logged_commits.insert(event.xid);
    }
    for (const auto& [xid, branch] : history) {
        if (branch.prepares > 1) return problem(xid, " is prepared twice");
        if (core.instance(xid, false)) continue;  // The liveness check judges open branches.
        if (model.prepared.contains(xid) && !lost(xid)) return problem(xid, " is left prepared");
        if (model.committed.contains(xid) && !logged_commits.contains(xid) && !lost(xid))
            return problem(xid, " is committed without a record");
    }
    for (const Event& event : world.trace()) {
        if (event.kind != events::EventKind::submit || !decided_commits.contains(event.xid)) continue;
        const bool updates = std::ranges::any_of(event.note()->enrolled, [&](const auto& one) { return one.node == node && one.updater; });
        if (updates && model.outcome(event.xid) == Outcome::abort && !history[event.xid].by_hand && !forced.contains(event.xid))
            return problem(event.xid, " is aborted, but another branch is committed");
    }
    return {};
}

}  // namespace

void plan_accounts_faults(World& world, base::Prng& prng, std::int64_t until_ns) {
    for (const NodeId node : world.participants()) {
        SimulatedAccounts* accounts = world.accounts(node);
        if (!accounts) continue;
        accounts->unreliable_until_ns = until_ns;
        for (int i = 0; i < 8; ++i) world.scheduler().at(prng.between(0, until_ns), [&world] { world.recover_accounts(); });
        for (int i = prng.chance(300) ? 3 : 0; i > 0; --i)
            world.scheduler().at(prng.between(0, until_ns), [&world, &prng, node, accounts] {
                // A node cannot notice the commit of a branch that it has not logged, so only logged branches are chosen.
                const runtime::Core* core = world.core(node);
                const auto& prepared = accounts->model().prepared;
                const auto chosen = std::ranges::find_if(prepared, [&](const Xid& xid) {
                    const commit::Machine* branch = core ? core->instance(xid, false) : nullptr;
                    return branch && branch->phase() == commit::Phase::prepared && !core->writes(xid, false);
                });
                if (chosen != prepared.end())
                    accounts->end_by_hand(*chosen, prng.chance(500) ? events::Outcome::commit : events::Outcome::abort);
            });
    }
}

std::string compare_accounts(World& world) {
    for (const NodeId node : world.participants())
        if (world.accounts(node) && world.up(node))
            if (std::string problem = compare_accounts_of(world, node); !problem.empty()) return problem;
    return {};
}

}  // namespace indoubt::simulation
