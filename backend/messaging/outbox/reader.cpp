// SPDX-License-Identifier: GPL-3.0-or-later
#include "messaging/outbox/reader.h"

#include <algorithm>
#include <utility>

namespace indoubt::outbox {
namespace {

constexpr std::uint64_t page_records = 256;

}  // namespace

Reader::Reader(Logs& logs, const Position& position, Types types, std::string application_prefix)
    : m_source(logs), m_types(std::move(types)), m_application_prefix(std::move(application_prefix)), m_unchecked(position) {
    for (const NodeId node : logs.nodes()) {
        const RecordId passed = position.contains(node) ? position.at(node) : RecordId();
        m_logs.push_back({node, passed, Origins(logs, node, passed.lsn)});
    }
}

Result<> Reader::refresh() {
    for (Log& log : m_logs) {
        const bool had_failed = std::exchange(log.failure, std::nullopt).has_value();
        const auto end = m_source.durable_lsn(log.node);
        if (end && *end >= log.passed.lsn)
            log.end_lsn = *end;
        else
            log.failure = base::unavailable({});
        if (!m_unchecked && end && (had_failed || log.failure)) m_unchecked = position();
    }
    if (m_unchecked)
        if (auto checked = check_position(m_source, *m_unchecked); !checked) return checked;
    m_unchecked.reset();
    return base::Ok{};
}

// Each page begins with the last record that was passed, which detects a log that is replaced while it is being read.
bool Reader::fill(Log& log) {
    if (log.failure || log.passed.lsn >= log.end_lsn) return false;
    if (log.next < log.page.size()) return true;
    const std::size_t overlap = log.passed.lsn == 0 ? 0 : 1;
    for (std::uint64_t count = std::min(page_records, log.end_lsn - log.passed.lsn);; count /= 2) {
        auto page = read_exactly(m_source, log.node, log.passed.lsn + 1 - overlap, count + overlap);
        if (!page && page.error().code == base::ErrorCode::data_loss && count > 1) continue;
        if (!page || (overlap != 0 && !identifies(log.passed, page->front()))) {
            log.failure = page ? base::unavailable({}) : page.error();
            return false;
        }
        log.page = std::move(*page);
        log.next = overlap;
        return true;
    }
}

const std::vector<Fact>* Reader::peek() {
    for (;;) {
        m_peeked = nullptr;
        for (Log& log : m_logs)
            if (fill(log) && (!m_peeked || log.page[log.next].hlc < m_peeked->page[m_peeked->next].hlc)) m_peeked = &log;
        if (!m_peeked) return nullptr;
        auto facts = facts_of(m_peeked->page[m_peeked->next], m_peeked->passed, m_types, m_application_prefix, m_source, m_peeked->origins);
        if (facts) {
            m_facts = std::move(*facts);
            return &m_facts;
        }
        m_peeked->failure = facts.error();
    }
}

void Reader::advance() {
    INDOUBT_CHECK(m_peeked != nullptr, "advance() follows a successful peek()");
    Log& log = *std::exchange(m_peeked, nullptr);
    const events::Event& record = log.page[log.next++];
    log.origins.pass(record);
    log.passed = record_id(record);
}

Position Reader::position() const {
    Position position;
    for (const Log& log : m_logs)
        if (log.passed.lsn != 0) position[log.node] = log.passed;
    return position;
}

std::uint64_t Reader::records_left() const {
    std::uint64_t left = 0;
    for (const Log& log : m_logs) left += log.end_lsn - std::min(log.end_lsn, log.passed.lsn);
    return left;
}

std::vector<NodeId> Reader::failed_nodes() const {
    std::vector<NodeId> nodes;
    for (const Log& log : m_logs)
        if (log.failure) nodes.push_back(log.node);
    return nodes;
}

Result<> Reader::intact() const {
    for (const Log& log : m_logs)
        if (log.failure && log.failure->code == base::ErrorCode::data_loss)
            return base::data_loss(
                msg("the feed cannot continue after record %1 of node %2: %3", log.passed.lsn, log.node.name(), log.failure->message));
    return base::Ok{};
}

}  // namespace indoubt::outbox
