// SPDX-License-Identifier: GPL-3.0-or-later
// The point events in a payment's diagram: decisions, crashes, operator actions and answers.
#include <algorithm>

#include "base/text.h"
#include "engine/commit/declared.h"
#include "events/closing.h"
#include "events/notes.h"
#include "view/fold/causes/why.h"
#include "view/fold/retries.h"
#include "view/fold/view.h"
#include "view/timeline/timeline_parts.h"

namespace indoubt::view {

using events::Event;
using events::EventKind;

namespace {

// The diagram shows it after its FAULT tag.
Text fault_label(const Event& event) {
    if (const auto* message = event.message()) {
        const std::string_view name = events::word(message->kind);
        if (event.kind == EventKind::drop) return msg("drop %1 to %2", name, message->to.name());
        if (event.kind == EventKind::hold) return msg("hold %1 from %2", name, message->from.name());
        return msg("%1 to %2", name, message->to.name());
    }
    if (event.kind == EventKind::crash) return msg("%2 %1", event.node.name(), msg("crash"));  // Chinese puts the node first
    return msg("FAULT");
}

// The label of a decision to commit that a crash interrupted. Only in two-phase commit does the decision exist solely in the coordinator's
// record; in the other protocols, another node has its basis on disk.
Text commit_label(const TimelineModel& model, int decide) {
    if (is_stored_in_etcd(model)) return msg("COMMIT stored in etcd");
    Text stands = msg("decides %1", "COMMIT");
    const auto decided = model.events.begin() + decide;
    const auto others_hold_it = [&](const Event& event) {
        return event.xid == model.xid && event.record() && event.record()->kind >= events::RecordKind::pre_committed;
    };
    if (std::any_of(model.events.begin(), decided, others_hold_it)) return stands;
    const auto next = [&](auto from, EventKind kind) {
        return std::find_if(from, model.events.end(),
                            [&](const Event& event) { return event.kind == kind && event.node == decided->node; });
    };
    const auto crash = next(decided, EventKind::crash);
    if (crash == model.events.end()) return stands;
    // A node reports every record before it reports its crash.
    const auto written = std::ranges::find_if(model.writes, [&](const TimelineWrite& write) {
        if (write.append < decide) return false;
        const Event& append = model.events[static_cast<std::size_t>(write.append)];
        const events::Record& record = *append.record();
        return append.ref().node == decided->node && append.incarnation == decided->incarnation && record.coordinator &&
               record.kind == events::RecordKind::decision;
    });
    if (written == model.writes.end()) return msg("about to decide %1", "COMMIT");
    if (written->durable >= 0) return stands;
    // The crash came while the record was being written. Only the restart shows that it is not in the log.
    return msg("decides %1, %2", "COMMIT", next(crash, EventKind::restart) == model.events.end() ? msg("possibly lost") : msg("lost"));
}

Text decision_label(const TimelineModel& model, int decide, const events::Note& note) {
    if (note.outcome == Outcome::commit) return commit_label(model, decide);
    if (note.refusal == Refusal::none) return msg("decides %1", events::word(note.outcome));
    return msg("decides %1, %2", events::word(note.outcome), refusal_text(note.refusal));
}

// An operator closes a case, not the coordinator, and the result may differ from the decision. The last step of the closing has the mark.
void mark_closing(TimelineModel& model) {
    for (std::size_t i = model.events.size(); i-- > 0;) {
        const Event& event = model.events[i];
        const events::Record* record = event.kind == EventKind::append && event.xid == model.xid ? event.record() : nullptr;
        const int lane = model.lane_index(event.node);
        if (!record || !events::ends_closing(*record) || lane < 0) continue;
        const std::string& actor = record->order->actor;
        const bool paid = events::closing_result(record->order.get()) == Outcome::commit;
        Text label = paid ? msg("closed as paid by %1", actor) : msg("closed as unpaid by %1", actor);
        model.marks.push_back({MarkKind::close, lane, static_cast<int>(i), std::move(label)});
        return;
    }
}

}  // namespace

bool is_stored_in_etcd(const TimelineModel& model) {
    const auto commits = [&](const Event& event) {
        const events::Record* record = event.xid == model.xid ? event.record() : nullptr;
        return record && record->kind == events::RecordKind::decision && record->outcome == Outcome::commit;
    };
    return commit::declared_of(model.protocol.name).uses_store && std::ranges::any_of(model.events, commits);
}

void build_marks(TimelineModel& model) {
    for (std::size_t i = 0; i < model.events.size(); ++i) {
        const Event& event = model.events[i];
        const int lane = model.lane_index(event.node);
        if (lane < 0) continue;
        const auto* note = event.note();
        const auto add = [&](MarkKind kind, Text label) {
            model.marks.push_back({kind, lane, static_cast<int>(i), std::move(label), event.fault != 0});
        };
        switch (event.kind) {
            case EventKind::submit:
                add(MarkKind::submit, msg("submit"));
                break;
            case EventKind::decide:
                if (note) add(MarkKind::decide, decision_label(model, static_cast<int>(i), *note));
                break;
            case EventKind::end:
                add(MarkKind::end, base::verbatim("END"));
                break;
            case EventKind::crash:
                add(MarkKind::crash, msg("%1 crashes", event.node.name()));
                break;
            case EventKind::restart: {
                std::uint64_t reads = 0;
                for (const TimelineWrite& write : model.writes)
                    if (write.lane == lane && write.append < static_cast<int>(i) && write.lsn <= event.lsn && !write.lost)
                        reads = std::max(reads, write.lsn);
                add(MarkKind::restart, reads != 0 ? msg("restart, reads record %1", reads) : msg("restart, no record found"));
                break;
            }
            case EventKind::suspend:
                add(MarkKind::suspend, msg("suspended"));
                break;
            case EventKind::resume:
                add(MarkKind::resume, msg("resumes"));
                break;
            case EventKind::order:
            case EventKind::approval:
                if (const auto order = note ? events::as_given(note->order) : nullptr)
                    add(MarkKind::order, msg("%1: %2", order->actor, order->action));
                break;
            case EventKind::ask:
                add(MarkKind::ask, msg("asks %1", (event.peer.empty() ? model.xid.coordinator : event.peer).name()));
                break;
            case EventKind::timer:
                add(MarkKind::timer, note ? note->text : Text());
                break;
            case EventKind::elect:
                if (note) add(MarkKind::elect, note->text);
                break;
            case EventKind::answer:
                if (note) add(MarkKind::answer, msg("answers %1", events::word(note->outcome)));
                break;
            case EventKind::vote:
                if (note) add(MarkKind::vote, base::verbatim(events::word(note->vote)));
                break;
            case EventKind::wait:
                if (note) add(MarkKind::wait, msg("waits for %1", events::text(events::lock_blockers(*note))));
                break;
            case EventKind::forget:
                add(MarkKind::forget, msg("forgotten"));
                break;
            case EventKind::refuse:
                add(MarkKind::refuse, note ? msg("rejected: %1", note->text.empty() ? base::term(events::word(note->refusal)) : note->text)
                                           : msg("rejected"));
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
    mark_closing(model);
}

}  // namespace indoubt::view
