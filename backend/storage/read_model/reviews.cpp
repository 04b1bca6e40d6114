// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/read_model/reviews.h"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include "storage/read_model/schema.h"

namespace indoubt::read_model {
namespace {

using summary::RiskResult;

RiskResult review_result(const events::Record& record) {
    if (record.kind == events::RecordKind::scheduled) {
        if (record.payment->assessment->verdict == events::RiskVerdict::reject) return RiskResult::rejected;
        return record.order ? RiskResult::released : RiskResult::in_review;
    }
    if (record.parking->end == events::ParkedEnd::expired) return RiskResult::expired;
    return record.parking->end == events::ParkedEnd::refused && record.order ? RiskResult::rejected_in_review : RiskResult::cancelled;
}

std::string encode_assessed(const events::Payment& payment, NodeId coordinator) {
    auto content = std::make_shared<events::Payment>();
    content->refs.reference = events::best_reference(payment);
    content->debtor = payment.debtor;
    content->creditor = payment.creditor;
    content->amount = payment.amount;
    content->assessment = payment.assessment;
    view::Transaction row;
    row.xid.coordinator = coordinator;
    row.payment = std::move(content);
    return encode_payment(row);
}

}  // namespace

bool may_change_review(const events::Event& event) {
    if (!event.record() || !event.record()->parking) return false;
    const events::Record& record = *event.record();
    if (record.kind != events::RecordKind::scheduled)
        return record.parking->end != events::ParkedEnd::none && record.parking->end != events::ParkedEnd::started;
    return record.payment && record.payment->assessment && record.payment->assessment->verdict != events::RiskVerdict::accept;
}

Result<> write_reviews(storage::Connection& connection, std::span<const events::Event> records) {
    if (std::ranges::none_of(records, may_change_review)) return base::Ok{};
    const std::string decide = "SET result = ?3, decided = ?4 WHERE result = " + std::to_string(static_cast<int>(RiskResult::in_review));
    auto store =
        prepare_sql(connection, "INSERT INTO review VALUES(?1, ?5, ?2, ?3, ?4, ?6) ON CONFLICT(key, assessed) DO UPDATE " + decide);
    if (!store) return store.error();
    auto end = prepare_sql(connection, "UPDATE review " + decide + " AND key = ?1 AND number = ?2");
    if (!end) return end.error();
    for (const events::Event& event : records) {
        if (!may_change_review(event)) continue;
        const events::Record& record = *event.record();
        const bool stored = record.kind == events::RecordKind::scheduled;
        const std::string data = stored ? encode_assessed(*record.payment, event.node) : std::string();
        storage::Statement& statement = stored ? *store : *end;
        statement.bind(1, record.idempotency_key);
        statement.bind(2, static_cast<std::int64_t>(record.low_water));
        statement.bind(3, static_cast<std::int64_t>(review_result(record)));
        statement.bind(4, event.hlc);
        if (stored) {
            statement.bind(5, record.payment->assessment->at_ns);
            statement.bind(6, data);
        }
        if (!statement.run()) return file_error(connection);
    }
    return base::Ok{};
}

Result<> scan_reviews(Snapshot& snapshot, summary::Span assessed, const summary::VisitReview& visit) {
    auto rows = prepare_sql(snapshot.connection(), "SELECT data, result, decided - assessed FROM review WHERE assessed BETWEEN ?1 AND ?2");
    if (!rows) return rows.error();
    rows->bind(1, assessed.from_hlc);
    rows->bind(2, assessed.until_hlc);
    return for_each_row(snapshot.connection(), *rows, [&]() -> Result<bool> {
        const auto payment = decode_payment(rows->bytes(0));
        if (!payment) return payment.error();
        visit(**payment, static_cast<RiskResult>(rows->number(1)), rows->number(2));
        return true;
    });
}

}  // namespace indoubt::read_model
