// SPDX-License-Identifier: GPL-3.0-or-later
// The alert rules of a cluster, as stored in rules.json in its data directory. Users may read and edit the file while the cluster is
// stopped.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "alerts/rules/rule.h"
#include "alerts/rules/silence.h"

namespace indoubt::rules {

inline constexpr std::string_view book_file = "rules.json";
inline constexpr std::size_t book_bytes_max = 1u << 20;
inline constexpr int book_format = 2;  // increment this when the meaning of the file changes
inline constexpr std::uint32_t default_failed_requests_percent = 20;

struct Book {
    std::vector<Rule> rules;  // by name
    ChannelSettings channels;
    std::vector<Silence> silences = {};                                       // may include some that have ended
    std::vector<Acknowledgement> acknowledgements = {};                       // oldest first
    std::uint32_t failed_requests_percent = default_failed_requests_percent;  // the threshold of the built-in alerts
    friend bool operator==(const Book&, const Book&) = default;
};

std::string written(const Book& book);
// Returns the file with its notification channels disabled, so that a copy of the cluster shows alerts only in the console. Fields written
// by a newer version are preserved, and an unreadable file is returned unchanged.
std::string with_channels_off(const std::string& text);
// Errors: DATA_LOSS, with the problem and its location; FAILED_PRECONDITION if a newer version wrote the file.
base::Result<Book> read_book(std::string_view text);

base::Result<> check_failed_requests_percent(std::int64_t percent);

// Adds the rule, or replaces the rule with the same name. Errors: RESOURCE_EXHAUSTED if the maximum number of rules is reached.
base::Result<> set(Book& book, Rule rule);

}  // namespace indoubt::rules
