// SPDX-License-Identifier: GPL-3.0-or-later
// Executes the preview of a bulk rollback, commit or closing with the same call that a single payment gets. Each payment is checked again
// first, and nothing is done to it that the preview did not announce. Blocks; any thread.
#pragma once
#include "client/batch/approval_batch.h"
#include "client/batch/run.h"

namespace indoubt::batch {

// Returns one outcome for each payment of the plan, including those that it skips. `on_progress` receives each outcome once, one at a time,
// on any thread. Once `go_on` returns false, no further action starts.
std::vector<Outcome> run_resolution(client::OperatorClient& client, const ResolutionPlan& plan, const Intent& intent,
                                    const std::function<void(std::size_t index, const Outcome& outcome)>& on_progress,
                                    const std::function<bool()>& go_on);

// The same for the answer to a batch, which is approve_request or decline_request. Only the requests that `batch` lists are answered.
std::vector<Outcome> answer_batch(client::OperatorClient& client, const ApprovalBatch& batch, client::Action answer, const Intent& intent,
                                  const std::function<void(std::size_t index, const Outcome& outcome)>& on_progress,
                                  const std::function<bool()>& go_on);

}  // namespace indoubt::batch
