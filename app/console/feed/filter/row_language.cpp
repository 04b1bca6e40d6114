// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/filter/row_language.h"

#include "feed/text/localized.h"
#include "view/filter/account_words.h"

namespace indoubt::console::feed {

namespace {

class RowLanguage : public widgets::FilterLanguage {
  public:
    using Problem = Text (*)(const std::string& text);  // empty: there is none
    explicit RowLanguage(Problem problem) : m_problem(problem) {}

    widgets::FilterVerdict check(const QString& text) const override {
        const Text problem = m_problem(text.toStdString());
        if (problem.empty()) return {};
        // Highlighting starts at the first word that causes this error.
        qsizetype from = 0;
        for (qsizetype to = text.indexOf(u' '); to >= 0 && m_problem(text.left(to).toStdString()) != problem; to = text.indexOf(u' ', from))
            from = to + 1;
        if (from == text.size()) from = 0;
        return {false, static_cast<int>(from), static_cast<int>(text.size() - from), localized(problem), {}, {}};
    }
    widgets::CompletionList complete(const QString&, int) const override { return {}; }

  private:
    Problem m_problem;
};

}  // namespace

const widgets::FilterLanguage* accountsLanguage() {
    static const RowLanguage language([](const std::string& text) -> Text { return view::AccountWords(text).problem(); });
    return &language;
}

const widgets::FilterLanguage* positionsLanguage() {
    static const RowLanguage language([](const std::string& text) {
        const auto filter = view::RowFilter::parse(text, view::RowsOf::positions);
        return filter ? Text() : filter.error().message;
    });
    return &language;
}

}  // namespace indoubt::console::feed
