// SPDX-License-Identifier: GPL-3.0-or-later
// What database servers tell of a transaction that is stuck there (events/at_server.h), in words: the Desk, a report and the terminal say
// the same. Any thread.
#pragma once
#include <vector>

#include "base/text.h"
#include "events/at_server.h"
#include "events/event.h"

namespace indoubt::advice {

// The latest report of each server, in the order of the events.
struct ServerEvidence {
    base::NodeId node;
    std::int64_t hlc = 0;  // when it was asked
    std::vector<events::AtServer> branches;
};
std::vector<ServerEvidence> evidence_at_servers(const std::vector<events::Event>& events);  // of one transaction

struct ServerFact {
    enum class Kind { words, data, command } kind = Kind::words;  // data: a name, in no language; command: to be typed at that server
    Text name;                                                    // "has locked"; empty: that of the line before
    Text text;                                                    // "orders, 2 rows"
};
// The statement that contradicts `decision` is left out. `later_ns`: since the server was asked; the branch has grown older by that.
std::vector<ServerFact> facts_of(const events::AtServer& branch, events::Outcome decision, std::int64_t later_ns);

}  // namespace indoubt::advice
