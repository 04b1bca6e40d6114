// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/read_model/actions.h"

#include <string>

#include "base/text.h"
#include "events/notes.h"
#include "events/order_record.h"
#include "storage/read_model/schema.h"
#include "storage/tables/sqlite.h"
#include "wire/codec.h"

namespace indoubt::read_model {
namespace {

constexpr std::int64_t submission_topic = -1;  // in neither partial index, because almost all rows can be submissions

ActionTopic action_topic(const events::Record& record) {
    if (record.kind != events::RecordKind::order || !record.order) return ActionTopic::any;
    if (record.order->facts.action_kind == events::ActionKind::pay_file) return ActionTopic::file_import;
    if (record.order->facts.reconciliation) return ActionTopic::reconciliation;
    if (record.order->facts.kind == events::NoteKind::label && record.xid.empty()) return ActionTopic::review_label;
    if (record.order->facts.kind == events::NoteKind::remark && record.xid.empty()) return ActionTopic::request_note;
    if (record.order->facts.support_request) return ActionTopic::support_request;
    return events::alert_of(*record.order) ? ActionTopic::alert : ActionTopic::any;
}

}  // namespace

bool is_action(const events::Event& event) { return event.record() && events::records_action(*event.record()); }

Result<> write_actions(storage::Connection& connection, std::span<const events::Event> records) {
    if (records.empty()) return base::Ok{};
    auto insert = storage::Statement::prepare(
        connection,
        "INSERT INTO action VALUES(?1, ?2, ?3, ?4, ?5, ?6) ON CONFLICT(agreed) WHERE agreed IS NOT NULL DO UPDATE "
        "SET hlc = ?1, node = ?2, lsn = ?3, event = ?6 WHERE (?1, ?2) < (hlc, node) ON CONFLICT DO NOTHING");
    if (!insert) return insert.error();
    for (const events::Event& event : records) {
        if (!is_action(event)) continue;
        const std::string node = event.node.name();
        const std::string agreed = events::agreed_order(*event.record());
        const std::string encoded = wire::encode_event(event);
        insert->bind(1, event.hlc);
        insert->bind(2, node);
        insert->bind(3, static_cast<std::int64_t>(event.lsn));
        const bool submission = event.record()->kind == events::RecordKind::begin;
        insert->bind(4, submission ? submission_topic : static_cast<std::int64_t>(action_topic(*event.record())));
        if (agreed.empty())
            insert->bind_null(5);
        else
            insert->bind(5, agreed);
        insert->bind(6, encoded);
        if (!insert->run()) return connection.error(storage::Operation::writing);
    }
    return base::Ok{};
}

Result<> scan_actions(Snapshot& snapshot, const ActionRange& range, const VisitAction& visit) {
    storage::Connection& connection = snapshot.connection();
    const bool all_topics = range.topic == ActionTopic::any;
    const std::string rows = !all_topics         ? "action_topic WHERE topic > 0 AND topic = ?4 AND"
                             : range.submissions ? "action_time WHERE"
                                                 : "action_without_submissions WHERE topic >= 0 AND";
    const std::string sql = "SELECT event FROM action INDEXED BY " + rows +
                            " hlc BETWEEN ?1 AND ?2 AND (hlc < ?2 OR node < ?3) ORDER BY hlc DESC, node DESC, lsn DESC";
    auto select = storage::Statement::prepare(connection, sql.c_str());
    if (!select) return select.error();
    const std::string node = range.before.node.name();
    select->bind(1, range.from_hlc);
    select->bind(2, range.before.hlc);
    if (range.before.node.empty())
        select->bind_null(3);
    else
        select->bind(3, node);
    if (!all_topics) select->bind(4, static_cast<std::int64_t>(range.topic));
    for (auto step = select->step(); step != storage::Statement::Step::done; step = select->step()) {
        if (step == storage::Statement::Step::error) return connection.error(storage::Operation::reading);
        const auto event = wire::decode_event(select->bytes(0), wire::Origin::own);
        if (!event || !is_action(*event)) return base::data_loss(msg("an operator action in %1 cannot be read", connection.path()));
        if (!visit(*event)) break;
    }
    return base::Ok{};
}

Result<std::uint64_t> count_actions(Snapshot& snapshot, std::int64_t from_hlc, std::int64_t until_hlc) {
    auto select = prepare_sql(snapshot.connection(), "SELECT count(*) FROM action WHERE hlc BETWEEN ?1 AND ?2");
    if (!select) return select.error();
    select->bind(1, from_hlc);
    select->bind(2, until_hlc);
    if (select->step() != storage::Statement::Step::row) return file_error(snapshot.connection());
    return static_cast<std::uint64_t>(select->number(0));
}

}  // namespace indoubt::read_model
