// SPDX-License-Identifier: GPL-3.0-or-later
// Polls all attached servers in parallel, so the total time is that of the slowest.
#pragma once
#include <memory>
#include <vector>

#include "xa/databases/attached.h"
#include "xa/databases/global.h"

namespace indoubt::databases {

struct Surveyed {
    AttachedServer attached;
    std::unique_ptr<Server> server;  // null: it could not be opened
    Result<Look> look;
};
// `password` is called for one server at a time.
std::vector<Surveyed> survey(const std::vector<AttachedServer>& servers, const Password& password = {});

}  // namespace indoubt::databases
