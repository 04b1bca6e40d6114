// SPDX-License-Identifier: GPL-3.0-or-later
// The typed content of an operator note. Programs read these fields; the sentences beside them are rendered by events/notes.h.
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/ids.h"
#include "base/money.h"
#include "base/text.h"
#include "events/message.h"
#include "events/order.h"

namespace indoubt::events {

// The numbers are those of v1::NoteKind. A kind that only a newer version knows is treated like `action`.
enum class NoteKind : std::uint8_t {
    none = 0,              // a plain action that the program recorded by itself
    action = 1,            // any operator action without a kind of its own; OperatorNote::action names it
    remark = 2,            // a comment on a payment, or the record that its customer was informed
    claim = 3,             // the actor works on the payment
    release = 4,           // `previous_owner` no longer works on it
    request = 5,           // a forced outcome awaits four-eyes approval
    approval = 6,          // the actor approves the open request
    decline = 7,           // the actor declines it
    withdrawal = 8,        // the requester withdraws it
    expiry = 9,            // it expired, because its evidence changed
    rejection = 10,        // an operator action was rejected
    alert = 11,            // an alert fires or resolves
    label = 12,            // the payment is marked as fraud or as good
    intent = 13,           // one outcome is to be brought about at all branches; the steps follow as actions
    cancellation = 14,     // the actor cancels the payment; a safeguard follows (events/safeguard.h)
    support_request = 15,  // a user asks for what they may not do themselves, or that request is answered
};

// Such a note changes nothing at a node, and is written only for a payment that other records have already described.
constexpr bool only_annotates(NoteKind kind) {
    return kind == NoteKind::remark || kind == NoteKind::claim || kind == NoteKind::release || kind == NoteKind::label ||
           kind == NoteKind::cancellation;
}

// The actions that programs treat differently from others. The numbers are those of v1::NoteFacts::ActionKind.
enum class ActionKind : std::uint8_t {
    other = 0,
    open_accounts = 1,
    pay = 2,
    pay_file = 3,
    release_review = 4,
    reject_review = 5,
    accept_recovery = 6,  // The operator confirms what no log proves after a loss or a restore.
    write_off = 7,        // In a remark on an instalment that was closed as unpaid: its loan was cancelled.
    skip_occurrence = 8,  // It withdraws one payment of a standing order, which continues.
};

// What a rollback means for the later attempts of its payment. The numbers are those of v1::AfterRollback.
enum class AfterRollback : std::uint8_t { unspecified, attempt_only, cancel };

// A cancellation or a follow-up that another user has to approve. The note of an answer repeats the request.
struct SupportRequest {
    enum class Answer : std::uint8_t { none, approved, declined, withdrawn };
    std::string id = {};
    std::string payment = {};  // its idempotency key
    bool series = false;       // A cancellation ends the whole standing order or loan.
    std::string type = {};     // of the follow-up; empty for a cancellation
    base::Amount amount = {};
    std::string reason_code = {}, follow_up_key = {};
    Answer answer = Answer::none;
    bool cancels() const { return type.empty(); }
    friend bool operator==(const SupportRequest&, const SupportRequest&) = default;
};

struct ApprovalRequest {
    OrderKind kind = OrderKind::force_rollback;  // or force_commit, or forget
    base::NodeId branch = {};                    // empty: every branch in doubt
    bool all_branches = false;                   // also those that are unreachable now; an approval is then the intent
    bool safe_only = false;                      // of an intent: nothing may be forced
    bool closes = false;                         // it closes a forced payment instead (events/closing.h)
    friend bool operator==(const ApprovalRequest&, const ApprovalRequest&) = default;
};

// One fact on which a request for approval is based: a durable record of the payment, or a node that is unreachable.
struct EvidenceFact {
    enum class Kind : std::uint8_t {
        recorded = 0,
        forced_commit = 1,
        forced_rollback = 2,
        forgotten = 3,
        down = 4,
        suspended = 5,
        unreachable = 6
    };
    Text text = {};  // "A prepared", "T down after start 1"; it identifies the fact
    Kind kind = Kind::recorded;
    base::NodeId node = {};             // every kind but `recorded`
    base::Incarnation incarnation = 0;  // down: the last one before it went down
    friend bool operator==(const EvidenceFact&, const EvidenceFact&) = default;
};
using Evidence = std::vector<EvidenceFact>;

// An expiry is recorded so that the request stays expired after a restart, when the evidence may be the same again.
struct Expiry {
    std::int64_t asked_hlc = 0;  // identifies the request, since there may be a newer one
    Text changed = {};           // "T came back"
    friend bool operator==(const Expiry&, const Expiry&) = default;
};

struct Rejection {
    Text action = {};          // what was attempted: "restart node B"
    std::uint64_t number = 0;  // if not all rejections are recorded, how many there have been; otherwise 0
    bool bulk = false;         // `number` counts within one bulk action, not within the actor's last hour
    friend bool operator==(const Rejection&, const Rejection&) = default;
};

// Alerts are recorded in a node's log like operator actions, so they survive a restart and appear in the audit.
struct Alert {
    std::string rule = {};      // the rule's name
    std::int64_t since_ns = 0;  // hlc; together with the name, it identifies the alert
    bool firing = true;         // false: it has resolved
    Text text = {};             // "63 % of 412 payments were refused within 5 min"
    std::string filter = {};    // the payments that the rule counts; empty: all
    friend bool operator==(const Alert&, const Alert&) = default;
};

// What the log of an XA transaction manager says about one of its transactions.
struct ManagerLog {
    Outcome decision = Outcome::none;  // none: the log holds no decision
    std::string place = {};            // the file or directory that was read; empty: there is no finding
    friend bool operator==(const ManagerLog&, const ManagerLog&) = default;
};

struct Reconciliation;  // events/reconciliation.h

struct NoteFacts {
    NoteKind kind = NoteKind::none;
    Text comment = {};                           // the reason in the operator's own words; of a rejection, the error message
    ApprovalRequest request = {};                // request, intent, and the steps of a closing
    std::string approved_by = {};                // action, intent; empty: it needed no approval
    std::string previous_owner = {};             // claim, release; empty: the payment was not claimed
    std::vector<Text> informed = {};             // remark, request, forced outcome: the sentences given to the customer
    Expiry expiry = {};                          // expiry
    Rejection rejection = {};                    // rejection
    Alert alert = {};                            // alert
    ManagerLog manager_log = {};                 // remark, action
    Evidence evidence = {};                      // request, approval, decline, expiry: the facts at that time
    ActionKind action_kind = ActionKind::other;  // action
    base::NodeId target = {};             // action, rejection: the node that is started, stopped or paused, or that a fault rule crashes
    base::NodeId unconfirmed_at = {};     // action: this XA server does not remember the outcome, so the actor has stated it
    FraudLabel label = FraudLabel::none;  // label
    std::shared_ptr<const Reconciliation> reconciliation = nullptr;   // action
    std::string batch = {};                                           // request: shared by those of one bulk action
    std::shared_ptr<const SupportRequest> support_request = nullptr;  // support_request

    // The facts were read from the sentences of an older note (events/legacy_notes.h). They are never encoded, so that the note keeps its
    // bytes. Equality is that of the encoded form: inferred facts are equal to absent ones.
    bool inferred = false;
    bool restored_ids = false;  // the ids of the note's texts were inferred too, so they are not encoded either
    friend bool operator==(const NoteFacts& a, const NoteFacts& b);
};

}  // namespace indoubt::events
