// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/history_gaps.h"

namespace indoubt::view {

static constexpr std::string_view not_known = "not known from here on: whether this node was up, and which faults there were";

bool begins_gap(const events::Event& event) {
    return event.kind == events::EventKind::note && event.xid.empty() && event.note() && event.note()->text == not_known;
}

events::Event gap_from(base::NodeId node, std::int64_t hlc) {
    auto note = std::make_shared<events::Note>();
    note->text = not_known;
    events::Event event;  // of no life: no node made it
    event.node = node;
    event.hlc = event.at_ns = hlc;
    event.kind = events::EventKind::note;
    event.payload = std::shared_ptr<const events::Note>(std::move(note));
    return event;
}

}  // namespace indoubt::view
