// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/wait_queue.h"

#include <map>
#include <set>

namespace indoubt::databases {

std::vector<Held::Waiter> held_up(const std::vector<Wait>& waits) {
    std::vector<Held::Waiter> queue;
    std::set<std::string> queued;
    std::map<std::string, std::vector<const Held::Waiter*>> blocked_by;
    for (const Wait& wait : waits) {
        if (wait.for_branch && queued.insert(wait.waiter.session).second) queue.push_back(wait.waiter);
        for (const std::string& blocker : wait.blockers) blocked_by[blocker].push_back(&wait.waiter);
    }
    for (std::size_t at = 0; at < queue.size(); ++at) {
        const std::string ahead = queue[at].session;
        for (const Held::Waiter* const waiter : blocked_by[ahead])
            if (queued.insert(waiter->session).second) queue.emplace_back(*waiter).behind = ahead;
    }
    return queue;
}

}  // namespace indoubt::databases
