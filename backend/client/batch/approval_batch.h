// SPDX-License-Identifier: GPL-3.0-or-later
// The requests for approval that one bulk action has made. Each keeps its own evidence, and resolution_run.h answers them together.
#pragma once
#include <string>
#include <vector>

#include "client/batch/resolution_plan.h"

namespace indoubt::batch {

struct ApprovalBatch {
    // What an approval does with each payment. A request that has expired or was declined is skipped, and so is one that is still
    // being carried out.
    ResolutionPlan plan = {};
    std::vector<view::ForceRequest> requests = {};  // parallel to the plan's payments

    // Adds nothing, and returns false, unless its request has the same batch id, requester, action, reason and ticket as the others.
    bool add(const view::Transaction& payment);
    const view::ForceRequest& common() const { return requests.front(); }
};

// Fails with NOT_FOUND if no payment's latest request belongs to it. Blocking; any thread.
base::Result<ApprovalBatch> read_approval_batch(client::OperatorClient& client, const std::string& id);

}  // namespace indoubt::batch
