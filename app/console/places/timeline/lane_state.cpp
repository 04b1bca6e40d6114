// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/timeline/lane_state.h"

#include <QCoreApplication>
#include <algorithm>

#include "events/compensation.h"
#include "ui/theme/glyphs.h"

namespace indoubt::console::timeline {
namespace {

using theme::Glyph;

struct LaneWords {
    Q_DECLARE_TR_FUNCTIONS(Timeline)
};

LaneState stateOfGlyph(Glyph glyph) { return {glyph, theme::glyphWord(glyph)}; }

bool inBand(const view::TimelineModel& model, int lane, view::BandKind kind) {
    return std::ranges::any_of(model.bands,
                               [&](const view::TimelineBand& band) { return band.lane == lane && band.kind == kind && band.end < 0; });
}

// The record that the lane is forcing to disk, if any.
const events::Record* syncingRecord(const view::TimelineModel& model, int lane) {
    const events::Record* record = nullptr;
    for (const view::TimelineWrite& write : model.writes)
        if (write.lane == lane && write.forced && write.durable < 0 && !write.lost)
            record = model.events[static_cast<std::size_t>(write.append)].record();
    return record;
}

// The branch was compensated, or the case was closed with its forced outcome.
bool isDamageResolved(const view::TimelineModel& model, const view::TimelineLane& lane) {
    if (std::ranges::count(model.marks, view::MarkKind::close, &view::TimelineMark::kind) > 0) return true;
    return std::ranges::any_of(model.events, [&](const events::Event& event) {
        return event.node == lane.node && event.record() && events::compensates(*event.record());
    });
}

LaneState branchState(const view::TimelineModel& model, const view::TimelineLane& lane, int index) {
    if (lane.damage && !isDamageResolved(model, lane)) return stateOfGlyph(Glyph::Damage);
    if (inBand(model, index, view::BandKind::heuristic)) return stateOfGlyph(Glyph::Heuristic);
    const bool branch = lane.role != view::LaneRole::coordinator && lane.role != view::LaneRole::manager;
    if (branch && lane.outcome == events::Outcome::abort && lane.vote != events::Vote::no)
        return {Glyph::Aborted, LaneWords::tr("rolled back")};
    if (lane.outcome != events::Outcome::none)
        return stateOfGlyph(lane.outcome == events::Outcome::commit ? Glyph::Committed : Glyph::Aborted);
    if (lane.heuristic != events::Heuristic::none) return stateOfGlyph(Glyph::Heuristic);
    if (lane.vote == events::Vote::no) return stateOfGlyph(Glyph::Aborted);
    if (lane.vote == events::Vote::read_only) return stateOfGlyph(Glyph::VoteReadOnly);
    if (inBand(model, index, view::BandKind::blocked)) return stateOfGlyph(Glyph::Blocked);
    if (inBand(model, index, view::BandKind::in_doubt)) return stateOfGlyph(Glyph::InDoubt);
    if (inBand(model, index, view::BandKind::waiting)) return {Glyph::Lock, LaneWords::tr("waiting")};
    const events::Record* record = syncingRecord(model, index);
    if (record && record->kind == events::RecordKind::prepared) return stateOfGlyph(Glyph::Preparing);
    if (record && record->kind == events::RecordKind::decision)
        return stateOfGlyph(record->outcome == events::Outcome::commit ? Glyph::Committing : Glyph::Aborting);
    return {};
}

}  // namespace

LaneState laneState(const view::TimelineModel& model, const view::TimelineLane& lane, const view::NodeRow* node) {
    const int index = model.lane_index(lane.node);
    // What happens to a node after a payment has finished does not belong to that payment.
    const bool finished = model.state == view::PaymentState::committed || model.state == view::PaymentState::aborted;
    const view::NodeState now = node && !finished ? node->state : view::NodeState::unknown;
    if (now == view::NodeState::unreachable) return {Glyph::Partition, LaneWords::tr("unreachable")};
    if (now == view::NodeState::down || inBand(model, index, view::BandKind::down)) return {Glyph::Crash, LaneWords::tr("down")};
    if (now == view::NodeState::suspended || inBand(model, index, view::BandKind::suspended)) return stateOfGlyph(Glyph::Suspended);
    const LaneState state = branchState(model, lane, index);
    return state.word.isEmpty() && now == view::NodeState::up ? LaneState{Glyph::Dot, LaneWords::tr("up")} : state;
}

}  // namespace indoubt::console::timeline
