// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps a clearing house and its members from closing their accounts while they owe variation margin.
#pragma once
#include "service/host/host.h"

namespace indoubt::operators {

// It fails with UNAVAILABLE while the history cannot tell. Call it on a worker.
Result<> owes_no_margin(Host& host, const view::AccountRow& account);

}  // namespace indoubt::operators
