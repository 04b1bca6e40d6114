// SPDX-License-Identifier: GPL-3.0-or-later
// Payments that progress slowly: when that becomes a cause, how long it lasts, and which node it names.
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

    // `late` prepares `ns` later than the others; if it is empty, all do. With `queued`, the delay is a lock wait.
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

    // The description of the cause after `later_ns`. A cause that has ended gives none.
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
    // Otherwise the cause would flap: raised, cleared after 15 s, and raised again by the next slow payment.
    void a_slow_payment_now_and_then_is_no_cause() {
        Payments s;
        for (int i = 0; i < 6; ++i) {
            s.pay(s.B, 800 * ms);
            QCOMPARE(s.said(), std::string());
            s.wait_ns(20 * second);
        }
    }

    void a_slow_disk_is_named_although_payments_were_never_fast() {
        for (const std::int64_t sync_ns : {ms, 500 * ms}) {
            Payments s;
            for (int i = 0; i < 100; ++i) s.pay({}, 200 * ms);
            events::Note sync;
            sync.duration_ns = sync_ns;
            for (int i = 0; i < 8; ++i) {
                for (int j = 0; j < 9; ++j) s.note(events::EventKind::sync, s.B, {}, sync);
                s.pay(s.B, 600 * ms);
            }
            QVERIFY2(sync_ns == ms ? s.said().empty() : s.said().starts_with("Banque du Lac has a slow disk"), s.said().c_str());
        }
    }

    // The lock holder may be slow, but the node with the lock queue is not.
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

    // The usual latency is 0.1 s, so 0.5 s counts as neither slow nor normal.
    void a_partial_recovery_does_not_end_the_cause() {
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

    void a_silent_node_is_not_called_slow() {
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
        QCOMPARE(s.said(3 * second), std::string("a decision has not reached Banque du Lac"));  // before any event shows it
        s.wait_ns(3 * second);
        for (int i = 0; i < 3; ++i) {
            s.send_decision(id, s.B, MessageKind::commit, true);
            s.wait_ns(second);
            QCOMPARE(s.said(), std::string("a decision has not reached Banque du Lac"));
        }
    }

    void the_cause_names_the_node_where_the_time_was_spent_data() {
        QTest::addColumn<QString>("late");
        QTest::addColumn<QString>("said");
        QTest::newRow("one") << QStringLiteral("B") << QStringLiteral("Banque du Lac is slow: payments take 80");
        QTest::newRow("all") << QString() << QStringLiteral("slow node not identified: payments take 80");
    }
    void the_cause_names_the_node_where_the_time_was_spent() {
        QFETCH(QString, late);
        QFETCH(QString, said);
        Payments s;
        for (int i = 0; i < 5; ++i) {
            s.pay(late.isEmpty() ? NodeId{} : NodeId::of(late.toStdString()), 800 * ms);
            s.wait_ns(second);
        }
        QVERIFY2(s.said().starts_with(said.toStdString()), s.said().c_str());
        QCOMPARE(s.said().find(';'), std::string::npos);
        // Records alone have different times and show no lock waits, so a view of the distant past reports nothing.
        for (events::Event& event : s.log)
            if (event.kind == events::EventKind::sync) event.seq = 0;
        QCOMPARE(s.said(), std::string());
    }
};

INDOUBT_TEST(PaceTest);
#include "pace_test.moc"
