// SPDX-License-Identifier: GPL-3.0-or-later
// Carries out what a summary says of one of its groups: an order for each payment, some at a time. Before each the payment is looked at
// again, and it gets its order only if the same is still true of it.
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
    // Each payment's order has a key made of this and its xid. Who runs the same again with the same key orders nothing twice.
    std::string key;
    std::int64_t look_again_ns = 0;   // of a note, a claim or a release
    std::vector<Text> informed = {};  // of a note: the sentences given to the customers
};

enum class End : std::uint8_t {
    not_tried,  // given up before its turn, or the cluster was gone
    done,
    in_part,    // not everybody whom it concerns was reached
    refused,    // the text is the service's
    changed,    // what the summary said is no longer true; the text says what is
    not_known,  // it may have been carried out: the same with the same key finds out, and repeats nothing
};
std::string_view word(End end);  // for JSON output
Text label(End end);             // for users

struct Outcome {
    End end = End::not_tried;
    Text text;
    bool ended = false;                                 // changed: it was over before its turn, and nothing is left to do
    events::Outcome by_itself = events::Outcome::none;  // ended: so, and by nobody's order
    std::optional<base::Error> error = {};              // the call that failed, if that is why it ended so
};
// Nothing is left of what the order was for.
bool is_settled(const Outcome& outcome, client::Action order);

// One for each payment of the group, in its order. `on_progress` gets each when it is over, one at a time, on any thread; `go_on` is asked
// before each: false, and no other begins. Nor is a refusal looked into then: it is reported as the service gave it.
std::vector<Outcome> run(client::OperatorClient& client, Surroundings& nodes, const Wanted& wanted, const Group& group,
                         const Intent& intent, const std::function<void(std::size_t index, const Outcome& outcome)>& on_progress,
                         const std::function<bool()>& go_on);

}  // namespace indoubt::batch
