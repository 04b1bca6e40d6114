// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/read_model/related_rows.h"

#include <functional>
#include <map>
#include <set>
#include <utility>

#include "base/strings.h"
#include "events/series.h"
#include "storage/read_model/grams.h"
#include "storage/read_model/schema.h"
#include "view/queries/request_rows.h"

namespace indoubt::read_model {
namespace {

// Folds the records of one batch into the rows of requests.
class RequestChanges {
  public:
    explicit RequestChanges(RelatedRows& stored) : m_stored(stored) {}

    Result<> add(NodeId node, const events::Record& record, std::int64_t hlc) {
        const auto [entry, added] = m_latest.try_emplace(record.idempotency_key);
        view::TransactionPtr& latest = entry->second;
        if (added)
            if (auto loaded = load(record.idempotency_key, latest); !loaded) return loaded;
        const view::TransactionPtr row = view::fold_request(latest, node, record, hlc);
        if (!row) return base::Ok{};
        if (!row->stored->outage) latest = row;
        m_changed[row->xid] = row;
        return base::Ok{};
    }

    // The node may have lost the end of a request that only it had stored.
    Result<> lose(const events::Event& lost, view::Rows waiting) {
        for (const auto& [id, row] : m_changed) waiting.push_back(row);
        for (const view::TransactionPtr& row : waiting) {
            if (row->stored->node != lost.node || row->stored->proof_lsn != 0 || row->stored->end != events::ParkedEnd::none) continue;
            events::Record stored;
            stored.idempotency_key = row->payment->idempotency_key;
            stored.low_water = row->stored->number;
            stored.payment = row->payment;
            stored.parking = std::make_shared<const events::Parking>();
            if (auto added = add(lost.node, *events::end_after_loss(stored, *lost.record()), lost.hlc); !added) return added;
        }
        return base::Ok{};
    }

    // Most requests from a queue are paid within one batch, and never get a row.
    view::Rows rows() const {
        view::Rows all;
        for (const auto& [id, row] : m_changed)
            if (!view::is_redundant(*row->stored) || m_written.contains(id)) all.push_back(row);
        return all;
    }

  private:
    Result<> load(const std::string& key, view::TransactionPtr& latest) {
        const auto grouped = m_stored.is_grouped(key);
        if (!grouped) return grouped.error();
        const auto rows = *grouped ? m_stored.related(key) : view::Rows();
        if (!rows) return rows.error();
        for (const view::TransactionPtr& row : *rows) {
            if (!row->stored || row->stored->outage || row->payment->idempotency_key != key) continue;
            m_written.insert(row->xid);
            if (!latest || row->begun_hlc > latest->begun_hlc) latest = row;
        }
        return base::Ok{};
    }

    RelatedRows& m_stored;
    std::map<std::string, view::TransactionPtr> m_latest;  // by key
    std::map<Xid, view::TransactionPtr> m_changed;
    std::set<Xid> m_written;
};

}  // namespace

Result<bool> RelatedRows::is_grouped(const std::string& key) {
    if (!m_grouped.is_prepared() && !storage::prepare_all(m_connection, {{&m_grouped, "SELECT 1 FROM grouped WHERE key = ?"}}))
        return file_error(m_connection);
    m_grouped.bind(1, key_hash(key));
    bool found = false;
    const auto done = for_each_row(m_connection, m_grouped, [&] { return Result<bool>(found = true); });
    if (!done) return done.error();
    return found;
}

Result<view::Rows> RelatedRows::read(storage::Statement& rows, std::size_t most) {
    view::Rows found;
    const auto done = for_each_row(m_connection, rows, [&]() -> Result<bool> {
        auto row = m_bodies.decode(rows.bytes(0));
        if (!row) return row.error();
        found.push_back(std::move(*row));
        return found.size() < most;
    });
    if (!done) return done.error();
    return found;
}

Result<view::Rows> RelatedRows::related(const std::string& key) { return matching(key_token(key), SIZE_MAX); }

Result<view::Rows> RelatedRows::like(const events::Payment& payment, std::size_t most) {
    const std::vector<std::string> tokens = likeness_tokens(payment);
    return tokens.empty() ? view::Rows() : matching(base::join(tokens, " OR "), most);
}

Result<view::Rows> RelatedRows::matching(const std::string& query, std::size_t most) {
    constexpr const char* sql = "SELECT data FROM grams CROSS JOIN body ON body.id = grams.rowid WHERE grams MATCH ?";
    if (!m_related.is_prepared() && !storage::prepare_all(m_connection, {{&m_related, sql}})) return file_error(m_connection);
    m_related.bind(1, query);
    return read(m_related, most);
}

Result<view::LoggedCancellation> RelatedRows::cancellation(const std::string& key) {
    constexpr const char* sql = "SELECT node, at, actor, reason, reason_ids, ticket FROM cancelled WHERE key = ?";
    if (!m_cancelled.is_prepared() && !storage::prepare_all(m_connection, {{&m_cancelled, sql}})) return file_error(m_connection);
    m_cancelled.bind(1, key);
    view::LoggedCancellation found;
    const auto done = for_each_row(m_connection, m_cancelled, [&] {
        const auto text = [this](int column) { return std::string(m_cancelled.bytes(column)); };
        if (found.nodes.empty() || m_cancelled.number(1) < found.first.at_ns)
            found.first = {text(2), Text::decoded(text(3), text(4)), text(5), m_cancelled.number(1)};
        found.nodes.insert(NodeId::from_packed(static_cast<std::uint64_t>(m_cancelled.number(0))));
        return Result<bool>(true);
    });
    if (!done) return done.error();
    return found;
}

Result<view::Rows> RelatedRows::waiting_requests() {
    const std::string bit = std::to_string(flag::request);
    auto rows = prepare_sql(
        m_connection, "SELECT data FROM payment INDEXED BY payment_flags CROSS JOIN body USING(id) WHERE flags != 0 AND flags >= " + bit +
                          " AND flags & " + bit + " AND ended = 0");
    if (!rows) return rows.error();
    return read(*rows);
}

view::StoredRows RelatedRows::stored() {
    return {std::bind_front(&RelatedRows::is_grouped, this), std::bind_front(&RelatedRows::related, this),
            std::bind_front(&RelatedRows::cancellation, this)};
}

Result<view::Rows> RelatedRows::changed_requests(std::span<const events::Event> records) {
    RequestChanges changes(*this);
    for (const events::Event& event : records) {
        const events::Record& record = *event.record();
        Result<> done = base::Ok{};
        if (record.kind == events::RecordKind::lost) {
            const auto waiting = waiting_requests();
            done = waiting ? changes.lose(event, *waiting) : waiting.error();
        } else if (events::moves_schedule(record)) {
            for (const events::LogEntry& moved : record.agreement->entries)
                if (done) done = changes.add(event.node, *moved.record, event.hlc);
        } else if (record.kind == events::RecordKind::scheduled_over && record.payment) {
            const auto [over, next] = events::split_series_step(record);
            done = changes.add(event.node, *over, event.hlc);
            if (done) done = changes.add(event.node, *next, event.hlc);
        } else {
            done = changes.add(event.node, record, event.hlc);
        }
        if (!done) return done.error();
    }
    return changes.rows();
}

}  // namespace indoubt::read_model
