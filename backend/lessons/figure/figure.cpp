// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/figure/figure.h"

#include <algorithm>
#include <cmath>

#include "lessons/figure/lane_heads.h"
#include "lessons/figure/lettering.h"
#include "lessons/figure/raft_logs.h"

namespace indoubt::lessons {

namespace {

constexpr double axis_px = 24;
constexpr int dispensable = 4;  // the rank of a label that is omitted unless it fits beside its subject

// A label that has yet to be placed in the plot.
struct WantedLabel {
    Text text;
    Ink ink = Ink::text;
    Recency recency = Recency::earlier;
    int rank = 0;  // lower ranks are placed first
    Point target;
    std::function<std::vector<Point>(double width)> centres;
    const DiagramArrow* arrow = nullptr;
    const DiagramBand* band = nullptr;
};

class Plot {
  public:
    Plot(Figure& figure, const Diagram& diagram, const FigureOptions& options, double left)
        : m_figure(figure),
          m_diagram(diagram),
          m_options(options),
          m_lettering(options),
          m_left(left + 6),
          m_right(figure.width - figure.logs_width - 4),
          m_space({m_left, 0, m_right, figure.height}) {
        choose_scale();
    }

    void draw() {
        draw_axis();
        for (std::size_t lane = 0; lane < m_figure.lanes.size(); ++lane) {
            m_figure.shapes.push_back(line_shape({m_left, y(lane)}, {m_right, y(lane)}, Ink::grid, 2));
            m_space.avoid_line({m_left, y(lane)}, {m_right, y(lane)});
        }
        for (const DiagramBand& band : m_diagram.bands) draw_band(band);
        for (const DiagramArrow& arrow : m_diagram.arrows) draw_arrow(arrow);
        for (const DiagramMark& mark : m_diagram.marks) draw_mark(mark);
        std::ranges::reverse(m_wanted);  // within a rank, later labels are placed first
        std::ranges::stable_sort(m_wanted, {}, [](const WantedLabel& label) { return std::pair(label.recency, label.rank); });
        for (const WantedLabel& label : m_wanted) place(label);
    }

  private:
    // A run is squeezed until it gets hard to read, and a little further to keep all of the current moves in view. Then it scrolls.
    void choose_scale() {
        constexpr double widest = 64, readable = 38, narrowest = 28, squeezed = 22, margin_left = 26, margin_right = 76;
        const double room = m_right - m_left - margin_left - margin_right;
        const auto fitting = [&](double length) { return room / std::max(length, 1.0); };
        m_unit = std::min(widest, fitting(m_diagram.length));
        if (m_unit < readable) m_unit = std::clamp(fitting(m_diagram.length - m_diagram.current_begin + 2), narrowest, readable + 4);
        if (m_options.overview) m_unit = std::clamp(fitting(m_diagram.length), squeezed, widest);
        m_figure.scroll_max = std::max(0.0, std::round(m_diagram.length * m_unit - room));
        const double preferred = m_options.overview ? m_diagram.first_failure.value_or(0) * m_unit - room / 8 : m_figure.scroll_max;
        m_figure.scroll = std::clamp(m_options.scroll.value_or(preferred), 0.0, m_figure.scroll_max);
        m_origin = m_left + margin_left - m_figure.scroll;
    }

    double x(double at) const { return m_origin + at * m_unit; }
    double y(std::size_t lane) const { return m_figure.lanes[lane].top + m_figure.lanes[lane].height / 2; }

    void draw_axis() {
        const Text note = m_diagram.main_events_only    ? msg("Order of the main events; a bar is a forced write")
                          : m_diagram.folded_moves == 0 ? msg("Order of events")
                                                        : msg("Order of events, without idle repetitions");
        const std::string text = m_lettering.elided(m_lettering.line(note), false, m_right - m_left - 50);
        const double end = m_left + 4 + m_lettering.width(text, false), middle = 1 + line_px / 2;
        m_figure.labels.push_back({text, {m_left + 4, 1 + baseline_px}, Ink::muted});
        add_arrow_shapes(m_figure.shapes, {end + 8, middle}, {end + 44, middle}, Fate::delivered, Ink::muted, 1);
        m_space.reserve({m_left, 0, end + 44, 1 + line_px});
    }

    void draw_band(const DiagramBand& band) {
        const double left = std::max(m_left, x(band.begin)), right = band.open ? m_right : std::min(m_right, x(band.end));
        if (right <= left) return;
        const LaneBox& lane = m_figure.lanes[band.lane];
        const bool on_lane = band.style < BandStyle::lock_wait;
        const double middle = on_lane ? y(band.lane) : band.style == BandStyle::partition ? lane.top + lane.height : y(band.lane) + 23;
        add_band_shapes(m_figure.shapes, band.style, left, right, middle);
        const double radius = band.style <= BandStyle::blocked ? band_radius : 2;
        m_space.avoid({left, middle - radius, right, middle + radius});
        if (band.label.empty()) return;
        const auto centres = [=](double width) {
            std::vector<Point> found;
            const double slack = right - left - width - 8;
            if (slack < 0 && (on_lane || !band.open)) return found;
            for (const double part : {0.5, 0.35, 0.65, 0.2, 0.8, 0.0, 1.0}) found.push_back({left + 4 + width / 2 + slack * part, middle});
            return found;
        };
        const Ink ink = on_lane && band.style != BandStyle::down ? Ink::text : band_ink(band.style);
        m_wanted.push_back({band.label, ink, Recency::current, 0, {(left + right) / 2, middle}, centres, nullptr, &band});
    }

    // Cuts a line that runs to the right down to its visible part. False: none of it is visible.
    bool clip(Point& from, Point& to) const {
        if (to.x <= m_left || from.x >= m_right) return false;
        if (from.x < m_left) from = between(from, to, (m_left - from.x) / (to.x - from.x));
        if (to.x > m_right) to = between(from, to, (m_right - from.x) / (to.x - from.x));
        return true;
    }

    void draw_waiting(Point from, Point to, Ink ink) {
        if (clip(from, to)) m_figure.shapes.push_back(line_shape(from, to, ink, 1, true));
    }

    void draw_arrow(const DiagramArrow& arrow) {
        Point from{x(arrow.sent), y(arrow.from)}, to{x(arrow.arrives), y(arrow.to)};
        const bool selected = arrow.send && m_options.selected_message == arrow.send,
                   current = selected || arrow.recency != Recency::earlier;
        const Ink ink = arrow.ink != Ink::text ? arrow.ink : current ? Ink::current : Ink::muted;
        if (arrow.barrier) {
            const LaneBox& above = m_figure.lanes[arrow.barrier->lane];
            const Point stop{x(arrow.barrier->reached), above.top + above.height + (arrow.from <= arrow.barrier->lane ? -7 : 7)};
            if (arrow.barrier->lifted) {
                const Point resumes{x(*arrow.barrier->lifted), stop.y};
                draw_waiting(from, stop, ink);
                draw_waiting(stop, resumes, ink);
                from = resumes;
            } else {
                to = stop;
            }
        }
        // A message that has not arrived stops short of its recipient's lane.
        const double rise = to.y == y(arrow.to) ? std::abs(to.y - from.y) : 0, gap = m_figure.lanes[arrow.to].height;
        if (rise > 0 && arrow.fate == Fate::lost) to = between(from, to, 1 - std::min(0.4 * gap, 34.0) / rise);
        if (rise > 0 && arrow.fate == Fate::pending) to = between(from, to, 1 - 15 / rise);
        if (to.x < m_left + symbol_radius) {
            if (arrow.recency != Recency::last_move || m_figure.scroll < m_figure.scroll_max) return;
            to.x = m_left + 2 * symbol_radius;
        }
        const bool leaves_view = to.x > m_right - symbol_radius;
        if (!clip(from, to)) return;
        const double weight = selected ? 4.5 : current ? 2.5 : 1.25;
        if (leaves_view)
            m_figure.shapes.push_back(line_shape(from, to, ink, weight, arrow.fate == Fate::pending));
        else
            add_arrow_shapes(m_figure.shapes, from, to, arrow.fate, ink, weight);
        if (arrow.send) m_figure.messages.push_back({*arrow.send, from, to});
        m_space.avoid_line(from, to, arrow.label.english());
        m_space.reserve({to.x - 5, to.y - 8, to.x + 3, to.y + 8});
        const auto centres = [=](double width) {
            std::vector<Point> found;
            const double lean = std::min(24.0, std::abs((to.x - from.x) / (std::abs(to.y - from.y) + 1)) * line_px / 2);
            for (const double part : {0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.12, 0.88}) {
                const Point on = between(from, to, part);
                for (const double side : {0.0, -1.0, 1.0}) found.push_back({on.x + side * (width / 2 + lean + 3), on.y});
            }
            return found;
        };
        const bool lost = arrow.fate == Fate::lost;
        m_wanted.push_back({arrow.label, lost && current ? Ink::fault : ink, arrow.recency, 2, between(from, to, 0.5), centres, &arrow});
    }

    void draw_mark(const DiagramMark& mark) {
        Point at{x(mark.at), y(mark.lane)};
        if (at.x > m_right - symbol_radius || (at.x < m_left + symbol_radius && mark.recency != Recency::last_move)) return;
        at.x = std::max(at.x, m_left + symbol_radius);
        const Ink ink = mark.ink != Ink::text ? mark.ink : mark.recency == Recency::earlier ? Ink::muted : Ink::text;
        add_symbol(m_figure.shapes, mark.symbol, at, ink);
        const bool write =
            mark.symbol == Symbol::forced_write || mark.symbol == Symbol::unfinished_write || mark.symbol == Symbol::lazy_write;
        const bool routine = write || mark.symbol == Symbol::dot || mark.symbol == Symbol::none;
        const double radius = routine ? 3 : symbol_radius - 2;
        m_space.reserve({at.x - radius, at.y - symbol_radius, at.x + radius, at.y + symbol_radius});
        // The logs show what a replica has written. Between narrow lanes, the label could be read as that of a neighbour.
        const bool redundant =
            m_figure.logs_width > 0 && m_diagram.lanes[mark.lane].term != 0 && mark.ink == Ink::text && mark.recency != Recency::last_move;
        if (write && (redundant || m_diagram.main_events_only)) return;
        const auto centres = [=](double width) {
            std::vector<Point> found;
            for (const double side : {0.0, 0.5, -0.5, 1.0, -1.0})
                for (const double dy : {-24.0, 24.0}) found.push_back({at.x + side * (width / 2 - 6), at.y + dy});
            return found;
        };
        const Recency recency = mark.symbol == Symbol::crash ? std::min(mark.recency, Recency::current) : mark.recency;
        m_wanted.push_back({mark.label, ink, recency, mark.symbol == Symbol::none ? dispensable : routine ? 3 : 1, at, centres});
    }

    // Messages of one kind that leave or arrive together share a label.
    bool shares_label(const DiagramArrow& arrow) const {
        return std::ranges::any_of(m_labelled, [&](const DiagramArrow* other) {
            if (other->label != arrow.label) return false;
            return (other->from == arrow.from && other->sent == arrow.sent) ||
                   (other->to == arrow.to && std::abs(other->arrives - arrow.arrives) < 1);
        });
    }

    // Repeated events on one lane, such as a series of timeouts, also share a label.
    bool repeats_label(const WantedLabel& mark) const {
        return std::ranges::any_of(m_labelled_marks, [&](const WantedLabel* other) {
            return other->text == mark.text && other->target.y == mark.target.y && std::abs(other->target.x - mark.target.x) < 2.5 * m_unit;
        });
    }

    void place(const WantedLabel& wanted) {
        if (wanted.arrow ? shares_label(*wanted.arrow) : !wanted.band && repeats_label(wanted)) return;
        const bool bold = wanted.recency == Recency::last_move;
        const std::string text = m_lettering.elided(m_lettering.line(wanted.text), bold, m_right - m_left);
        const double width = m_lettering.width(text, bold);
        const std::string message = wanted.arrow ? wanted.text.english() : "";
        auto box = m_space.take(wanted.centres(width), width, message);
        const bool current_mark = wanted.recency == Recency::current && !wanted.band && !wanted.arrow && wanted.rank != dispensable;
        if (!box && (bold || current_mark)) {
            box = m_space.take_nearest(wanted.target, width, bold ? m_figure.height : 48, message);
            if (box) {
                const Point end{std::clamp(wanted.target.x, box->left, box->right), std::clamp(wanted.target.y, box->top, box->bottom)};
                m_figure.shapes.push_back(line_shape(wanted.target, end, Ink::muted, 1, true));
            }
        }
        if (!box) return;
        if (wanted.arrow) m_labelled.push_back(wanted.arrow);
        if (!wanted.arrow && !wanted.band) m_labelled_marks.push_back(&wanted);
        const Box patch{box->left - 2, box->top + 1.5, box->right + 2, box->bottom - 1.5};
        const bool in_band = wanted.band && wanted.band->style <= BandStyle::blocked;
        if (!in_band) m_figure.shapes.push_back(box_shape(patch, Ink::background, wanted.band ? 1 : 0.88));
        m_figure.labels.push_back({text, {box->left, box->top + baseline_px}, wanted.ink, bold});
    }

    Figure& m_figure;
    const Diagram& m_diagram;
    const FigureOptions& m_options;
    Lettering m_lettering;
    double m_left, m_right, m_unit = 0, m_origin = 0;
    LabelSpace m_space;
    std::vector<WantedLabel> m_wanted;
    std::vector<const DiagramArrow*> m_labelled;
    std::vector<const WantedLabel*> m_labelled_marks;
};

}  // namespace

FigureOptions options_for(const Player& player) {
    FigureOptions options;
    options.current_from = player.at_page() ? player.first_move_of_page() : std::max<std::size_t>(player.stepper().history().size(), 1) - 1;
    options.hide_answer = player.question_open();
    const auto partition = std::ranges::find(player.run(), simulation::PlannedMove::Kind::partition, &simulation::PlannedMove::kind);
    if (partition != player.run().end()) options.coming_partition = partition->side;
    return options;
}

Figure draw_figure(const simulation::Stepper& stepper, const FigureOptions& options) {
    constexpr double plot_min_px = 240;
    Figure figure;
    const Diagram diagram = make_diagram(stepper, options);
    figure.heads_width = add_lane_heads(figure, stepper, diagram.lanes, options, axis_px);
    figure.width = std::max(options.width, figure.heads_width + plot_min_px);
    if (!options.overview) figure.logs_width = add_raft_logs(figure, stepper, options, figure.width - figure.heads_width - 2 * plot_min_px);
    Plot(figure, diagram, options, figure.heads_width).draw();
    if (!stepper.history().empty() && !options.hide_answer)
        figure.description += Lettering(options).line(stepper.history().back().offered.description);
    return figure;
}

}  // namespace indoubt::lessons
