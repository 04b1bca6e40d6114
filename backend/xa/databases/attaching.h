// SPDX-License-Identifier: GPL-3.0-or-later
// What a person should know of a server before it is attached. Blocks until it and the attached ones have answered, or will not.
#pragma once
#include <string>
#include <vector>

#include "base/text.h"
#include "xa/databases/survey.h"

namespace indoubt::databases {

struct Candidate {
    Surveyed asked;
    std::string same_as;        // this very server is attached already, by that name; empty: it is a new one
    std::vector<Text> remarks;  // in words: it is a replica, rights or settings are missing
};
// `password` is asked for the new server alone.
Candidate try_out(const AttachedServer& server, const std::vector<AttachedServer>& attached, const Password& password = {});

}  // namespace indoubt::databases
