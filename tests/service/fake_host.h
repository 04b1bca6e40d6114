// SPDX-License-Identifier: GPL-3.0-or-later
// A host of nodes that only pretends: its hub is real and fed by hand, its nodes answer as they are told to.
#pragma once
#include <atomic>
#include <map>
#include <mutex>

#include "events/notes.h"
#include "service/history/journal.h"
#include "service/history/payment_history.h"
#include "service/host/host.h"
#include "support/fake_clock.h"
#include "support/transfer.h"

namespace indoubt::tests {

using base::NodeId;
using base::Result;

class FakeHost : public operators::Host {
  public:
    explicit FakeHost(const operators::HubLimits& limits = {})
        : m_hub([this] { return m_now.load(); }, limits), m_source(m_hub.add_source()) {
        m_facts.shape.coordinator = NodeId::of("T");
        for (const char* name : {"T", "A", "B", "C"}) {
            operators::NodeFacts facts;
            facts.node = NodeId::of(name);
            facts.state = "up";
            facts.coordinator = facts.node == m_facts.shape.coordinator;
            node_facts.push_back(facts);
        }
        m_hub.start();
    }

    std::vector<operators::NodeFacts> node_facts;
    std::map<NodeId, base::Error> cannot_send;  // an order to such a node does not leave
    std::map<NodeId, base::Error> refuses;      // such a node says no
    // Runs in records(), on whatever thread: the service follows the logs by itself, too.
    void set_while_reading(std::function<void()> run) {
        std::lock_guard lock(m_reading);
        m_while_reading = std::move(run);
    }
    std::function<void(operators::ProgressCallback)> on_payment;  // set before the first one comes
    std::atomic<const std::function<void()>*> while_listing{nullptr};  // in nodes(), on whatever thread
    std::map<base::Xid, std::vector<events::Event>> past;  // payments that its logs know
    std::atomic<int> orders_sent{0}, payments{0};
    events::AccountSettings last_settings;
    int acts = 0;                               // what came through to a node, whatever it was
    std::atomic<int> refusals{0};               // written down there, and nothing else

    // Folded when it returns. Hlc, node, incarnation and seq are filled in.
    void feed(std::vector<events::Event> events) {
        for (auto& event : events) {
            event.incarnation = 1;
            event.seq = ++m_seq;
            event.hlc = event.at_ns = m_now += 10;
        }
        m_source.busy();
        m_source.push(std::move(events));
        m_source.idle();
        m_now += 10;
        until_folded();
    }

    // Its node is in the middle of its work: what it has made is told once that is over.
    void begin(std::vector<events::Event> events, std::int64_t after_ns = 0) {
        m_now += after_ns;
        m_source.busy();
        for (auto& event : events) {
            event.incarnation = 1;
            event.seq = ++m_seq;
            event.hlc = event.at_ns = m_now += 10;
        }
        m_source.push(std::move(events));
    }
    void end() {
        m_now += 10;
        m_source.idle();
    }
    void pass(std::int64_t ns) { m_now += ns; }
    std::int64_t hub_ns() const { return m_now; }
    // The service itself waits half a second at most; on a busy machine that is not always enough.
    void until_folded() {
        while (!m_hub.catch_up()) {
        }
    }

    // The same, as they are.
    void tell(std::vector<events::Event> events) {
        m_source.busy();
        m_source.push(std::move(events));
        m_source.idle();
        m_now += 10;
        until_folded();
    }

    void add_participants(const std::vector<NodeId>& participants) {
        using Shape = events::ClusterShape;
        for (const NodeId node : participants)
            m_facts.shape.members.push_back({node, "Bank " + node.name(), "BNK" + node.name() + "DEH0XXX", Shape::participant});
    }
    void set_environment(const char* environment) { m_facts.shape.environment = environment; }
    // Beside T.
    void add_managers(const std::vector<NodeId>& managers) {
        using Shape = events::ClusterShape;
        for (const NodeId node : managers) m_facts.shape.members.push_back({node, "", "", Shape::manager});
    }

    const operators::ClusterFacts& facts() const override { return m_facts; }
    std::vector<operators::NodeFacts> nodes() const override {
        if (const auto* listing = while_listing.load()) (*listing)();
        return node_facts;
    }
    operators::Hub& hub() override { return m_hub; }
    operators::PaymentHistory& history() override { return m_history; }
    operators::Journal& journal() override {
        std::call_once(m_journal_opened, [this] { m_journal.open(); });
        return m_journal;
    }
    std::int64_t now_ns() const override { return m_now; }

    // Admission answers the caller if the host drops its callback.
    void keep(operators::ProgressCallback progress) {
        const std::lock_guard lock(m_reading);
        m_taken.push_back(std::move(progress));
    }
    Result<> submit(events::PaymentPtr, std::optional<events::ProtocolChoice>, operators::ProgressCallback progress) override {
        ++payments;
        keep(progress);
        if (on_payment) on_payment(std::move(progress));  // else it is taken, and never decided
        return base::Ok{};
    }
    Result<> remark(NodeId, const base::Xid&, std::shared_ptr<const events::OperatorNote> note, operators::AnswerCallback answer) override {
        if (events::is_refused(*note)) ++refusals;
        else ++acts;
        answer({});
        return base::Ok{};
    }
    Result<> order(NodeId node, runtime::OperatorOrder, operators::AnswerCallback answer) override {
        if (auto found = cannot_send.find(node); found != cannot_send.end()) return found->second;
        ++orders_sent;
        ++acts;
        runtime::OutAnswer out;
        if (auto found = refuses.find(node); found != refuses.end()) {
            out.code = found->second.code;
            out.text = found->second.message;
        }
        answer(out);
        return base::Ok{};
    }
    Result<> open_accounts(NodeId, std::vector<events::AccountLine> lines, const events::OperatorNote&, operators::AnswerCallback answer) override {
        ++acts;
        runtime::OutAnswer out;
        out.text = std::to_string(lines.size());
        answer(out);
        return base::Ok{};
    }
    Result<> set_account(NodeId, const std::string&, const events::AccountSettings& settings, const events::OperatorNote&, operators::AnswerCallback answer) override {
        ++acts;
        last_settings = settings;
        answer({});
        return base::Ok{};
    }
    Result<> withdraw_scheduled(const std::string&, const events::OperatorNote&, operators::AnswerCallback answer) override {
        ++acts;
        answer({});
        return base::Ok{};
    }
    Result<std::vector<std::string>> banks_named(NodeId, const std::string&) override { return std::vector<std::string>{}; }
    void keep_trace(const base::Xid&) override {}
    Result<operators::NodeFacts> control(NodeId, operators::NodeAction, const events::OperatorNote&, std::optional<base::Incarnation>) override { return ++acts, none(); }
    Result<operators::FaultFacts> add_fault(const std::string&, const events::OperatorNote&) override { return ++acts, none(); }
    std::vector<operators::FaultFacts> faults() const override { return {}; }
    Result<std::size_t> clear_faults(std::optional<std::uint64_t>, const events::OperatorNote&) override { return ++acts, none(); }
    Result<std::int64_t> cut_logs() override { return m_now.load(); }
    Result<Records> records(NodeId node, std::uint64_t from_lsn, std::size_t most) override {
        std::unique_lock lock(m_reading);
        const auto run = m_while_reading;
        lock.unlock();
        if (run) run();
        Records records;
        records.last_lsn = record_count;
        for (std::uint64_t lsn = from_lsn; lsn <= record_count && records.events.size() < most; ++lsn) {
            auto record = std::make_shared<events::Record>();
            record->kind = events::RecordKind::counters;
            record->text = std::string(record_bytes, 'x');
            events::Event event;
            event.node = node;
            event.incarnation = 1;
            event.seq = event.lsn = lsn;
            event.hlc = event.at_ns = static_cast<std::int64_t>(lsn);
            event.kind = events::EventKind::append;
            event.payload = events::RecordPtr(std::move(record));
            records.events.push_back(std::move(event));
        }
        return records;
    }
    Past past_payment(const base::Xid& xid, bool) override {
        const auto known = past.find(xid);
        return known == past.end() ? Past() : Past{known->second, true, {}};
    }
    Past past_account(NodeId, const std::string&, std::size_t, std::uint64_t) override { return {}; }
    Result<std::vector<events::EarlierPayment>> paid_like(NodeId, std::span<const events::Likeness>) override { return std::vector<events::EarlierPayment>(); }
    std::uint64_t record_count = 0;
    std::size_t record_bytes = 100;

  private:
    std::mutex m_reading;
    std::function<void()> m_while_reading;
    static base::Error none() { return {base::ErrorCode::unimplemented, "not in this test"}; }
    std::atomic<std::int64_t> m_now{1'700'000'000'000'000'000};
    std::uint64_t m_seq = 0;
    operators::ClusterFacts m_facts;
    operators::Hub m_hub;
    std::once_flag m_journal_opened;
    operators::Journal m_journal{*this};
    operators::HubSource& m_source;
    operators::PaymentHistory m_history{*this};
    std::vector<operators::ProgressCallback> m_taken;
};

// A FakeHost, or a class derived from it, whose periodic tasks run only in advance(). Its UTC time follows the clock.
template <class Base = FakeHost>
class OnFakeClock : public Base {
  public:
    using Base::Base;
    base::Clock& clock() const override { return m_clock; }
    void advance(base::Clock::Duration duration = {}) { m_clock.advance(duration); }

  private:
    mutable FakeClock m_clock{[this](std::chrono::nanoseconds step) { this->pass(step.count()); }};
};

// An account with 1.00 EUR, as its node tells it when it starts.
inline events::Event opened(const char* node, const char* account) {
    auto record = std::make_shared<events::Record>();
    record->kind = events::RecordKind::account;
    record->accounts = {{account, "Mara Lindholm", base::Currency::of("EUR"), 100, -1}};
    events::Event event;
    event.node = NodeId::of(node);
    event.kind = events::EventKind::balance;
    event.payload = events::RecordPtr(std::move(record));
    return event;
}

// A payment of 1.00 EUR from A to B, in doubt at both; `number` is its counter.
inline std::vector<events::Event> in_doubt(std::uint64_t number, const std::string& reference, const char* manager = "T") {
    using namespace events;
    const auto whole = transfer(reference, "A", "A-1", "B", "B-1", 100);
    whole->debtor.name = "Mara Lindholm";
    whole->creditor.name = "Velo Atelier";
    const base::Xid xid{NodeId::of(manager), 1, number};
    const std::vector<Enrolled> enrolled{{NodeId::of("A"), true, 1}, {NodeId::of("B"), true, 1}};
    std::vector<Event> list;
    for (const char* name : {manager, "A", "B"}) {
        auto record = std::make_shared<Record>();
        const NodeId node = NodeId::of(name);
        record->coordinator = node == xid.coordinator;
        record->kind = record->coordinator ? RecordKind::begin : RecordKind::prepared;
        record->xid = xid;
        record->enrolled = enrolled;
        record->protocol = {"2pc-pa", false};
        record->payment = record->coordinator ? whole : std::make_shared<Payment>(branch_of(*whole, node));
        Event event;
        event.node = node;
        event.lsn = number;
        event.kind = EventKind::append;
        event.xid = xid;
        event.payload = RecordPtr(std::move(record));
        list.push_back(std::move(event));
    }
    return list;
}

// The same, committed everywhere and over.
inline std::vector<events::Event> committed(std::uint64_t number, const std::string& reference, const char* manager = "T") {
    using namespace events;
    std::vector<Event> list = in_doubt(number, reference, manager);
    const base::Xid xid = list.front().xid;
    const auto write = [&](NodeId node, RecordKind kind) {
        auto record = std::make_shared<Record>();
        record->kind = kind;
        record->xid = xid;
        record->coordinator = node == xid.coordinator;
        record->outcome = Outcome::commit;
        Event event;
        event.node = node;
        event.lsn = number;
        event.kind = EventKind::append;
        event.xid = xid;
        event.payload = RecordPtr(std::move(record));
        list.push_back(std::move(event));
    };
    for (const NodeId node : {xid.coordinator, NodeId::of("A"), NodeId::of("B")}) write(node, RecordKind::decision);
    write(xid.coordinator, RecordKind::end);
    return list;
}

}  // namespace indoubt::tests
