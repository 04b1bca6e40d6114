// SPDX-License-Identifier: GPL-3.0-or-later
// Runs a bulk action on one group of a summary: one operator action per payment, several at a time. Each payment is checked again first,
// and is skipped if the summary no longer applies to it.
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/text.h"
#include "client/batch/summary.h"
#include "client/batch/surroundings.h"

namespace indoubt::batch {

struct Intent {
    std::string actor, reason, ticket;
    // Each action's idempotency key combines this key with the XID, so repeating a run with the same key executes nothing twice.
    std::string key;
    std::int64_t look_again_ns = 0;             // the reminder time of a note, claim or release
    std::vector<Text> informed = {};            // of a note: the sentences given to the customers
    events::AfterRollback after_rollback = {};  // of an abort or a rollback
};

enum class End : std::uint8_t {
    not_tried,  // the run was cancelled first, or the cluster was unreachable
    done,
    in_part,    // some of the affected nodes were not reached
    refused,    // the text is the service's error
    changed,    // the summary no longer applies; the text gives the current state
    not_known,  // it may have been executed; retrying with the same key safely returns the result
    requested,  // it needs four-eyes approval, which has been requested
    skipped,    // the preview excluded it; the text says why
};
std::string_view word(End end);  // for JSON output
Text label(End end);             // for users

struct Outcome {
    End end = End::not_tried;
    Text text;
    bool ended = false;                                 // for `changed` and `skipped`: it had already finished, and nothing is left to do
    events::Outcome by_itself = events::Outcome::none;  // for `ended`: its outcome, if it finished without an operator action
    std::optional<base::Error> error = {};              // the error, if a failed call caused this result
    bool names_result = false;                          // for `done`: the text is the result itself, such as "forced to COMMIT"
};
// Whether the purpose of the action has been achieved.
bool is_settled(const Outcome& outcome, client::Action order);

// Returns one outcome per payment, in the group's order. `on_progress` receives each as it completes, one at a time, on any thread. `go_on`
// is called before each action. Once it returns false, no further action starts, and rejections are reported as the service gave them,
// without a recheck.
std::vector<Outcome> run(client::OperatorClient& client, Surroundings& nodes, const Wanted& wanted, const Group& group,
                         const Intent& intent, const std::function<void(std::size_t index, const Outcome& outcome)>& on_progress,
                         const std::function<bool()>& go_on);

}  // namespace indoubt::batch
