// SPDX-License-Identifier: GPL-3.0-or-later
// What happened at one moment of a payment's diagram: a decision, a crash, an order, an answer.
#include <algorithm>

#include "events/notes.h"
#include "view/fold/retries.h"
#include "view/fold/view.h"
#include "view/timeline/timeline_parts.h"

namespace indoubt::view {

using events::Event;
using events::EventKind;

namespace {

std::string fault_label(const Event& event) {
    if (const auto* message = event.message()) {
        const std::string name(events::word(message->kind));
        if (event.kind == EventKind::drop) return "FAULT drop " + name + " to " + message->to.name();
        if (event.kind == EventKind::hold) return "FAULT hold " + name + " from " + message->from.name();
        return "FAULT " + name + " to " + message->to.name();
    }
    if (event.kind == EventKind::crash) return "FAULT crash " + event.node.name();
    return "FAULT";
}

}  // namespace

void build_marks(TimelineModel& model) {
    for (std::size_t i = 0; i < model.events.size(); ++i) {
        const Event& event = model.events[i];
        const int lane = model.lane_index(event.node);
        if (lane < 0) continue;
        const auto* note = event.note();
        const auto add = [&](MarkKind kind, std::string label) {
            model.marks.push_back({kind, lane, static_cast<int>(i), std::move(label), event.fault != 0});
        };
        switch (event.kind) {
            case EventKind::submit:
                add(MarkKind::submit, "submit");
                break;
            case EventKind::decide:
                if (note) {
                    const std::string why = note->refusal == Refusal::none ? "" : ", " + std::string(events::word(note->refusal));
                    add(MarkKind::decide, note->outcome == Outcome::commit ? commit_text(commit_fate(model, static_cast<int>(i)))
                                                                           : "decides " + std::string(events::word(note->outcome)) + why);
                }
                break;
            case EventKind::end:
                add(MarkKind::end, "END");
                break;
            case EventKind::crash:
                add(MarkKind::crash, event.node.name() + " crashes");
                break;
            case EventKind::restart: {
                std::uint64_t reads = 0;
                for (const TimelineWrite& write : model.writes)
                    if (write.lane == lane && write.append < static_cast<int>(i) && write.lsn <= event.lsn && !write.lost)
                        reads = std::max(reads, write.lsn);
                add(MarkKind::restart, reads != 0 ? "restart, reads record " + std::to_string(reads) : "restart, knows nothing of it");
                break;
            }
            case EventKind::suspend:
                add(MarkKind::suspend, "suspended");
                break;
            case EventKind::resume:
                add(MarkKind::resume, "resumes");
                break;
            case EventKind::order:
            case EventKind::approval:
                if (const auto order = note ? events::as_given(note->order) : nullptr)
                    add(MarkKind::order, order->actor + ": " + order->action);
                break;
            case EventKind::ask:
                add(MarkKind::ask, "asks " + (event.peer.empty() ? model.xid.coordinator.name() : event.peer.name()));
                break;
            case EventKind::timer:
                add(MarkKind::timer, note ? note->text : "");
                break;
            case EventKind::elect:
                if (note) add(MarkKind::elect, note->text);
                break;
            case EventKind::answer:
                if (note) add(MarkKind::answer, "answers " + std::string(events::word(note->outcome)));
                break;
            case EventKind::vote:
                if (note) add(MarkKind::vote, std::string(events::word(note->vote)));
                break;
            case EventKind::wait:
                if (note) add(MarkKind::wait, "waits for " + events::text(events::lock_blockers(*note)));
                break;
            case EventKind::forget:
                add(MarkKind::forget, "forgotten");
                break;
            case EventKind::refuse:
                add(MarkKind::refuse,
                    note ? "refused, " + (note->text.empty() ? std::string(events::word(note->refusal)) : note->text) : "refused");
                break;
            case EventKind::gap:
                add(MarkKind::gap, gap_label(event));
                break;
            default:
                break;
        }
        if (event.fault != 0 && event.kind != EventKind::fault_on && event.kind != EventKind::fault_off)
            add(MarkKind::fault, fault_label(event));
    }
}

}  // namespace indoubt::view
