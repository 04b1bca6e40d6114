// SPDX-License-Identifier: GPL-3.0-or-later
// A simulated run as a gateway receives it when it loses contact with one host for a while.
#pragma once
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/prng.h"
#include "service/history/log_cursor.h"
#include "verify/simulation/seed.h"
#include "view/fold/causes/reachability.h"

namespace indoubt::tests {

struct DelayedTrace {
    using Events = std::vector<events::Event>;

    DelayedTrace(const std::string& protocol, std::uint64_t seed) {
        simulation::SeedOptions options;
        options.protocol = protocol;
        options.keep_trace = true;
        timely = simulation::run_seed(seed, options).trace;
        std::ranges::stable_sort(timely, operators::sooner);
        // The host has a bank and, in two runs out of three, a coordinator.
        host = {base::NodeId::of("B")};
        const auto submit = std::ranges::find(timely, events::EventKind::submit, &events::Event::kind);
        if (seed % 3 != 0) host.insert(submit->node);
        const auto first = static_cast<std::size_t>(submit - timely.begin());
        const std::size_t from = first + base::mix64(seed) % ((timely.size() - first) / 2);
        lost_hlc = timely[from].hlc;
        back_hlc = timely[seed % 2 == 0 ? timely.size() - 1 : from + base::mix64(~seed) % (timely.size() - from)].hlc + 1;
    }

    bool is_missed(const events::Event& event) const { return host.contains(event.node) && event.hlc >= lost_hlc && event.hlc < back_hlc; }

    // What the gateway has just before the host returns.
    Events stale() const {
        Events list = select([&](const auto& event) { return event.hlc < lost_hlc; });
        for (const auto node : host) list.push_back(view::unreachable_event(node, "h2", lost_hlc, lost_hlc));
        for (const auto& event : timely)
            if (event.hlc >= lost_hlc && event.hlc < back_hlc && !is_missed(event)) list.push_back(event);
        return list;
    }

    // The missed events, one node after the other, and then the rest of the run.
    Events rest(bool records_only) const {
        Events list;
        for (const auto node : host) {
            const Events missed = select([&](const auto& event) { return is_missed(event) && event.node == node; });
            std::ranges::copy(records_only ? from_log(missed) : missed, std::back_inserter(list));
        }
        for (const auto node : host) list.push_back(view::reachable_event(node, "h2", back_hlc));
        std::ranges::copy(select([&](const auto& event) { return event.hlc >= back_hlc; }), std::back_inserter(list));
        return list;
    }

    Events timely;
    std::set<base::NodeId> host;
    std::int64_t lost_hlc = 0, back_hlc = 0;

  private:
    template <class Wanted>
    Events select(Wanted wanted) const {
        Events list;
        std::ranges::copy_if(timely, std::back_inserter(list), wanted);
        return list;
    }

    // The records that reached the disk, with the events that a gateway derives from the log and from the node's current state.
    static Events from_log(const Events& missed) {
        using events::EventKind;
        Events list, unsynced;
        for (const auto& event : missed) {
            if (event.kind == EventKind::append) unsynced.push_back(event);
            if (event.kind == EventKind::sync || event.kind == EventKind::restart) {
                events::Event sync = event;
                sync.kind = EventKind::sync;
                sync.seq = 0;
                sync.payload = {};
                sync.causes = {};
                list.push_back(sync);
                for (; !unsynced.empty() && unsynced.front().lsn <= event.lsn; unsynced.erase(unsynced.begin()))
                    list.emplace_back(unsynced.front()).durable = false;
            }
            if (event.kind == EventKind::restart) unsynced.clear();
            if (operators::only_delivered_once(event)) list.push_back(event);
        }
        std::ranges::copy(unsynced, std::back_inserter(list));
        return list;
    }
};

}  // namespace indoubt::tests
