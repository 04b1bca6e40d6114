// SPDX-License-Identifier: GPL-3.0-or-later
// When an acceptor takes over, and in which ballot: Gray and Lamport, "Consensus on Transaction Commit", section 4.
#include "engine/commit/paxos/manager.h"
#include "support/test_main.h"

using namespace indoubt::commit;
using indoubt::commit::paxos::Manager;
using indoubt::events::ClusterShape;
using indoubt::events::MessageKind;

namespace {

const NodeId T = NodeId::of("T"), T2 = NodeId::of("T2"), T3 = NodeId::of("T3"), A = NodeId::of("A"), B = NodeId::of("B");

Context context(NodeId self) {
    ClusterShape shape;
    shape.coordinator = T;
    for (const NodeId manager : {T, T2, T3}) shape.members.push_back({manager, "", "", ClusterShape::manager});
    Context context{{}, self, 1, T};
    context.shape = std::make_shared<const ClusterShape>(shape);
    return context;
}

Message yes(NodeId from) {
    Message message;
    message.kind = MessageKind::vote_yes;
    message.from = from;
    message.enrolled = {{A, true, 1}, {B, true, 1}};
    return message;
}

// Of a payment over A and B that T began, and of which only A has voted.
Manager acceptor(NodeId self) {
    Manager manager(context(self), {T, 1, 1}, {"paxos-commit", false}, false);
    Effects effects;
    manager.step(yes(A), effects);
    return manager;
}

Effects step(Manager& manager, const Input& input) {
    Effects effects;
    manager.step(input, effects);
    return effects;
}

// Of the election timer; -1: it is not set.
std::int64_t delay(const Effects& effects) {
    for (const Effect& effect : effects)
        if (const auto* timer = std::get_if<SetTimer>(&effect); timer && timer->kind == TimerKind::election) return timer->delay_ms;
    return -1;
}

std::uint64_t asked(const Effects& effects) {
    for (const Effect& effect : effects)
        if (const auto* send = std::get_if<Send>(&effect); send && send->message.kind == MessageKind::phase_1a) return send->message.agreement->ballot;
    return 0;
}

}  // namespace

class PaxosTakeoverTest : public QObject {
    Q_OBJECT

  private slots:
    void a_report_that_the_leader_is_down_ends_the_wait_for_votes() {
        Manager second = acceptor(T2), third = acceptor(T3);
        const auto soon = delay(step(second, Suspect{T})), later = delay(step(third, Suspect{T}));
        QVERIFY(soon > 0 && soon < context(T2).prepare_timeout_ms);
        QVERIFY(later > soon);  // so that they do not outbid each other
        QCOMPARE(asked(step(second, Timeout{TimerKind::election})), std::uint64_t{1});
    }

    void a_report_of_anybody_else_changes_nothing() {
        Manager second = acceptor(T2);
        QVERIFY(step(second, Suspect{T3}).empty() && step(second, Suspect{A}).empty());
        Manager empty(context(T2), {T, 1, 1}, {"paxos-commit", false}, false);
        QVERIFY(step(empty, Suspect{T}).empty());
    }

    // Thousands that have ended are kept until the coordinator's low-water mark passes them: a report must not elect for each of them.
    void a_report_changes_nothing_where_no_vote_is_missing_or_one_is_no() {
        Manager complete = acceptor(T2), refused = acceptor(T2);
        step(complete, yes(B));
        QVERIFY(step(complete, Suspect{T}).empty());
        Message no = yes(B);
        no.kind = MessageKind::vote_no;
        step(refused, no);
        QVERIFY(step(refused, Suspect{T}).empty());
        Message asks = yes(A);
        asks.kind = MessageKind::inquiry;
        QVERIFY(delay(step(complete, asks)) > 0);  // whoever is in doubt starts it
    }

    void each_manager_leads_ballots_of_its_own_above_those_it_has_seen() {
        for (const auto& [self, first, next] : {std::tuple{T2, 1u, 4u}, {T3, 2u, 5u}}) {
            Manager manager = acceptor(self);
            QCOMPARE(asked(step(manager, Timeout{TimerKind::election})), std::uint64_t{first});
            QCOMPARE(asked(step(manager, Timeout{TimerKind::election})), std::uint64_t{next});
        }
        Manager outbid = acceptor(T2);
        Message other;
        other.kind = MessageKind::phase_1a;
        other.from = T3;
        other.enrolled = {{A, true, 1}, {B, true, 1}};
        auto agreement = std::make_shared<indoubt::events::Agreement>();
        agreement->ballot = 5;
        other.agreement = agreement;
        step(outbid, other);
        QCOMPARE(asked(step(outbid, Timeout{TimerKind::election})), std::uint64_t{7});
    }
};
INDOUBT_TEST(PaxosTakeoverTest);
#include "paxos_takeover_test.moc"
