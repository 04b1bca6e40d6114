// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/figure/raft_logs.h"

#include <algorithm>

#include "lessons/course/inspector_contents.h"
#include "lessons/figure/lettering.h"

namespace indoubt::lessons {

double add_raft_logs(Figure& figure, const simulation::Stepper& stepper, const FigureOptions& options, double room) {
    constexpr double padding = 12, room_min = 300;  // One entry alone would mislead.
    if (room < room_min) return 0;
    const ReplicaTable table = replica_table(stepper);
    if (table.rows.empty() || table.rows.front().index == 0) return 0;
    const Lettering lettering(options);
    const auto width_of = [&](const Text& text) { return lettering.width(lettering.line(text), false); };
    const auto centre = [&](const Text& text, double x, double top, Ink ink) {
        figure.labels.push_back({lettering.line(text), {x - width_of(text) / 2, top + baseline_px}, ink});
    };
    const auto middle_of = [&](const ReplicaTable::Replica& replica) {
        const LaneBox& lane = *std::ranges::find(figure.lanes, replica.node, &LaneBox::node);
        return lane.top + lane.height / 2;
    };

    const Text index_title = msg("Commit index");
    const double index_left = figure.width - width_of(index_title) - padding;
    double right = index_left;
    for (auto slot = table.rows.rbegin(); slot != table.rows.rend(); ++slot) {
        const Text title = msg("Entry %1", slot->index);
        double width = width_of(title);
        for (const ReplicaTable::Cell& cell : slot->cells) width = std::max({width, width_of(cell.value), width_of(cell.round)});
        const double left = right - width - padding, x = (left + right) / 2;
        if (figure.width - left > room) break;
        centre(title, x, 1, Ink::muted);
        for (std::size_t i = 0; i < slot->cells.size(); ++i) {
            const ReplicaTable::Cell& cell = slot->cells[i];
            if (cell.value.empty()) continue;
            const double y = middle_of(table.replicas[i]);
            const bool committed = !options.hide_answer && table.replicas[i].commit_index >= slot->index;
            Shape box = box_shape({left + 2, y - line_px, right - 2, y + line_px}, committed ? Ink::commit : Ink::background, 0.16);
            box.stroke = committed ? Ink::commit : Ink::muted;
            box.dashed = !cell.on_disk;
            figure.shapes.push_back(std::move(box));
            centre(cell.value, x, y - line_px, Ink::text);
            centre(cell.round, x, y, Ink::text);
        }
        right = left;
    }
    if (right == index_left) return 0;

    const double x = (index_left + figure.width) / 2;
    centre(index_title, x, 1, Ink::muted);
    for (const ReplicaTable::Replica& replica : table.replicas) {
        const std::string index = !replica.commit_index ? "–" : options.hide_answer ? "?" : std::to_string(*replica.commit_index);
        centre(base::verbatim(index), x, middle_of(replica) - line_px / 2, Ink::text);
    }
    figure.shapes.push_back(line_shape({right - 4, 0}, {right - 4, figure.height}, Ink::grid, 1));
    return figure.width - right + 4;
}

}  // namespace indoubt::lessons
