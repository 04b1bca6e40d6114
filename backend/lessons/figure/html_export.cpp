// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/figure/html_export.h"

#include <algorithm>

#include "lessons/course/comparison.h"
#include "lessons/figure/html_assets.h"
#include "lessons/figure/html_parts.h"
#include "lessons/figure/lettering.h"
#include "lessons/figure/svg.h"

namespace indoubt::lessons {

namespace {

class HtmlWriter : private HtmlParts {
  public:
    explicit HtmlWriter(const base::Catalog* catalog) : HtmlParts(catalog) {}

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

    std::string contents_page(const std::vector<Topic>& topics, const std::string& title) const {
        const auto entry = [](const Lesson& lesson) {
            return "<a href=\"#" + escaped(lesson.name) + "\">" + escaped(lesson.title) + "</a>" +
                   element("p", "", escaped(lesson.summary));
        };
        return "<article id=\"contents\">" + element("header", "", element("h1", "", escaped(title))) +
               element("section", "page", contents(topics, entry)) + "</article>\n";
    }

  private:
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
        if (lesson.challenge)
            html += element(
                "p", "remark",
                html_of(msg("To solve this challenge, join your trainer's classroom in a browser, or open it in the Indoubt console.")));
        if (!lesson.cites.empty()) html += element("p", "remark", html_of(msg("Source: %1", lesson.cites)));
        return element("section", "page", html);
    }

    std::string question_block(const Question& question) const {
        std::string choices;
        for (const Answer& answer : question.answers) choices += element("li", "", escaped(answer.text));
        const std::string answer = element("summary", "", html_of(msg("Answer"))) + reasons(question, {});
        return element("div", "question",
                       element("h3", "", escaped(question.ask)) + element("ol", "before", choices) + element("details", "", answer));
    }

    std::string comparison(const Player& player) const {
        const std::string heading = element("h2", "", html_of(msg("The same payments and failures under another protocol")));
        const auto runs = compare_with_protocol(player, player.lesson().compare_with);
        if (!runs) return element("section", "page", heading + element("p", "", html_of(runs.error().message)));
        return element("section", "page", heading + compared(*runs));
    }

    std::string navigation() const {
        const std::string next = html_of(msg("Next"));
        return "<nav hidden><button id=\"back\">" + html_of(msg("Back")) +
               "</button><progress></progress><button id=\"next\" data-next=\"" + next + "\" data-reveal=\"" +
               html_of(msg("Show the answer")) + "\">" + next + "</button></nav>\n";
    }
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
    const std::vector<Topic> topics = by_topic(lessons);
    std::string articles = writer.contents_page(topics, title);
    for (const Topic& topic : topics)
        for (const Lesson* lesson : topic.lessons) {
            const auto article = writer.article(*lesson, true);
            if (!article) return article.error();
            articles += *article;
        }
    return writer.document(lessons.empty() ? "en" : lessons.front().language, title, articles);
}

}  // namespace indoubt::lessons
