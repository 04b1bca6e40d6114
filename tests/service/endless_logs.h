// SPDX-License-Identifier: GPL-3.0-or-later
// Logs with any number of payments. They are generated as they are read, with the records of a committed payment between three banks, and
// decoded as if from disk.
#pragma once
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "service/fake_host.h"
#include "view/script.h"
#include "wire/codec.h"

namespace indoubt::tests {

// Every payment is a copy of the first, with another number and a later time.
class EndlessLogs : public FakeHost {
  public:
    static constexpr std::int64_t between_ns = 3'300'000;  // 300 payments a second

    explicit EndlessLogs(std::uint64_t count) : m_payments(count) {
        Script s;
        for (auto& event : s.log) keep(event, m_head);
        s.log.clear();
        m_first_hlc = s.now;
        s.commit(s.xid(1), s.payment("INV-1", 100));
        for (auto& event : s.log) keep(event, m_payment);
    }
    std::int64_t end() const { return m_first_hlc + static_cast<std::int64_t>(m_payments) * between_ns; }
    std::int64_t now_ns() const override { return end() + 10'000'000'000; }
    std::int64_t appended_hlc() override { return now_ns(); }
    Result<Records> records(NodeId node, std::uint64_t from, std::size_t most) override {
        const auto &head = m_head[node], &payment = m_payment[node];
        Records records;
        records.last_lsn = head.size() + m_payments * payment.size();
        for (std::uint64_t lsn = from; lsn <= records.last_lsn && records.events.size() < most; ++lsn) {
            const bool first = lsn <= head.size();
            const std::uint64_t number = first ? 0 : (lsn - 1 - head.size()) / payment.size();
            auto event = wire::decode_events(first ? head[lsn - 1] : payment[(lsn - 1 - head.size()) % payment.size()], wire::Origin::own)
                             .value()
                             .front();
            event.lsn = event.seq = lsn;
            event.hlc += static_cast<std::int64_t>(number) * between_ns;
            if (!first) {
                event.xid.counter = number + 1;
                auto record = std::make_shared<events::Record>(*event.record());
                record->xid = event.xid;
                event.payload = events::RecordPtr(std::move(record));
            }
            records.events.push_back(std::move(event));
        }
        if (was_read) was_read(records.events.size());
        return records;
    }
    std::function<void(std::size_t records)> was_read;  // set it only while no read is running; called on any thread

  private:
    using Logs = std::map<NodeId, std::vector<std::string>>;
    static void keep(const events::Event& event, Logs& logs) {
        if (event.kind != events::EventKind::append) return;
        std::string bytes;
        wire::add_event_to_batch(bytes, event);
        logs[event.node].push_back(std::move(bytes));
    }
    Logs m_head, m_payment;
    const std::uint64_t m_payments;
    std::int64_t m_first_hlc = 0;
};

}  // namespace indoubt::tests
