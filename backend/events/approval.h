// SPDX-License-Identifier: GPL-3.0-or-later
// How a forced outcome that needs a second person is written down: as orders about its payment, which the machines do not hear of.
//
//   "ask to force ROLLBACK at A" by ana    somebody wants it; without a node: at every branch in doubt
//   "approve" or "decline" by ben          the second person's word; "decline" by ana: she withdraws it
//   "force ROLLBACK" by ana, "approved by ben: ..."    then the order itself, as the branch's log keeps it
//   "refused: approve" by ana              what somebody was not allowed to do, and in the reason why; of any order
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "events/order.h"
#include "events/record.h"

namespace indoubt::events {

struct Asked {
    OrderKind kind = OrderKind::force_rollback;  // or force_commit
    NodeId branch;                               // empty: every one in doubt
    friend bool operator==(const Asked&, const Asked&) = default;
};
std::string text(const Asked& asked);
std::optional<Asked> asked_of(std::string_view action);

// The reason of an order that a second person has approved.
struct Approved {
    std::string by, why;  // `by` is empty: it needed nobody
};
std::string text(const Approved& approved);
Approved approved_of(std::string_view reason);

std::string refused_action(std::string_view action);
bool is_refused(const OperatorNote& note);

}  // namespace indoubt::events
