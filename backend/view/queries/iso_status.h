// SPDX-License-Identifier: GPL-3.0-or-later
// A payment's status at a cut, in the codes of events/iso_status.h: one answer for the console and the command line.
#pragma once
#include <string>

#include "view/fold/transaction.h"

namespace indoubt::view {

// Decided is not settled: every branch has booked the COMMIT, and none was forced against it and left so.
bool booked(const Transaction& tx);

std::string_view iso_reason(const Transaction& tx);  // of an aborted one: "AM04"

// "ACSC" once it is booked, "RJCT AM04" as soon as an ABORT is decided, "PDNG" until then.
std::string iso_text(const Transaction& tx);

}  // namespace indoubt::view
