// SPDX-License-Identifier: GPL-3.0-or-later
// How a payment ended, in the codes that banks write into a pain.002 status report: one source for the report, the command line and the
// console, so that whoever quotes "RJCT AM04" from a report finds the payment that was meant.
#pragma once
#include <string>
#include <string_view>

#include "events/record.h"

namespace indoubt::events {

std::string_view iso_status(Outcome outcome);    // ACSC settled, RJCT rejected, PDNG not known yet
std::string_view iso_reason(Refusal refusal);    // AM04 insufficient funds, AC01 unknown account...; MS03: none that the codes know
// The same of a payment: of a time-out the codes tell at whose bank it was, AB05 the payee's, AB06 any other. `text` names who did not answer.
std::string_view iso_reason(Refusal refusal, std::string_view text, const Payment& payment);

// What a reason code means, for a reader outside the bank.
std::string_view iso_reason_meaning(std::string_view code);

}  // namespace indoubt::events
