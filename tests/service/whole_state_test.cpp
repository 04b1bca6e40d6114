// SPDX-License-Identifier: GPL-3.0-or-later
// A new reader is notified when it has received the complete initial state, because a partial state looks like a failure.
#include <grpc/grpc.h>

#include <mutex>

#include "service/fake_service.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

// Records each completeness notification and the number of events received by then.
class Reader : public client::EventSink {
  public:
    using Deliveries = std::vector<std::pair<bool, std::size_t>>;
    void events(std::vector<events::Event>&& batch) override {
        const std::lock_guard lock(m_mutex);
        m_events += batch.size();
    }
    void connection(const Text&) override {}
    void whole(bool all) override {
        const std::lock_guard lock(m_mutex);
        m_delivered.emplace_back(all, m_events);
    }
    Deliveries delivered() const {
        const std::lock_guard lock(m_mutex);
        return m_delivered;
    }
    std::size_t seen() const {
        const std::lock_guard lock(m_mutex);
        return m_events;
    }

  private:
    mutable std::mutex m_mutex;
    Deliveries m_delivered;
    std::size_t m_events = 0;
};

std::vector<events::Event> payments(std::uint64_t count) {
    std::vector<events::Event> all;
    for (std::uint64_t i = 1; i <= count; ++i)
        for (auto& event : tests::in_doubt(i, "INV-" + std::to_string(i))) all.push_back(std::move(event));
    return all;
}

}  // namespace

class WholeStateTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { grpc_init(); }  // as in PagesTest

    void a_long_history_is_complete_with_its_last_event() {
        tests::FakeService service;
        service.host.feed(payments(10'000));  // goes out in many batches
        Reader reader;
        const auto watching = service.client->watch(reader, 0);
        QTRY_COMPARE_WITH_TIMEOUT(reader.delivered(), (Reader::Deliveries{{false, 0}, {true, 30'000}}), 30'000);
        service.host.feed(payments(1));  // later events are not part of the initial state
        QTRY_COMPARE(reader.seen(), std::size_t{30'003});
        QCOMPARE(reader.delivered().size(), std::size_t{2});
    }

    // The hub sends a snapshot once in place of the events that it no longer keeps, and then the later events.
    void a_past_that_is_no_longer_kept_is_reported_once() {
        tests::FakeService service({.events = 40});
        for (std::uint64_t i = 1; i <= 60; ++i) service.host.feed(tests::in_doubt(i, "INV-" + std::to_string(i)));
        QTRY_VERIFY(service.host.hub().read(0).lost > 0);
        Reader reader;
        const auto watching = service.client->watch(reader, 0);
        QTRY_COMPARE(reader.delivered().size(), std::size_t{2});
        const std::size_t seen = reader.seen();
        service.host.feed(tests::in_doubt(61, "INV-61"));
        QTRY_COMPARE(reader.seen(), seen + 3);
    }

    void an_empty_history_is_reported_as_complete() {
        tests::FakeService service;
        Reader reader;
        const auto watching = service.client->watch(reader, 0);
        QTRY_COMPARE(reader.delivered(), (Reader::Deliveries{{false, 0}, {true, 0}}));
    }

    // The node had produced the event when the reader connected, but the hub had not received it yet.
    void the_initial_state_includes_undelivered_node_events() {
        tests::FakeService service;
        service.host.feed(payments(1));
        service.host.begin(payments(2));
        Reader reader;
        const auto watching = service.client->watch(reader, 0);
        QTRY_COMPARE(reader.seen(), std::size_t{3});
        service.host.end();
        QTRY_COMPARE(reader.delivered(), (Reader::Deliveries{{false, 0}, {true, 9}}));
    }

    void an_unreachable_service_does_not_block_the_reader() {
        tests::FakeService one, gone;
        one.host.feed(payments(1));
        const auto both =
            client::connect({{one.address, one.token_file.toStdString()}, {gone.address, gone.token_file.toStdString()}}).value();
        gone.server.reset();
        Reader reader;
        const auto watching = both->watch(reader, 0);
        QTRY_COMPARE(reader.delivered(), (Reader::Deliveries{{false, 0}, {true, 3}}));
    }
};

INDOUBT_TEST(WholeStateTest);
#include "whole_state_test.moc"
