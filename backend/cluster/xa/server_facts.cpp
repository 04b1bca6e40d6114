// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/xa/server_facts.h"

#include <algorithm>

#include "xa/databases/judge.h"

namespace indoubt::cluster {

namespace {

events::AtServer known_of(const recovery::Recovery& record, const databases::Judgement& advice, const recovery::Branch& branch,
                          std::int64_t now_ms) {
    using databases::Resolution;
    events::AtServer evidence;
    evidence.database = branch.listed.database;
    evidence.owner = branch.listed.owner;
    if (branch.listed.prepared_ms != 0) evidence.age_ms = std::max<std::int64_t>(now_ms - branch.listed.prepared_ms, 0);
    evidence.dead_rows_of = branch.listed.horizon_age;
    evidence.keeps_undo = branch.engine != databases::Engine::postgresql;
    if (advice.offers(Resolution::commit)) evidence.commit = record.command(branch, Resolution::commit);
    if (advice.offers(Resolution::rollback)) evidence.rollback = record.command(branch, Resolution::rollback);
    return evidence;
}

void add_held(events::AtServer& evidence, const databases::Held& held) {
    evidence.looked = held.known;
    for (const auto& table : held.tables) evidence.tables.push_back({table.name, table.rows});
    for (const std::string& key : held.advisory_locks) evidence.tables.push_back({"advisory lock (" + key + ")", {}});
    for (const auto& waiter : held.waiters) evidence.waiters.push_back({waiter.session, waiter.user, waiter.query, waiter.waits_ms});
    for (const auto& session : held.connected) evidence.connected.push_back(databases::session_text(session));
    evidence.missing = held.missing;
}

}  // namespace

std::vector<events::AtServer> ask_about(recovery::Recovery& record, const recovery::Transaction& transaction, const std::string& server,
                                        std::int64_t now_ms) {
    std::vector<events::AtServer> all;
    base::Result<databases::Held> held{databases::Held{}};
    for (const recovery::Branch& branch : transaction.branches) {
        if (branch.server != server || branch.state != recovery::BranchState::prepared) continue;
        // Each question to a server that is away takes as long as its timeout.
        if (held || held.error().code != base::ErrorCode::unavailable) held = record.held(branch);
        events::AtServer& evidence = all.emplace_back(known_of(record, transaction.advice, branch, now_ms));
        if (held) {
            add_held(evidence, *held);
        } else {
            evidence.looked = false;
            evidence.missing.push_back(held.error().message);
        }
    }
    return all;
}

}  // namespace indoubt::cluster
