// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/paid_table.h"

#include <sqlite3.h>

#include <limits>
#include <map>

#include "storage/tables/index_file.h"
#include "storage/tables/record_reader.h"
#include "wire/checksum.h"

namespace indoubt::storage {

const char* const paid_tables =
    "CREATE TABLE paid(key BLOB PRIMARY KEY, xid BLOB NOT NULL, payment BLOB NOT NULL, ended INTEGER NOT NULL) WITHOUT ROWID;"
    "CREATE TABLE paid_unread(id INTEGER PRIMARY KEY CHECK(id = 1), lsn INTEGER NOT NULL, searchable INTEGER NOT NULL);";

namespace {

constexpr int bucket_shift = 50;
constexpr int first_schema_with_sums = 9;
static_assert(paid_buckets == std::int64_t{1} << (64 - bucket_shift));

constexpr const char* add_to_sum =
    "INSERT INTO paid_sums VALUES(?1, ?2, ?3) ON CONFLICT(bucket) DO UPDATE SET rows = rows + excluded.rows, sum = sum + excluded.sum";

// Big-endian, so that the bytes sort as the digest does.
std::string digest_bytes(const base::Digest128& digest) {
    std::string bytes(16, '\0');
    for (std::size_t i = 0; i < 8; ++i) {
        bytes[i] = static_cast<char>(digest.high >> (56 - 8 * i));
        bytes[8 + i] = static_cast<char>(digest.low >> (56 - 8 * i));
    }
    return bytes;
}

base::Digest128 digest_of(std::string_view bytes) {
    base::Digest128 digest;
    if (bytes.size() != 16) return digest;
    for (std::size_t i = 0; i < 8; ++i) {
        digest.high = digest.high << 8 | static_cast<unsigned char>(bytes[i]);
        digest.low = digest.low << 8 | static_cast<unsigned char>(bytes[8 + i]);
    }
    return digest;
}

std::string first_key_of(std::int64_t bucket) {
    return bucket == paid_buckets ? std::string(17, '\xff') : digest_bytes({static_cast<std::uint64_t>(bucket) << bucket_shift, 0});
}

// The payment has a checksum of its own, because it may be added to a row later.
std::int64_t payment_checksum(std::string_view key, std::string_view payment) {
    return payment.empty() ? 0 : wire::crc32c(payment, wire::crc32c(key));
}

std::int64_t row_checksum(std::string_view key, std::string_view xid, std::string_view payment, std::int64_t ended_s) {
    return payment_checksum(key, payment) + wire::crc32c(std::to_string(ended_s), wire::crc32c(xid, wire::crc32c(key)));
}

struct BucketSum {
    std::int64_t rows = 0, sum = 0;
    friend bool operator==(const BucketSum&, const BucketSum&) = default;
};
using BucketSums = std::map<std::int64_t, BucketSum>;

// The columns are key, xid, payment and ended.
ports::Paid count_row(const Statement& row, BucketSums& sums) {
    const ports::Paid paid{digest_of(row.bytes(0)), xid_of(row.bytes(1)), row.number(3), digest_of(row.bytes(2))};
    BucketSum& bucket = sums[bucket_of(paid.key)];
    ++bucket.rows;
    bucket.sum += row_checksum(row.bytes(0), row.bytes(1), row.bytes(2), row.number(3));
    return paid;
}

bool add_to_bucket(Statement& statement, std::int64_t bucket, const BucketSum& added) {
    statement.bind(1, bucket);
    statement.bind(2, added.rows);
    statement.bind(3, added.sum);
    return statement.run();
}

}  // namespace

std::int64_t bucket_of(const base::Digest128& key) { return static_cast<std::int64_t>(key.high >> bucket_shift); }

base::Result<> add_paid_sums(Connection& connection) {
    const auto created = connection.execute(
        "DROP TABLE IF EXISTS paid_sums;CREATE TABLE paid_sums(bucket INTEGER PRIMARY KEY, rows INTEGER NOT NULL, sum INTEGER NOT NULL)");
    if (!created) return created.error();
    Statement select, add;
    if (auto prepared = prepare_all(connection, {{&select, "SELECT key, xid, payment, ended FROM paid"}, {&add, add_to_sum}}); !prepared)
        return prepared;
    BucketSums sums;
    for (auto step = select.step(); step != Statement::Step::done; step = select.step()) {
        if (step == Statement::Step::error) return connection.error(Operation::reading_paid);
        count_row(select, sums);
    }
    for (const auto& [bucket, sum] : sums)
        if (!add_to_bucket(add, bucket, sum)) return connection.error(Operation::migrate);
    return base::Ok{};
}

base::Result<> mark_all_unread(Connection& connection, bool only_to_check) {
    const auto last = last_record(connection);
    if (!last) return last.error();
    if (*last == 0) return base::Ok{};
    const std::string sql = "INSERT INTO paid_unread VALUES(1, " + std::to_string(*last) + (only_to_check ? ", 2)" : ", 0)") +
                            " ON CONFLICT(id) DO UPDATE SET lsn = excluded.lsn, searchable = 0";
    return connection.execute(sql.c_str());
}

base::Result<> clear_paid_table(Connection& connection) {
    if (auto cleared = connection.execute("DELETE FROM paid;DELETE FROM paid_sums"); !cleared) return cleared;
    return mark_all_unread(connection);
}

base::Result<PaidInserter> PaidInserter::prepare(Connection& connection) {
    PaidInserter inserter;
    const auto prepared =
        prepare_all(connection, {{&inserter.m_insert, "INSERT INTO paid VALUES(?1, ?2, ?3, ?4) ON CONFLICT(key) DO NOTHING"},
                                 {&inserter.m_complete, "UPDATE paid SET payment = ?3 WHERE key = ?1 AND xid = ?2 AND length(payment) = 0"},
                                 {&inserter.m_add_to_sum, add_to_sum}});
    if (!prepared) return prepared.error();
    return inserter;
}

bool PaidInserter::insert(Connection& connection, const ports::Paid& paid) {
    const std::string key = digest_bytes(paid.key), xid = xid_key(paid.xid);
    const std::string payment = paid.payment == base::Digest128{} ? std::string() : digest_bytes(paid.payment);
    for (Statement* statement : {&m_insert, &m_complete}) {
        statement->bind(1, key);
        statement->bind(2, xid);
        statement->bind(3, payment);
    }
    m_insert.bind(4, paid.ended_s);
    if (!m_insert.run()) return false;
    if (sqlite3_changes(connection.get()) > 0)
        return add_to_bucket(m_add_to_sum, bucket_of(paid.key), {1, row_checksum(key, xid, payment, paid.ended_s)});
    if (!m_complete.run()) return false;
    return sqlite3_changes(connection.get()) == 0 || add_to_bucket(m_add_to_sum, bucket_of(paid.key), {0, payment_checksum(key, payment)});
}

base::Result<PaidBuckets> PaidBuckets::prepare(Connection& connection) {
    PaidBuckets buckets;
    const auto prepared =
        prepare_all(connection, {{&buckets.m_sums, "SELECT bucket, rows, sum FROM paid_sums WHERE bucket >= ?1 ORDER BY bucket"},
                                 {&buckets.m_rows, "SELECT key, xid, payment, ended FROM paid WHERE key >= ?1 AND key < ?2 ORDER BY key"}});
    if (!prepared) return prepared.error();
    return buckets;
}

base::Result<std::optional<std::int64_t>> PaidBuckets::read(Connection& connection, std::int64_t first, std::int64_t rows,
                                                            const Take& take) {
    // Both tables must be read in one transaction.
    if (auto begun = connection.execute("BEGIN"); !begun) return begun.error();
    auto next = compare(connection, first, rows, take);
    if (!next && connection.result_code() == SQLITE_CORRUPT) next = std::optional<std::int64_t>();
    m_sums.reset();
    m_rows.reset();
    (void)connection.execute("ROLLBACK");
    return next;
}

base::Result<std::optional<std::int64_t>> PaidBuckets::compare(Connection& connection, std::int64_t first, std::int64_t rows,
                                                               const Take& take) {
    BucketSums expected, found;
    std::int64_t end = paid_buckets;
    m_sums.bind(1, first);
    for (auto step = m_sums.step(); step != Statement::Step::done; step = m_sums.step()) {
        if (step == Statement::Step::error) return connection.error(Operation::reading_paid);
        const std::int64_t bucket = m_sums.number(0), count = m_sums.number(1);
        if (bucket < first || bucket >= paid_buckets || count <= 0) return std::optional<std::int64_t>();
        if (rows <= 0 && bucket > first) {
            end = bucket;
            break;
        }
        expected[bucket] = {count, m_sums.number(2)};
        rows = count < rows ? rows - count : 0;
    }
    const std::string from = first_key_of(first), until = first_key_of(end);
    m_rows.bind(1, from);
    m_rows.bind(2, until);
    for (auto step = m_rows.step(); step != Statement::Step::done; step = m_rows.step()) {
        if (step == Statement::Step::error) return connection.error(Operation::reading_paid);
        take(count_row(m_rows, found));
    }
    return found == expected ? std::optional(end) : std::nullopt;
}

base::Result<> copy_paid_keys(Connection& from, Connection& to, std::int64_t before_s) {
    constexpr std::int64_t page_rows = 20'000;
    const auto incomplete = from.number("SELECT count(*) FROM paid_unread WHERE lsn != 0 AND searchable != 2");
    auto buckets = PaidBuckets::prepare(from);
    if (!incomplete || *incomplete != 0 || !buckets) return base::data_loss({});
    auto inserter = PaidInserter::prepare(to);
    if (!inserter) return inserter.error();
    if (auto begun = to.execute("BEGIN"); !begun) return begun;
    for (std::int64_t bucket = 0; bucket < paid_buckets;) {
        bool written = true;
        const auto next = buckets->read(from, bucket, page_rows, [&](const ports::Paid& paid) {
            written = written && (paid.ended_s >= before_s || inserter->insert(to, paid));
        });
        if (!written) return to.error(Operation::write);
        if (!next || !*next) return base::data_loss({});
        bucket = **next;
    }
    return to.execute("COMMIT");
}

base::Result<bool> paid_table_is_intact(Connection& connection) {
    const auto version = connection.number("PRAGMA user_version");
    if (!version) return version.error();
    if (*version < first_schema_with_sums) return true;
    auto buckets = PaidBuckets::prepare(connection);
    if (!buckets) return buckets.error();
    const auto next = buckets->read(connection, 0, std::numeric_limits<std::int64_t>::max(), [](const ports::Paid&) {});
    if (!next) return next.error();
    return next->has_value();
}

}  // namespace indoubt::storage
