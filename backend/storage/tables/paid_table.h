// SPDX-License-Identifier: GPL-3.0-or-later
// The table of paid keys (engine/ports/paid.h) and its checksums. A missing row lets a key pay again, and SQLite does not notice a changed
// key. The keys are therefore divided into buckets, and `paid_sums` has the number of rows and the sum of their checksums for each bucket.
// Rows are read only together with their whole bucket. Internal to storage/.
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "engine/ports/paid.h"
#include "storage/tables/sqlite.h"

namespace indoubt::storage {

// In paid_unread, the records up to `lsn` must still be read for the table. The column `searchable` is 2 if the rows are only
// being checked against them, so that an unreadable record is no loss.
extern const char* const paid_tables;
// Creates paid_sums from the rows. These three run inside the caller's transaction.
base::Result<> add_paid_sums(Connection& connection);
base::Result<> mark_all_unread(Connection& connection, bool only_to_check = false);
base::Result<> clear_paid_table(Connection& connection);

inline constexpr std::int64_t paid_buckets = 16384;
std::int64_t bucket_of(const base::Digest128& key);

class PaidInserter {
  public:
    static base::Result<PaidInserter> prepare(Connection& connection);
    // A key commits only once, so a later entry can only add the content of the payment. False: the disk failed.
    bool insert(Connection& connection, const ports::Paid& paid);

  private:
    Statement m_insert, m_complete, m_add_to_sum;
};

class PaidBuckets {
  public:
    using Take = std::function<void(const ports::Paid&)>;
    static base::Result<PaidBuckets> prepare(Connection& connection);
    // Reads whole buckets from `first` on, in key order: at least one, and more until `rows` are read. Returns the next bucket, or nothing
    // if these buckets are damaged. The rows that `take` has received are then unreliable.
    base::Result<std::optional<std::int64_t>> read(Connection& connection, std::int64_t first, std::int64_t rows, const Take& take);

  private:
    base::Result<std::optional<std::int64_t>> compare(Connection& connection, std::int64_t first, std::int64_t rows, const Take& take);

    Statement m_sums, m_rows;
};

// Copies the keys of the payments that ended before that second. DATA_LOSS if the table is damaged or incomplete.
base::Result<> copy_paid_keys(Connection& from, Connection& to, std::int64_t before_s);

// True also for a schema without checksums.
base::Result<bool> paid_table_is_intact(Connection& connection);

}  // namespace indoubt::storage
