// SPDX-License-Identifier: GPL-3.0-or-later
// Lets a test describe a note by its sentences. The result has the typed facts that the service would have written.
#pragma once
#include "events/legacy_notes.h"
#include "events/notes.h"

namespace indoubt::tests {

inline events::OperatorNote typed(const events::OperatorNote& note) { return events::with_facts(note, events::legacy_facts(note)); }

// For a view::GivenOrder.
template <class Row>
void add_facts(Row& row) {
    row.facts = typed({row.actor, row.reason, row.ticket, row.action, {}}).facts;
}

}  // namespace indoubt::tests
