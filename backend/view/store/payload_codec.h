// SPDX-License-Identifier: GPL-3.0-or-later
// Causes, fault and payload of an event as few bytes, inside of the event store: fields that are at their default or follow from the
// event itself are left out, payments and nodes are named by number. Never leaves the process; files and wires have their own.
#pragma once
#include <string>

#include "events/visit_payload.h"
#include "view/store/event_store.h"

namespace indoubt::view {

class PayloadCodec {
  public:
    // May add payments, nodes and rare payloads to the tables of `rows`.
    static void encode(EventRows& rows, const events::Event& event, std::uint32_t xid_index, std::string& bytes);
    // Fills causes, fault and payload of an event whose other fields are set from `row`.
    static void decode(const EventRows& rows, const EventRow& row, events::Event& event);

  private:
    struct Writer;
    struct Reader;
};

// Index of a node in the table, added when it is new. At most 255 nodes.
std::uint8_t table_index(std::vector<base::NodeId>& nodes, base::NodeId node);

}  // namespace indoubt::view
