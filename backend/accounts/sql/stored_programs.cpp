// SPDX-License-Identifier: GPL-3.0-or-later
#include "accounts/sql/stored_programs.h"

#include <cctype>
#include <set>
#include <utility>
#include <vector>

#include "base/strings.h"

namespace indoubt::sql {
namespace {

// In lower case. A qualified name yields its last part.
std::vector<std::string> words_of(const std::string& text) {
    std::vector<std::string> words(1);
    for (const unsigned char letter : text) {
        if (std::isalnum(letter) != 0 || letter == '_' || letter == '$' || letter >= 0x80)
            words.back() += base::lower(static_cast<char>(letter));
        else if (letter == '.')
            words.back().clear();
        else if (letter != '`' && !words.back().empty())
            words.emplace_back();
    }
    return words;
}

std::string first_among(const databases::Rows& rows, const std::set<std::string>& names) {
    for (const databases::Row& row : rows)
        if (std::string name = databases::text(row, 0); !name.empty() && names.contains(words_of(name).front())) return name;
    return {};
}

}  // namespace

BranchReach::BranchReach(const databases::Rows& programs) {
    for (std::size_t known = 0; known != m_used.size() + m_written.size();) {
        known = m_used.size() + m_written.size();
        for (const databases::Row& program : programs) {
            if (!(databases::text(program, 2) == "1" ? m_written : m_used).contains(words_of(databases::text(program, 0)).front()))
                continue;
            std::string before, two_before;
            for (const std::string& word : words_of(databases::text(program, 1))) {
                if (word == "ignore" || word == "low_priority") continue;
                const bool writes = before == "update" || before == "insert" || before == "replace" || before == "into" ||
                                    (two_before == "delete" && before == "from");
                if (writes) m_written.insert(word);
                m_used.insert(word);
                two_before = std::exchange(before, word);
            }
        }
    }
}

std::string BranchReach::first_written(const databases::Rows& tables) const { return first_among(tables, m_written); }
std::string BranchReach::first_called(const databases::Rows& routines) const { return first_among(routines, m_used); }

}  // namespace indoubt::sql
