// SPDX-License-Identifier: GPL-3.0-or-later
// A request for four-eyes approval of a forced outcome, derived from the operator actions on its payment (events/note_facts.h).
//
// A request is based on the durable facts of the payment (votes, decisions, forced outcomes), and on which nodes were unreachable, because
// a response from them is better than forcing. The requesting action holds these facts as text. The request is valid as long as they are
// unchanged. Notes and claims are not among them. Invalidation is permanent: the service logs it, because after a restart the facts may be
// the same again. Then `ended_hlc` is set, and `end` is none.
#pragma once
#include <string>
#include <vector>

#include "base/text.h"
#include "events/event.h"
#include "events/record.h"

namespace indoubt::view {

struct Transaction;
struct NodeRow;

struct ForceRequest {
    bool commit = false;  // COMMIT is to be forced; else ROLLBACK
    base::NodeId branch;  // empty: every branch in doubt
    std::string asked_by, reason, ticket;
    bool owner = false;  // requested with the cluster's own token
    std::int64_t asked_hlc = 0;
    Text evidence;  // the facts then: "A prepared, B prepared, T down after start 1"
    enum class End : std::uint8_t { none, approved, declined } end = End::none;
    std::string ended_by;
    Text ended_reason;
    std::int64_t ended_hlc = 0;
    Text changed;  // the first fact that has changed: "T has decided COMMIT"; empty: none has
    std::int64_t changed_hlc = 0;
    events::NoteFacts facts;                                                              // of the requesting note
    enum class Change : std::uint8_t { none, records, reach } changed_in = Change::none;  // what `changed` is about
    bool stands() const { return end == End::none && changed.empty(); }
    events::OrderKind kind() const {
        if (facts.request.kind == events::OrderKind::forget) return events::OrderKind::forget;
        return commit ? events::OrderKind::force_commit : events::OrderKind::force_rollback;
    }
    friend bool operator==(const ForceRequest&, const ForceRequest&) = default;
};

// The current facts.
events::Evidence evidence_of(const Transaction& tx, const std::vector<NodeRow>& nodes);

// Applies an operator action to the payment's request or intent. Returns false if the action concerns neither.
bool take_request(Transaction& tx, const events::OperatorNote& order, std::int64_t hlc);
// Checks whether the payment's request is still valid. Call it after every change.
void judge_request(Transaction& tx, const std::vector<NodeRow>& nodes, std::int64_t hlc);

// All requests in the events of one payment, oldest first. An unanswered request that is followed by another one has expired.
std::vector<ForceRequest> requests_in(std::vector<events::Event> events);
// The requester ended the request, so it was not declined.
bool is_withdrawn(const ForceRequest& request);

}  // namespace indoubt::view
