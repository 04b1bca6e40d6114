// SPDX-License-Identifier: GPL-3.0-or-later
// What may be ordered for a payment: one list, from the person who asks to the machine that does it.
#pragma once
#include <cstdint>
#include <string_view>

namespace indoubt::events {

enum class OrderKind : std::uint8_t {
    // Clients send these. They have the numbers of v1::OrderAction; service/convert/convert.cpp compares the two.
    abort = 1,             // at the coordinator, while it has not decided
    force_commit = 2,      // heuristic, at a branch in doubt
    force_rollback = 3,    // the same
    forget = 4,            // drop a branch that was forced, once it is finished
    retry = 5,             // ask or send again, now
    refuse = 6,            // a branch that has not voted says NO for good
    deliver = 7,           // tell a branch what is decided
    note = 8,              // a remark on the payment
    claim = 9,             // the actor works on it
    unmask = 10,           // the actor sees names and accounts in full; of no payment
    release_claim = 11,    // the actor no longer works on it
    approve_request = 12,  // a second person agrees to a forced outcome that somebody has asked for (events/note_facts.h)
    decline_request = 13,  // and here disagrees; or whoever has asked for it withdraws it
    compensate = 14,       // a branch that was forced against the decision books what was decided
    // The service makes one of these of `deliver`: it names the decision to the node. No client sends them.
    deliver_commit = 101,
    deliver_abort = 102,
};

std::string_view word(OrderKind kind);  // as records of orders have it: "force COMMIT"

// Written down under the actor's name, and nothing else happens: no machine hears of it.
constexpr bool is_remark(OrderKind kind) {
    return kind == OrderKind::note || kind == OrderKind::claim || kind == OrderKind::unmask || kind == OrderKind::release_claim;
}

// What the client had ordered when a node is given this.
constexpr OrderKind asked_for(OrderKind step) { return step >= OrderKind::deliver_commit ? OrderKind::deliver : step; }

}  // namespace indoubt::events
