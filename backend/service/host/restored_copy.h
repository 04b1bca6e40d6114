// SPDX-License-Identifier: GPL-3.0-or-later
// A restored production cluster may be a rehearsal beside its original, so it pays nothing until an operator accepts the restore.
// The file `restored` says so from the first start. The service then logs it as a restore's safeguard with `found_ns`, which also
// survives a move and the loss of a host. Safeguards of earlier versions lack that field, and hold only the backup's scheduled payments.
#pragma once
#include <optional>

#include "service/host/host.h"

namespace indoubt::operators {

// Fails with UNAVAILABLE and RECOVERY_PENDING in such a copy. It is quick enough for every payment, on any thread.
Result<> require_accepted_restore(Host& host);

// The newest safeguard of a restore, including one that log_restored_copy() has not written yet.
std::optional<events::Safeguard> newest_restore(const Host& host);
bool stops_payments(const events::Safeguard& restore);
// Writes the safeguard of a new copy, unless a log has it. It blocks.
void log_restored_copy(Host& host);

}  // namespace indoubt::operators
