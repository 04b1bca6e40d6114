// SPDX-License-Identifier: GPL-3.0-or-later
// A branch that only read is done with its vote. A PREPARE that comes to it again is turned away, which is no second vote.
#include "engine/commit/paxos/manager.h"
#include "support/test_main.h"

using namespace indoubt::commit;
using indoubt::commit::paxos::Manager;
using indoubt::events::ClusterShape;
using indoubt::events::MessageKind;

class PaxosEchoTest : public QObject {
    Q_OBJECT

  private slots:
    void a_prepare_turned_away_counts_only_from_who_has_not_voted_data() {
        QTest::addColumn<int>("managers");
        QTest::newRow("F = 0") << 1;
        QTest::newRow("F = 1") << 3;
    }
    void a_prepare_turned_away_counts_only_from_who_has_not_voted() {
        QFETCH(int, managers);
        const NodeId T = NodeId::of("T"), A = NodeId::of("A"), B = NodeId::of("B");
        ClusterShape shape;
        shape.coordinator = T;
        for (const char* name : {"T", "T2", "T3"})
            if (managers-- > 0) shape.members.push_back({NodeId::of(name), "", "", ClusterShape::manager});
        Context context{{}, T, 1, T};
        context.shape = std::make_shared<const ClusterShape>(shape);
        Manager manager(context, {T, 1, 1}, {"paxos-commit", false}, false);
        auto payment = std::make_shared<Payment>();
        const std::vector<Enrolled> both = {{A, true, 1}, {B, true, 1}};
        const auto step = [&](const Input& input) {
            Effects effects;
            manager.step(input, effects);
            return effects.size();
        };
        Begin begin;
        begin.payment = payment;
        begin.enrolled = both;
        step(begin);
        Message read;
        read.kind = MessageKind::vote_read_only;
        read.from = A;
        read.enrolled = both;
        step(read);
        Message away;
        away.kind = MessageKind::vote_no;
        away.from = A;
        QCOMPARE(step(away), std::size_t{0});
        away.from = B;
        QVERIFY(step(away) > 0);
    }
};
INDOUBT_TEST(PaxosEchoTest);
#include "paxos_echo_test.moc"
