// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/figure/html_export.h"

#include <algorithm>

#include "lessons/course/comparison.h"
#include "lessons/course/playback.h"
#include "lessons/figure/html_assets.h"
#include "lessons/figure/lettering.h"
#include "lessons/figure/svg.h"

namespace indoubt::lessons {

namespace {

std::string element(const std::string& tag, const std::string& css_class, const std::string& html) {
    return "<" + tag + (css_class.empty() ? "" : " class=\"" + css_class + "\"") + ">" + html + "</" + tag + ">\n";
}

class HtmlWriter {
  public:
    explicit HtmlWriter(const base::Catalog* catalog) : m_catalog(catalog) {}

    std::string document(const std::string& language, const std::string& title, const std::string& articles) const {
        std::string html = "<!DOCTYPE html>\n<html lang=\"" + std::string(language == "zh_CN" ? "zh-CN" : "en") + "\">\n";
        html += "<head>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n";
        html += element("title", "", escaped(title)) + element("style", "", std::string(lesson_style)) + "</head>\n<body>\n";
        html += element("main", "", articles) + navigation() + legend();
        return html + element("script", "", std::string(lesson_script)) + "</body>\n</html>\n";
    }

    base::Result<std::string> article(const Lesson& lesson, bool in_course) const {
        auto player = Player::start(lesson);
        if (!player) return player.error();
        std::string head = element("h1", "", escaped(lesson.title));
        if (in_course) head += "<a href=\"#contents\">" + html_of(msg("Contents")) + "</a>\n";
        std::string html = element("header", "", head + element("p", "", escaped(lesson.summary)));
        for (std::size_t i = 0; i < lesson.pages.size(); ++i) {
            player->go_to(i);
            html += page(*player, i);
        }
        if (!lesson.compare_with.empty()) html += comparison(*player);
        return "<article id=\"" + escaped(lesson.name) + "\">" + html + "</article>\n";
    }

    std::string contents(const std::vector<Lesson>& lessons, const std::string& title) const {
        std::string items;
        for (const Lesson& lesson : lessons)
            items += element(
                "li", "",
                "<a href=\"#" + escaped(lesson.name) + "\">" + escaped(lesson.title) + "</a>" + element("p", "", escaped(lesson.summary)));
        return "<article id=\"contents\">" + element("header", "", element("h1", "", escaped(title))) +
               element("section", "page", element("ol", "contents", items)) + "</article>\n";
    }

  private:
    std::string html_of(const Text& text) const { return escaped(translated(text, m_catalog)); }

    std::string page(const Player& player, std::size_t index) const {
        const Lesson& lesson = player.lesson();
        const simulation::Stepper& stepper = player.stepper();
        const auto& question = lesson.pages[index].question;
        FigureOptions options = options_for(player);
        options.hide_answer = false;
        const std::string shown = figure(stepper, options) + element("div", "figures", totals(stepper));
        options.hide_answer = true;
        std::string html = question ? element("div", "before", figure(stepper, options)) + element("div", "after", shown) : shown;
        html += element("p", "caption",
                        "<span class=\"number\">" + html_of(msg("Page %1 of %2", index + 1, lesson.pages.size())) + " </span>" +
                            html_of(player.caption()));
        if (question) html += question_block(*question);
        if (index + 1 < lesson.pages.size()) return element("section", "page", html);
        if (lesson.challenge) html += element("p", "remark", html_of(msg("Solve this challenge in the Indoubt console.")));
        if (!lesson.cites.empty()) html += element("p", "remark", html_of(msg("Source: %1", lesson.cites)));
        return element("section", "page", html);
    }

    // A reader cannot step through a page, so the figure is as wide as its moves need. The style sheet scales it to the screen.
    std::string figure(const simulation::Stepper& stepper, FigureOptions options) const {
        const Diagram diagram = make_diagram(stepper, options);
        const double length = options.overview ? diagram.length : diagram.length - diagram.current_begin + 2;
        options.width = std::clamp(400 + 28 * length, 1300.0, options.overview ? 8000.0 : 1800.0);
        options.height = std::clamp(30 + 80.0 * static_cast<double>(diagram.lanes.size()), 240.0, 360.0);
        options.catalog = m_catalog;
        const std::string least_width = std::to_string(static_cast<int>(options.width * 0.7));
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
        const std::vector<Text> violated = violations_to_show(stepper);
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
        FigureOptions whole;
        whole.overview = true;
        return element("section", "page",
                       heading + element("table", "", rows) + element("h3", "", first) + figure(runs->first, whole) +
                           element("h3", "", second) + figure(runs->second, whole));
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
        band(BandStyle::blocked, msg("Blocked: only a restart or a repair can end the doubt"));
        band(BandStyle::partition, msg("Network partition"));
        band(BandStyle::committed, msg("The participant has committed"));
        band(BandStyle::aborted, msg("The participant has aborted"));
        band(BandStyle::lock_wait, msg("Waiting for a lock"));
        band(BandStyle::stalled, msg("The node or its disk has stalled"));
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
    const HtmlWriter writer(catalog);
    const auto article = writer.article(lesson, false);
    if (!article) return article.error();
    return writer.document(lesson.language, lesson.title, *article);
}

base::Result<std::string> course_html(const std::vector<Lesson>& lessons, const base::Catalog* catalog) {
    const HtmlWriter writer(catalog);
    const std::string title = translated(msg("A course on commit protocols"), catalog);
    std::string articles = writer.contents(lessons, title);
    for (const Lesson& lesson : lessons) {
        const auto article = writer.article(lesson, true);
        if (!article) return article.error();
        articles += *article;
    }
    return writer.document(lessons.empty() ? "en" : lessons.front().language, title, articles);
}

}  // namespace indoubt::lessons
