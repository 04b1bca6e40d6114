// SPDX-License-Identifier: GPL-3.0-or-later
// The payments that an FTS5 query finds, one bit each. They are read newest first and only as far as the caller asks, so the first page
// for a common word does not read the word's whole list. Internal to this library; one thread.
#pragma once
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "storage/read_model/rows.h"
#include "storage/tables/sqlite.h"

namespace indoubt::read_model {

// Up to this many candidates are looked up by id and sorted. More are found sooner by a scan in the order of the list.
inline constexpr std::size_t few_max = 8192;
using FewIds = std::optional<std::vector<std::int64_t>>;  // sorted; nothing: there are more than few_max

class Candidates {
  public:
    Candidates(storage::Connection& connection, std::string query);
    Candidates(const Candidates&) = delete;  // the statement refers to m_query
    Candidates& operator=(const Candidates&) = delete;

    Result<FewIds> start();
    Result<bool> contains(std::int64_t id);  // after start()

  private:
    Result<> advance();
    storage::Connection& m_connection;
    std::string m_query;
    storage::Statement m_rows;
    std::int64_t m_reached = std::numeric_limits<std::int64_t>::max();  // every candidate from this id on has been read; 0 at the end
    std::vector<bool> m_found;                                          // by id
};

}  // namespace indoubt::read_model
