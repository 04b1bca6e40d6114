// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/at_server.h"

#include <utility>

namespace indoubt::events {

namespace {

constexpr std::size_t waiters_most = 20;  // per event; a server may have hundreds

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

Text text(const std::vector<AtServer>& branches) { return msg("asked the server: %1", summary_of(branches)); }

ServerReport report_of(std::vector<AtServer> branches) {
    for (AtServer& one : branches) {
        if (one.waiters.size() <= waiters_most) continue;
        one.more_wait += one.waiters.size() - waiters_most;
        one.waiters.resize(waiters_most);
    }
    return {std::move(branches)};
}

std::vector<AtServer> without_ages(std::vector<AtServer> branches) {
    for (AtServer& one : branches) {
        one.age_ms.reset();
        one.dead_rows_of = 0;
        for (auto& waiter : one.waiters) waiter.waits_ms.reset();
    }
    return branches;
}

}  // namespace indoubt::events
