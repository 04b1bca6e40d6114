// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/figure/html_parts.h"

#include <algorithm>

#include "lessons/course/playback.h"
#include "lessons/figure/lettering.h"

namespace indoubt::lessons {

std::string element(const std::string& tag, const std::string& css_class, const std::string& html) {
    return "<" + tag + (css_class.empty() ? "" : " class=\"" + css_class + "\"") + ">" + html + "</" + tag + ">\n";
}

std::string HtmlParts::html_of(const Text& text) const { return escaped(translated(text, m_catalog)); }

std::string HtmlParts::contents(const std::vector<Topic>& topics, const std::function<std::string(const Lesson&)>& entry) const {
    std::string html;
    for (const Topic& topic : topics) {
        std::string items;
        for (const Lesson* lesson : topic.lessons)
            items += (topic.title.empty() ? "<li>" : "<li value=\"" + std::to_string(lesson->number) + "\">") + entry(*lesson) + "</li>\n";
        if (topic.title.empty()) return element("ol", "contents", items);
        const std::string time = element("span", "remark", html_of(msg("%1 minutes", topic.minutes)));
        html += element("div", "topic", element("h3", "", html_of(topic.title) + " " + time) + element("ol", "", items));
    }
    return element("p", "", html_of(path_advice())) + element("div", "contents", html);
}

std::string HtmlParts::reasons(const Question& question, std::optional<std::size_t> chosen) const {
    std::string items;
    for (std::size_t i = 0; i < question.answers.size(); ++i) {
        const Answer& answer = question.answers[i];
        const std::string verdict = element("span", "verdict", html_of(answer.correct ? msg("Correct.") : msg("Incorrect.")));
        const std::string head = element("b", "", escaped(answer.text)) + element("span", "yours", html_of(msg("(your answer)")));
        items += element("li", std::string(answer.correct ? "correct" : "") + (chosen == i ? " chosen" : ""),
                         head + element("p", "", verdict + escaped(answer.why)));
    }
    return element("ol", "", items);
}

// A reader cannot step through a page, so the figure is as wide as its moves need. The style sheet scales it to the screen.
std::string HtmlParts::figure(const simulation::Stepper& stepper, FigureOptions options) const {
    const Diagram diagram = make_diagram(stepper, options);
    const double length = options.overview ? diagram.length : diagram.length - diagram.current_begin + 2;
    options.width = options.overview ? std::clamp(400 + 44 * length, 1300.0, 8000.0) : std::clamp(400 + 28 * length, 1300.0, 1800.0);
    options.height = std::clamp(30 + 80.0 * static_cast<double>(diagram.lanes.size()), 240.0, 360.0);
    options.catalog = m_catalog;
    const std::string least_width = std::to_string(static_cast<int>(options.width * 0.7));
    return element("div", "figure",
                   "<div style=\"min-width:" + least_width + "px\">" + svg_element(draw_figure(stepper, options)) + "</div>") +
           element("p", "hint", html_of(msg("Scroll the diagram sideways to see all of it.")));
}

std::string HtmlParts::totals(const simulation::Stepper& stepper) const {
    std::string html;
    for (const simulation::CurrencyTotal& total : stepper.situation().totals) {
        Text line = msg("Total of all accounts: %1", base::text(total.balance, true));
        if (total.balance != total.initial)
            line = all_branches_finished(stepper.situation()) ? msg("%1 (at the start: %2)", line, base::text(total.initial, true))
                                                              : msg("%1 (a payment is still in progress)", line);
        if (total.on_hold.minor != 0) line = msg("%1, %2", line, msg("%1 on hold", base::text(total.on_hold, true)));
        html += element("p", "totals", html_of(line));
    }
    const std::vector<Text> violated = violations_to_show(stepper);
    return violated.empty() ? html : html + element("p", "violation", html_of(msg("Violated invariants: %1", base::join(violated))));
}

std::string HtmlParts::compared(const Comparison& runs) const {
    const std::string first = html_of(runs.first_title), second = html_of(runs.second_title);
    std::string rows = element("tr", "", element("td", "", "") + element("th", "", first) + element("th", "", second));
    for (const ComparisonRow& row : comparison_rows(runs)) {
        const std::string cells =
            element("th", "", html_of(row.name)) + element("td", "", html_of(row.first)) + element("td", "", html_of(row.second));
        rows += element("tr", row.first == row.second ? "" : "differs", cells);
    }
    FigureOptions whole;
    whole.overview = true;
    return element("table", "", rows) + element("h3", "", first) + figure(runs.first, whole) + element("h3", "", second) +
           figure(runs.second, whole);
}

std::string HtmlParts::legend() const {
    std::string items;
    Figure sample;
    sample.width = 56;
    sample.height = 30;
    const auto explain = [&](const Text& meaning) {
        items += element("li", "", svg_element(sample) + html_of(meaning));
        sample.shapes.clear();
    };
    const auto arrow = [&](Fate fate, const Text& meaning) {
        add_arrow_shapes(sample.shapes, {2, 15}, {45, 15}, fate, Ink::current, 2);
        explain(meaning);
    };
    const auto symbol = [&](Symbol shown, Ink ink, const Text& meaning) {
        add_symbol(sample.shapes, shown, {28, 15}, ink);
        explain(meaning);
    };
    const auto band = [&](BandStyle style, const Text& meaning) {
        add_band_shapes(sample.shapes, style, 2, 54, 15);
        explain(meaning);
    };
    arrow(Fate::delivered, msg("Message, delivered"));
    arrow(Fate::pending, msg("Message, still in transit"));
    arrow(Fate::lost, msg("Message, lost"));
    arrow(Fate::duplicate, msg("Message, delivered again"));
    symbol(Symbol::forced_write, Ink::text, msg("Forced write: the record is on disk"));
    symbol(Symbol::unfinished_write, Ink::text, msg("Forced write that has not finished"));
    symbol(Symbol::lazy_write, Ink::text, msg("Write that is not forced: a crash may lose it"));
    symbol(Symbol::decision, Ink::text, msg("A node decides or takes the lead"));
    symbol(Symbol::warning, Ink::text, msg("A node is told that another is down"));
    symbol(Symbol::action, Ink::fault, msg("Operator action"));
    symbol(Symbol::timeout, Ink::text, msg("Timeout"));
    symbol(Symbol::crash, Ink::fault, msg("Crash"));
    symbol(Symbol::restart, Ink::text, msg("Restart"));
    band(BandStyle::in_doubt, msg("In doubt: voted YES, outcome unknown"));
    band(BandStyle::blocked, msg("Blocked: only a restart or a repair can end the doubt"));
    band(BandStyle::partition, msg("Network partition"));
    band(BandStyle::committed, msg("The participant has committed"));
    band(BandStyle::aborted, msg("The participant has aborted"));
    band(BandStyle::lock_wait, msg("Waiting for a lock"));
    band(BandStyle::transit, msg("A saga's money is in transit"));
    band(BandStyle::stalled, msg("The node or its disk has stalled"));
    sample.shapes.push_back(box_shape({8, 3, 48, 27}, Ink::commit, 0.16));
    sample.shapes.back().stroke = Ink::commit;
    explain(msg("Raft entry that this replica knows to be committed"));
    const Text reading =
        msg("Each row is one node, with its current state and balances on the left. Events run from left to right, and distances are not "
            "durations. The steps of this page are highlighted. Money on hold is reserved for a payment that has not finished.");
    return element(
        "aside", "legend",
        element("h2", "", html_of(msg("How to read the diagram"))) + element("p", "", html_of(reading)) + element("ul", "", items));
}

}  // namespace indoubt::lessons
