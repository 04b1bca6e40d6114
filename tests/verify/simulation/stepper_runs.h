// SPDX-License-Identifier: GPL-3.0-or-later
// Scenarios and shorthands for the tests of the stepper.
#pragma once
#include <google/protobuf/text_format.h>

#include <QString>
#include <string>

#include "indoubt/v1/scenario.pb.h"
#include "verify/simulation/scenario_messages.h"
#include "verify/simulation/stepper.h"

namespace indoubt::tests::stepping {

// A holds 200.00, and B and C hold nothing. Protocols that replicate the coordinator get three acceptors or replicas.
inline std::string banks(const std::string& protocol, const std::string& balance = "200.00") {
    const bool replicated =
        protocol.starts_with("paxos") || protocol.starts_with("raft") || protocol == "etcd-2pc" || protocol == "x-unfenced-backup";
    return "protocol: '" + protocol + (replicated ? "' faults: 1" : "'") +
           " participants { node: 'A' accounts { account: 'a' currency: 'EUR' balance: '" + balance + "' } }" +
           " participants { node: 'B' accounts { account: 'b' currency: 'EUR' } }"
           " participants { node: 'C' accounts { account: 'c' currency: 'EUR' } }\n";
}

// A pays 120.00, half to B and half to C.
inline std::string pay(const std::string& reference = "P1", int at_ms = 0) {
    return "steps { at_ms: " + std::to_string(at_ms) + " pay { reference: '" + reference + "' currency: 'EUR'" +
           " legs { kind: 'debit' node: 'A' account: 'a' amount: '120.00' } legs { kind: 'credit' node: 'B' account: 'b' amount: '60.00' }"
           " legs { kind: 'credit' node: 'C' account: 'c' amount: '60.00' } } }\n";
}

inline std::string fault(const std::string& rule) { return "steps { fault: '" + rule + "' }\n"; }

template <class T>
T must(base::Result<T> result) {
    if (!result) qFatal("%s", result.error().message.english().c_str());
    return std::move(result).value();
}

// Starts the scenario and makes its own moves.
inline simulation::Stepper opened(const std::string& text) {
    simulation::Stepper stepper = must(simulation::Stepper::start(must(simulation::parse_scenario(text, "test", {}))));
    for (const simulation::PlannedMove& move : stepper.plan().moves) must(stepper.apply(move));
    return stepper;
}

inline base::Result<> make(simulation::Stepper& stepper, const std::string& move) {
    v1::Scenario::Move message;
    if (!google::protobuf::TextFormat::ParseFromString(move, &message)) qFatal("not a move: %s", move.c_str());
    return stepper.apply(must(simulation::move_of(stepper.plan(), message)));
}

// Makes default moves until none is left, or until the description of one contains `until`.
inline void play(simulation::Stepper& stepper, const std::string& until = {}) {
    for (int made = 0; const auto move = stepper.default_move(); ++made) {
        if (made == 3000) qFatal("the default moves do not end:\n%s", stepper.scenario_text().substr(0, 20'000).c_str());
        must(stepper.apply(*move));
        if (!until.empty() && stepper.history().back().offered.description.english().find(until) != std::string::npos) return;
    }
    if (!until.empty()) qFatal("no move says \"%s\":\n%s", until.c_str(), stepper.scenario_text().c_str());
}

// "T down active, A prepared blocked 200.00": the last payment and the first account of every node.
inline QString state_of(const simulation::Situation& situation) {
    std::string text;
    for (const simulation::NodeSituation& node : situation.nodes) {
        text += (text.empty() ? "" : ", ") + node.node.name() + (node.up ? "" : " down") + (node.leader ? " leader" : "");
        if (!node.payments.empty())
            text +=
                " " + simulation::progress_text(node.payments.back().progress).english() + (node.payments.back().blocked ? " blocked" : "");
        if (!node.accounts.empty())
            text += " " + QString::fromStdString(base::text(node.accounts.front().balance, false)).remove(" EUR").toStdString();
    }
    return QString::fromStdString(text);
}

inline QString violated(const simulation::Stepper& stepper) {
    std::string names;
    for (const auto& check : stepper.invariants())
        if (!check.holds) names += check.name + ": " + check.why.english() + "\n";
    return QString::fromStdString(names);
}

}  // namespace indoubt::tests::stepping
