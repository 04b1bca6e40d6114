// SPDX-License-Identifier: GPL-3.0-or-later
// Prepared transactions and servers as Prometheus metrics, for the daemon's endpoint and for a text file collector.
#pragma once
#include <string>

#include "xa/recovery/transaction.h"

namespace indoubt::recovery {

std::string prometheus_text(const Snapshot& snapshot);

}  // namespace indoubt::recovery
