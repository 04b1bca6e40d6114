// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/figure/shapes.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace indoubt::lessons {

namespace {

Shape circle_shape(Point centre, double radius, Ink stroke, Ink fill) {
    constexpr int corners = 20;
    Shape circle{{}, stroke, fill, 2};
    for (int i = 0; i < corners; ++i) {
        const double angle = 2 * std::numbers::pi * i / corners;
        circle.points.push_back({centre.x + radius * std::cos(angle), centre.y + radius * std::sin(angle)});
    }
    return circle;
}

void add_cross(std::vector<Shape>& shapes, Point at, double radius, Ink ink, double width) {
    for (const double dy : {-radius, radius})
        shapes.push_back(line_shape({at.x - radius, at.y - dy}, {at.x + radius, at.y + dy}, ink, width));
}

}  // namespace

Point between(Point from, Point to, double fraction) { return {std::lerp(from.x, to.x, fraction), std::lerp(from.y, to.y, fraction)}; }

Shape line_shape(Point from, Point to, Ink ink, double width, bool dashed) { return {{from, to}, ink, Ink::none, width, 1, dashed}; }

Shape box_shape(const Box& box, Ink fill, double opacity) {
    return {{{box.left, box.top}, {box.right, box.top}, {box.right, box.bottom}, {box.left, box.bottom}}, Ink::none, fill, 1, opacity};
}

void add_symbol(std::vector<Shape>& shapes, Symbol symbol, Point at, Ink ink) {
    const auto add = [&](std::vector<Point> points, Ink stroke, Ink fill) {
        for (Point& point : points) point = {at.x + point.x, at.y + point.y};
        shapes.push_back({std::move(points), stroke, fill, 2});
    };
    switch (symbol) {
        case Symbol::none:
            return;
        case Symbol::dot:
            return shapes.push_back(circle_shape(at, 4, ink, ink));
        case Symbol::forced_write:
            return add({{-3, -12}, {3, -12}, {3, 12}, {-3, 12}}, ink, ink);
        case Symbol::unfinished_write:
            return add({{-4, -12}, {4, -12}, {4, 12}, {-4, 12}}, ink, Ink::background);
        case Symbol::lazy_write:
            return add({{-4, -5}, {4, -5}, {4, 5}, {-4, 5}}, ink, Ink::background);
        case Symbol::decision:
            return add({{0, -8}, {8, 0}, {0, 8}, {-8, 0}}, ink, ink);
        case Symbol::crash:
            add_cross(shapes, at, 9, Ink::background, 8);
            return add_cross(shapes, at, 9, ink, 4);
        case Symbol::restart:
            return add({{-6, -9}, {9, 0}, {-6, 9}}, ink, ink);
        case Symbol::timeout:
            shapes.push_back(circle_shape(at, 10, ink, Ink::background));
            return add({{0, -6}, {0, 1}, {5, 3}}, ink, Ink::none);
        case Symbol::warning:
            add({{0, -11}, {11, 9}, {-11, 9}}, ink, Ink::background);
            add({{0, -4}, {0, 2}}, ink, Ink::none);
            return add({{0, 5}, {0, 6}}, ink, Ink::none);
        case Symbol::action:
            add({{-9, 11}, {-7, 3}, {0, 1}, {7, 3}, {9, 11}}, ink, ink);
            return shapes.push_back(circle_shape({at.x, at.y - 6}, 4, ink, ink));
    }
}

void add_arrow_shapes(std::vector<Shape>& shapes, Point from, Point to, Fate fate, Ink ink, double width) {
    const double length = std::max(1.0, std::hypot(to.x - from.x, to.y - from.y));
    const Point along{(to.x - from.x) / length, (to.y - from.y) / length};
    const auto offset = [&](Point point, double back, double side) {
        return Point{point.x - along.x * back - along.y * side, point.y - along.y * back + along.x * side};
    };
    if (fate == Fate::lost) {
        shapes.push_back(line_shape(from, to, ink, width));
        const Ink cross = ink == Ink::muted ? ink : Ink::fault;
        shapes.push_back(circle_shape(to, 9, cross, Ink::background));
        return add_cross(shapes, to, 4, cross, 2);
    }
    const double head = std::min(length, 9 + 1.5 * width);
    const Point neck = offset(to, head, 0);
    if (fate == Fate::duplicate) {
        for (const double side : {-2.5, 2.5}) shapes.push_back(line_shape(offset(from, 0, side), offset(neck, 0, side), ink, 1.5));
    } else {
        shapes.push_back(line_shape(from, neck, ink, width, fate == Fate::pending));
    }
    shapes.push_back(
        {{to, offset(neck, 0, head * 0.38), offset(neck, 0, -head * 0.38)}, ink, fate == Fate::pending ? Ink::background : ink, 1.5});
}

Ink band_ink(BandStyle style) {
    switch (style) {
        case BandStyle::down:
            return Ink::muted;
        case BandStyle::in_doubt:
        case BandStyle::lock_wait:
        case BandStyle::transit:
            return Ink::doubt;
        case BandStyle::blocked:
            return Ink::blocked;
        case BandStyle::committed:
            return Ink::commit;
        case BandStyle::aborted:
            return Ink::abort;
        case BandStyle::stalled:
        case BandStyle::partition:
            return Ink::fault;
    }
    return Ink::text;
}

void add_band_shapes(std::vector<Shape>& shapes, BandStyle style, double left, double right, double y) {
    const Ink ink = band_ink(style);
    if (style == BandStyle::committed || style == BandStyle::aborted || style == BandStyle::transit)
        return shapes.push_back(line_shape({left, y}, {right, y}, ink, 4));
    if (style == BandStyle::lock_wait || style == BandStyle::stalled)
        return shapes.push_back(line_shape({left, y}, {right, y}, ink, 3, true));
    if (style == BandStyle::partition) {
        Shape zigzag{{}, ink, Ink::none, 2};
        for (int i = 0; left + i * 7 <= right; ++i) zigzag.points.push_back({left + i * 7, y + (i % 2 == 0 ? -3 : 3)});
        if (zigzag.points.size() > 1) shapes.push_back(std::move(zigzag));
        return;
    }
    const Box box{left, y - band_radius, right, y + band_radius};
    shapes.push_back(box_shape(box, Ink::background));
    shapes.push_back(box_shape(box, ink, style == BandStyle::down ? 0.12 : 0.22));
    const double edge = style == BandStyle::blocked ? 3 : 1.5;
    for (const double side : {box.top, box.bottom})
        shapes.push_back(line_shape({left, side}, {right, side}, ink, edge, style == BandStyle::down));
}

}  // namespace indoubt::lessons
