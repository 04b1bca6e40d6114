// SPDX-License-Identifier: GPL-3.0-or-later
// What the window says about one transaction, as lines for a FactList.
#pragma once
#include <map>
#include <vector>

#include "feed/session/session.h"
#include "places/xa/fact_list.h"
#include "xa/recovery/recovery.h"

namespace indoubt::console::xa {

using BranchKey = std::pair<std::string, std::string>;  // the server, and the id under which it lists the branch
using Locks = std::map<BranchKey, base::Result<databases::Held>>;

QList<Line> adviceLines(const recovery::Transaction& transaction, feed::Zone zone);
QList<Line> branchLines(const recovery::Transaction& transaction, const Locks& locks, const recovery::Recovery& recovery, feed::Zone zone);
QList<Line> managerLines(const recovery::Transaction& transaction);
QList<Line> historyLines(const base::Result<std::vector<recovery::Entry>>& history, std::uint32_t use, feed::Zone zone);

}  // namespace indoubt::console::xa
