// SPDX-License-Identifier: GPL-3.0-or-later
// Participants whose accounts are in a user's service or database. The view has no rows for those accounts, and no balances.
#pragma once
#include <vector>

#include "base/text.h"
#include "view/fold/rows.h"

namespace indoubt::view {

bool is_external(const View& view, NodeId node);
// One sentence for each such participant, which says where its accounts are kept.
std::vector<Text> external_locations(const events::ClusterShape& shape);
// The event begins or ends an outage of external accounts.
bool changes_accounts_state(const events::Event& event);

// The outcome that the branch cannot book until its external accounts respond; none if it is not waiting for that.
Outcome awaited_booking(const NodeRow* node, const Transaction& tx, const Branch& branch);
// Every branch that is in doubt waits for a booking, so no operator action can help.
bool only_awaits_booking(const View& view, const Transaction& tx);
// Names the awaited bookings and their errors; empty if there are none.
Text booking_text(const View& view, const Transaction& tx);
// Why the branch waits for its external accounts, before its vote or while booking; empty if it does not.
Text accounts_wait_text(const Branch& branch);

// The payment has heuristic outcomes, and none of them was forced through Indoubt.
bool ended_externally(const Transaction& tx);
// The same for the branches of a heuristic or damage cause.
bool ended_externally(const View& view, const Cause& cause);
Text ended_externally_text(Heuristic heuristic);  // "committed outside Indoubt"

struct ExternalPosting {
    std::int64_t hlc = 0;
    Xid xid;
    std::string reference;
    base::Amount amount;  // negative for a debit
    bool compensates = false;
};
// What the payment has posted to one account. A forced commit that was compensated appears at the time of its vote.
std::vector<ExternalPosting> postings_to(const Transaction& tx, NodeId node, const std::string& account);

// The branches with open heuristic damage that can also be corrected by hand, in their external accounts.
std::vector<NodeId> correctable(const events::ClusterShape* shape, const Transaction& tx);
Text correction_text(NodeId node);

}  // namespace indoubt::view
