// SPDX-License-Identifier: GPL-3.0-or-later
// A host whose nodes have the logs of a simulated run: the durable records and the running nodes at a given time. The test advances the
// time.
#pragma once
#include <algorithm>
#include <atomic>
#include <map>
#include <mutex>
#include <set>
#include <vector>

#include "service/fake_host.h"
#include "service/hub/folded.h"

namespace indoubt::tests {

class LogHost : public FakeHost {
  public:
    // Takes the records that are in the logs at the end of the traced run.
    explicit LogHost(const std::vector<events::Event>& trace) {
        for (const auto& event : trace) {
            if (operators::only_delivered_once(event)) node_events.push_back(event);
            auto& log = m_logs[event.node];
            if (event.kind == events::EventKind::restart) std::erase_if(log, [&](const auto& record) { return record.lsn > event.lsn; });
            if (event.kind == events::EventKind::append && event.lsn != 0) log.push_back(event);
        }
        for (const auto& [node, log] : m_logs)
            for (const auto& record : log) records_of_all.push_back(record);
        const auto sooner = [](const auto& a, const auto& b) { return events::position(a) < events::position(b); };
        std::sort(records_of_all.begin(), records_of_all.end(), sooner);
        std::sort(node_events.begin(), node_events.end(), sooner);
        node_facts.clear();
        for (const auto& [node, log] : m_logs) {
            operators::NodeFacts facts;
            facts.node = node;
            node_facts.push_back(facts);
        }
        now = records_of_all.empty() ? 0 : records_of_all.back().hlc + 1;
    }

    std::vector<events::Event> records_of_all, node_events;  // in the global event order
    std::atomic<std::int64_t> now{0};
    std::atomic<std::uint64_t> reads{0};
    void set_down(std::set<NodeId> nodes) {
        std::lock_guard lock(m_mutex);
        m_down = std::move(nodes);
    }

    // The node loses its newest records, and an operator accepts the loss.
    void lose(NodeId node, std::size_t records) {
        std::lock_guard lock(m_mutex);
        auto& log = m_logs.at(node);
        const std::uint64_t last = log[log.size() - records - 1].lsn;
        const auto is_lost = [&](const auto& record) { return record.node == node && record.lsn > last; };
        std::erase_if(log, is_lost);
        std::erase_if(records_of_all, is_lost);
        ++now;
    }

    // Makes the record unreadable.
    void damage(NodeId node, std::uint64_t lsn) {
        std::lock_guard lock(m_mutex);
        m_damaged.emplace(node, lsn);
    }
    // Replaces the logs with those of another run.
    void exchange_logs(LogHost& other) {
        std::scoped_lock lock(m_mutex, other.m_mutex);
        m_logs.swap(other.m_logs);
    }
    void make_good() {
        std::lock_guard lock(m_mutex);
        m_damaged.clear();
    }

    std::int64_t now_ns() const override { return now; }
    std::int64_t appended_hlc() override { return now_ns(); }
    Result<Records> records(NodeId node, std::uint64_t from_lsn, std::size_t most) override {
        std::lock_guard lock(m_mutex);
        if (m_down.contains(node)) return base::unavailable("node " + node.name() + " is down; start it first");
        const auto& log = m_logs.at(node);
        const auto written = std::partition_point(log.begin(), log.end(), [&](const auto& record) { return record.hlc <= now; });
        Records records;
        records.last_lsn = written == log.begin() ? 0 : std::prev(written)->lsn;
        for (auto at = std::partition_point(log.begin(), written, [&](const auto& record) { return record.lsn < from_lsn; });
             at != written && records.events.size() < most; ++at) {
            if (m_damaged.contains({node, at->lsn})) return base::data_loss("record " + std::to_string(at->lsn) + " is damaged");
            records.events.push_back(*at);
        }
        reads += records.events.size();
        return records;
    }

  private:
    std::map<NodeId, std::vector<events::Event>> m_logs;
    std::mutex m_mutex;
    std::set<NodeId> m_down;
    std::set<std::pair<NodeId, std::uint64_t>> m_damaged;
};

}  // namespace indoubt::tests
