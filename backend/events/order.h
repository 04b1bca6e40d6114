// SPDX-License-Identifier: GPL-3.0-or-later
// The operator actions on a payment. All layers use this one list, from the client to the protocol's state machine.
#pragma once
#include <cstdint>
#include <string_view>

namespace indoubt::events {

enum class OrderKind : std::uint8_t {
    // Clients send these. They have the numbers of v1::OrderAction; service/convert/convert.cpp compares the two.
    abort = 1,             // at the coordinator, while it has not decided
    force_commit = 2,      // heuristic, at a branch in doubt
    force_rollback = 3,    // heuristic, at a branch in doubt
    forget = 4,            // drop a forced branch once it is finished
    retry = 5,             // repeat the inquiry or the message now
    refuse = 6,            // make a branch that has not voted vote NO
    deliver = 7,           // deliver the decision to a branch
    note = 8,              // add a comment to the payment
    claim = 9,             // the actor takes ownership of the payment
    unmask = 10,           // the actor views names and accounts in full; not tied to a payment
    release_claim = 11,    // the actor gives up ownership
    approve_request = 12,  // approve a requested forced outcome (events/note_facts.h)
    decline_request = 13,  // decline such a request, or withdraw one's own
    compensate = 14,       // a branch that was forced against the decision books the decided outcome
    // The service turns `deliver` into one of these, which give the node the decision. Clients never send them.
    deliver_commit = 101,
    deliver_abort = 102,
};

std::string_view word(OrderKind kind);  // the name in the log, such as "force COMMIT"

// Whether the action is only recorded under the actor's name, and never reaches a state machine.
constexpr bool is_remark(OrderKind kind) {
    return kind == OrderKind::note || kind == OrderKind::claim || kind == OrderKind::unmask || kind == OrderKind::release_claim;
}

// The client's action from which the service derived this step.
constexpr OrderKind asked_for(OrderKind step) { return step >= OrderKind::deliver_commit ? OrderKind::deliver : step; }

}  // namespace indoubt::events
