// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/xa/server_facts.h"

#include <algorithm>

#include "xa/databases/judge.h"

namespace indoubt::cluster {

namespace {

events::AtServer known_of(const databases::Server& server, const databases::Branch& branch, std::int64_t now_ms) {
    events::AtServer told;
    told.database = branch.database;
    told.owner = branch.owner;
    if (branch.prepared_ms != 0 && now_ms != 0) told.age_ms = std::max<std::int64_t>(now_ms - branch.prepared_ms, 0);
    told.dead_rows_of = branch.horizon_age;
    told.keeps_undo = server.about().engine == databases::Engine::mariadb;
    if (!branch.maker.leave_alone) {
        told.commit = server.command(branch, databases::Way::commit);
        told.rollback = server.command(branch, databases::Way::rollback);
    }
    return told;
}

void add_held(events::AtServer& told, const databases::Held& held) {
    told.looked = held.known;
    for (const auto& table : held.tables) told.tables.push_back({table.name, table.rows});
    for (const auto& waiter : held.waiters) told.waiters.push_back({waiter.session, waiter.user, waiter.query, waiter.waits_ms});
    for (const auto& session : held.connected) told.connected.push_back(databases::told(session));
    told.missing = held.missing;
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
        events::AtServer& told = all.emplace_back(known_of(server, branch, now_ms));
        if (held) {
            add_held(told, *held);
        } else {
            told.looked = false;
            told.missing.push_back(held.error().message);
        }
    }
    return all;
}

}  // namespace indoubt::cluster
