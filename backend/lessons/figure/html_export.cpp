// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/figure/html_export.h"

#include <algorithm>

#include "lessons/course/comparison.h"
#include "lessons/course/playback.h"
#include "lessons/figure/html_assets.h"
#include "lessons/figure/lettering.h"
#include "lessons/figure/svg.h"
#include "verify/checks/invariant_names.h"

namespace indoubt::lessons {

namespace {

std::string element(const std::string& tag, const std::string& css_class, const std::string& html) {
    return "<" + tag + (css_class.empty() ? "" : " class=\"" + css_class + "\"") + ">" + html + "</" + tag + ">\n";
}

class HtmlWriter {
  public:
    explicit HtmlWriter(const base::Catalog* catalog) : m_catalog(catalog) {}

    std::string document(Player& player) const {
        const Lesson& lesson = player.lesson();
        std::string pages;
        for (std::size_t i = 0; i < lesson.pages.size(); ++i) {
            player.go_to(i);
            pages += page(player, i);
        }
        if (!lesson.compare_with.empty()) pages += comparison(player);
        std::string html = "<!DOCTYPE html>\n<html lang=\"" + std::string(lesson.language == "zh_CN" ? "zh-CN" : "en") + "\">\n";
        html += "<head>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n";
        html += element("title", "", escaped(lesson.title)) + element("style", "", std::string(lesson_style)) + "</head>\n<body>\n";
        html += element("header", "", element("h1", "", escaped(lesson.title)) + element("p", "", escaped(lesson.summary)));
        html += element("main", "", pages) + navigation() + legend();
        return html + element("script", "", std::string(lesson_script)) + "</body>\n</html>\n";
    }

  private:
    std::string html_of(const Text& text) const { return escaped(translated(text, m_catalog)); }

    std::string page(const Player& player, std::size_t index) const {
        const std::size_t current_from = player.first_move_of_page();
        const simulation::Stepper& stepper = player.stepper();
        const auto& question = player.lesson().pages[index].question;
        const std::string shown = figure(stepper, current_from, false) + totals(stepper);
        std::string html = element("h2", "", html_of(msg("Page %1 of %2", index + 1, player.lesson().pages.size())));
        html += question ? element("div", "before", figure(stepper, current_from, true)) + element("div", "after", shown) : shown;
        html += element("p", "caption", html_of(player.caption()));
        return element("section", "page", question ? html + question_block(*question) : html);
    }

    // A page with many moves gets a wider figure, because a reader cannot step through them.
    std::string figure(const simulation::Stepper& stepper, std::size_t current_from, bool hide_answer) const {
        const Diagram diagram = make_diagram(stepper, current_from, false);
        FigureOptions options;
        options.width = std::clamp(480 + 34 * (diagram.length - diagram.current_begin), 1040.0, 2000.0);
        options.height = std::clamp(30 + 96.0 * static_cast<double>(stepper.situation().nodes.size()), 240.0, 500.0);
        options.current_from = current_from;
        options.hide_answer = hide_answer;
        options.catalog = m_catalog;
        const std::string least_width = std::to_string(static_cast<int>(options.width * 0.75));
        return element("div", "figure",
                       "<div style=\"min-width:" + least_width + "px\">" + svg_element(draw_figure(stepper, options)) + "</div>") +
               element("p", "hint", html_of(msg("Scroll the diagram sideways to see all of it.")));
    }

    std::string totals(const simulation::Stepper& stepper) const {
        std::string html;
        for (const simulation::CurrencyTotal& total : stepper.situation().totals) {
            Text line = msg("Total of all accounts: %1", base::text(total.balance, true));
            if (total.balance != total.initial)
                line = all_branches_finished(stepper.situation()) ? msg("%1 (at the start: %2)", line, base::text(total.initial, true))
                                                                  : msg("%1 (a payment is still in progress)", line);
            if (total.on_hold.minor != 0) line = msg("%1, %2", line, msg("%1 on hold", base::text(total.on_hold, true)));
            html += element("p", "totals", html_of(line));
        }
        std::vector<Text> violated;
        for (const checks::CheckResult& result : stepper.invariants())
            if (!result.holds) violated.push_back(checks::invariant_title(result.name));
        return violated.empty() ? html : html + element("p", "violation", html_of(msg("Violated invariants: %1", base::join(violated))));
    }

    std::string question_block(const Question& question) const {
        std::string choices, reasons;
        for (const Answer& answer : question.answers) {
            choices += element("li", "", escaped(answer.text));
            const std::string verdict = element("span", "verdict", html_of(answer.correct ? msg("Correct.") : msg("Incorrect.")));
            const std::string head = element("b", "", escaped(answer.text)) + element("span", "yours", html_of(msg("(your answer)")));
            reasons += element("li", answer.correct ? "correct" : "", head + element("p", "", verdict + escaped(answer.why)));
        }
        const std::string answer = element("summary", "", html_of(msg("Answer"))) + element("ol", "", reasons);
        return element("div", "question",
                       element("h3", "", escaped(question.ask)) + element("ol", "before", choices) + element("details", "", answer));
    }

    std::string comparison(const Player& player) const {
        const std::string heading = element("h2", "", html_of(msg("The same payments and failures under another protocol")));
        const auto runs = compare_with_protocol(player, player.lesson().compare_with);
        if (!runs) return element("section", "page", heading + element("p", "", html_of(runs.error().message)));
        const std::string first = html_of(runs->first_title), second = html_of(runs->second_title);
        std::string rows = element("tr", "", element("td", "", "") + element("th", "", first) + element("th", "", second));
        for (const ComparisonRow& row : comparison_rows(*runs)) {
            const std::string cells =
                element("th", "", html_of(row.name)) + element("td", "", html_of(row.first)) + element("td", "", html_of(row.second));
            rows += element("tr", row.first == row.second ? "" : "differs", cells);
        }
        return element("section", "page",
                       heading + element("table", "", rows) + element("h3", "", first) + figure(runs->first, 0, false) +
                           element("h3", "", second) + figure(runs->second, 0, false));
    }

    std::string navigation() const {
        const std::string next = html_of(msg("Next"));
        return "<nav hidden><button id=\"back\">" + html_of(msg("Back")) +
               "</button><progress></progress><button id=\"next\" data-next=\"" + next + "\" data-reveal=\"" +
               html_of(msg("Show the answer")) + "\">" + next + "</button></nav>\n";
    }

    std::string legend() const {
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
        band(BandStyle::blocked, msg("Blocked: no reachable node can decide"));
        band(BandStyle::partition, msg("Network partition"));
        band(BandStyle::committed, msg("The participant has committed"));
        band(BandStyle::aborted, msg("The participant has aborted"));
        band(BandStyle::lock_wait, msg("Waiting for a lock"));
        const Text reading = msg(
            "Each row is one node, with its current state and balances on the left. Events run from left to right, and distances are not "
            "durations. The steps of this page are highlighted. Money on hold is reserved for a payment that has not finished.");
        return element(
            "aside", "legend",
            element("h2", "", html_of(msg("How to read the diagram"))) + element("p", "", html_of(reading)) + element("ul", "", items));
    }

    const base::Catalog* m_catalog;
};

}  // namespace

base::Result<std::string> lesson_html(const Lesson& lesson, const base::Catalog* catalog) {
    auto player = Player::start(lesson);
    if (!player) return player.error();
    return HtmlWriter(catalog).document(*player);
}

}  // namespace indoubt::lessons
