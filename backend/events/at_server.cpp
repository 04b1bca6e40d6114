// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/at_server.h"

#include <algorithm>
#include <initializer_list>
#include <utility>

namespace indoubt::events {

namespace {

constexpr std::size_t waiters_most = 20;  // per event; a server may have hundreds

// Fields may contain any character. Backslash, tab and newline are escaped as \\, \t and \n.
std::string line_of(std::string_view key, std::initializer_list<std::string_view> fields) {
    std::string line = '\n' + std::string(key);
    for (const std::string_view field : fields) {
        line += '\t';
        for (const char c : field) {
            if (c == '\\' || c == '\t' || c == '\n')
                line += c == '\\' ? "\\\\" : c == '\t' ? "\\t" : "\\n";
            else
                line += c;
        }
    }
    return line;
}

Text summary_of(const std::vector<AtServer>& branches) {
    std::size_t tables = 0, waiters = 0;
    bool looked = true;
    for (const AtServer& one : branches) {
        tables += one.tables.size();
        waiters += one.waiters.size() + one.more_wait;
        looked = looked && one.looked;
    }
    if (!looked && waiters == 0) return msg("waiting sessions are not reported");
    Text waits = waiters == 0 ? msg("no waiting sessions") : waiters == 1 ? msg("1 waiting session") : msg("%1 waiting sessions", waiters);
    if (tables == 0) return waits;
    return tables == 1 ? msg("1 locked table, %1", waits) : msg("%1 locked tables, %2", tables, waits);
}

}  // namespace

Text text(const std::vector<AtServer>& branches) {
    Text all = msg("asked the server: %1", summary_of(branches));
    const auto add = [&all](std::string_view key, std::initializer_list<std::string_view> fields) { all += line_of(key, fields); };
    for (const AtServer& one : branches) {
        add("branch", {one.database, one.owner});
        if (one.age_ms) add("age", {std::to_string(*one.age_ms)});
        if (one.dead_rows_of > 0) add("vacuum", {std::to_string(one.dead_rows_of)});
        if (one.keeps_undo) add("undo", {});
        if (!one.looked) add("unknown", {});
        for (const auto& table : one.tables) {
            if (table.rows)
                add("locked", {table.name, std::to_string(*table.rows)});
            else
                add("locked", {table.name});
        }
        const std::size_t named = std::min(one.waiters.size(), waiters_most);
        for (std::size_t i = 0; i < named; ++i) {
            const auto& waiter = one.waiters[i];
            add("waits", {waiter.session, waiter.user, waiter.waits_ms ? std::to_string(*waiter.waits_ms) : std::string(), waiter.query});
        }
        if (const std::uint64_t more = one.more_wait + one.waiters.size() - named; more > 0) add("more", {std::to_string(more)});
        for (const std::string& session : one.connected) add("connected", {session});
        for (const Text& missing : one.missing) add("missing", {missing.english()});
        if (!one.commit.empty()) add("commit", {one.commit});
        if (!one.rollback.empty()) add("rollback", {one.rollback});
    }
    return all;
}

ServerReport report_of(std::vector<AtServer> branches) {
    for (AtServer& one : branches) {
        if (one.waiters.size() <= waiters_most) continue;
        one.more_wait += one.waiters.size() - waiters_most;
        one.waiters.resize(waiters_most);
    }
    return {std::move(branches)};
}

std::string without_ages(const std::vector<AtServer>& branches) {
    std::vector<AtServer> still = branches;
    for (AtServer& one : still) {
        one.age_ms.reset();
        one.dead_rows_of = 0;
        for (auto& waiter : one.waiters) waiter.waits_ms.reset();
    }
    return text(still).english();
}

}  // namespace indoubt::events
