// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/plot.h"

#include <algorithm>
#include <cmath>
#include <cstdio>

#include "client/report/markup.h"

namespace indoubt::report {

namespace {

constexpr double edge_left = 64, edge_right = 10, edge_top = 28, edge_foot = 24, letter_width = 7.2;  // letter_width is approximate
constexpr const char *dark_ink = "#1b2128", *grey_ink = "#5a6472", *line_ink = "#d5dbe1", *bar_ink = "#149a6e", *trouble_ink = "#eceff2";

std::string number(double value) {
    char text[32];
    std::snprintf(text, sizeof text, "%.1f", value);
    return text;
}

std::string attribute(const char* name, const std::string& value) { return std::string(" ") + name + "=\"" + value + "\""; }

std::string box(double x, double y, double width, double height, const std::string& more) {
    return "<rect" + attribute("x", number(x)) + attribute("y", number(y)) + attribute("width", number(std::max(width, 0.0))) +
           attribute("height", number(std::max(height, 0.0))) + more + "/>\n";
}

std::string words(double x, double y, const std::string& text, const char* anchor, const char* colour) {
    return element("text", text,
                   attribute("x", number(x)) + attribute("y", number(y)) + attribute("text-anchor", anchor) + attribute("fill", colour)) +
           "\n";
}

std::string stroke(const char* colour, double width, bool dashed = false) {
    return attribute("stroke", colour) + attribute("stroke-width", number(width)) + attribute("fill", "none") +
           (dashed ? attribute("stroke-dasharray", "4 3") : "");
}

std::string bar_look(Series::Look look) {
    if (look == Series::Look::grey) return attribute("fill", "#b9bec7");
    return look == Series::Look::full ? attribute("fill", bar_ink)
                                      : attribute("fill", "#ffffff") + attribute("stroke", grey_ink) + attribute("stroke-width", "1");
}

bool is_bar(Series::Look look) { return look != Series::Look::line && look != Series::Look::dashed; }

// 1, 2 or 5 times a power of ten.
double round_up(double most) {
    const double power = std::pow(10, std::floor(std::log10(std::max(most, 1.0))));
    for (const double times : {1.0, 2.0, 5.0})
        if (most <= times * power) return times * power;
    return 10 * power;
}

// Formats a power of ten milliseconds: "0.1 ms", "100 ms", "10 s".
std::string power_text(int power) {
    if (power < 0) return "0." + std::string(static_cast<std::size_t>(-power - 1), '0') + "1 ms";
    return "1" + std::string(static_cast<std::size_t>(power < 3 ? power : power - 3), '0') + (power < 3 ? " ms" : " s");
}

// At most seven characters: "2.5", "500000", "25M".
std::string axis_text(double value) {
    const auto [unit, suffix] = value < 1e6 || value >= 1e15 ? std::pair(1.0, "")
                                : value < 1e12               ? std::pair(1e6, "M")
                                                             : std::pair(1e12, "T");
    char text[32];
    std::snprintf(text, sizeof text, "%g%s", value / unit, suffix);
    return text;
}

class Drawing {
  public:
    explicit Drawing(const Plot& plot) : m_plot(plot) {
        for (const Series& one : plot.series) m_buckets = std::max(m_buckets, one.values.size());
        if (plot.durations) {
            measure_durations();
            return;
        }
        for (std::size_t i = 0; i < m_buckets; ++i) {
            double sum = 0;
            for (const Series& one : plot.series) {
                if (is_bar(one.look)) sum += std::max(one.values[i], 0.0);
                m_most = std::max({m_most, sum, one.values[i]});
            }
        }
        m_most = round_up(m_most);
    }

    std::string text() {
        m_out = "<svg xmlns=\"http://www.w3.org/2000/svg\"" +
                attribute("viewBox", "0 0 " + std::to_string(plot_width) + " " + std::to_string(plot_height)) +
                attribute("width", std::to_string(plot_width)) + attribute("height", std::to_string(plot_height)) +
                attribute("font-family", "sans-serif") + attribute("font-size", "13") + " role=\"img\">\n" +
                element("title", m_plot.title.english()) + "\n";
        m_out += box(0, 0, plot_width, plot_height, attribute("fill", "#ffffff"));
        for (const auto& [from, until] : m_plot.troubles)
            m_out += box(x_of(from), edge_top, std::max(x_of(until) - x_of(from), 1.0), plot_height - edge_top - edge_foot,
                         attribute("fill", trouble_ink));
        draw_scale();
        draw_bars();
        for (const Series& one : m_plot.series)
            if (!is_bar(one.look)) draw_line(one);
        draw_names();
        return m_out + "</svg>\n";
    }

  private:
    void measure_durations() {
        double least = 1e9, most = 1;
        for (const Series& one : m_plot.series)
            for (const double value : one.values)
                if (value > 0) least = std::min(least, value), most = std::max(most, value);
        m_least = std::floor(std::log10(std::clamp(least, 0.01, 1e8)));
        m_most = std::max(std::ceil(std::log10(most)), m_least + 1);
    }
    double x_of(double bucket) const {
        return edge_left + std::clamp(bucket / static_cast<double>(std::max<std::size_t>(m_buckets, 1)), 0.0, 1.0) *
                               (plot_width - edge_left - edge_right);
    }
    double y_of(double value) const {
        const double part = m_plot.durations ? (std::log10(std::max(value, 0.01)) - m_least) / (m_most - m_least) : value / m_most;
        return plot_height - edge_foot - std::clamp(part, 0.0, 1.0) * (plot_height - edge_top - edge_foot);
    }

    void draw_scale() {
        const auto line = [&](double value, const std::string& text) {
            m_out += box(edge_left, y_of(value), plot_width - edge_left - edge_right, 1, attribute("fill", line_ink));
            m_out += words(edge_left - 6, y_of(value) + 4, text, "end", grey_ink);
        };
        if (m_plot.durations) {
            const int step = m_most - m_least > 4 ? 2 : 1;
            for (auto power = static_cast<int>(m_least); power <= m_most; power += step) line(std::pow(10, power), power_text(power));
        } else {
            for (const double part : {0.0, 0.5, 1.0})
                if (part != 0.5 || m_most >= 2) line(part * m_most, axis_text(part * m_most));
        }
        for (const Plot::Mark& tick : m_plot.ticks) {
            m_out += box(x_of(tick.at), plot_height - edge_foot, 1, 4, attribute("fill", grey_ink));
            const double last_x = plot_width - 2 - letter_width * static_cast<double>(tick.text.size()) / 2;  // keeps the label inside
            m_out += words(std::min(x_of(tick.at), last_x), plot_height - 5, tick.text, "middle", grey_ink);
        }
    }

    void draw_bars() {
        const double width = (plot_width - edge_left - edge_right) / static_cast<double>(std::max<std::size_t>(m_buckets, 1));
        for (std::size_t i = 0; i < m_buckets; ++i) {
            double below = 0;
            for (const Series& one : m_plot.series) {
                if (!is_bar(one.look) || one.values[i] <= 0) continue;
                const double y = y_of(below + one.values[i]), inset = one.look == Series::Look::hollow ? 0.5 : 0;
                m_out += box(x_of(static_cast<double>(i)) + inset, y + inset, std::max(width * 0.8, 1.0) - 2 * inset,
                             y_of(below) - y - 2 * inset, bar_look(one.look));
                below += one.values[i];
            }
        }
    }

    // An isolated value between two gaps is drawn as a dot.
    void draw_line(const Series& series) {
        const bool dashed = series.look == Series::Look::dashed;
        const auto& values = series.values;
        for (std::size_t i = 0; i < values.size();) {
            if (values[i] < 0) {
                ++i;
                continue;
            }
            std::string points;
            const std::size_t begin = i;
            for (; i < values.size() && values[i] >= 0; ++i)
                points += (points.empty() ? "" : " ") + number(x_of(static_cast<double>(i) + 0.5)) + "," + number(y_of(values[i]));
            if (i - begin > 1) {
                m_out +=
                    "<polyline" + attribute("points", points) + stroke(dashed ? grey_ink : dark_ink, dashed ? 1.2 : 1.6, dashed) + "/>\n";
            } else {
                m_out += "<circle" + attribute("cx", number(x_of(static_cast<double>(begin) + 0.5))) +
                         attribute("cy", number(y_of(values[begin]))) + attribute("r", "2") +
                         (dashed ? stroke(grey_ink, 1) : attribute("fill", dark_ink)) + "/>\n";
            }
        }
    }

    // Draws the legend above the chart.
    void draw_names() {
        double x = edge_left;
        const auto name = [&](const std::string& text) {
            m_out += words(x + 20, 16, text, "start", dark_ink);
            std::size_t room = 0;
            for (const char c : text)
                room += (static_cast<unsigned char>(c) & 0xc0) == 0x80 ? 0 : (static_cast<unsigned char>(c) > 0xe0 ? 2 : 1);
            x += 36 + letter_width * static_cast<double>(room);
        };
        for (const Series& one : m_plot.series) {
            const bool dashed = one.look == Series::Look::dashed;
            if (is_bar(one.look))
                m_out += box(x + 4.5, 6.5, 9, 9, bar_look(one.look));
            else
                m_out += "<polyline" + attribute("points", number(x) + ",11 " + number(x + 15) + ",11") +
                         stroke(dashed ? grey_ink : dark_ink, dashed ? 1.2 : 1.6, dashed) + "/>\n";
            name(one.name.english());
        }
        if (m_plot.troubles.empty()) return;
        m_out += box(x + 2, 5, 13, 12, attribute("fill", trouble_ink));
        name(m_plot.trouble.english());
    }

    const Plot& m_plot;
    std::size_t m_buckets = 0;
    double m_least = 0, m_most = 1;
    std::string m_out;
};

}  // namespace

std::string svg(const Plot& plot) { return Drawing(plot).text(); }

}  // namespace indoubt::report
