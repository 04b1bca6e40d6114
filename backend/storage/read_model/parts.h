// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of the read model that are computed from its stored payments alone. Each has a version of its own, so that an upgrade
// rebuilds only those that have changed, and reads no log for it. Internal to this library.
#pragma once
#include <cstdint>
#include <optional>

#include "storage/read_model/rows.h"
#include "storage/tables/sqlite.h"

namespace indoubt::read_model {

// Increment the version of what you change. Everything else is covered by file_version (schema.h).
inline constexpr int rows_version = 1;    // the tables payment and route, their indexes, columns_of() and route_of()
inline constexpr int text_version = 2;    // the tables grams and name, grams_of() and view::name_words()
inline constexpr int totals_version = 1;  // the table minute, and summary::Tally

// For each part that is being rebuilt, the id of the first payment that it lacks.
struct Unbuilt {
    std::optional<std::int64_t> rows, text, totals;
    bool any() const { return rows || text || totals; }
};

// Replaces the parts of another version with empty ones. Both functions run inside the writer's transaction.
Result<Unbuilt> empty_outdated_parts(storage::Connection& connection, bool is_new_file);
Result<> save_unbuilt(storage::Connection& connection, const Unbuilt& unbuilt);

}  // namespace indoubt::read_model
