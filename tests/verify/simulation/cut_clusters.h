// SPDX-License-Identifier: GPL-3.0-or-later
// One payment among A, B, C... with cut links, and the state of each node after a long time without repair.
#pragma once
#include <string>
#include <vector>

#include "verify/simulation/scenario.h"

namespace indoubt::tests {

struct CutCluster {
    std::string protocol;
    int participants = 3;
    int faults = 0;  // F: there are 2F+1 acceptors or replicas, T, T2, T3...
    std::vector<std::string> rules = {};
    int wait_ms = 120'000;
    bool cooperative = false;
    int at_ms = 0;  // when the rules come into force; the payment begins at 10 and is decided after 13
};

inline std::string branch_name(int place) { return std::string(1, static_cast<char>('A' + place)); }

// A pays 1.00 to each other participant.
inline std::string text_of(const CutCluster& cluster) {
    std::string text = "protocol: \"" + cluster.protocol + "\" faults: " + std::to_string(cluster.faults) +
                       (cluster.cooperative ? " cooperative: true" : "") + " stop_at_ms: " + std::to_string(cluster.wait_ms) + "\n",
                legs;
    for (int i = 0; i < cluster.participants; ++i) {
        text += "participants { node: \"" + branch_name(i) + "\" accounts { account: \"money\" currency: \"EUR\" balance: \"100.00\" } }\n";
        const std::string amount = i == 0 ? std::to_string(cluster.participants - 1) : "1";
        legs += "legs { kind: \"" + std::string(i == 0 ? "debit" : "credit") + "\" node: \"" + branch_name(i) +
                "\" account: \"money\" amount: \"" + amount + ".00\" }\n";
    }
    // A replicated coordinator has elected its first leader before anything is cut.
    for (const std::string& rule : cluster.rules)
        text += "steps { at_ms: " + std::to_string(cluster.at_ms) + " fault: \"" + rule + "\" }\n";
    return text + "steps { at_ms: 10 pay { reference: \"P\" currency: \"EUR\" " + legs + "} }\n";
}

inline const simulation::BranchResult* at_node(const simulation::ScenarioResult& result, const std::string& node) {
    if (result.transactions.empty()) return nullptr;
    const auto& nodes = result.transactions.front().nodes;
    for (std::size_t i = 1; i < nodes.size(); ++i)  // the coordinator comes first
        if (nodes[i].node.name() == node) return &nodes[i];
    return nullptr;
}

inline bool waits(const simulation::BranchResult& branch) { return branch.state == "prepared" || branch.state == "pre-committed"; }

inline std::string broken(const simulation::ScenarioResult& result) {
    std::string text;
    for (const auto& check : result.invariants)
        if (!check.holds) text += check.name + ": " + check.why + "\n";
    return text;
}

}  // namespace indoubt::tests
