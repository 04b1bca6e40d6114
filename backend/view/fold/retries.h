// SPDX-License-Identifier: GPL-3.0-or-later
// A payment that cannot end tries again, for hours perhaps: the same message to the same node, the same question, the same timer. Whoever
// keeps its events for so long keeps of each of these the first times and the last ones; between them stands a gap that says how often it
// was. Pure functions; any thread.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "base/text.h"
#include "events/event.h"

namespace indoubt::view {

inline constexpr std::size_t first_tries = 2, last_tries = 4;

// `events` of one payment, in the order in which they came. What is left folds into the same state. May be done again when more have come:
// the gaps then count those too.
void leave_out_tries(std::vector<events::Event>& events);

// What such a gap stands for: a message ("COMMIT", to the event's peer), "ask", or a record; empty: it is no such gap. Note.count says how
// often, Note.duration_ns for how long. It stands where the first of them was, and has its number.
std::string tried_again(const events::Event& event);
std::optional<events::MessageKind> message_tried_again(const events::Event& event);
// Of any gap, for a diagram: "411 times more: COMMIT to B", "3 events missing".
Text gap_label(const events::Event& gap);

}  // namespace indoubt::view
