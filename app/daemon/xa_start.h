// SPDX-License-Identifier: GPL-3.0-or-later
// What `indoubtd --databases` does before its service starts.
#pragma once
#include "cluster/config/options.h"

namespace indoubt {

// Opens the decision record for the environment and data directory in `options`, and sets options.xa. Asks at the terminal for passwords
// that no file holds, and warns of the servers that are left without one. NOT_FOUND: no server is attached in that environment.
base::Result<> open_xa_recovery(cluster::ClusterOptions& options);

}  // namespace indoubt
