// SPDX-License-Identifier: GPL-3.0-or-later
// The FTS5 index `grams`: one document per payment. It yields candidates, which the filter then matches exactly. Internal to this library.
//
// A document's tokens are the byte trigrams of its texts in normalised spelling, its amounts, both ends of the part of its XID that
// is unique, hashes of its key, of the key that it follows and of its whole references, and its likeness tokens. FTS5's own trigram
// tokenizer counts characters, so it could not find a Chinese name of one or two characters.
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "storage/tables/sqlite.h"
#include "view/fold/transaction.h"

namespace indoubt::read_model {

std::string grams_of(const view::Transaction& payment);

inline constexpr std::size_t xid_own_digits = 16;  // the digits before these depend only on the cluster and the coordinator
inline constexpr std::size_t xid_token_digits = 4;
std::int64_t key_hash(std::string_view key);
std::string key_token(std::string_view key);
// A hash of the amount with each pair of a debited and a credited account. A payment shares one with all that repeat it (view::repeats).
std::vector<std::string> likeness_tokens(const events::Payment& payment);
std::string amount_token(std::int64_t minor);
std::string xid_head_token(std::string_view own_digits);  // both need at least xid_token_digits hexadecimal digits
std::string xid_tail_token(std::string_view digits);

// Makes FTS5 queries for parts of a text.
class GramQueries {
  public:
    explicit GramQueries(storage::Connection& connection) : m_connection(connection) {}
    // They return an empty string if the index cannot narrow the search.
    std::string text(std::string_view spelled);
    std::string account(std::string_view key);
    static std::string whole_reference(std::string_view spelled);  // a key, or a reference other than the file

  private:
    bool is_common(const std::string& token);
    bool is_dense(storage::Statement& probe, const char* sql, const std::string& token);
    storage::Connection& m_connection;
    storage::Statement m_newest, m_oldest;
    std::map<std::string, bool> m_common;
};

}  // namespace indoubt::read_model
