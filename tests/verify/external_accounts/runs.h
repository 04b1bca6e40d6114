// SPDX-License-Identifier: GPL-3.0-or-later
// Seeded runs and exhaustive searches with external accounts.
#pragma once
#include <array>

#include "support/test_main.h"
#include "verify/simulation/explore/cluster_model.h"
#include "verify/simulation/seed.h"

namespace indoubt::tests {

inline constexpr std::array external_protocols = {"2pc-pa", "2pc", "paxos-commit", "paxos-commit-fast", "raft-2pc", "etcd-2pc"};

inline void verify_external_seeds(std::uint64_t first, std::uint64_t last) {
    for (const char* protocol : external_protocols) {
        simulation::SeedOptions options;
        options.protocol = protocol;
        options.external_accounts = true;
        simulation::Coverage coverage;
        for (std::uint64_t seed = first; seed <= last; ++seed) {
            options.check_determinism = seed == first;
            const auto report = simulation::run_seed(seed, options);
            QVERIFY2(report.good(), report.failure().c_str());
            coverage.merge(report.coverage);
        }
        for (const char* fault : {"slow", "call lost", "effect after the timeout", "answer lost", "NO", "ended by hand", "orphan aborted"})
            QVERIFY2(coverage.faults[std::string("accounts: ") + fault] > 0, fault);
    }
}

// No protocol promises all invariants after a lost disk, but the accounts must still agree with the other branches.
inline void verify_external_lost_disks(std::uint64_t first, std::uint64_t last) {
    for (const char* protocol : external_protocols) {
        simulation::SeedOptions options;
        options.protocol = protocol;
        options.external_accounts = true;
        for (std::uint64_t seed = first; seed <= last; ++seed) {
            options.lost_disks = seed % 2 == 0 ? 1 : 2;
            const auto report = simulation::run_seed(seed, options);
            const std::string run = std::string(protocol) + ", seed " + std::to_string(seed) + ": ";
            QVERIFY2(report.problem.empty() || report.committed + report.aborted == 0, (run + report.problem).c_str());
            for (const auto& check : report.checks)
                QVERIFY2(check.holds || check.name != "TCConsistent", (run + check.why.english()).c_str());
        }
    }
}

// Lets all calls and writes succeed, with a Recover in between.
inline simulation::explore::LocalState at_rest(simulation::explore::LocalState state, const base::Xid& xid) {
    using namespace simulation::explore;
    for (int round = 0; round < 2; ++round) {
        state = on_accounts_move(on_sync(state).next, xid, accounts_move(AccountsMove::recover)).next;
        while (!state.unsynced.empty() || !state.accounts->calls.empty())
            state = state.unsynced.empty() ? on_accounts_move(state, xid, accounts_moves(state, xid).front()).next : on_sync(state).next;
    }
    return state;
}

inline void verify_external_search(const simulation::explore::ClusterSetup& setup) {
    using namespace simulation::explore;
    ClusterModel model(setup);
    StateSet seen(model.words());
    const Report report = search(model, {.states_max = 100'000'000, .memory_bytes_max = 6ULL << 30}, seen);
    std::string trace;
    for (const Found& found : report.violations) {
        trace = found.invariant;
        for (const std::uint32_t action : found.actions) trace += "\n" + model.describe(action).english();
    }
    QVERIFY2(trace.empty(), trace.c_str());
    QVERIFY2(report.complete, report.stopped.english().c_str());

    // From every state of the node, working accounts leave nothing prepared but a branch that is still in doubt.
    int orphans = 0, commits = 0;
    for (std::uint32_t i = 0; i < model.local_states(); ++i) {
        const LocalState& state = model.local_state(i);
        if (!state.accounts || !state.core) continue;
        commits += state.accounts->model.committed.empty() ? 0 : 1;
        const LocalState rest = at_rest(state, model.xid());
        const commit::Machine* branch = rest.core->instance(model.xid(), false);
        if (branch && branch->permits({commit::OrderKind::force_commit, nullptr, 0, {}})) continue;
        QVERIFY(rest.accounts->model.prepared.empty());
        orphans += !state.core->records(model.xid(), false) && !state.accounts->model.prepared.empty() ? 1 : 0;
    }
    QVERIFY(orphans > 0 && commits > 0);
    qInfo() << setup.protocol.name.c_str() << report.states << "states," << model.local_states() << "node states," << report.seconds << "s";
}

}  // namespace indoubt::tests
