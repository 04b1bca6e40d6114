// SPDX-License-Identifier: GPL-3.0-or-later
// The values of body.data: encode_payment(), compressed with zstd. Payments resemble each other more than they repeat themselves, so the
// first ones become the file's dictionary. Internal to this library; one thread for each object.
#pragma once
#include <memory>
#include <string>
#include <string_view>

#include "storage/read_model/rows.h"
#include "storage/tables/sqlite.h"

struct ZSTD_CDict_s;

namespace indoubt::read_model {

inline constexpr const char* dictionary_schema = "CREATE TABLE dictionary(data BLOB NOT NULL);";

class Bodies {
  public:
    static Result<Bodies> load(storage::Connection& connection);
    // Runs inside the writer's transaction, and may store the dictionary. After a rollback, load() again.
    Result<std::string> encode(storage::Connection& connection, const view::Transaction& payment);
    Result<view::TransactionPtr> decode(std::string_view data) const;
    bool has_dictionary() const { return !m_dictionary.empty(); }

  private:
    std::string m_dictionary;  // Bodies that were compressed before there was one do not refer to it.
    std::string m_sample;
    std::shared_ptr<ZSTD_CDict_s> m_prepared;
};

}  // namespace indoubt::read_model
