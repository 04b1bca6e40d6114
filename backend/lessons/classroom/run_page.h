// SPDX-License-Identifier: GPL-3.0-or-later
// The stepper as a web page. While a question is open, the page contains neither its answer nor the states of the nodes.
#pragma once
#include "lessons/classroom/controls.h"

namespace indoubt::lessons {

// What the page shows apart from the run.
struct RunView {
    double width = 0, height = 0;  // of the browser's window
    base::NodeId node;
    std::optional<std::size_t> message;  // a send event in the trace
    std::optional<double> scroll;
    bool inspecting = false;
    std::string previous, next;  // the neighbouring lessons
    std::string class_url;       // For the trainer, whose own address does not work for students.
    // Of the page's question:
    std::optional<std::size_t> choice;
    std::vector<std::size_t> tally;  // Only the trainer sees it.
    std::size_t students = 0;
    bool is_trainer = false, self_paced = false;
};

std::string run_page(const Controls& out, const Player& player, const RunView& view);
std::string comparison_page(const Controls& out, const Player& player, const Comparison& comparison);

}  // namespace indoubt::lessons
