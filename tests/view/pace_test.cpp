// SPDX-License-Identifier: GPL-3.0-or-later
// Payments that get on, but slowly: when that is a cause, for how long, and whose name it bears.
#include "support/test_main.h"
#include "view/fold/causes/cause_text.h"
#include "view/script.h"

using namespace indoubt;
using base::NodeId;
using tests::MessageKind;
using tests::Script;
using view::Cause;

namespace {

constexpr std::int64_t ms = 1'000'000, second = 1000 * ms;

class Payments : public Script {
  public:
    Payments() {
        for (int i = 0; i < 20; ++i) pay({}, 0);
    }

    // `late` prepares so much later than the others; without a name all of them do. `queued`: for it waits behind a lock until then.
    void pay(NodeId late, std::int64_t ns, bool queued = false) {
        const auto id = xid(++m_number);
        const auto what = payment("INV-" + std::to_string(m_number));
        begin(id, what);
        prepare_all(id, what);
        if (late.empty()) wait_ns(ns);
        for (const NodeId node : {A, B, C})
            if (node != late) vote_yes(id, what, node);
        if (!late.empty()) {
            if (queued) waits(id, late, "LU28 9990 0000 0047 1200", {xid(1)});
            wait_ns(ns);
            vote_yes(id, what, late);
        }
        decide_commit(id);
        for (const NodeId node : {A, B, C}) take_commit(id, what, node, send_decision(id, node, MessageKind::commit));
    }

    // What is said now, and after so long; what is over says nothing.
    std::string said(std::int64_t later_ns = 0) const {
        const view::View view = tests::fold(log);
        std::string all;
        for (const Cause& cause : view.causes(now + later_ns))
            if (!cause.over()) all += (all.empty() ? "" : "; ") + view::text(view, cause);
        return all;
    }

  private:
    std::uint64_t m_number = 0;
};

}  // namespace

class PaceTest : public QObject {
    Q_OBJECT
  private slots:
    // It was raised, went after 15 s, and was raised again by the next.
    void a_slow_payment_now_and_then_is_no_cause() {
        Payments s;
        for (int i = 0; i < 6; ++i) {
            s.pay(s.B, 800 * ms);
            QCOMPARE(s.said(), std::string());
            s.wait_ns(20 * second);
        }
    }

    // Whoever holds the lock may be slow, but not the node that keeps the queue.
    void a_node_where_payments_queue_is_not_called_slow() {
        Payments s;
        for (int i = 0; i < 6; ++i) {
            s.pay(s.B, 800 * ms, true);
            QCOMPARE(s.said(), std::string());
            s.wait_ns(second);
        }
    }

    void it_takes_three_in_a_row_each_time() {
        Payments s;
        for (int round = 0; round < 2; ++round) {
            for (int i = 0; i < 3; ++i) {
                QCOMPARE(s.said(), std::string());
                s.pay(s.B, 800 * ms);
                s.wait_ns(second);
            }
            QVERIFY2(s.said().starts_with("Banque du Lac is slow: payments take 80"), s.said().c_str());
            s.pay({}, 0);
            s.wait_ns(ms);
        }
    }

    // Usually they take a tenth of a second: half a second is not slow then, and neither in time.
    void what_is_half_as_slow_does_not_end_it() {
        Payments s;
        for (int i = 0; i < 100; ++i) s.pay({}, 100 * ms);
        for (int i = 0; i < 5; ++i) {
            s.pay(s.B, 1000 * ms);
            s.wait_ns(second);
        }
        const std::string slow = s.said();
        QVERIFY2(slow.starts_with("Banque du Lac is slow: "), slow.c_str());
        s.pay(s.B, 500 * ms);
        QCOMPARE(s.said(), slow);
    }

    void who_falls_silent_is_not_called_slow() {
        Payments s;
        for (int i = 0; i < 5; ++i) {
            s.pay(s.B, 800 * ms);
            s.wait_ns(second);
        }
        QVERIFY2(s.said().starts_with("Banque du Lac is slow: "), s.said().c_str());
        const auto id = s.xid(1000);
        const auto what = s.payment("INV-1000");
        s.all_yes(id, what);
        s.decide_commit(id);
        for (const NodeId node : {s.A, s.C}) s.take_commit(id, what, node, s.send_decision(id, node, MessageKind::commit));
        QCOMPARE(s.said(3 * second), std::string("a decision has not reached Banque du Lac"));  // before anything tells of it
        s.wait_ns(3 * second);
        for (int i = 0; i < 3; ++i) {
            s.send_decision(id, s.B, MessageKind::commit, true);
            s.wait_ns(second);
            QCOMPARE(s.said(), std::string("a decision has not reached Banque du Lac"));
        }
    }

    void where_the_time_went_decides_who_is_named_data() {
        QTest::addColumn<QString>("late");
        QTest::addColumn<QString>("said");
        QTest::newRow("one") << QStringLiteral("B") << QStringLiteral("Banque du Lac is slow: payments take 80");
        QTest::newRow("all") << QString() << QStringLiteral("slow node not identified: payments take 80");
    }
    void where_the_time_went_decides_who_is_named() {
        QFETCH(QString, late);
        QFETCH(QString, said);
        Payments s;
        for (int i = 0; i < 5; ++i) {
            s.pay(late.isEmpty() ? NodeId{} : NodeId::of(late.toStdString()), 800 * ms);
            s.wait_ns(second);
        }
        QVERIFY2(s.said().starts_with(said.toStdString()), s.said().c_str());
        QCOMPARE(s.said().find(';'), std::string::npos);
        // Records alone have other times, and tell of no lock: whoever looks back far says nothing.
        for (events::Event& event : s.log)
            if (event.kind == events::EventKind::sync) event.seq = 0;
        QCOMPARE(s.said(), std::string());
    }
};

INDOUBT_TEST(PaceTest);
#include "pace_test.moc"
