// SPDX-License-Identifier: GPL-3.0-or-later
// The review of what cannot be proved after a loss or a restore. Blocking.
#pragma once
#include "client/api/operator_client.h"
#include "rpcs/recovery.h"

namespace indoubt::client {

Result<rpcs::Recovery> get_recovery(OperatorClient& client, std::uint64_t limit);
Result<rpcs::Recovery> accept_recovery(OperatorClient& client, const rpcs::RecoveryAcceptance& acceptance);  // returns what remains

struct RestoredOpening {
    bool was_lost = false;
    bool contradicted = false;  // by the surviving records; it was restored all the same
    Text doubt = {};            // the contradiction, or why the amount is unchecked
};
// Supplies the lost opening balance of an account, also if it is zero.
Result<RestoredOpening> restore_opening(OperatorClient& client, NodeId node, const events::AccountLine& line, const std::string& actor);

}  // namespace indoubt::client
