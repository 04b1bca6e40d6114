// SPDX-License-Identifier: GPL-3.0-or-later
// Without a majority, the nodes that are away are blamed, and never the coordinator that remains.
#include "support/test_main.h"
#include "view/advice/evidence.h"
#include "view/fold/causes/cause_order.h"
#include "view/fold/causes/cause_text.h"
#include "view/fold/causes/majority.h"
#include "view/script.h"

using namespace indoubt;
using tests::Script;

class LostMajorityTest : public QObject {
    Q_OBJECT

    static constexpr base::NodeId second_replica = base::NodeId::of("T2"), third_replica = base::NodeId::of("T3");

    static Script replicated(const char* protocol) {
        Script s;
        auto shape = std::make_shared<events::ClusterShape>(*tests::fold(s.log).shape());
        shape->protocol.name = protocol;
        for (const auto node : {second_replica, third_replica}) shape->members.push_back({node, "", "", events::ClusterShape::manager});
        events::Record record;
        record.kind = events::RecordKind::shape;
        record.shape = shape;
        s.append(s.T, record);
        for (const auto node : {second_replica, third_replica}) s.restart(node);
        return s;
    }
    // Every bank votes YES, and nothing is decided for three seconds.
    static void get_stuck(Script& s, const char* protocol) {
        s.all_yes(s.xid(1), s.payment("INV-1"));
        for (events::Event& event : s.log) {
            if (event.record() && !event.xid.empty()) {
                auto record = std::make_shared<events::Record>(*event.record());
                record->protocol.name = protocol;
                event.payload = events::RecordPtr(std::move(record));
            } else if (event.message()) {
                auto message = std::make_shared<events::Message>(*event.message());
                message->protocol.name = protocol;
                event.payload = std::shared_ptr<const events::Message>(std::move(message));
            }
        }
        s.wait_ns(3'000'000'000);
    }
    static QStringList causes_of(const Script& s) {
        QStringList all;
        for (const view::Cause& cause : tests::fold(s.log).causes(s.now))
            all << QString::fromStdString(cause.place() + " " + std::to_string(cause.payments.size()));
        return all;
    }

  private slots:
    void the_nodes_that_are_down_are_blamed_until_the_payment_is_retried() {
        for (const char* protocol : {"raft-2pc", "paxos-commit", "paxos-commit-fast"}) {
            Script s = replicated(protocol);
            s.crash(second_replica);
            QCOMPARE(view::harm_of(tests::fold(s.log), tests::fold(s.log).causes(s.now).at(0)), view::Harm::spare);
            s.crash(third_replica);
            get_stuck(s, protocol);
            QCOMPARE(causes_of(s), (QStringList{"node-down.T2 1", "node-down.T3 0"}));
            const view::View view = tests::fold(s.log);
            QVERIFY(view::text(view, view.causes(s.now).at(0)).english().ends_with("no majority (1 of 3 available)"));
            QCOMPARE(advice::advise(view, *view.find(s.xid(1))).ground, commit::Ground::quorum_out_of_reach);
            s.restart(third_replica);
            s.wait_ns(3'000'000'000);
            QCOMPARE(causes_of(s), (QStringList{"node-down.T3 1", "node-down.T2 0"}));
        }
    }

    void a_cut_link_can_take_the_majority() {
        Script s = replicated("raft-2pc");
        for (const char* text : {"partition T from T2,T3", "cut T2 and T3"}) {
            events::Note rule;
            rule.text = text;
            rule.count = s.log.size();
            s.note(events::EventKind::fault_on, s.T, {}, rule);
        }
        get_stuck(s, "raft-2pc");
        QCOMPARE(causes_of(s), (QStringList{"cut-link.T.T2 1", "cut-link.T.T3 0", "cut-link.T2.T3 0"}));
    }
};

INDOUBT_TEST(LostMajorityTest);
#include "lost_majority_test.moc"
