// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/history_gaps.h"
#include "base/text.h"

namespace indoubt::view {

bool begins_gap(const events::Event& event) { return event.topic() == events::NoteTopic::unrecorded; }

events::Event gap_from(base::NodeId node, std::int64_t hlc) {
    const Text text = msg("not known from here on: whether this node was up, and which faults there were");
    return synthetic_event(events::EventKind::note, node, hlc, text, events::NoteTopic::unrecorded);
}

events::Event synthetic_event(events::EventKind kind, base::NodeId node, std::int64_t hlc, Text text, events::NoteTopic topic,
                              std::uint64_t count) {
    auto note = std::make_shared<events::Note>();
    note->text = std::move(text);
    note->topic = topic;
    note->count = count;
    events::Event event;
    event.node = node;
    event.hlc = event.at_ns = hlc;
    event.kind = kind;
    event.payload = std::shared_ptr<const events::Note>(std::move(note));
    return event;
}

}  // namespace indoubt::view
