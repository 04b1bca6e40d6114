// SPDX-License-Identifier: GPL-3.0-or-later
// A payment's status at a cut, in the codes of events/iso_status.h: one answer for the console and the command line.
#pragma once
#include <string>

#include "view/fold/transaction.h"

namespace indoubt::view {

std::string_view iso_reason(const Transaction& tx);  // of an aborted one: "AM04"

// "ACSC" once it is booked, "RJCT AM04" as soon as it is unpaid, "PDNG" until then.
std::string iso_text(const Transaction& tx);

}  // namespace indoubt::view
