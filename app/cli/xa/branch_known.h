// SPDX-License-Identifier: GPL-3.0-or-later
// What the `indoubt --databases` process knows about the databases' transactions beyond what the servers report: the xid that its console
// shows, and which transactions have a mixed outcome.
#pragma once
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cli/common/context.h"

namespace indoubt::cli {

// The id that `branches list` has, of a transaction that was named by its xid, whole or short (59fa..b58c). Any other name stays.
base::Result<std::string> listed_id(Context& context, const std::string& typed);

std::string id_of(const base::Xid& xid);

// An open transaction whose outcome that program has recorded.
struct RecordedDecision {
    bool commits = false;
    std::string reason;
    std::set<std::string> servers;  // where it is still prepared
};
std::multimap<std::string, RecordedDecision> recorded_decisions(Context& context);  // by id; empty if no such program runs

struct EndedApart {
    std::string id;    // as `branches list` had it
    std::string name;  // its manager's for it
    base::Xid xid;
    bool commits = false;              // the decision
    std::vector<std::string> against;  // servers that did the opposite, and whose data nobody has put right
};
// Empty also where no such program runs: the servers alone cannot tell it.
std::vector<EndedApart> ended_apart(Context& context);
Json apart_json(const EndedApart& one);
void say_apart(const EndedApart& one);

}  // namespace indoubt::cli
