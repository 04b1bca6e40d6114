// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/history_gaps.h"
#include "base/text.h"

namespace indoubt::view {

bool begins_gap(const events::Event& event) { return event.topic() == events::NoteTopic::unrecorded; }

events::Event gap_from(base::NodeId node, std::int64_t hlc) {
    const Text text = msg("not known from here on: whether this node was up, and which faults there were");
    return synthetic_event(events::EventKind::note, node, hlc, text, events::NoteTopic::unrecorded);
}

events::Event outage_event(base::NodeId node, const DaemonOutage& outage) {
    auto note = std::make_shared<events::Note>();
    note->text = outage.clean ? msg("the daemon was stopped") : msg("the daemon ended without a clean stop");
    note->topic = outage.clean ? events::NoteTopic::daemon_stopped : events::NoteTopic::daemon_failed;
    note->duration_ns = outage.until_hlc - outage.from_hlc;
    events::Event event = synthetic_event(events::EventKind::note, node, outage.from_hlc, {});
    event.seq = 1;  // gives it another position than a gap that begins at the same node and time
    event.payload = std::shared_ptr<const events::Note>(std::move(note));
    return event;
}

std::optional<DaemonOutage> daemon_outage(const events::Event& event) {
    const bool clean = event.topic() == events::NoteTopic::daemon_stopped;
    if (!clean && event.topic() != events::NoteTopic::daemon_failed) return std::nullopt;
    return DaemonOutage{event.hlc, event.hlc + event.note()->duration_ns, clean};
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
