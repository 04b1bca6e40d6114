// SPDX-License-Identifier: GPL-3.0-or-later
// Two-phase commit whose COMMIT decisions are stored in etcd. Towards the branches it is presumed abort. All coordinators are active, and
// any of them can finish the transactions of another by closing its incarnation (store.h). No timeout or lease affects safety.
#pragma once
#include "engine/commit/machine.h"

namespace indoubt::commit::etcd {

Protocol etcd_two_phase();

}  // namespace indoubt::commit::etcd
