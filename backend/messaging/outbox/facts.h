// SPDX-License-Identifier: GPL-3.0-or-later
// The rules that derive business events from log records. A fact is such an event before it is encoded.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "messaging/outbox/event.h"
#include "messaging/outbox/origins.h"

namespace indoubt::outbox {

struct Fact {
    Type type{};
    NodeId node;
    RecordId place;
    std::int64_t time_ns = 0;
    events::RecordPtr record;
    events::RecordPtr origin = nullptr;  // contains the payment, for the types payment.* and branch.*
    std::size_t line = 0;                // account.changed: an index into record->accounts
    std::vector<KeptRange> kept = {};    // log.*
};

// The selected facts of a log's next record. DATA_LOSS: the origin of a branch is missing.
// If `application_prefix` is not empty, the result has only what the application with this key prefix may see.
Result<std::vector<Fact>> facts_of(const events::Event& next, const RecordId& previous, const Types& selected,
                                   std::string_view application_prefix, Logs& logs, Origins& origins);
// The stored idempotency key of the fact's payment, or else that of its record.
const std::string& key_of(const Fact& fact);

std::string id_of(const Fact& fact);
// The legs that move money: all of them for payment.*, and those of the node for branch.*. They belong to the fact's origin.
std::vector<const events::Leg*> legs_of(const Fact& fact);
// Why a record posts money: "decision", "forced" or "compensation".
std::string_view booking_cause(const events::Record& record);
// The PREPARED records of early versions contain only the legs of their own branch.
bool lacks_other_legs(const events::Record& origin);

}  // namespace indoubt::outbox
