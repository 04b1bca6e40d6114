// SPDX-License-Identifier: GPL-3.0-or-later
// What the checkers found, in one line for a person: of the invariants so many hold, so many had nothing to judge, and which is
// broken. The console's badge and the command line say the same.
#pragma once
#include "verify/checks/check.h"

namespace indoubt::checks {

enum class Standing : std::uint8_t {
    not_exercised,  // nothing that happened could have broken it
    not_traced,     // something could have, and the trace does not tell enough of it
    in_part,        // holds wherever the trace tells enough, which is not everywhere
    holds,
    broken,
};
Standing standing_of(const CheckResult& result);

struct Summary {
    int holds = 0, in_part = 0, not_traced = 0, not_exercised = 0, broken = 0;  // of all
    CheckResult first;                                                          // the first broken one; its name is empty if none is
    Text except;                                                                // what one that holds does not speak of; empty: nothing
};
Summary summarize(const std::vector<CheckResult>& results);
std::string text(const Summary& summary);  // "No violations (10 checks apply)"; "Violated: Commit validity. ..."

// Adds what another trace of the same cluster showed. The first break found stays.
void add(std::vector<CheckResult>& sum, const std::vector<CheckResult>& more);

}  // namespace indoubt::checks
