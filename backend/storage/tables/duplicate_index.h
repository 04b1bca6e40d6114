// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the payments that were made from a node's accounts by their accounts and amount, by their ids, and by their key. This detects that
// a file repeats an earlier one.
//
// The payer's node is queried because, under every protocol, a payment needs a PREPARED record there before it can commit, followed by a
// decision. A coordinator may have lost its records in a crash. Internal to storage/.
#pragma once
#include <span>
#include <string>
#include <vector>

#include "events/event.h"
#include "events/likeness.h"
#include "storage/tables/index_file.h"

namespace indoubt::storage {

// The terms under which the payment of this record is found, each followed by a blank.
std::string likeness_terms(const events::Event& event);

// Returns each payment that one of the rows could duplicate or correct once, and the prepared ones. `today` is the date of rows that have
// none. A row that has only a source selects the payments that were read from its table with another mapping.
base::Result<std::vector<events::EarlierPayment>> payments_like(IndexFile& index, Connection& log, std::span<const events::Likeness> rows,
                                                                events::Day today);

}  // namespace indoubt::storage
