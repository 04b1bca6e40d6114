// SPDX-License-Identifier: GPL-3.0-or-later
// The diagram of a stepper's run as plain shapes, sized for a projector. The console paints them and the HTML export writes them as SVG, so
// both show the same picture, and the command line needs no Qt. Units are logical pixels.
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "lessons/course/player.h"

namespace indoubt::lessons {

inline constexpr double figure_text_px = 18;

// What a shape means. Each renderer chooses the colours.
enum class Ink : std::uint8_t { none, background, text, muted, grid, current, commit, abort, doubt, blocked, fault };

struct Point {
    double x = 0, y = 0;
};

// A polyline, or a polygon if it is filled.
struct Shape {
    std::vector<Point> points;
    Ink stroke = Ink::none, fill = Ink::none;
    double width = 1, fill_opacity = 1;
    bool dashed = false;
};

// One line of text, `figure_text_px` high.
struct Label {
    std::string text;
    Point at;  // the left end of its baseline
    Ink ink = Ink::text;
    bool bold = false;
};

struct LaneBox {
    base::NodeId node;
    double top = 0, height = 0;
};

struct MessageLine {
    std::size_t send = 0;  // an index into the trace
    Point from, to;
};

struct Figure {
    double width = 0, height = 0;
    std::vector<Shape> shapes;  // in painting order
    std::vector<Label> labels;  // painted over the shapes; none overlaps another
    std::vector<LaneBox> lanes;
    std::vector<MessageLine> messages;
    double heads_width = 0, logs_width = 0;
    double scroll = 0, scroll_max = 0;  // how much of the plot is hidden on the left, now and at most
    std::string description;            // for screen readers
};

struct FigureOptions {
    double width = 960, height = 420;  // the height grows if the lanes do not fit
    std::size_t current_from = 0;      // the moves from this one on are new: they are emphasised, and their labels are drawn first
    bool hide_answer = false;          // a question is open: no states, no "blocked", no decision of a crashed node
    std::optional<double> scroll;      // absent: the newest events are in view
    bool overview = false;             // the whole run is squeezed in, or else its first failure is in view
    std::vector<base::NodeId> coming_partition;  // one side of it, so that the lanes need not move when it happens
    base::NodeId selected_node;
    std::optional<std::size_t> selected_message;
    const base::Catalog* catalog = nullptr;                                // null: English
    std::function<double(const std::string& text, bool bold)> text_width;  // null: an estimate that errs on the wide side
};

// The options that show the player's current page or move.
FigureOptions options_for(const Player& player);

Figure draw_figure(const simulation::Stepper& stepper, const FigureOptions& options);

}  // namespace indoubt::lessons
