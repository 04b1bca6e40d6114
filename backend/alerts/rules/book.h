// SPDX-License-Identifier: GPL-3.0-or-later
// The rules of a cluster as its data directory keeps them, in rules.json, which people may read and edit while it does not run.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "alerts/rules/rule.h"
#include "alerts/rules/silence.h"

namespace indoubt::rules {

inline constexpr std::string_view book_file = "rules.json";
inline constexpr std::size_t book_bytes_max = 1u << 20;
inline constexpr int book_format = 1;  // counted up by whoever changes what the file means

struct Book {
    std::vector<Rule> rules;  // by name
    ChannelSettings channels;
    std::vector<Silence> silences = {};                  // may include some that have ended
    std::vector<Acknowledgement> acknowledgements = {};  // oldest first
    friend bool operator==(const Book&, const Book&) = default;
};

std::string written(const Book& book);
// The same file for a copy of the cluster, whose alerts are to stay in its windows. What a newer version wrote stays; what cannot be read
// is left as it is.
std::string with_channels_off(const std::string& text);
// DATA_LOSS says what is wrong and where; FAILED_PRECONDITION: a newer version of this program has written it.
base::Result<Book> read_book(std::string_view text);

// The rule takes the place of one with its name. RESOURCE_EXHAUSTED: there are as many as may be.
base::Result<> set(Book& book, Rule rule);

}  // namespace indoubt::rules
