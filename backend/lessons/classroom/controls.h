// SPDX-License-Identifier: GPL-3.0-or-later
// The buttons and links of the classroom's pages. resources/classroom/classroom.js sends a button's `data-do` and `data-value` to the
// server.
#pragma once
#include "lessons/figure/html_parts.h"

namespace indoubt::lessons {

std::string attribute(const std::string& name, const std::string& value);
std::string action_attributes(const std::string& action, const std::string& value = {});
std::string run_link(const std::string& lesson, const std::string& bookmark, const std::string& html);

class Controls : public HtmlParts {
  public:
    using HtmlParts::HtmlParts;

    std::string text(const std::string& tag, const std::string& css_class, const Text& words) const;
    std::string button(const Text& label, const std::string& action, const std::string& value = {},
                       const std::string& attributes = {}) const;
    std::string confirmation(const Text& question) const;  // an attribute that makes a button ask first
    std::string reveal_button(const std::string& lesson, std::size_t page, const std::vector<std::size_t>& counts,
                              const std::string& attributes = {}) const;
    std::string menu(const std::string& id, const Text& label, const std::string& html) const;
    std::string header(const Text& title, const std::string& tools) const;
    // How many students have chosen each answer. It does not say which one is correct.
    std::string tally(const Question& question, const std::vector<std::size_t>& counts, std::size_t students) const;
};

}  // namespace indoubt::lessons
