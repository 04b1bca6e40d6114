// SPDX-License-Identifier: GPL-3.0-or-later
// How each element of a diagram looks. The figure and its legend both draw with these functions.
#pragma once
#include <vector>

#include "lessons/figure/diagram.h"

namespace indoubt::lessons {

struct Box {
    double left = 0, top = 0, right = 0, bottom = 0;
    bool overlaps(const Box& other) const { return left < other.right && other.left < right && top < other.bottom && other.top < bottom; }
};

Point between(Point from, Point to, double fraction);
Shape line_shape(Point from, Point to, Ink ink, double width, bool dashed = false);
Shape box_shape(const Box& box, Ink fill, double opacity = 1);

inline constexpr double symbol_radius = 11, band_radius = 11;

void add_symbol(std::vector<Shape>& shapes, Symbol symbol, Point at, Ink ink);
void add_arrow_shapes(std::vector<Shape>& shapes, Point from, Point to, Fate fate, Ink ink, double width);
Ink band_ink(BandStyle style);
void add_band_shapes(std::vector<Shape>& shapes, BandStyle style, double left, double right, double y);

}  // namespace indoubt::lessons
