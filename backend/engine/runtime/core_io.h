// SPDX-License-Identifier: GPL-3.0-or-later
// The inputs and outputs of a Core. Code that only sends requests and reads answers includes this header, and not core.h.
#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "base/reason_code.h"
#include "base/text.h"
#include "engine/commit/machine.h"
#include "engine/ports/accounts.h"
#include "engine/ports/ports.h"
#include "events/account_settings.h"
#include "events/store_report.h"

namespace indoubt::runtime {

using base::Incarnation;
using base::NodeId;
using base::Xid;

// ---- inputs ----
// What the block lists say about a stored payment that is about to start. If they are unavailable, it is offered again later.
enum class BlockLists : std::uint8_t { passed, blocked, unavailable };
// What forced outcomes mean for such a payment. The coordinator knows only its decisions.
enum class ForcedOutcomes : std::uint8_t {
    none,
    unknown,      // it may start, because its banks guard the key, but it must not end unpaid
    pending,      // it waits until an operator closes the case
    booked,       // an earlier attempt has spent its key
    loan_unpaid,  // it is an instalment of a loan that was not paid out
};
struct Screening {
    BlockLists lists = BlockLists::passed;
    ForcedOutcomes forced = ForcedOutcomes::none;
    Xid attempt = {};                                            // if `forced` is `booked`
    std::shared_ptr<const events::Assessment> review = nullptr;  // the sum rules hold this payment of a standing order
    bool postponed = false;                                      // It cannot start now, and is offered again later.
    bool grant_lost = false;                                     // Its application may no longer make it.
    std::vector<events::Leg> clearing_legs = {};                 // Unless it is empty, they replace those of the stored payment.
};
struct Submit {                 // coordinator
    std::uint64_t request = 0;  // who asked; the answer names it
    events::PaymentPtr payment;
    std::optional<events::ProtocolChoice> protocol;  // none: the cluster's
    std::optional<ports::Paid> paid = {};            // under this key, as the index on disk or another node says
    bool scheduled = false;                          // its day has come: nobody waits for the answer
    Screening screening = {};                        // with `scheduled`
    std::int64_t start_by_ns = 0;                    // on the host clock; it is rejected if it has waited longer. 0: no limit
};
struct PaidPrepare {
    events::Message message;
    ports::Paid paid;
};  // a PREPARE whose key was used before, as the index on disk says
struct TimerFired {
    Xid xid;
    bool coordinator = false;
    commit::TimerKind kind;
};
struct OperatorOrder {
    std::uint64_t request = 0;
    Xid xid;
    commit::OrderKind kind;
    std::shared_ptr<const events::OperatorNote> note;
    std::uint64_t proof_lsn = 0;
    NodeId proof_node;
    std::vector<events::Enrolled> enrolled = {};  // refuse: who takes part, as the payment says
    events::EventRef proof_event = {};            // that wrote the proving record, where it is known: it happened before the order
    std::int64_t proof_hlc = 0;
};
struct OpenAccounts {
    std::uint64_t request = 0;
    std::vector<events::AccountLine> lines;
    std::shared_ptr<const events::OperatorNote> note = nullptr;
};
// `account` as the books name it (events::account_name). What it is set to is on disk, with who and why, before the answer comes.
struct SetAccount {
    std::uint64_t request = 0;
    std::string account;
    events::AccountSettings settings;
    std::shared_ptr<const events::OperatorNote> note = nullptr;
};
// What somebody does to nodes and faults goes around the protocol; the log of one node keeps who and why, in the chain of orders.
// With an XID it is a remark on that payment: its machines never hear of it.
struct AuditOrder {
    std::uint64_t request = 0;
    std::shared_ptr<const events::OperatorNote> note;
    Xid xid = {};
};
// What the other nodes' logs prove of records that are lost here (engine/runtime/repair_records.h), ready to be written down; what is known
// is passed over.
struct RepairRecords {
    std::uint64_t request = 0;
    std::vector<events::RecordPtr> records;
};
struct PeerUp {
    NodeId node;
    Incarnation incarnation;
};  // the peer can be reached
struct PeerDown {
    NodeId node;
    Xid xid = {};
};  // a failure detector's report; with an XID, only that payment hears it
struct ExternalVote {
    Xid xid;
    commit::LocalVote vote;
    events::PaymentPtr branch = nullptr;
};  // with `branch`, the ledger checks it and may overrule a YES; vote none: as the ledger says
struct DayBegan {
    events::Day day = 0;
};  // as the driver's clock says. Payments that waited for it begin, and those with a later date wait
// The payment that waits under this key is not to begin any more. If the note's action kind is a review, it is released or rejected.
struct WithdrawParked {
    std::uint64_t request = 0;
    std::string idempotency_key;
    std::shared_ptr<const events::OperatorNote> note = nullptr;
};
// The settings of an account have changed, so scheduled payments that it could not cover may succeed now. Without an account, a forced
// branch has changed, and those that waited for it are tried again.
struct AccountChanged {
    NodeId node;
    std::string account;
};
struct RecoverAccounts {};  // Asks the external accounts for their prepared branches, and repeats the bookings that have failed.
using CoreInput = std::variant<Submit, events::Message, PaidPrepare, TimerFired, OperatorOrder, OpenAccounts, SetAccount, AuditOrder,
                               RepairRecords, PeerUp, PeerDown, ExternalVote, DayBegan, WithdrawParked, AccountChanged, RecoverAccounts,
                               ports::AccountsAnswer, ports::AccountsWait>;

// ---- outputs, in order ----
struct OutAppend {
    std::uint64_t lsn;
    events::RecordPtr record;
    std::vector<NodeId> quorum;
};
struct OutSend {
    std::shared_ptr<const events::Message> message;
};
struct OutTimer {
    Xid xid;
    bool coordinator;
    commit::TimerKind kind;
    std::int64_t delay_ms;
    bool backoff;
};
struct OutCancelTimer {
    Xid xid;
    bool coordinator;
    commit::TimerKind kind;
};
struct OutAskVote {
    Xid xid;
    events::PaymentPtr payment;
};  // Voter::outside only
struct OutObserve {
    Xid xid;
    events::EventKind kind;
    std::shared_ptr<const events::Note> note;
    std::vector<NodeId> quorum;
};
struct OutAnswer {  // to a client or operator
    std::uint64_t request = 0;
    Xid xid;
    events::Outcome outcome = events::Outcome::none;
    events::Refusal refusal = events::Refusal::none;
    base::ErrorCode code = base::ErrorCode::ok;  // an order or payment turned away
    Text text;
    bool duplicate = false;                                      // the idempotency key was known: first outcome
    bool applied = false;                                        // false: decided and durable; true: the last ACK is in
    std::string parked_until = {};                               // it is kept, and begins on this day
    bool held = false;                                           // with parked_until: it begins only if a reviewer releases it
    std::shared_ptr<const events::StoreReport> store = nullptr;  // answers a StoreRequest, which the shell serves
    bool key_reused = false;                                     // why it was rejected
    void reject(const base::Error& error) {
        key_reused = error.reason == base::ReasonCode::key_reused;
        code = error.code;
        text = error.message;
    }
};
struct OutFinished {
    Xid xid;
    bool coordinator;
};  // the instance is gone: forget what was kept beside it
struct OutBegin {
    events::RecordPtr scheduled;
};  // the day of this payment has come: it is to be submitted like any other
using OutBody = std::variant<OutAppend, OutSend, OutTimer, OutCancelTimer, OutAskVote, OutObserve, OutAnswer, OutFinished, OutBegin,
                             ports::AccountsCall>;

struct Output {
    OutBody body;
    std::uint64_t after_lsn = 0;  // the forced record whose durability released it; 0: released at once
    std::uint64_t token = 0;      // of the input that caused the step; not part of the state's value
};
using Outputs = std::vector<Output>;

}  // namespace indoubt::runtime
