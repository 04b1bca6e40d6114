// SPDX-License-Identifier: GPL-3.0-or-later
// XA transactions in words, for the terminal. The functions named *_word also give values of the JSON output.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "xa/recovery/wording.h"

namespace indoubt::cli {

std::string_view state_word(recovery::BranchState state);
std::string_view source_word(recovery::Decision::Source source);
std::string_view kind_word(recovery::Entry::Kind kind);

std::string age_text(const recovery::Transaction& transaction, std::int64_t now_ms);  // "at least 5 min 2 s"
std::string prepared_at_text(const recovery::Transaction& transaction);               // the servers that list it
std::string origin_text(const databases::Maker& maker);                               // its manager; if that is unknown, also its global id
std::string failure_word(const base::Error& error);  // of a server that cannot be checked: "unreachable" or "inaccessible"

void say_heading(const recovery::Transaction& transaction);  // its ids and its recorded decision
void say_history(const std::vector<recovery::Entry>& entries, bool with_ids);
void say_mixed_outcome(const recovery::Transaction& transaction);
void say_unconfirmed(const recovery::Transaction& transaction);  // its branches that have vanished or are hidden, and what to do
void say_unchecked(const std::vector<std::string>& servers);

}  // namespace indoubt::cli
