// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/key_reading.h"

#include <algorithm>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

#include "service/hub/hub.h"

namespace indoubt::operators {

view::TransactionPtr dated(view::TransactionPtr payment, std::int64_t first_record_hlc) {
    if (first_record_hlc == 0 || first_record_hlc == payment->begun_hlc) return payment;
    auto copy = std::make_shared<view::Transaction>(*payment);
    copy->begun_hlc = first_record_hlc;
    return copy;
}

// Late records have old times, so the file is known to have them only after it has passed the time at which their node became reachable.
std::int64_t required_hlc(const view::View& view) {
    std::int64_t hlc = view.omitted_hlc();
    for (const view::NodeRow& node : view.nodes()) hlc = std::max(hlc, node.reachable_hlc);
    return hlc;
}

// Returns nothing unless the view has all that the file lacks.
static std::optional<view::Rows> attempts_in(const view::View& view, const std::string& key, std::int64_t watermark_hlc) {
    if (required_hlc(view) > watermark_hlc || std::ranges::contains(view.nodes(), view::NodeState::unreachable, &view::NodeRow::state))
        return std::nullopt;
    view::Rows rows = view.with_key(key);
    for (view::TransactionPtr& row : rows) {
        const view::SeenRecords seen = view.seen_records(row->xid);
        // A branch that has just asked for the outcome looks blocked until the answer arrives, so that state is read a second time.
        if (!seen.begin || row->state == view::PaymentState::blocked) return std::nullopt;
        row = dated(std::move(row), seen.first_hlc);
    }
    return rows;
}

KeyReading::KeyReading(const Hub& hub, read_model::Snapshot file, std::int64_t watermark_hlc)
    : m_hub(&hub), m_file(std::move(file)), m_watermark_hlc(watermark_hlc), m_now_hlc(hub.watermark()) {}

base::Result<view::Rows> KeyReading::without_facts(const std::string& key) {
    if (key.empty()) return view::Rows();
    if (const auto known = m_read.find(key); known != m_read.end()) return known->second;
    auto rows = m_hub->with_view([&](const view::View& view) { return attempts_in(view, key, m_watermark_hlc); });
    if (!rows || m_hub->unlisted_hlc() > m_watermark_hlc) return base::unavailable(msg("the history has not caught up with the logs yet"));
    const auto stored = m_file.stored_rows().related(key);
    if (!stored) return stored.error();
    const auto in_view = std::ssize(*rows);
    for (const view::TransactionPtr& row : *stored) {
        const bool belongs = row->payment && (row->payment->idempotency_key == key || row->payment->follows == key);
        if (belongs && !std::ranges::contains(rows->begin(), rows->begin() + in_view, row->xid, &view::Transaction::xid))
            rows->push_back(row);
    }
    return m_read[key] = std::move(*rows);
}

base::Result<view::Rows> KeyReading::related(const std::string& key) {
    const auto rows = without_facts(key);
    if (!rows) return rows.error();
    view::StoredRows all = m_file.stored_rows();
    all.related = std::bind_front(&KeyReading::without_facts, this);
    all.is_grouped = [](const std::string&) { return true; };
    auto regrouped = view::regroup(*rows, all);
    if (!regrouped) return regrouped.error();
    regrouped->rows.resize(rows->size());
    return std::move(regrouped->rows);
}

}  // namespace indoubt::operators
