// SPDX-License-Identifier: GPL-3.0-or-later
#include "messaging/outbox/logs.h"

#include <algorithm>

#include "base/limits.h"

namespace indoubt::outbox {
namespace {

// The last readable record that satisfies `before`, which must hold for a prefix of the log. LSN 0: there is none.
template <class Predicate>
Result<RecordId> last_record_where(Logs& logs, NodeId node, const Predicate& before) {
    const auto end = logs.durable_lsn(node);
    if (!end) return end.error();
    RecordId found;
    for (std::uint64_t last = *end; found.lsn < last;) {
        const std::uint64_t middle = last - (last - found.lsn) / 2;
        auto read = read_exactly(logs, node, middle, 1);
        const auto damaged = [&read] { return !read && read.error().code == base::ErrorCode::data_loss; };
        for (std::uint64_t lsn = middle + 1; damaged() && lsn <= last; ++lsn) read = read_exactly(logs, node, lsn, 1);
        if (!read && !damaged()) return read.error();
        if (read && before(read->front()))
            found = record_id(read->front());
        else
            last = middle - 1;
    }
    return found;
}

Result<RecordId> last_record_before(Logs& logs, NodeId node, base::Incarnation incarnation) {
    return last_record_where(logs, node, [incarnation](const events::Event& record) { return record.incarnation < incarnation; });
}

// An incarnation writes its LOST record right after the shape, which is at `first_lsn`.
bool may_begin_with_loss(Logs& logs, NodeId node, std::uint64_t first_lsn) {
    const auto second = read_exactly(logs, node, first_lsn + 1, 1);
    return !second || second->front().record()->kind == events::RecordKind::lost;
}

bool has_later_incarnation(Logs& logs, NodeId node, const RecordId& id) {
    const auto end = logs.durable_lsn(node);
    if (!end || *end == 0) return false;
    const auto last = read_exactly(logs, node, *end, 1);
    return last && last->front().incarnation > id.incarnation;
}

bool lacks_record(Logs& logs, NodeId node, const RecordId& id) {
    auto end = logs.durable_lsn(node);
    if (end && *end < id.lsn) {
        if (!has_later_incarnation(logs, node, id) && !logs.synchronise()) return false;
        end = logs.durable_lsn(node);
    }
    if (!end) return false;
    if (*end < id.lsn) return true;
    const auto read = read_exactly(logs, node, id.lsn, 1);
    return read && !identifies(id, read->front());
}

// A restored or repaired log continues with a higher incarnation. Any other difference means that nothing is known to be shared.
RecordId last_common_record(Logs& logs, NodeId node, const RecordId& id) {
    if (!has_later_incarnation(logs, node, id)) return {};
    const auto last = last_record_before(logs, node, id.incarnation + 1);
    return last && last->lsn < id.lsn ? *last : RecordId();
}

}  // namespace

RecordId record_id(const events::Event& record) {
    const auto checksum = static_cast<std::uint32_t>(base::mix64(static_cast<std::uint64_t>(record.hlc)));
    return {record.incarnation, record.lsn, std::max(checksum, 1U)};
}

bool identifies(const RecordId& id, const events::Event& record) {
    return id.lsn == record.lsn && id.incarnation == record.incarnation && (id.checksum == 0 || id == record_id(record));
}

Result<Records> read_exactly(Logs& logs, NodeId node, std::uint64_t from_lsn, std::size_t count) {
    auto read = logs.read(node, from_lsn, count);
    if (read && read->size() != count) return base::unavailable(msg("the log of node %1 changed while it was read", node.name()));
    return read;
}

Result<> check_position(Logs& logs, const Position& position) {
    const auto nodes = logs.nodes();
    Position missing, common;
    for (const auto& [node, id] : position) {
        if (std::ranges::count(nodes, node) == 0)
            return base::Error{base::ErrorCode::out_of_range,
                               msg("the position names node %1, which this cluster does not have", node.name())};
        const bool lacks = lacks_record(logs, node, id);
        if (lacks) missing[node] = id;
        if (const RecordId shared = lacks ? last_common_record(logs, node, id) : id; shared.lsn != 0) common[node] = shared;
    }
    if (missing.empty()) return base::Ok{};
    return base::Error{base::ErrorCode::out_of_range,
                       msg("the logs do not contain %1: the cluster was restored, a node lost records, or the position belongs to another "
                           "cluster. The last common position is %2",
                           position_text(missing), position_text(common))};
}

bool begins_copy(base::Incarnation previous, base::Incarnation next) { return next >= previous + base::limits::copy_skips_incarnations; }

Result<std::vector<KeptRange>> kept_before(Logs& logs, NodeId node, base::Incarnation incarnation) {
    std::vector<KeptRange> ranges;
    for (;;) {
        const auto last = last_record_before(logs, node, incarnation);
        if (!last) return last.error();
        if (last->lsn == 0) return std::vector(ranges.rbegin(), ranges.rend());
        if (ranges.empty() || begins_copy(last->incarnation, incarnation) || may_begin_with_loss(logs, node, last->lsn + 1))
            ranges.push_back({0, last->incarnation, last->lsn});
        ranges.back().first_incarnation = incarnation = last->incarnation;
    }
}

Result<Position> position_at(Logs& logs, std::int64_t time_ns) {
    Position position;
    for (const NodeId node : logs.nodes()) {
        const auto last = last_record_where(logs, node, [time_ns](const events::Event& record) { return record.hlc < time_ns; });
        if (!last) return base::unavailable(msg("the log of node %1 cannot be read: %2", node.name(), last.error().message));
        if (last->lsn != 0) position[node] = *last;
    }
    return position;
}

}  // namespace indoubt::outbox
