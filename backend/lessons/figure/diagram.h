// SPDX-License-Identifier: GPL-3.0-or-later
// What a figure shows of a run, before it has a size. Positions along the order axis are in abstract units: an effect stands to the right
// of its cause, and a move never stands to the left of an earlier one. Concurrent events may share a position.
#pragma once
#include <cstdint>
#include <optional>
#include <vector>

#include "lessons/figure/figure.h"

namespace indoubt::lessons {

// Labels compete for room in this order.
enum class Recency : std::uint8_t { last_move, current, earlier };

// A mark with `none` is only a label.
enum class Symbol : std::uint8_t {
    dot,
    none,
    forced_write,
    unfinished_write,
    lazy_write,
    decision,
    crash,
    restart,
    timeout,
    warning,
    action
};

struct DiagramMark {
    std::size_t lane = 0;
    double at = 0;
    Symbol symbol = Symbol::dot;
    Ink ink = Ink::text;
    Text label;
    Recency recency = Recency::earlier;
    std::size_t moves = 0;  // The number of moves up to the one that caused it.
};

// Where a message waits at a partition.
struct Barrier {
    std::size_t lane = 0;  // The partition lies below this lane.
    double reached = 0;
    std::optional<double> lifted = {};
};

enum class Fate : std::uint8_t { delivered, pending, lost, duplicate };

struct DiagramArrow {
    std::size_t from = 0, to = 0;  // lanes
    double sent = 0, arrives = 0;
    Fate fate = Fate::delivered;
    Ink ink = Ink::text;
    Text label;
    Recency recency = Recency::earlier;
    std::optional<std::size_t> send;  // An index into the trace. A client's message has none.
    std::size_t moves = 0;            // The number of moves up to the one that delivered or lost it.
    std::optional<Barrier> barrier = {};
};

// A `partition` lies between its lane and the next one.
enum class BandStyle : std::uint8_t { down, in_doubt, blocked, committed, aborted, lock_wait, stalled, transit, partition };

struct DiagramBand {
    std::size_t lane = 0;
    double begin = 0, end = 0;
    BandStyle style = BandStyle::in_doubt;
    Text label;
    bool open = true;  // it still lasts
};

struct Diagram {
    std::vector<simulation::NodeSituation> lanes;
    std::vector<DiagramMark> marks;
    std::vector<DiagramArrow> arrows;
    std::vector<DiagramBand> bands;
    double length = 0;
    double current_begin = 0;  // where the first of the current moves stands
    std::optional<double> first_failure;
    std::size_t folded_moves = 0;
    bool main_events_only = false;  // A whole run with replicas or acceptors is too crowded otherwise.
};

Ink ink_of(simulation::ClientTone tone);

// The currency is named only if the accounts have more than one.
std::string amount_text(const base::Amount& amount, const simulation::Situation& situation);

// The lanes are the client and the nodes of the stepper's situation, with each side of a partition kept together, so that one line
// separates them.
Diagram make_diagram(const simulation::Stepper& stepper, const FigureOptions& options);

}  // namespace indoubt::lessons
