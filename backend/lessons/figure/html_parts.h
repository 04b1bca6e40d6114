// SPDX-License-Identifier: GPL-3.0-or-later
// The parts that an exported lesson and the classroom's pages have in common. html_assets.h has their style sheet.
#pragma once
#include <functional>

#include "lessons/course/comparison.h"
#include "lessons/course/topics.h"
#include "lessons/figure/svg.h"

namespace indoubt::lessons {

std::string element(const std::string& tag, const std::string& css_class, const std::string& html);

class HtmlParts {
  public:
    explicit HtmlParts(const base::Catalog* catalog) : m_catalog(catalog) {}

    const base::Catalog* catalog() const { return m_catalog; }
    std::string html_of(const Text& text) const;
    std::string figure(const simulation::Stepper& stepper, FigureOptions options) const;
    std::string totals(const simulation::Stepper& stepper) const;  // with the violated invariants
    std::string reasons(const Question& question, std::optional<std::size_t> chosen) const;
    std::string compared(const Comparison& runs) const;
    std::string legend() const;
    std::string contents(const std::vector<Topic>& topics, const std::function<std::string(const Lesson&)>& entry) const;

  private:
    const base::Catalog* m_catalog;
};

}  // namespace indoubt::lessons
