// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/read_model/totals.h"

#include <algorithm>
#include <initializer_list>
#include <set>
#include <string>

#include "storage/read_model/bodies.h"
#include "storage/read_model/schema.h"
#include "view/summary/fields.h"
#include "wire/checksum.h"
#include "wire/decoder.h"
#include "wire/encoder.h"

namespace indoubt::read_model {
namespace {

constexpr std::int64_t tally_ns = 60'000'000'000;
constexpr std::int64_t notable_flags = flag::open | flag::slow | flag::forced;

summary::Span span_of_minute(std::int64_t minute) { return {minute * tally_ns, (minute + 1) * tally_ns - 1}; }

// `take` returns a Result<> for each row.
template <class Take>
Result<> for_each_result(storage::Connection& connection, const std::string& sql, std::initializer_list<std::int64_t> parameters,
                         const Take& take) {
    auto statement = storage::Statement::prepare(connection, sql.c_str());
    if (!statement) return file_error(connection);
    int index = 0;
    for (const std::int64_t value : parameters) statement->bind(++index, value);
    for (auto step = statement->step(); step != storage::Statement::Step::done; step = statement->step()) {
        if (step == storage::Statement::Step::error) return file_error(connection);
        if (auto taken = take(*statement); !taken) return taken;
    }
    return base::Ok{};
}

Result<std::set<std::int64_t>> select_minutes(storage::Connection& connection, const std::string& sql,
                                              std::initializer_list<std::int64_t> parameters) {
    std::set<std::int64_t> minutes;
    const auto read = for_each_result(connection, sql, parameters, [&](const storage::Statement& row) -> Result<> {
        minutes.insert(row.number(0));
        return base::Ok{};
    });
    if (!read) return read.error();
    return minutes;
}

// In `condition`, ?3 stands for the notable flags, and ?4 for `argument`.
Result<> visit_begun(storage::Connection& connection, const char* index, summary::Span begun, const std::string& condition,
                     std::int64_t argument, const summary::VisitPayment& visit) {
    const std::string sql = std::string("SELECT data FROM payment INDEXED BY ") + index +
                            " CROSS JOIN body USING(id) WHERE begun BETWEEN ?1 AND ?2 AND " + condition;
    const auto bodies = Bodies::load(connection);
    if (!bodies) return bodies.error();
    const auto take = [&](const storage::Statement& row) -> Result<> {
        const auto payment = bodies->decode(row.bytes(0));
        if (!payment) return payment.error();
        visit(*payment);
        return base::Ok{};
    };
    return for_each_result(connection, sql, {begun.from_hlc, begun.until_hlc, notable_flags, argument}, take);
}

std::string encode_tally(const summary::Tally& tally) {
    std::string bytes;
    {
        wire::Encoder encoder(bytes);
        encoder.body(tally);
    }
    return bytes;
}

}  // namespace

void add_minute_of(const view::Transaction& payment, std::set<std::int64_t>& minutes) {
    if ((columns_of(payment).flags & notable_flags) == 0) minutes.insert(payment.begun_hlc / tally_ns);
}

Result<> list_minutes(storage::Connection& connection) {
    return for_each_result(connection, "INSERT OR IGNORE INTO minute(minute) SELECT begun / ?1 FROM payment WHERE flags & ?2 = 0",
                           {tally_ns, notable_flags}, [](const storage::Statement&) { return Result<>(base::Ok{}); });
}

Result<bool> update_minutes(storage::Connection& connection, const std::set<std::int64_t>& changed, const Batch& batch) {
    constexpr std::int64_t settled_ns = 10'000'000'000;  // the last payments of a minute finish after its end
    auto write = storage::Statement::prepare(connection, "INSERT OR REPLACE INTO minute VALUES(?1, ?2, ?3)");
    if (!write) return file_error(connection);
    for (const std::int64_t minute : changed) {
        write->bind(1, minute);
        if (!write->run()) return file_error(connection);
    }
    const auto stale = select_minutes(connection, "SELECT minute FROM minute INDEXED BY minute_stale WHERE tally IS NULL AND minute < ?1",
                                      {(batch.progress.watermark_hlc - settled_ns) / tally_ns});
    if (!stale) return stale.error();
    std::int64_t budget = 10'000 + 2 * std::ssize(batch.payments);  // rows; it lets the tallies keep up with a rebuild
    for (const std::int64_t minute : *stale) {
        if (changed.contains(minute)) continue;
        summary::Tally tally;
        const auto add = [&](const view::TransactionPtr& payment) {
            tally.add(*payment);
            --budget;
        };
        if (auto read = visit_begun(connection, "payment_begun", span_of_minute(minute), "flags & ?3 = ?4", 0, add); !read)
            return read.error();
        const std::string bytes = encode_tally(tally);
        write->bind(1, minute);
        write->bind(2, bytes);
        write->bind(3, std::int64_t{wire::crc32c(bytes)});
        if (!write->run()) return file_error(connection);
        if (budget <= 0) return true;
    }
    return false;
}

Result<> scan_notable(Snapshot& snapshot, summary::Span begun, std::int64_t active_hlc, const summary::VisitPayment& visit) {
    const bool brief = begun.until_hlc - begun.from_hlc <= 10 * tally_ns;
    const std::string condition = "flags != 0 AND flags >= " + std::to_string(notable_flags & -notable_flags) +
                                  " AND flags & ?3 AND (flags & " + std::to_string(flag::open | flag::forced) +
                                  " OR begun + age > ?4) AND " + not_excluded;
    return visit_begun(snapshot.connection(), brief ? "payment_begun" : "payment_flags", begun, condition, active_hlc, visit);
}

Result<> scan_ordinary(Snapshot& snapshot, summary::Span begun, const summary::VisitPayment& visit) {
    return visit_begun(snapshot.connection(), "payment_begun", begun, std::string("flags & (?3 | ?4) = 0 AND ") + not_excluded,
                       flag::request, visit);
}

Result<> scan_requests(Snapshot& snapshot, summary::Span begun, const summary::VisitPayment& visit) {
    return visit_begun(snapshot.connection(), "payment_begun", begun, std::string("flags & ?4 AND ") + not_excluded, flag::request, visit);
}

Result<> scan_tallies(Snapshot& snapshot, summary::Span begun, const summary::VisitTally& visit) {
    const auto outdated = select_minutes(
        snapshot.connection(), "SELECT begun / ?1 FROM payment WHERE id IN temp.excluded AND flags & ?2 = 0", {tally_ns, notable_flags});
    if (!outdated) return outdated.error();
    const auto take = [&](const storage::Statement& row) -> Result<> {
        const summary::Span whole = span_of_minute(row.number(0));
        const summary::Span part{std::max(whole.from_hlc, begun.from_hlc), std::min(whole.until_hlc, begun.until_hlc)};
        const std::string_view bytes = row.bytes(1);
        summary::Tally tally;
        wire::Failure failure;
        if (bytes.empty() || part.until_hlc - part.from_hlc < tally_ns - 1 || outdated->contains(row.number(0))) {
            const auto add = [&](const view::TransactionPtr& payment) { tally.add(*payment); };
            if (auto read =
                    visit_begun(snapshot.connection(), "payment_begun", part, std::string("flags & ?3 = ?4 AND ") + not_excluded, 0, add);
                !read)
                return read;
        } else if (wire::crc32c(bytes) != row.number(2) || !wire::Decoder(bytes, failure, true).body(tally)) {
            return damaged_file(msg("the totals of a minute have a wrong checksum"));
        }
        visit(part.from_hlc, tally);
        return base::Ok{};
    };
    return for_each_result(snapshot.connection(),
                           "SELECT minute, tally, checksum FROM minute WHERE minute BETWEEN ?1 AND ?2 ORDER BY minute",
                           {begun.from_hlc / tally_ns, begun.until_hlc / tally_ns}, take);
}

}  // namespace indoubt::read_model
