// SPDX-License-Identifier: GPL-3.0-or-later
// Describes what database servers report about a stuck transaction (events/at_server.h), so that the Desk, reports and the command line use
// the same text. Any thread.
#pragma once
#include <vector>

#include "base/text.h"
#include "events/at_server.h"
#include "events/event.h"

namespace indoubt::advice {

// The latest report of each server, in the order of the events.
struct ServerEvidence {
    base::NodeId node;
    std::int64_t hlc = 0;  // when it was queried
    std::vector<events::AtServer> branches;
};
std::vector<ServerEvidence> evidence_at_servers(const std::vector<events::Event>& events);  // of one transaction

struct ServerFact {
    enum class Kind { words, data, command } kind = Kind::words;  // data: a name, not translated; command: to be run at that server
    Text name;                                                    // "has locked"; empty: same as the previous line
    Text text;                                                    // "orders, 2 rows"
};
// Omits the statement that contradicts `decision`. `later_ns` is the time since the server was queried, and is added to the branch's age.
std::vector<ServerFact> facts_of(const events::AtServer& branch, events::Outcome decision, std::int64_t later_ns);

}  // namespace indoubt::advice
