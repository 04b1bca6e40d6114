// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/read_model/schema.h"

#include <sqlite3.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "base/limits.h"
#include "base/shown_text.h"
#include "view/export/fields.h"
#include "view/queries/party_nodes.h"
#include "view/queries/payment_status.h"
#include "wire/checksum.h"
#include "wire/decoder.h"
#include "wire/encoder.h"

namespace indoubt::read_model {
namespace {

constexpr std::size_t checksum_bytes = 4;

void append_big_endian(std::string& out, std::uint64_t value, std::size_t bytes) {
    while (bytes-- > 0) out += static_cast<char>(value >> (8 * bytes) & 0xff);
}

std::uint64_t read_big_endian(std::string_view bytes) {
    std::uint64_t value = 0;
    for (const char byte : bytes) value = value << 8 | static_cast<unsigned char>(byte);
    return value;
}

// None if the state of the attempt says as much.
view::PaymentStatus status_beyond_state(const view::Transaction& payment) {
    using view::PaymentStatus;
    const PaymentStatus status = payment.open() ? PaymentStatus::none : view::status_of(payment, 0);
    const PaymentStatus implied = payment.state == view::PaymentState::committed ? PaymentStatus::paid : PaymentStatus::failed;
    return !view::is_request(payment.xid) && status == implied ? PaymentStatus::none : status;
}

std::int64_t flags_of(const view::Transaction& payment) {
    std::int64_t flags = 0;
    const auto set = [&flags](std::int64_t bit, bool holds) { flags |= holds ? bit : 0; };
    const auto set_shared = [&](const auto& part) {
        set(flag::refusal, !part.reason.empty() || part.refusal != view::Refusal::none);
        set(flag::forced, part.heuristic != view::Heuristic::none || part.damage);
    };
    set_shared(payment);
    for (const view::Branch& branch : payment.branches) {
        set_shared(branch);
        set(flag::locks, branch.locked || branch.waiting || branch.held_minor != 0);
    }
    set(flag::open, payment.open());
    set(flag::refusal, payment.state == view::PaymentState::aborted || payment.decision == view::Outcome::abort);
    set(flag::slow, !payment.open() && payment.age_ns(0) > base::limits::stuck_after_ms * 1'000'000);
    set(flag::own_status, status_beyond_state(payment) != view::PaymentStatus::none);
    set(flag::superseded, view::is_superseded(payment));
    set(flag::request, view::is_request(payment.xid));
    set(flag::faulted, payment.faulted);
    set(flag::forced, payment.request != nullptr);
    set(flag::locks, payment.in_doubt_hlc != 0);
    set(flag::acted_on, payment.order != nullptr);
    set(flag::claimed, !payment.claimed_by.empty());
    set(flag::to_tell, payment.to_tell());
    set(flag::reminder, payment.look_again_ns != 0);
    set(flag::due, payment.next_due_ns() != 0);
    if (payment.payment && payment.payment->assessment)
        set(flag::rule_hit, !payment.payment->assessment->hits.empty() || payment.payment->assessment->score != 0);
    set(flag::no_legs, !payment.payment || payment.payment->legs.empty());
    set(flag::no_content, !payment.payment);
    return flags;
}

}  // namespace

static_assert((flag::superseded | flag::request) == 48, "the index payment_hidden names these flags");
const char* const rows_schema = R"(
CREATE TABLE payment(id INTEGER PRIMARY KEY, xid BLOB NOT NULL, begun INTEGER NOT NULL, ended INTEGER NOT NULL, age INTEGER NOT NULL,
    due INTEGER NOT NULL, amount INTEGER NOT NULL, currency INTEGER NOT NULL, state INTEGER NOT NULL, flags INTEGER NOT NULL,
    route INTEGER NOT NULL);
CREATE UNIQUE INDEX payment_xid ON payment(xid);
CREATE INDEX payment_begun ON payment(begun, flags);
CREATE INDEX payment_ended ON payment(ended);
CREATE INDEX payment_amount ON payment(id >> 14, currency, amount);
CREATE INDEX payment_flags ON payment(flags) WHERE flags != 0;
CREATE INDEX payment_hidden ON payment(begun, flags) WHERE flags & 48;
CREATE TABLE route(id INTEGER PRIMARY KEY, data BLOB NOT NULL UNIQUE, type BLOB NOT NULL);
)";
const char* const text_schema = R"(
CREATE VIRTUAL TABLE grams USING fts5(text, content='', columnsize=0, detail=none, tokenize=ascii);
CREATE TABLE name(word BLOB PRIMARY KEY) WITHOUT ROWID;
)";
// Logs that are older than this table have no cancellation, so it is added to an existing file.
const char* const cancelled_schema = R"(
CREATE TABLE IF NOT EXISTS cancelled(key BLOB NOT NULL, node INTEGER NOT NULL, at INTEGER NOT NULL, actor BLOB NOT NULL,
    reason BLOB NOT NULL, reason_ids BLOB NOT NULL, ticket BLOB NOT NULL, PRIMARY KEY(key, node)) WITHOUT ROWID;
)";
const char* const body_schema = R"(
CREATE TABLE body(id INTEGER PRIMARY KEY, data BLOB NOT NULL, sources BLOB NOT NULL);
CREATE TABLE grouped(key INTEGER PRIMARY KEY);
CREATE TABLE position(node INTEGER NOT NULL, lsn INTEGER NOT NULL, hlc INTEGER NOT NULL);
CREATE TABLE progress(cluster INTEGER NOT NULL, watermark INTEGER NOT NULL, follower BLOB NOT NULL);
)";

std::int64_t hidden_flag(view::Scope scope) {
    if (scope == view::Scope::rows) return 0;
    return scope == view::Scope::attempts ? flag::request : flag::superseded;
}

PaymentColumns columns_of(const view::Transaction& payment) {
    const base::Amount amount = payment.payment ? payment.payment->amount : base::Amount{};
    return {.begun = payment.begun_hlc,
            .ended = payment.ended_hlc,
            .age = payment.open() ? 0 : payment.age_ns(0),
            .due = payment.next_due_ns(),
            .amount = amount.minor,
            .currency = static_cast<std::int64_t>(amount.currency.packed()),
            .state = static_cast<std::int64_t>(payment.state),
            .flags = flags_of(payment)};
}

view::Transaction route_of(const view::Transaction& payment) {
    view::Transaction route;
    route.xid = Xid(payment.xid.coordinator, 0, 0, payment.xid.cluster);
    route.state = payment.state;
    route.protocol.name = payment.protocol.name;
    route.refusal = payment.refusal;
    route.label = payment.label;
    route.faulted = payment.faulted;
    if (const view::PaymentStatus status = status_beyond_state(payment); status != view::PaymentStatus::none)
        route.whole = std::make_shared<const view::PaymentFacts>(view::PaymentFacts{.status = status});
    for (const view::Branch& branch : payment.branches) {
        view::Branch& shared = route.branches.emplace_back();
        shared.node = branch.node;
        shared.vote = branch.vote;
        shared.refusal = branch.refusal;
    }
    if (payment.payment) {
        auto content = std::make_shared<events::Payment>();
        content->type = payment.payment->type;
        content->amount.currency = payment.payment->amount.currency;
        if (const NodeId payer = view::payer_node(*payment.payment); !payer.empty())
            content->legs.push_back({payer, events::LegKind::debit, {}, content->amount});
        if (const NodeId payee = view::payee_node(*payment.payment); !payee.empty())
            content->legs.push_back({payee, events::LegKind::credit, {}, content->amount});
        if (const auto& assessment = payment.payment->assessment)
            content->assessment = std::make_shared<const events::Assessment>(events::Assessment{.verdict = assessment->verdict});
        route.payment = std::move(content);
    }
    return route;
}

std::string xid_key(const Xid& xid) {
    std::string key = xid.coordinator.name() + '\0';
    append_big_endian(key, std::uint64_t{xid.incarnation} << 32 | xid.cluster, 8);
    append_big_endian(key, xid.counter, 8);
    return key;
}

std::string encode_payment(const view::Transaction& payment) {
    std::string data;
    {
        wire::Encoder encoder(data);
        encoder.body(payment);
    }
    append_big_endian(data, wire::crc32c(data), checksum_bytes);
    return data;
}

Result<view::TransactionPtr> decode_payment(std::string_view data) {
    const std::string_view fields = data.substr(0, data.size() - std::min(data.size(), checksum_bytes));
    if (fields.empty() || wire::crc32c(fields) != read_big_endian(data.substr(fields.size())))
        return damaged_file(msg("a payment has a wrong checksum"));
    auto payment = std::make_shared<view::Transaction>();
    wire::Failure failure;
    if (!wire::Decoder(fields, failure, true).body(*payment)) return damaged_file(msg("%1: %2", failure.path, failure.what));
    return view::TransactionPtr(std::move(payment));
}

Result<storage::Statement> prepare_sql(storage::Connection& connection, const std::string& sql) {
    auto statement = storage::Statement::prepare(connection, sql.c_str());
    if (!statement) return file_error(connection);
    return statement;
}

Result<Progress> read_progress(storage::Connection& connection) {
    auto rows = prepare_sql(connection, progress_query);
    return rows ? read_progress(connection, *rows) : rows.error();
}

Result<Progress> read_progress(storage::Connection& connection, storage::Statement& rows) {
    Progress progress;
    const auto read = for_each_row(connection, rows, [&]() -> Result<bool> {
        progress.watermark_hlc = rows.number(0);
        progress.follower_state = rows.bytes(1);
        if (const NodeId node = NodeId::from_packed(static_cast<std::uint64_t>(rows.number(2))); !node.empty())
            progress.logs.push_back({node, static_cast<std::uint64_t>(rows.number(3)), rows.number(4)});
        return true;
    });
    if (!read) return read.error();
    return progress;
}

std::mutex& replacement_mutex() {
    static std::mutex mutex;
    return mutex;
}

base::Error damaged_file(const Text& detail) { return base::data_loss(msg("the payment history file is damaged (%1)", detail)); }

base::Error file_error(const storage::Connection& connection) {
    const int code = connection.result_code();
    const Text detail = base::verbatim(base::shown(sqlite3_errmsg(connection.get())));
    if (code == SQLITE_CORRUPT || code == SQLITE_NOTADB) return damaged_file(detail);
    if (code == SQLITE_INTERRUPT) return {base::ErrorCode::aborted, msg("the query was cancelled")};
    return {code == SQLITE_FULL ? base::ErrorCode::resource_exhausted : base::ErrorCode::unavailable,
            msg("cannot use %1: %2", connection.path(), detail)};
}

}  // namespace indoubt::read_model
