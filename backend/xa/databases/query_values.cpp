// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/query_values.h"

#include <algorithm>
#include <cctype>

namespace indoubt::databases {

namespace {

constexpr std::size_t shown_digits_max = 11;  // a card number has at least 12

bool is_in_word(char letter) { return std::isalnum(static_cast<unsigned char>(letter)) != 0 || letter == '_' || (letter & 0x80) != 0; }

// These return the length of the first token of `rest`. An unterminated token extends to the end.
std::size_t length_of_word(std::string_view rest) {
    return static_cast<std::size_t>(std::find_if_not(rest.begin(), rest.end(), is_in_word) - rest.begin());
}

std::size_t length_up_to(std::string_view rest, std::string_view end, std::size_t from) {
    const std::size_t at = rest.find(end, from);
    return at == std::string_view::npos ? rest.size() : at + end.size();
}

std::size_t length_in_quotes(std::string_view rest, bool backslash_escapes) {
    for (std::size_t at = 1; at < rest.size(); ++at) {
        const bool quote = rest[at] == rest.front(), doubled = quote && at + 1 < rest.size() && rest[at + 1] == rest.front();
        if (quote && !doubled) return at + 1;
        if (doubled || (backslash_escapes && rest[at] == '\\')) ++at;
    }
    return rest.size();
}

// PostgreSQL's $tag$text$tag$; 0 for anything else, such as $1.
std::size_t length_in_dollars(std::string_view rest) {
    const std::size_t tag = length_of_word(rest.substr(1)) + 2;
    return tag <= rest.size() && rest[tag - 1] == '$' ? length_up_to(rest, rest.substr(0, tag), tag) : 0;
}

}  // namespace

std::string without_values(std::string_view query, Engine engine) {
    const bool mariadb = engine != Engine::postgresql;
    std::string shown;
    std::string_view before;  // the previous token
    while (!query.empty()) {
        const char first = query.front();
        std::size_t length = 1;
        std::string_view instead;
        if (first == '\'' || (mariadb && first == '"')) {
            length = length_in_quotes(query, mariadb || before == "E" || before == "e");
            instead = "'?'";
        } else if (first == (mariadb ? '`' : '"')) {  // a name
            length = length_in_quotes(query, false);
        } else if (!mariadb && first == '$' && length_in_dollars(query) > 0) {
            length = length_in_dollars(query);
            instead = "'?'";
        } else if (query.starts_with("/*")) {  // a quote in a comment starts no string
            length = length_up_to(query, "*/", 2);
        } else if (query.starts_with(mariadb ? "-- " : "--") || (mariadb && first == '#')) {
            length = length_up_to(query, "\n", 1);
        } else if (is_in_word(first)) {
            length = length_of_word(query);
            if (first >= '0' && first <= '9' && length > shown_digits_max) instead = "?";
        }
        before = query.substr(0, length);
        shown += instead.empty() ? before : instead;
        query.remove_prefix(length);
    }
    return shown;
}

}  // namespace indoubt::databases
