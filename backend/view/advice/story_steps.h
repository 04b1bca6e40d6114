// SPDX-License-Identifier: GPL-3.0-or-later
// The story of a payment in the order of time, for the Desk and the command line. Any thread.
#pragma once
#include <cstdint>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "view/queries/payment_story.h"

namespace indoubt::advice {

struct StoryStep {
    enum class Kind : std::uint8_t { submitted, assessed, request, attempt, action, follow_up, similar, incident };
    Kind kind = Kind::submitted;
    std::int64_t hlc = 0;
    Text what, detail = {};
    base::Xid row = {};  // that has more about it; empty: none
};
std::string_view word(StoryStep::Kind kind);
std::vector<StoryStep> steps_of(const view::PaymentStory& story);

// What an operator should know or do about a payment whose row is a request.
Text advice_on_request(const view::Transaction& row);

}  // namespace indoubt::advice
