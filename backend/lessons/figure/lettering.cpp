// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/figure/lettering.h"

#include <algorithm>
#include <cmath>
#include <string_view>

#include "base/plain_text.h"
#include "base/shown_text.h"
#include "base/utf8.h"
#include "events/display_text.h"

namespace indoubt::lessons {

namespace {

constexpr double misleading = 20;  // the cost of a place where a label would be misread

double width_in_em(char32_t character, bool bold) {
    if (character >= 0x80) return character >= 0xE0 && character < 0x250 ? 0.72 : 1.02;
    const auto among = [&](std::string_view set) { return set.find(static_cast<char>(character)) != std::string_view::npos; };
    if (among(" ',./I\\ijl|")) return 0.29;
    if (among("!()-:;[]`ft")) return bold ? 0.34 : 0.32;
    if (among("r")) return bold ? 0.4 : 0.34;
    if (among("%@W")) return 1;
    if (among("Mmw")) return bold ? 0.88 : 0.84;
    if (among("GOQ")) return 0.79;
    if (among("EFLPSTVXYZ")) return 0.68;
    if (character == '&' || (character >= 'A' && character <= 'Z')) return 0.73;
    return bold && !among("0123456789aceks") ? 0.62 : 0.57;
}

bool line_crosses(Point from, Point to, const Box& box) {
    if (std::max(from.y, to.y) <= box.top || std::min(from.y, to.y) >= box.bottom) return false;
    const auto x_at = [&](double y) { return between(from, to, std::clamp((y - from.y) / (to.y - from.y), 0.0, 1.0)).x; };
    const double first = from.y == to.y ? from.x : x_at(box.top), second = from.y == to.y ? to.x : x_at(box.bottom);
    return std::max(first, second) > box.left && std::min(first, second) < box.right;
}

}  // namespace

std::string translated(const Text& text, const base::Catalog* catalog) {
    return catalog && !text.ids().empty() ? base::render(text, *catalog) : events::display_text(text);
}

double estimated_width(const std::string& text, bool bold) {
    double em = 0;
    for (std::size_t at = 0; at < text.size();) em += width_in_em(base::next_character(text, at), bold);
    return em * figure_text_px;
}

std::string Lettering::line(const Text& text) const { return base::shown(translated(text, m_options.catalog)); }

double Lettering::width(const std::string& text, bool bold) const {
    return m_options.text_width ? m_options.text_width(text, bold) : estimated_width(text, bold);
}

std::string Lettering::elided(const std::string& text, bool bold, double room) const {
    if (width(text, bold) <= room) return text;
    std::string kept(base::beginning(text, 200));
    while (!kept.empty() && width(kept + "…", bold) > room) kept.resize(base::beginning(kept, kept.size() - 1).size());
    return kept + "…";
}

std::optional<Box> LabelSpace::free_box(Point centre, double width) const {
    constexpr double spacing = 5;
    const double left = std::max(m_area.left, std::min(centre.x - width / 2, m_area.right - width));
    const Box box{left, centre.y - line_px / 2, left + width, centre.y + line_px / 2};
    if (box.right > m_area.right + 0.01 || box.top < m_area.top || box.bottom > m_area.bottom) return {};
    const Box spaced{box.left - spacing, box.top, box.right + spacing, box.bottom};
    if (std::ranges::any_of(m_taken, [&](const Box& taken) { return taken.overlaps(spaced); })) return {};
    return box;
}

double LabelSpace::covered(const Box& box, const std::string& message) const {
    double cost = 3 * static_cast<double>(std::ranges::count_if(m_avoided, [&](const Box& other) { return other.overlaps(box); }));
    bool on_own = false, on_other = false;
    for (const Line& line : m_lines) {
        if (!line_crosses(line.from, line.to, box)) continue;
        const bool arrows = !message.empty() && !line.message.empty(), own = arrows && line.message == message;
        on_own = on_own || own;
        on_other = on_other || (arrows && !own);
        cost += own ? 0.3 : 1;
    }
    return on_other && !on_own ? cost + misleading : cost;
}

std::optional<Box> LabelSpace::take(const std::vector<Point>& centres, double width, const std::string& message) {
    std::optional<Box> best;
    double least = 0;
    for (std::size_t i = 0; i < centres.size(); ++i) {
        const auto box = free_box(centres[i], width);
        if (!box) continue;
        const double cost = covered(*box, message) + 0.07 * static_cast<double>(i);
        if (cost >= misleading || (best && cost >= least)) continue;
        best = box;
        least = cost;
    }
    if (best) reserve(*best);
    return best;
}

std::optional<Box> LabelSpace::take_nearest(Point target, double width, double reach, const std::string& message) {
    constexpr double stride = 8;
    std::optional<Box> best;
    double least = 0;
    const double top = std::max(m_area.top + line_px / 2, target.y - reach), bottom = std::min(m_area.bottom, target.y + reach);
    for (int row = 0; top + row * stride <= bottom; ++row) {
        const double y = top + row * stride;
        for (int side = -2; side <= 2; ++side) {
            const auto box = free_box({target.x + side * (width / 4 + stride), y}, width);
            if (!box) continue;
            const double cost = std::abs(y - target.y) + std::abs(side) * stride + 10 * covered(*box, message);
            if (best && cost >= least) continue;
            best = box;
            least = cost;
        }
    }
    if (best) reserve(*best);
    return best;
}

}  // namespace indoubt::lessons
