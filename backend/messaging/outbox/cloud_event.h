// SPDX-License-Identifier: GPL-3.0-or-later
// Encodes a fact as a CloudEvent. proto/indoubt/v1/feed.schema.json is the published contract: add fields, but never change one.
#pragma once
#include <functional>

#include "messaging/outbox/facts.h"

namespace indoubt::outbox {

struct Encoding {
    std::uint64_t cluster_identity = 0;
    std::function<std::string(NodeId, const std::string& name)> account_id;  // It must not reveal the name.
    bool full = false;  // Without it, an event has no names, no free text and no complete account number of a customer.
    bool partition_by_payment = false;
    // Encodes for the application with this key prefix. Keys lose the prefix, no account has an id, and every number is masked.
    std::string application_prefix = {};
};

Event cloud_event(const Fact& fact, const Encoding& encoding);

}  // namespace indoubt::outbox
