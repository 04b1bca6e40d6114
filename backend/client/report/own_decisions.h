// SPDX-License-Identifier: GPL-3.0-or-later
// Lets XA recovery ask Indoubt's own clusters how their payments were decided.
#pragma once
#include <vector>

#include "client/api/operator_client.h"
#include "xa/databases/judge.h"

namespace indoubt::report {

// It asks `named`, unless that is empty, and the clusters that this user runs on this machine.
databases::AskClusters own_decisions(std::vector<client::Connection> named = {});

}  // namespace indoubt::report
