// SPDX-License-Identifier: GPL-3.0-or-later
// What a coordinator does when a peer that was down is back, and what a client hears that asks twice.
#include "support/hand_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using tests::HandCluster;
using base::NodeId;
using events::MessageKind;

class PeerBackTest : public QObject {
    Q_OBJECT

  private slots:
    void it_is_told_again_and_nobody_else_is_even_if_a_message_of_its_came_before_the_link() {
        HandCluster cluster;
        cluster.open_story_accounts();
        for (const char* name : {"A", "B"}) cluster.fault(name, std::string("crash before receive COMMIT at ") + name);
        cluster.submit(HandCluster::payment("INV-1"));
        cluster.settle();
        QVERIFY(cluster.node("A").down && cluster.node("B").down);
        auto& coordinator = *cluster.node("T").driver;
        const auto life = cluster.node("B").driver->core().incarnation() + 1;
        auto inquiry = std::make_shared<events::Message>();
        inquiry->kind = MessageKind::inquiry;
        inquiry->xid = cluster.enrolled.begin()->first;
        inquiry->from = NodeId::of("B");
        inquiry->to = NodeId::of("T");
        inquiry->from_incarnation = life;
        coordinator.handle(events::Envelope{inquiry, {}, 0, false});
        QCOMPARE(cluster.wire.size(), std::size_t{1});
        cluster.wire.clear();  // the answer finds no link

        coordinator.handle(runtime::PeerUp{NodeId::of("B"), life});
        QCOMPARE(cluster.wire.size(), std::size_t{1});
        QCOMPARE(cluster.wire.front().message->kind, MessageKind::commit);
        QCOMPARE(cluster.wire.front().message->to, NodeId::of("B"));
        cluster.wire.clear();
        coordinator.handle(runtime::PeerUp{NodeId::of("B"), life});  // the same life again: a link that was cut
        coordinator.handle(runtime::PeerUp{NodeId::of("C"), cluster.node("C").driver->core().incarnation() + 1});  // owes nothing
        QVERIFY(cluster.wire.empty());
    }

    void a_branch_asks_at_once_when_its_coordinator_is_reachable_whatever_its_back_off() {
        HandCluster cluster;
        cluster.open_story_accounts();
        cluster.fault("T", "crash before force COMMIT at T");
        cluster.submit(HandCluster::payment("INV-1"));
        cluster.settle();
        QVERIFY(cluster.node("T").down);
        for (const int factor : {1, 2, 4}) cluster.pass_ms(factor * base::limits::inquiry_first_ms);

        auto& branch = *cluster.node("A").driver;
        branch.handle(runtime::AskNow{NodeId::of("B")});  // B is not its coordinator.
        branch.fire_timers();
        QVERIFY(cluster.wire.empty());
        branch.handle(runtime::AskNow{NodeId::of("T")});
        branch.fire_timers();
        QCOMPARE(cluster.wire.size(), std::size_t{1});
        QCOMPARE(cluster.wire.front().message->kind, MessageKind::inquiry);
        QCOMPARE(cluster.wire.front().message->to, NodeId::of("T"));
    }

    void who_asks_again_while_a_payment_is_under_way_is_told_that_it_is_a_duplicate() {
        HandCluster cluster;
        cluster.open_story_accounts();
        cluster.submit(HandCluster::payment("INV-1"));
        cluster.submit(HandCluster::payment("INV-1"));
        cluster.settle();
        QCOMPARE(cluster.count(events::EventKind::submit), std::size_t{1});
        int first = 0, again = 0;
        for (const auto& answer : cluster.answers) {
            const bool asked_again = answer.request == cluster.requests;
            ++(asked_again ? again : first);
            QCOMPARE(answer.duplicate, asked_again);
        }
        QVERIFY(first > 0 && again > 0);
    }
};
INDOUBT_TEST(PeerBackTest);
#include "peer_back_test.moc"
