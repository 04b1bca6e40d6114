// SPDX-License-Identifier: GPL-3.0-or-later
// The nodes of a closure with all that makes no difference taken away. Two states of a node are one class if no sequence of
// deliveries and own moves ever tells them apart: same deeds and marks, and the same may be sent. Two messages are one if every state of their
// addressee takes them alike, and a message that no state takes any notice of is none at all. This is the coarsest bisimulation of states
// and messages together, by partition refinement (Kanellakis and Smolka, "CCS expressions, finite state processes, and three problems of
// equivalence", 1990); it is compositional: a cluster of classes does exactly what the cluster of states does (Graf and Steffen, CAV 1990).
#pragma once
#include "verify/simulation/explore/closure.h"

namespace indoubt::simulation::explore {

struct ClassEdge {
    EdgeKind kind = EdgeKind::free;
    std::uint32_t message = 0;  // of a delivery
    std::uint32_t next = 0;     // class
    std::uint32_t sends = 0;    // number in Quotient::sets
    friend auto operator<=>(const ClassEdge&, const ClassEdge&) = default;
};

struct Quotient {
    std::uint32_t nodes = 0, messages = 0;         // messages: classes of them, without the one that is nothing
    std::vector<std::uint32_t> initial;            // by node: class, numbered across all nodes
    std::vector<std::uint32_t> initially_sent;
    std::vector<std::uint32_t> node_of, deeds;     // by class
    std::vector<std::uint32_t> marks;              // by class
    std::vector<std::uint32_t> class_of_state;     // as the closure numbers them
    std::vector<bool> up, elects;                  // as in the closure
    std::vector<std::vector<ClassEdge>> deliveries, own;  // by class, sorted; without those that change nothing and say nothing
    std::vector<std::uint32_t> addressee;          // by message class
    std::vector<std::uint32_t> class_of_message;   // as the model numbers them: its class + 1; 0: nothing
    std::vector<std::uint32_t> example;            // by message class: one of it, as the model numbers them
    std::vector<std::vector<std::uint32_t>> sets;  // of message classes, sorted; 0 is empty
};

// The partition is computed with hashes and then checked without: a collision ends the program rather than hides a state.
// Cancelled by `progress`: no nodes.
Quotient quotient_of(const Closure& closure, const Teller& progress = {});

using Mask = std::vector<std::uint32_t>;                        // a bit for each class of messages
inline constexpr std::uint32_t may_crash = 1, may_restart = 2;  // what the budget leaves to a node, as bits

// By class: the messages that can still matter, because it reacts to them or can become a class that does within what is `left`.
std::vector<Mask> live_messages(const Quotient& quotient, std::uint32_t left);

}  // namespace indoubt::simulation::explore
