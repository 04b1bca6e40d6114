// SPDX-License-Identifier: GPL-3.0-or-later
// Timelines of protocols with several managers and more phases: every node that takes part has its lane, and the bill is the
// protocol's own.
#include "engine/commit/cost.h"
#include "verify/simulation/scenario.h"
#include "support/test_main.h"
#include "view/store/event_store.h"
#include "view/timeline/timeline_model.h"

using namespace indoubt;
using view::LaneRole;

namespace {

view::TimelineModel timeline(const std::string& head, std::size_t managers) {
    const auto result = simulation::run_scenario(head + R"(
        participants { node: "A" accounts { account: "mara" currency: "EUR" balance: "2480.00" } }
        participants { node: "B" accounts { account: "shop" currency: "EUR" balance: "310.75" } }
        steps { at_ms: 10 pay { reference: "INV-2042" currency: "EUR"
            legs { kind: "debit" node: "A" account: "mara" amount: "120.00" } legs { kind: "credit" node: "B" account: "shop" amount: "120.00" } } }
    )", "a payment");
    if (!result || result->transactions.empty()) return {};
    view::EventStore store;
    for (const auto& event : result->trace) store.append(event);
    view::TimelineOptions options;
    options.bill = [managers](const std::string& protocol, std::uint32_t n, std::uint32_t noes, std::uint32_t readers) {
        const auto due = commit::cost_due(protocol, n, static_cast<std::uint32_t>(managers / 2), noes, readers);
        return due ? view::TimelineBill{due->messages, due->forced_writes, due->delays.value_or(0)} : view::TimelineBill{};
    };
    const base::Xid xid = result->transactions.front().xid;
    return view::make_timeline(xid, view::timeline_events(store.rows(), xid), options);
}

}  // namespace

class TimelineProtocolsTest : public QObject {
    Q_OBJECT
  private slots:
    void the_bill_is_the_protocols_own_data() {
        QTest::addColumn<QString>("protocol");
        QTest::addColumn<int>("faults");
        QTest::addColumn<int>("messages");
        for (const char* protocol : {"2pc-pa", "2pc"}) QTest::newRow(protocol) << protocol << 0 << 8;
        QTest::newRow("2pc-pc") << "2pc-pc" << 0 << 6;
        QTest::newRow("3pc-e3pc") << "3pc-e3pc" << 0 << 12;
        QTest::newRow("paxos-commit") << "paxos-commit" << 1 << 11;
        QTest::newRow("paxos-commit-fast") << "paxos-commit-fast" << 1 << 12;
        QTest::newRow("raft-2pc") << "raft-2pc" << 1 << 12;
    }
    void the_bill_is_the_protocols_own() {
        QFETCH(QString, protocol);
        QFETCH(int, faults);
        QFETCH(int, messages);
        const auto model = timeline("protocol: \"" + protocol.toStdString() + "\" faults: " + std::to_string(faults), static_cast<std::size_t>(2 * faults + 1));
        QCOMPARE(model.state, view::PaymentState::committed);
        QCOMPARE(static_cast<int>(model.cost.messages_due), messages);
        QCOMPARE(model.cost.extra_messages, 0u);  // undisturbed: nothing was asked or repeated
        QCOMPARE(model.cost.messages, model.cost.messages_due);
        QCOMPARE(model.cost.forced_writes, model.cost.forced_writes_due);
        QCOMPARE(model.cost.delays, model.cost.delays_due);
    }
    void an_acceptor_has_a_lane_beside_the_coordinator_and_no_vote() {
        const auto model = timeline("protocol: \"paxos-commit\" faults: 1", 3);
        QCOMPARE(model.lanes.size(), std::size_t(4));  // the spare acceptor took no part
        QCOMPARE(QString::fromStdString(model.lanes[1].node.name()), QStringLiteral("T2"));
        QCOMPARE(model.lanes[1].role, LaneRole::manager);
        QCOMPARE(model.lanes[1].vote, events::Vote::none);
        QCOMPARE(model.lanes[2].role, LaneRole::debit);
        QCOMPARE(model.lanes[3].role, LaneRole::credit);
        for (const auto& message : model.messages) QVERIFY(message.from >= 0 && message.to >= 0);
        for (const auto& band : model.bands) QVERIFY(band.lane != 1 || band.kind != view::BandKind::in_doubt);
        const std::string text = view::render_text(model);
        QVERIFY2(text.find("acceptor") != std::string::npos && text.find("11 of 11 messages") != std::string::npos, text.c_str());
    }
    // The decision is an entry of the managers' log: what they say of it is part of the payment's picture, and nothing of any other's.
    void a_replicated_decision_shows_its_way_through_the_managers() {
        const auto model = timeline("protocol: \"raft-2pc\" faults: 1", 3);
        QCOMPARE(model.lanes.size(), std::size_t(5));
        int appends = 0, answers = 0, written = 0;
        for (const auto& message : model.messages) {
            appends += message.label == "RAFT-APPEND" ? 1 : 0;
            answers += message.label == "RAFT-APPEND-REPLY" && message.from != message.to ? 1 : 0;
            QVERIFY2(message.kind != events::MessageKind::raft_vote, "an election of before is none of its own");
        }
        for (const auto& write : model.writes) written += write.label == "RAFT-ENTRIES" && write.forced && write.durable >= 0 ? 1 : 0;
        QCOMPARE(appends, 2);
        QCOMPARE(answers, 2);
        QCOMPARE(written, 3);
        for (const char* name : {"T2", "T3"}) QCOMPARE(model.lanes[static_cast<std::size_t>(model.lane_index(base::NodeId::of(name)))].role, LaneRole::manager);
    }
    // T dies with the decision in the log: T2 is elected, with Raft votes that no one can take for the branches', and tells them.
    void an_election_on_the_way_is_in_the_picture() {
        const auto model = timeline("protocol: \"raft-2pc\" faults: 1 steps { at_ms: 5 fault: \"crash before send COMMIT at T\" }", 3);
        QCOMPARE(model.state, view::PaymentState::committed);
        int raft_votes = 0, votes = 0;
        for (const auto& message : model.messages) {
            raft_votes += message.label.starts_with("RAFT-VOTE") ? 1 : 0;
            votes += message.label.starts_with("YES") ? 1 : 0;
        }
        QVERIFY(raft_votes > 0 && votes > 0);
        const auto elected = std::find_if(model.marks.begin(), model.marks.end(), [](const auto& mark) { return mark.kind == view::MarkKind::elect; });
        QVERIFY(elected != model.marks.end());
        QVERIFY2(elected->label.starts_with("is the leader in term"), elected->label.c_str());
        const std::string text = view::render_text(model);
        QVERIFY2(text.find("is the leader in term") != std::string::npos, text.c_str());
    }
};
INDOUBT_TEST(TimelineProtocolsTest);
#include "timeline_protocols_test.moc"
