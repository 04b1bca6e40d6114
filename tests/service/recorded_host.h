// SPDX-License-Identifier: GPL-3.0-or-later
// A host whose logs hold what the test writes into them. The hub receives none of it, as after a restart.
#pragma once
#include <QTest>
#include <algorithm>
#include <map>
#include <mutex>
#include <vector>

#include "service/fake_host.h"

namespace indoubt::tests {

// Follows the host's logs for as long as it exists. The constructor returns once the read model has all of them.
class FollowedHistory {
  public:
    explicit FollowedHistory(operators::Host& host) : m_history(host.history()), m_running(m_history) { catch_up(); }
    void catch_up() {
        const auto is_behind = [this] { return !m_history.read(operators::PaymentHistory::Needs::actions).value().caught_up(); };
        while (is_behind()) QTest::qSleep(10);  // A reading does not wait for a long rebuild.
    }

  private:
    operators::PaymentHistory& m_history;
    const operators::PaymentHistory::Running m_running;
};

class RecordedHost : public FakeHost {
  public:
    // Appends the record to its node's log at the current time, and returns it with its position.
    events::Event write(events::Event event) {
        const std::lock_guard lock(m_recording);
        auto& log = m_recorded[event.node];
        event.kind = events::EventKind::append;
        event.incarnation = 1;
        event.seq = event.lsn = log.size() + 1;
        event.hlc = event.at_ns = now_ns();
        log.push_back(event);
        if (!event.xid.empty()) past[event.xid].push_back(event);
        pass(10);
        return event;
    }
    Result<Records> records(NodeId node, std::uint64_t from_lsn, std::size_t most) override {
        const std::lock_guard lock(m_recording);
        const auto& log = m_recorded[node];
        Records found{{}, log.size()};
        for (std::uint64_t lsn = std::max<std::uint64_t>(from_lsn, 1); lsn <= log.size() && found.events.size() < most; ++lsn)
            found.events.push_back(log[lsn - 1]);
        return found;
    }

  private:
    std::mutex m_recording;
    std::map<NodeId, std::vector<events::Event>> m_recorded;
};

inline events::Event note_record(NodeId node, const base::Xid& xid, std::shared_ptr<const events::OperatorNote> note) {
    auto record = std::make_shared<events::Record>();
    record->kind = events::RecordKind::order;
    record->xid = xid;
    record->order = std::move(note);
    events::Event event;
    event.node = node;
    event.kind = events::EventKind::append;
    event.xid = xid;
    event.payload = events::RecordPtr(std::move(record));
    return event;
}

}  // namespace indoubt::tests
