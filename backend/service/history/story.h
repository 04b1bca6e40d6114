// SPDX-License-Identifier: GPL-3.0-or-later
// Collects everything about one payment from one state of the history. On a worker.
#pragma once
#include <chrono>
#include <string>

#include "service/history/past.h"
#include "view/queries/payment_story.h"

namespace indoubt::operators {

// `row` is the XID of an attempt, or the id of a request.
Result<view::PaymentStory> story_of(Host& host, const Xid& row, const GivenUp& given_up);
// Of different payments with exactly this key, the newest one that may have moved money is meant. If `user` has submitted any of them,
// only those count.
Result<view::PaymentStory> story_of_key(Host& host, const std::string& key, const GivenUp& given_up, const std::string& user = {});
// The same payment, but the story has only `payment`, its completeness and, on request, `follow_ups`. It includes all that happened before
// `asked`, so the caller needs no barrier.
enum class KeyExtent : std::uint8_t { payment, follow_ups };
Result<view::PaymentStory> payment_of_key(Host& host, const std::string& key, KeyExtent extent, std::chrono::steady_clock::time_point asked,
                                          const GivenUp& given_up, const std::string& user = {});
// `text` is a key, a reference, or words that match one payment. Of similar payments, the newest is meant.
Result<view::PaymentStory> story_of(Host& host, const std::string& text, const GivenUp& given_up);

}  // namespace indoubt::operators
