// SPDX-License-Identifier: GPL-3.0-or-later
// The texts of a figure: their language, their width, and places for them where they cover nothing else.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "lessons/figure/shapes.h"

namespace indoubt::lessons {

inline constexpr double line_px = 21, baseline_px = 17;  // the height of a label's box, and the distance from its top to the baseline

std::string translated(const Text& text, const base::Catalog* catalog);

// For Arial and the fonts that share its metrics.
double estimated_width(const std::string& text, bool bold);

class Lettering {
  public:
    explicit Lettering(const FigureOptions& options) : m_options(options) {}
    std::string line(const Text& text) const;
    double width(const std::string& text, bool bold) const;
    std::string elided(const std::string& text, bool bold, double room) const;

  private:
    const FigureOptions& m_options;
};

// Hands out boxes inside an area that overlap neither each other nor what was reserved.
class LabelSpace {
  public:
    explicit LabelSpace(const Box& area) : m_area(area) {}
    void reserve(const Box& box) { m_taken.push_back(box); }
    // `message` is the label of an arrow, and empty for any other line.
    void avoid_line(Point from, Point to, const std::string& message = {}) { m_lines.push_back({from, to, message}); }
    void avoid(const Box& box) { m_avoided.push_back(box); }

    // One of the boxes with these centres. It prefers the earlier ones, and those that cover less of what is to be avoided.
    // The label of a message is never put on the arrow of another message alone, where it would be misread.
    std::optional<Box> take(const std::vector<Point>& centres, double width, const std::string& message);
    std::optional<Box> take_nearest(Point target, double width, double reach, const std::string& message);

  private:
    struct Line {
        Point from, to;
        std::string message;
    };

    std::optional<Box> free_box(Point centre, double width) const;
    double covered(const Box& box, const std::string& message) const;

    Box m_area;
    std::vector<Box> m_taken, m_avoided;
    std::vector<Line> m_lines;
};

}  // namespace indoubt::lessons
