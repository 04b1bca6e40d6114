// SPDX-License-Identifier: GPL-3.0-or-later
// Encodes a fact as a CloudEvent. proto/indoubt/v1/feed.schema.json is the published contract: add fields, but never change one.
#pragma once
#include "messaging/outbox/facts.h"

namespace indoubt::outbox {

// Without `full`, the event has no names, no free text and no complete account number of a customer.
Event cloud_event(const Fact& fact, std::uint64_t cluster_identity, bool full);

}  // namespace indoubt::outbox
