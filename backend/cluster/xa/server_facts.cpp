// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/xa/server_facts.h"

#include <algorithm>

#include "xa/databases/judge.h"

namespace indoubt::cluster {

namespace {

events::AtServer known_of(const databases::Server& server, const databases::Branch& branch, std::int64_t now_ms) {
    events::AtServer evidence;
    evidence.database = branch.database;
    evidence.owner = branch.owner;
    if (branch.prepared_ms != 0 && now_ms != 0) evidence.age_ms = std::max<std::int64_t>(now_ms - branch.prepared_ms, 0);
    evidence.dead_rows_of = branch.horizon_age;
    evidence.keeps_undo = server.about().engine == databases::Engine::mariadb;
    if (!branch.maker.leave_alone) {
        evidence.commit = server.command(branch, databases::Resolution::commit);
        evidence.rollback = server.command(branch, databases::Resolution::rollback);
    }
    return evidence;
}

void add_held(events::AtServer& evidence, const databases::Held& held) {
    evidence.looked = held.known;
    for (const auto& table : held.tables) evidence.tables.push_back({table.name, table.rows});
    for (const auto& waiter : held.waiters) evidence.waiters.push_back({waiter.session, waiter.user, waiter.query, waiter.waits_ms});
    for (const auto& session : held.connected) evidence.connected.push_back(databases::session_text(session));
    evidence.missing = held.missing;
}

}  // namespace

std::vector<events::AtServer> ask_about(databases::Server& server, const std::vector<databases::Branch>& branches, std::int64_t now_ms,
                                        const std::function<bool()>& stops) {
    std::vector<events::AtServer> all;
    base::Result<databases::Held> held{databases::Held{}};
    for (const auto& branch : branches) {
        if (stops()) return {};
        // Each question to a server that is away takes as long as its time-out.
        if (held || held.error().code != base::ErrorCode::unavailable) held = server.held(branch);
        events::AtServer& evidence = all.emplace_back(known_of(server, branch, now_ms));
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
