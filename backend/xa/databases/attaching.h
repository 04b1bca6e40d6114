// SPDX-License-Identifier: GPL-3.0-or-later
// Checks a server before it is attached. Blocks until it and the attached servers have responded or failed.
#pragma once
#include <string>
#include <vector>

#include "base/text.h"
#include "xa/databases/survey.h"

namespace indoubt::databases {

struct Candidate {
    Surveyed asked;
    std::string same_as;        // the name under which this server is already attached; empty: it is new
    std::vector<Text> remarks;  // for example, it is a replica, or privileges or settings are missing
};
// `password` is called only for the new server.
Candidate try_out(const AttachedServer& server, const std::vector<AttachedServer>& attached, const Password& password = {});

}  // namespace indoubt::databases
