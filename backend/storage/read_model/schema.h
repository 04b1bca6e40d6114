// SPDX-License-Identifier: GPL-3.0-or-later
// The payment tables of the read model, and how a payment becomes their rows. Internal to this library.
//
//   payment   one narrow row per attempt or request: id, the PaymentColumns, and route. Indexes: xid, begun, ended, amount, flags.
//   body      data: the whole payment (bodies.h), and sources (PaymentRow), under the same id.
//   route     each distinct route_of() once. Its `type` is the payment type, or an empty string.
//   grams     the full-text index (grams.h), under the same id.
//   grouped   key_hash() of the idempotency keys that have or may get several rows (view::regroup).
//   cancelled each cancelled idempotency key, with every node that has logged it. Only the earliest cancellation of a node is kept.
//   part      the version of each part (parts.h), and how far its rebuild has come.
//   position, progress: the members of Progress.
//   excluded  a temporary table of each snapshot: the ids that Snapshot::exclude() was given.
#pragma once
#include <cstdint>
#include <mutex>
#include <string>
#include <string_view>

#include "storage/read_model/rows.h"
#include "storage/tables/sqlite.h"

namespace indoubt::read_model {

// Increment it when the fold of a payment, its encoding, or a table outside parts.h changes. The whole file is then rebuilt from the logs.
inline constexpr int file_version = 13;
extern const char *const body_schema, *const rows_schema, *const text_schema, *const cancelled_schema;

// The flag of the rows that a list does not show.
std::int64_t hidden_flag(view::Scope scope);

// The condition that skips the excluded payments in a query on `payment`.
inline constexpr const char* not_excluded = "payment.id NOT IN temp.excluded";

// The index payment_amount is sorted within blocks of consecutive ids, so that a batch of new payments changes only its last pages.
// A query needs this condition to use it.
inline constexpr const char* in_any_block =
    "id >> 14 IN (WITH RECURSIVE block(n) AS (SELECT max(id) >> 14 FROM payment UNION ALL SELECT n - 1 FROM block WHERE n > 0) "
    "SELECT n FROM block)";

// The bits of payment.flags. An ordinary committed payment has none. Only a query that says "flags != 0" can use their index.
// Rare flags have high bits, so that "flags >= bit" skips most of that index.
namespace flag {
inline constexpr std::int64_t due = 1 << 0;
inline constexpr std::int64_t rule_hit = 1 << 1;    // a risk rule matched it
inline constexpr std::int64_t refusal = 1 << 2;     // it is aborted, or it or a branch has a reason or a refusal
inline constexpr std::int64_t own_status = 1 << 3;  // it is finished, and its state does not imply its status
inline constexpr std::int64_t superseded = 1 << 4;
inline constexpr std::int64_t request = 1 << 5;
inline constexpr std::int64_t faulted = 1 << 6;
inline constexpr std::int64_t slow = 1 << 7;        // it is finished, and its age is above base::limits::stuck_after_ms
inline constexpr std::int64_t no_legs = 1 << 8;     // an XA transaction, or its content is unknown
inline constexpr std::int64_t no_content = 1 << 9;  // Transaction::payment is null
inline constexpr std::int64_t acted_on = 1 << 10;   // an operator action concerned it
inline constexpr std::int64_t claimed = 1 << 11;
inline constexpr std::int64_t forced = 1 << 12;  // it has a heuristic outcome, damage, or a request for a forced outcome
inline constexpr std::int64_t reminder = 1 << 13;
inline constexpr std::int64_t to_tell = 1 << 14;
inline constexpr std::int64_t locks = 1 << 15;  // it is in doubt, or a branch holds money or waits for a lock
inline constexpr std::int64_t open = 1 << 16;
}  // namespace flag

struct PaymentColumns {
    std::int64_t begun = 0, ended = 0;      // begun_hlc and ended_hlc; 0: unknown
    std::int64_t age = 0;                   // age_ns() of a finished payment; 0 while it is open
    std::int64_t due = 0;                   // next_due_ns()
    std::int64_t amount = 0, currency = 0;  // minor units and Currency::packed(); 0 without content
    std::int64_t state = 0;                 // view::PaymentState
    std::int64_t flags = 0;
};
PaymentColumns columns_of(const view::Transaction& payment);

// The facts that many payments have in common: state, coordinator, cluster, protocol, type, currency, the payer's and payee's nodes,
// status, risk verdict, label, and each branch's node, vote and refusal. A filter term on these facts is evaluated once per route, not once
// per payment.
view::Transaction route_of(const view::Transaction& payment);

// The value of payment.xid. Keys sort as their XIDs do.
std::string xid_key(const Xid& xid);

// The value of route.data, and of body.data before compression. It ends with a checksum.
std::string encode_payment(const view::Transaction& payment);
Result<view::TransactionPtr> decode_payment(std::string_view data);

inline constexpr const char* progress_query =
    "SELECT watermark, follower, node, lsn, hlc FROM progress LEFT JOIN position ORDER BY position.rowid";
Result<Progress> read_progress(storage::Connection& connection);
Result<Progress> read_progress(storage::Connection& connection, storage::Statement& rows);  // `rows` is that query

// The writer locks this while it replaces the file, and a snapshot while it opens the file. Otherwise a snapshot could combine the old
// database with the new write-ahead log.
std::mutex& replacement_mutex();

// The last error of the connection: DATA_LOSS if the file is damaged, and ABORTED if the query was cancelled. Use it instead of
// Connection::error(), whose advice is about logs.
base::Error file_error(const storage::Connection& connection);
base::Error damaged_file(const Text& detail);

// Steps through the rows of a bound statement and resets it. `visit` returns Result<bool>, and false stops.
template <class Visit>
Result<> for_each_row(storage::Connection& connection, storage::Statement& statement, const Visit& visit) {
    Result<bool> more = true;
    while (more.ok() && *more) {
        const storage::Statement::Step step = statement.step();
        if (step == storage::Statement::Step::error)
            more = file_error(connection);
        else
            more = step == storage::Statement::Step::row ? visit() : Result<bool>(false);
    }
    statement.reset();
    return more.ok() ? Result<>(base::Ok{}) : more.error();
}

Result<storage::Statement> prepare_sql(storage::Connection& connection, const std::string& sql);

}  // namespace indoubt::read_model
