// SPDX-License-Identifier: GPL-3.0-or-later
// Converts a plan to messages. scenario_plan.cpp has the opposite direction.
#include "verify/simulation/scenario_messages.h"

#include <google/protobuf/text_format.h>

#include "indoubt/v1/scenario.pb.h"

namespace indoubt::simulation {

namespace {

std::string field_line(const std::string& field, const google::protobuf::Message& value) {
    google::protobuf::TextFormat::Printer printer;
    printer.SetUseUtf8StringEscaping(true);
    printer.SetSingleLineMode(true);
    std::string line;
    printer.PrintToString(value, &line);
    return field + " { " + line + "}\n";
}

}  // namespace

v1::Scenario::Move message_of(const PlannedMove& move) {
    using Kind = PlannedMove::Kind;
    v1::Scenario::Move message;
    const auto describe = [&](v1::Scenario::Delivery* delivery) {
        delivery->set_message(std::string(events::word(move.message)));
        delivery->set_from(move.other.name());
        delivery->set_to(move.node.name());
        if (move.which > 1) delivery->set_which(move.which);
    };
    switch (move.kind) {
        case Kind::deliver:
            describe(message.mutable_deliver());
            break;
        case Kind::drop:
            describe(message.mutable_drop());
            break;
        case Kind::duplicate:
            describe(message.mutable_duplicate());
            break;
        case Kind::timer:
            message.mutable_timer()->set_node(move.node.name());
            message.mutable_timer()->set_kind(move.timer == commit::TimerKind::scheduled ? "queued"
                                                                                         : std::string(commit::word(move.timer)));
            message.mutable_timer()->set_coordinator(move.coordinator);
            message.mutable_timer()->set_group(move.group);
            break;
        case Kind::vote:
            message.mutable_vote()->set_node(move.node.name());
            if (move.vote != events::Vote::none) message.mutable_vote()->set_vote(std::string(events::word(move.vote)));
            break;
        case Kind::sync:
            message.set_sync(move.node.name());
            break;
        case Kind::crash:
            message.mutable_crash()->set_node(move.node.name());
            message.mutable_crash()->set_kept(move.kept);
            message.mutable_crash()->set_lost(move.lost);
            break;
        case Kind::restart:
            message.set_restart(move.node.name());
            break;
        case Kind::report:
            message.mutable_report()->set_node(move.node.name());
            message.mutable_report()->set_down(move.other.name());
            break;
        case Kind::partition:
            for (const NodeId node : move.side) message.mutable_partition()->add_side(node.name());
            break;
        case Kind::heal:
            message.set_heal(true);
            break;
        case Kind::step:
            message.set_step(true);
            break;
        case Kind::pay:
            message.set_pay(true);
            break;
        case Kind::client:
            message.mutable_client()->set_action(std::string(client_action_names.at(static_cast<std::size_t>(move.action))));
            if (move.action == ClientAction::deliver || move.action == ClientAction::duplicate)
                message.mutable_client()->set_message(move.queued.name());
            break;
        case Kind::order:
            message.mutable_order()->set_node(move.node.name());
            for (const auto& [name, order] : order_moves)
                if (order == move.order) message.mutable_order()->set_action(std::string(name));
            break;
    }
    message.set_reference(move.reference);
    return message;
}

v1::Scenario message_of(const ScenarioPlan& plan, const std::vector<PlannedMove>& moves) {
    v1::Scenario scenario = plan.source ? *plan.source : v1::Scenario();
    // Expectations are about the end of the run that the source describes.
    if (moves != plan.moves || plan.play_on || (scenario.moves().empty() && !scenario.stepwise())) scenario.clear_expect();
    scenario.set_name(plan.name);
    scenario.set_stepwise(plan.stepwise || plan.moves.empty() || moves.empty());
    scenario.clear_play_on();
    scenario.clear_moves();
    for (const PlannedMove& move : moves) *scenario.add_moves() = message_of(move);
    return scenario;
}

std::string move_line(const PlannedMove& move) { return field_line("moves", message_of(move)); }

// Each move and each expectation gets one line.
std::string scenario_text(const ScenarioPlan& plan, const std::vector<PlannedMove>& moves) {
    const v1::Scenario scenario = message_of(plan, moves);
    v1::Scenario head = scenario;
    head.clear_moves();
    head.clear_expect();
    google::protobuf::TextFormat::Printer printer;
    printer.SetUseUtf8StringEscaping(true);
    std::string text;
    printer.PrintToString(head, &text);
    for (const PlannedMove& move : moves) text += move_line(move);
    for (const auto& expectation : scenario.expect()) text += field_line("expect", expectation);
    return text;
}

}  // namespace indoubt::simulation
