// SPDX-License-Identifier: GPL-3.0-or-later
// A forced outcome for which somebody asked a second person, as the orders about its payment tell (events/note_facts.h).
//
// It rests on the durable facts of the payment: votes, decisions, what was forced; and on who was out of reach, for an answer from there is
// better than force. The order that asks holds these facts in words. While they are as they were, the request stands. Notes and claims are
// no such facts. One that has lapsed stays so: the service writes that down, for after a restart all may be as
// it was. Then `ended_hlc` is set, and `end` is none.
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
    base::NodeId branch;  // there; empty: at every branch in doubt
    std::string asked_by, reason, ticket;
    bool owner = false;  // asked with the cluster's own token
    std::int64_t asked_hlc = 0;
    Text evidence;  // the facts then: "A prepared, B prepared, T down after start 1"
    enum class End : std::uint8_t { none, approved, declined } end = End::none;
    std::string ended_by;
    Text ended_reason;
    std::int64_t ended_hlc = 0;
    Text changed;  // the first fact that is no longer as it was: "T has decided COMMIT"; empty: all are
    std::int64_t changed_hlc = 0;
    events::NoteFacts facts;                                                              // of the note that asked
    enum class Change : std::uint8_t { none, records, reach } changed_in = Change::none;  // what `changed` is about
    bool stands() const { return end == End::none && changed.empty(); }
    events::OrderKind kind() const { return commit ? events::OrderKind::force_commit : events::OrderKind::force_rollback; }
    friend bool operator==(const ForceRequest&, const ForceRequest&) = default;
};

// The facts now.
events::Evidence evidence_of(const Transaction& tx, const std::vector<NodeRow>& nodes);

// What an order about the payment says of its request. False: nothing.
bool take_request(Transaction& tx, const events::OperatorNote& order, std::int64_t hlc);
// Whether its request still stands, after anything has changed.
void judge_request(Transaction& tx, const std::vector<NodeRow>& nodes, std::int64_t hlc);

// All requests in the events of one payment, oldest first. An unanswered request that is followed by another one has expired.
std::vector<ForceRequest> requests_in(std::vector<events::Event> events);
// The requester ended the request, so it was not declined.
bool is_withdrawn(const ForceRequest& request);

}  // namespace indoubt::view
