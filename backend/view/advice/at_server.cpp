// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/advice/at_server.h"

#include <algorithm>

#include "base/duration_text.h"

namespace indoubt::advice {

namespace {

Text for_so_long(std::int64_t ms, std::int64_t later_ns) {
    return base::short_duration_text(std::max<std::int64_t>(ms * 1'000'000 + later_ns, 0));
}

Text cost_text(const events::AtServer& branch) {
    if (branch.dead_rows_of == 1) return msg("VACUUM cannot remove the dead rows of 1 later transaction");
    if (branch.dead_rows_of > 1) return msg("VACUUM cannot remove the dead rows of %1 later transactions", branch.dead_rows_of);
    return branch.keeps_undo ? msg("the server cannot purge the undo log of later changes") : msg("none yet");
}

Text table_text(const events::AtServer::Table& table) {
    if (!table.rows) return base::verbatim(table.name);
    return *table.rows == 1 ? msg("%1, 1 row", table.name) : msg("%1, %2 rows", table.name, *table.rows);
}

// Describes the time when the server was queried; the session may no longer be waiting.
Text waiter_text(const events::AtServer::Waiter& waiter) {
    if (!waiter.waits_ms) return msg("session %1 (%2), wait time unknown: %3", waiter.session, waiter.user, waiter.query);
    return msg("session %1 (%2), waiting for %3: %4", waiter.session, waiter.user, for_so_long(*waiter.waits_ms, 0), waiter.query);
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

std::vector<ServerFact> facts_of(const events::AtServer& branch, events::Outcome decision, std::int64_t later_ns) {
    using Kind = ServerFact::Kind;
    std::vector<ServerFact> facts;
    Text last;
    const auto add = [&](Text name, Text text, Kind kind = Kind::words) {
        facts.push_back({kind, name == last ? Text() : name, std::move(text)});
        last = std::move(name);
    };
    if (!branch.database.empty()) add(msg("database"), base::verbatim(branch.database), Kind::data);
    if (!branch.owner.empty()) add(msg("owner"), base::verbatim(branch.owner), Kind::data);
    add(msg("prepared"), branch.age_ms ? msg("%1 ago", for_so_long(*branch.age_ms, later_ns)) : msg("time not recorded by the server"));
    add(msg("impact"), cost_text(branch));
    for (const auto& table : branch.tables) add(msg("locks"), table_text(table));
    for (const auto& waiter : branch.waiters) add(msg("waiting sessions"), waiter_text(waiter));
    if (branch.more_wait > 0) add(msg("waiting sessions"), msg("and %1 more", branch.more_wait));
    if (branch.waiters.empty()) add(msg("waiting sessions"), branch.looked ? msg("none") : msg("unknown"));
    for (const std::string& session : branch.connected) add(msg("still connected"), base::verbatim(session), Kind::data);
    for (const Text& missing : branch.missing) add(msg("not reported"), missing);
    if (!branch.commit.empty() && decision != events::Outcome::abort) add(msg("to commit"), base::verbatim(branch.commit), Kind::command);
    if (!branch.rollback.empty() && decision != events::Outcome::commit)
        add(msg("to roll back"), base::verbatim(branch.rollback), Kind::command);
    return facts;
}

}  // namespace indoubt::advice
