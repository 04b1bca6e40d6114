// SPDX-License-Identifier: GPL-3.0-or-later
#include "accounts/sql/storage_engines.h"

#include <cctype>
#include <set>
#include <utility>
#include <vector>

namespace indoubt::sql {
namespace {

// In lower case. A qualified name yields its last part.
std::vector<std::string> words_of(const std::string& text) {
    std::vector<std::string> words(1);
    for (const unsigned char letter : text) {
        if (std::isalnum(letter) != 0 || letter == '_' || letter == '$' || letter >= 0x80)
            words.back() += static_cast<char>(std::tolower(letter));
        else if (letter == '.')
            words.back().clear();
        else if (letter != '`' && !words.back().empty())
            words.emplace_back();
    }
    return words;
}

}  // namespace

std::string written_table(const databases::Rows& unsafe_tables, const databases::Rows& programs) {
    std::set<std::string> used{"indoubt_debit", "indoubt_credit", "indoubt_journal"}, written{"indoubt_journal", "indoubt_accounts"};
    for (std::size_t known = 0; known != used.size();) {
        known = used.size();
        for (const databases::Row& program : programs) {
            if (!used.contains(words_of(databases::text(program, 0)).front())) continue;
            std::string before, two_before;
            for (const std::string& word : words_of(databases::text(program, 1))) {
                if (word == "ignore" || word == "low_priority") continue;
                const bool writes = before == "update" || before == "insert" || before == "replace" || before == "into" ||
                                    (two_before == "delete" && before == "from");
                if (writes) written.insert(word);
                used.insert(word);
                two_before = std::exchange(before, word);
            }
        }
    }
    for (const databases::Row& table : unsafe_tables)
        if (std::string name = databases::text(table, 0); written.contains(words_of(name).front())) return name;
    return {};
}

}  // namespace indoubt::sql
