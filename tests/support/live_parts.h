// SPDX-License-Identifier: GPL-3.0-or-later
// What a console would hold of a simulated life: messages of some payments only, some of them overwritten before anybody wanted them, the
// beginning folded away. And the checkers' word on it, payment by payment, as the console asks for it.
#pragma once
#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include "base/prng.h"
#include "verify/checks/check.h"
#include "view/store/judged_events.h"

namespace indoubt::tests {

struct LiveParts {
    bool all = false;                 // trace=all: nothing is sampled out
    bool none = false;                // trace=off
    std::int64_t joined_hlc = 0;      // whoever joins here is told older payments only while they are open
    std::int64_t until_hlc = INT64_MAX;  // the moment that is shown
};

inline view::EventStore seen_live(std::vector<events::Event> trace, const LiveParts& how, std::uint64_t seed) {
    base::Prng random(seed);
    std::stable_sort(trace.begin(), trace.end(), [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });
    std::map<base::Xid, std::int64_t> ends;
    for (const auto& event : trace)
        if (!event.xid.empty()) ends[event.xid] = event.hlc;
    std::map<base::Xid, int> kept;                                      // 0: no, 1: from the first event on, 2: from a moment on
    std::map<std::pair<base::Xid, base::NodeId>, std::uint64_t> from;  // the number of the first event that the node's ring still held
    view::EventStore store;
    for (const auto& event : trace) {
        if (event.hlc > how.until_hlc) break;
        const bool trace_event = events::is_trace(event);
        if (event.hlc < how.joined_hlc && !event.xid.empty() && ends[event.xid] < how.joined_hlc) continue;
        if (trace_event && how.none) continue;
        if (trace_event && !how.all) {
            if (event.xid.empty()) continue;
            const int keeps = kept.try_emplace(event.xid, static_cast<int>(random.below(3))).first->second;
            if (keeps == 0) continue;
            if (keeps == 2) {
                const auto first = from.try_emplace({event.xid, event.node}, event.seq + random.below(40)).first;
                if (event.seq < first->second) continue;
            }
        }
        store.append(event);
    }
    return store;
}

// What it would hold the next day: the whole machine was stopped, and a new process has read the logs and tells their records again
// (cluster/cluster.cpp), before each node says that it is back.
inline view::EventStore seen_next_day(std::vector<events::Event> trace) {
    std::stable_sort(trace.begin(), trace.end(), [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });
    std::map<base::NodeId, std::vector<events::Event>> logs;
    std::map<base::NodeId, events::Event> last;
    for (const auto& event : trace) {
        auto& log = logs[event.node];
        if (event.kind == events::EventKind::restart) std::erase_if(log, [&](const events::Event& one) { return one.lsn > event.lsn; });
        if (event.kind == events::EventKind::append) log.push_back(event);
        last[event.node] = event;
    }
    std::vector<events::Event> told;
    for (auto& [node, log] : logs) {
        for (auto& event : log) {
            event.durable = false;
            if (!event.xid.empty()) told.push_back(event);
        }
        events::Event back;
        back.node = node;
        back.incarnation = last[node].incarnation + 1;
        back.seq = 1;
        back.kind = events::EventKind::restart;
        back.lsn = log.empty() ? 0 : log.back().lsn;
        back.hlc = back.at_ns = trace.back().hlc + 1;
        told.push_back(std::move(back));
    }
    std::sort(told.begin(), told.end(), [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });
    view::EventStore store;
    for (auto& event : told) store.append(event);
    return store;
}

inline std::set<base::Xid> payments_of(const view::EventRows& rows) {
    std::set<base::Xid> xids;
    for (std::uint32_t i = 0; i < rows.xid_count(); ++i) xids.insert(rows.xid(i));
    return xids;
}

inline std::vector<checks::CheckResult> judge(const view::EventRows& rows, std::vector<base::Xid> xids, const std::vector<base::NodeId>& managers) {
    checks::CheckContext context;
    context.parts = true;
    context.managers = managers;
    return checks::check_all(view::judged_events(rows, xids, 1'000'000), context);
}

}  // namespace indoubt::tests
