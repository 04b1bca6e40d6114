// SPDX-License-Identifier: GPL-3.0-or-later
// Why a payment waits, in words, from nothing but what a client was told of it: for the command line, and for the Desk where they
// say the same. Any thread.
#pragma once
#include <utility>
#include <vector>

#include "base/text.h"
#include "view/fold/rows.h"

namespace indoubt::view {

// What a branch's reading means; also the last column of the Desk's evidence.
namespace meaning {
inline constexpr const char* prepared = translatable("cannot decide alone");
inline constexpr const char* not_voted = translatable("can still vote NO");
inline constexpr const char* out_of_reach = translatable("vote unknown");
inline constexpr const char* contradicts = translatable("contradicts the decision");
inline constexpr const char* no_evidence = translatable("no evidence of the decision");
inline constexpr const char* forgotten = translatable("forgotten");
}  // namespace meaning

// A node that nobody can ask now, and how that is said: "T is down".
struct LostNode {
    NodeId node;
    Text text;
    std::int64_t since_hlc = 0;  // 0: not known
};
using LostNodes = std::vector<LostNode>;
LostNode lost(NodeId node, std::string_view state);  // a word of NodeState; another one: it is not reached

// What is known to be broken around a payment.
struct Broken {
    LostNodes nodes;
    std::vector<CutLink> cuts;  // also of single payments
    std::vector<std::pair<NodeId, Incarnation>> lives = {};
    std::vector<NodeId> managers = {};
    Incarnation life_of(NodeId node) const;  // 0: not known
};

// It is decided for good, and a branch has been in doubt all the same for longer than stuck_after_ms. An ABORT counts like a COMMIT: also where
// it is presumed, and so is sent once and never confirmed, whoever said YES holds the money until it has heard it.
bool undelivered(const Transaction& transaction, std::int64_t now_hlc);
// Open, and it should have been over by now.
bool past_due(const Transaction& transaction, std::int64_t now_hlc);
// In doubt, and nobody permitted to can tell it. A payment that another process describes says so of the payment alone.
bool blocked(const Transaction& transaction, const Branch& branch);
// Why it was aborted, as a reader needs it who sees the votes beside it; empty: it was not.
Text why_aborted(const Transaction& transaction);
// The reason of an abort as a phrase. JSON and filters use events::word().
Text refusal_text(events::Refusal refusal);
// One cause for the payment; empty: nothing holds it up, or it is over.
Text why(const Transaction& transaction, const Broken& broken);
// What this branch waits for, why it refused, or what was done to it; empty: nothing is to be said.
Text why(const Transaction& transaction, const Branch& branch, const Broken& broken);

}  // namespace indoubt::view
