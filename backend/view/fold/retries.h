// SPDX-License-Identifier: GPL-3.0-or-later
// A payment that cannot end may retry for hours, repeating the same message, inquiry or timer. To bound memory, the first and last attempts
// of each are kept, and a gap event between them counts the rest. Pure functions; any thread.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "base/text.h"
#include "events/event.h"

namespace indoubt::view {

inline constexpr std::size_t first_tries = 2, last_tries = 4;

// `events` are those of one payment, in order of arrival. The remaining events fold into the same state. It may be called again after more
// have arrived; the gaps then count those too.
void leave_out_tries(std::vector<events::Event>& events);

// What such a gap replaces: a message ("COMMIT", to the event's peer), "ask", or a record; empty for any other event. Note.count is the
// number of attempts, and Note.duration_ns their duration. The gap has the position and number of the first omitted event.
std::string tried_again(const events::Event& event);
std::optional<events::MessageKind> message_tried_again(const events::Event& event);
// The label of any gap in a diagram: "411 more attempts: COMMIT to B", "3 events missing".
Text gap_label(const events::Event& gap);

}  // namespace indoubt::view
