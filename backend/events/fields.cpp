// SPDX-License-Identifier: GPL-3.0-or-later
// The uses of the field lists that every build has: the completeness checks and equality.
#include "events/fields.h"

#include "events/field_count.h"
#include "events/field_equality.h"

namespace indoubt::events {

// A new member of one of these structs must also be added to fields.h and to proto/indoubt/v1/event.proto.
static_assert(whole<Amount> && whole<EventRef> && whole<ProtocolChoice> && whole<Enrolled> && whole<Leg> && whole<Party> &&
              whole<References>);
static_assert(whole<Payment> && whole<QueuedRequest> && whole<SourceRow> && whole<MetadataEntry>);
static_assert(whole<Recurrence> && whole<LoanTerms> && whole<TradeTerms>);
static_assert(whole<RuleHit> && whole<Assessment>);
static_assert(whole<InstanceVote> && whole<LogEntry> && whole<Agreement>);
static_assert(whole<Message>);
static_assert(whole<Envelope>);
static_assert(whole<AccountLine> && whole<ClusterShape::Member> && whole<ClusterShape> && whole<OperatorNote> && whole<Span> &&
              whole<Parking>);
static_assert(whole<ApprovalRequest> && whole<Expiry> && whole<Rejection> && whole<Alert> && whole<ManagerLog> && whole<NoteFacts, 2>);
static_assert(whole<EvidenceFact> && whole<AtServer::Table> && whole<AtServer::Waiter> && whole<AtServer> && whole<ServerReport, 1>);
static_assert(whole<Cancellation> && whole<SupportRequest> && whole<Safeguard> && whole<Record>);
static_assert(whole<StatementEntry> && whole<Difference> && whole<ClosedDifference> && whole<Reconciliation>);
static_assert(whole<Note>);
static_assert(whole<Event>);

bool operator==(const NoteFacts& a, const NoteFacts& b) {
    static const NoteFacts absent;
    return same(a.inferred ? absent : a, b.inferred ? absent : b);
}
bool operator==(const Payment& a, const Payment& b) { return same(a, b); }
bool operator==(const LogEntry& a, const LogEntry& b) { return same(a, b); }
bool operator==(const Message& a, const Message& b) { return same(a, b); }
bool operator==(const Record& a, const Record& b) { return same(a, b, a.at_ns); }
bool operator==(const Note& a, const Note& b) { return same(a, b); }
bool same_content(const Event& a, const Event& b) { return same(a, b); }

}  // namespace indoubt::events
