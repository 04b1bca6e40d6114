// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/classroom/controls.h"

#include <fmt/format.h>

#include <numeric>

namespace indoubt::lessons {

std::string attribute(const std::string& name, const std::string& value) { return " " + name + "=\"" + escaped(value) + "\""; }

std::string action_attributes(const std::string& action, const std::string& value) {
    return attribute("data-do", action) + attribute("data-value", value);
}

std::string run_link(const std::string& lesson, const std::string& bookmark, const std::string& html) {
    std::string target = "#lesson=";
    for (const char c : lesson)
        target += std::isalnum(static_cast<unsigned char>(c)) || c == '-' ? std::string(1, c)
                                                                          : fmt::format("%{:02X}", static_cast<unsigned char>(c));
    return "<a" + attribute("href", bookmark.empty() ? target : target + "&run=" + bookmark) + ">" + html + "</a>";
}

std::string Controls::text(const std::string& tag, const std::string& css_class, const Text& words) const {
    return element(tag, css_class, html_of(words));
}

std::string Controls::button(const Text& label, const std::string& action, const std::string& value, const std::string& attributes) const {
    return "<button" + action_attributes(action, value) + attributes + ">" + html_of(label) + "</button>";
}

std::string Controls::confirmation(const Text& question) const { return " data-confirm=\"" + html_of(question) + "\""; }

std::string Controls::reveal_button(const std::string& lesson, std::size_t page, const std::vector<std::size_t>& counts,
                                    const std::string& attributes) const {
    const bool unanswered = std::reduce(counts.begin(), counts.end()) == 0;
    const std::string asks = unanswered ? confirmation(msg("No student has answered yet. Reveal the answer to the whole class?")) : "";
    return button(msg("Reveal the answer"), "reveal", fmt::format("{} {}", page, lesson), attributes + asks);
}

std::string Controls::menu(const std::string& id, const Text& label, const std::string& html) const {
    return "<details class=\"menu\"" + attribute("id", id) + ">" + text("summary", "", label) + element("div", "", html) + "</details>";
}

std::string Controls::header(const Text& title, const std::string& tools) const {
    const std::string language = button(base::verbatim(catalog() ? "English" : "中文"), "language", catalog() ? "en" : "zh_CN");
    return element("header", "", text("h1", "", title) + element("div", "row", tools + language));
}

std::string Controls::tally(const Question& question, const std::vector<std::size_t>& counts, std::size_t students) const {
    const std::size_t answered = std::reduce(counts.begin(), counts.end());
    std::string rows;
    for (std::size_t i = 0; i < counts.size(); ++i)
        rows += fmt::format(R"(<span>{0}. {1}</span><progress aria-hidden="true" value="{2}" max="{3}"></progress><b>{2}</b>)", i + 1,
                            escaped(question.answers[i].text), counts[i], std::max<std::size_t>(answered, 1));
    return element("div", "tally", rows) + text("p", "remark", msg("Students who have answered: %1 of %2", answered, students));
}

}  // namespace indoubt::lessons
