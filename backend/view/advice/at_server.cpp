// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/advice/at_server.h"

#include <algorithm>

#include "base/duration_text.h"

namespace indoubt::advice {

namespace {

std::string for_so_long(std::int64_t ms, std::int64_t later_ns) {
    return base::short_duration_text(std::max<std::int64_t>(ms * 1'000'000 + later_ns, 0));
}

std::string cost_text(const events::AtServer& branch) {
    const std::string since = std::to_string(branch.dead_rows_of);
    if (branch.dead_rows_of == 1) return "VACUUM keeps the dead rows of 1 transaction that began since";
    if (branch.dead_rows_of > 1) return "VACUUM keeps the dead rows of " + since + " transactions that began since";
    return branch.keeps_undo ? "the server keeps the undo log of all changes since" : "nothing yet";
}

std::string table_text(const events::AtServer::Table& table) {  // translated: people read it
    if (!table.rows) return table.name;
    return *table.rows == 1 ? table.name + ", 1 row" : table.name + ", " + std::to_string(*table.rows) + " rows";
}

// As it was when the server was asked: nobody knows whether the session still waits.
std::string waiter_text(const events::AtServer::Waiter& waiter) {
    if (!waiter.waits_ms) return "session " + waiter.session + " of " + waiter.user + ", not known for how long: " + waiter.query;
    return "session " + waiter.session + " of " + waiter.user + ", for " + for_so_long(*waiter.waits_ms, 0) + ": " + waiter.query;
}

}  // namespace

std::vector<ServerEvidence> evidence_at_servers(const std::vector<events::Event>& events) {
    std::vector<ServerEvidence> evidence;
    for (const events::Event& event : events) {
        if (event.kind != events::EventKind::note || !event.note() || !event.note()->at_server) continue;
        auto branches = event.note()->at_server->branches;
        if (branches.empty()) continue;
        std::erase_if(evidence, [&](const ServerEvidence& before) { return before.node == event.node; });
        evidence.push_back({event.node, event.hlc, std::move(branches)});
    }
    return evidence;
}

std::vector<ServerFact> facts_of(const events::AtServer& branch, events::Outcome decision,
                                 std::int64_t later_ns) {  // translated: people read each
    using Kind = ServerFact::Kind;
    std::vector<ServerFact> facts;
    std::string last;
    const auto add = [&](std::string name, std::string text, Kind kind = Kind::words) {
        facts.push_back({kind, name == last ? std::string() : name, std::move(text)});
        last = std::move(name);
    };
    if (!branch.database.empty()) add("database", branch.database, Kind::data);
    if (!branch.owner.empty()) add("owner", branch.owner, Kind::data);
    add("prepared", branch.age_ms ? for_so_long(*branch.age_ms, later_ns) + " ago" : "the server does not keep when");
    add("costs", cost_text(branch));
    for (const auto& table : branch.tables) add("has locked", table_text(table));
    for (const auto& waiter : branch.waiters) add("waits for it", waiter_text(waiter));
    if (branch.more_wait > 0) add("waits for it", "and " + std::to_string(branch.more_wait) + " more");
    if (branch.waiters.empty()) add("waits for it", branch.looked ? "nobody" : "not known");
    for (const std::string& session : branch.connected) add("still connected", session, Kind::data);
    for (const std::string& missing : branch.missing) add("not told", missing);
    if (!branch.commit.empty() && decision != events::Outcome::abort) add("to commit", branch.commit, Kind::command);
    if (!branch.rollback.empty() && decision != events::Outcome::commit) add("to roll back", branch.rollback, Kind::command);
    return facts;
}

}  // namespace indoubt::advice
