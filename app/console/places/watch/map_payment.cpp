// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/map_payment.h"

#include "feed/text/localized.h"
#include "feed/text/wording.h"

namespace indoubt::console::watch {

namespace {

void showLastMessage(MapNode& node, const view::TimelineModel& payment, int lane) {
    const auto isManager = [&payment](int other) {
        const view::LaneRole role = other < 0 ? view::LaneRole::none : payment.lanes.at(static_cast<std::size_t>(other)).role;
        return role == view::LaneRole::coordinator || role == view::LaneRole::manager;
    };
    const auto onLink = [&](int from, int to) { return (from == lane && isManager(to)) || (to == lane && isManager(from)); };
    int latest = -1;
    for (const view::InferredMessage& message : payment.inferred) {
        if (!onLink(message.from, message.to) || message.after < latest) continue;
        latest = message.after;
        node.link = QStringLiteral("(%1)").arg(feed::qs(events::word(message.kind)));
        node.message = MapNode::Message::Received;
        node.inbound = message.to == lane;
    }
    for (const view::TimelineMessage& message : payment.messages) {
        // Inquiries would hide the message for which the payment waits.
        const bool asks = message.kind == events::MessageKind::inquiry || message.kind == events::MessageKind::undecided;
        if (asks || !onLink(message.from, message.to) || message.sent < latest) continue;
        latest = message.sent;
        node.link = feed::localized(message.name);
        node.message = message.fate == view::MessageFate::received ? MapNode::Message::Received
                       : message.fate == view::MessageFate::lost   ? MapNode::Message::Lost
                                                                   : MapNode::Message::UnderWay;
        node.inbound = message.to == lane;
    }
}

}  // namespace

void showPaymentAt(MapNode& node, const view::TimelineModel& payment) {
    node.link.clear();
    const int index = payment.lane_index(node.node);
    if (index < 0) return;
    const view::TimelineLane& lane = payment.lanes.at(static_cast<std::size_t>(index));
    const bool up = node.state == view::NodeState::up;  // Otherwise its card says what is wrong with it.
    if (node.coordinator) {
        if (lane.outcome == events::Outcome::none) return;
        node.sign = lane.outcome == events::Outcome::commit ? theme::Glyph::Committed : theme::Glyph::Aborted;
        if (up) node.first = feed::qs(events::word(lane.outcome));
        return;
    }
    node.sign = feed::voteGlyph(lane.vote, lane.vote_stage);
    showLastMessage(node, payment, index);
    if (!up) return;
    node.first = lane.vote == events::Vote::none ? QString() : feed::qs(events::word(lane.vote));
    node.second = feed::localized(view::text(lane.vote_stage));
}

}  // namespace indoubt::console::watch
