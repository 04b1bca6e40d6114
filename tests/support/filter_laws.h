// SPDX-License-Identifier: GPL-3.0-or-later
// Checks a filtered list against set algebra: `and` must intersect, `or` unite and `not` complement what the single terms select.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "base/prng.h"
#include "base/result.h"

namespace indoubt::tests {

class FilterLaws {
  public:
    using Selection = std::vector<bool>;  // one for each row of the list
    using Select = std::function<base::Result<Selection>(const std::string& filter)>;

    FilterLaws(std::vector<std::string> terms, Select select) : m_terms(std::move(terms)), m_select(std::move(select)) {}

    // Describes the first violation, or returns an empty string. Each term must select some rows but not all, or it would prove nothing.
    std::string violation() {
        for (const std::string& term : m_terms) {
            const auto rows = m_select(term);
            if (!rows) return term + ": " + rows.error().message.english();
            if (*rows == Selection(rows->size(), true) || *rows == Selection(rows->size(), false))
                return term + " selects all rows or none";
            m_selections.push_back(*rows);
        }
        for (int i = 0; i < 300; ++i) {
            const Expression expression = random_expression(3);
            const auto rows = m_select(expression.text);
            if (!rows) return expression.text + ": " + rows.error().message.english();
            if (*rows != expression.rows) return expression.text + " selects the wrong rows";
        }
        return {};
    }

  private:
    enum class Binding : std::uint8_t { disjunction, conjunction, operand };
    struct Expression {
        std::string text;
        Selection rows;
        Binding binding;
        std::string within(Binding outer) const { return binding < outer ? "(" + text + ")" : text; }
    };

    Expression random_expression(int depth) {
        const std::uint64_t kind = depth == 0 ? 0 : m_random.below(4);
        if (kind == 0) {
            const std::size_t term = m_random.below(m_terms.size());
            return {m_terms[term], m_selections[term], Binding::operand};
        }
        Expression left = random_expression(depth - 1);
        if (kind == 1) {
            left.rows.flip();
            return {(m_random.chance(500) ? "not " : "-") +
                        (left.text.starts_with("not ") ? "(" + left.text + ")" : left.within(Binding::operand)),
                    left.rows, Binding::operand};
        }
        const Expression right = random_expression(depth - 1);
        const Binding binding = kind == 2 ? Binding::conjunction : Binding::disjunction;
        for (std::size_t i = 0; i < left.rows.size(); ++i)
            left.rows[i] = kind == 2 ? left.rows[i] && right.rows[i] : left.rows[i] || right.rows[i];
        const char* word = kind == 3 ? " or " : m_random.chance(500) ? " and " : " ";
        return {left.within(binding) + word + right.within(binding), left.rows, binding};
    }

    std::vector<std::string> m_terms;
    Select m_select;
    std::vector<Selection> m_selections;
    base::Prng m_random{62};
};

}  // namespace indoubt::tests
