// SPDX-License-Identifier: GPL-3.0-or-later
// One look at all attached servers at once: the slowest one takes as long as all.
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
// `password` is asked for one server after the other.
std::vector<Surveyed> survey(const std::vector<AttachedServer>& servers, const Password& password = {});

}  // namespace indoubt::databases
