// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/figure/svg.h"

#include <cmath>

#include "base/money.h"

namespace indoubt::lessons {

namespace {

// The same in every locale.
std::string svg_number(double value) {
    std::string text = base::decimal_text(std::llround(value * 100), 2);
    text.erase(text.find_last_not_of('0') + 1);
    if (text.back() == '.') text.pop_back();
    return text;
}

std::string svg_colour(Ink ink) {
    switch (ink) {
        case Ink::none:
            break;
        case Ink::background:
            return "var(--background)";
        case Ink::text:
            return "var(--text)";
        case Ink::muted:
            return "var(--muted)";
        case Ink::grid:
            return "var(--grid)";
        case Ink::current:
            return "var(--current)";
        case Ink::commit:
            return "var(--commit)";
        case Ink::abort:
            return "var(--abort)";
        case Ink::doubt:
            return "var(--doubt)";
        case Ink::blocked:
            return "var(--blocked)";
        case Ink::fault:
            return "var(--fault)";
    }
    return "none";
}

std::string svg_shape(const Shape& shape) {
    std::string svg = shape.fill == Ink::none ? "<polyline points=\"" : "<polygon points=\"";
    for (const Point& point : shape.points) svg += svg_number(point.x) + "," + svg_number(point.y) + " ";
    svg += "\" style=\"fill:" + svg_colour(shape.fill);
    if (shape.fill_opacity < 1) svg += ";fill-opacity:" + svg_number(shape.fill_opacity);
    if (shape.stroke != Ink::none) svg += ";stroke:" + svg_colour(shape.stroke) + ";stroke-width:" + svg_number(shape.width);
    if (shape.dashed) svg += ";stroke-dasharray:5 6";
    return svg + "\"/>\n";
}

}  // namespace

std::string escaped(std::string_view text) {
    std::string html;
    for (const char c : text) html += c == '<' ? "&lt;" : c == '>' ? "&gt;" : c == '&' ? "&amp;" : c == '"' ? "&quot;" : std::string(1, c);
    return html;
}

std::string svg_element(const Figure& figure) {
    std::string svg = "<svg viewBox=\"0 0 " + svg_number(figure.width) + " " + svg_number(figure.height) + "\" font-size=\"" +
                      svg_number(figure_text_px) + "\" ";
    svg += figure.description.empty() ? "aria-hidden=\"true\">\n" : "role=\"img\" aria-label=\"" + escaped(figure.description) + "\">\n";
    for (const Shape& shape : figure.shapes) svg += svg_shape(shape);
    for (const Label& label : figure.labels) {
        svg += "<text x=\"" + svg_number(label.at.x) + "\" y=\"" + svg_number(label.at.y) + "\" style=\"fill:" + svg_colour(label.ink);
        svg += (label.bold ? ";font-weight:700\">" : "\">") + escaped(label.text) + "</text>\n";
    }
    return svg + "</svg>";
}

}  // namespace indoubt::lessons
