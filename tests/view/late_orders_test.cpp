// SPDX-License-Identifier: GPL-3.0-or-later
// Each operator action on a payment is in one node's log, and a node that was down delivers its records late. The most recent action wins.
#include "events/notes.h"
#include "support/test_main.h"
#include "support/typed_note.h"
#include "view/script.h"
#include "view/store/history.h"

using namespace indoubt;
using namespace indoubt::tests;

namespace {

constexpr std::int64_t an_hour = 3'600'000'000'000;

// T's records of operator actions are delivered after all other events.
struct DeliveredLate {
    Script s;
    base::Xid xid = s.xid(1);
    std::vector<Event> late;

    DeliveredLate() { s.all_yes(xid, s.payment("INV-2042")); }
    std::int64_t order(base::NodeId node, const std::string& actor, const std::string& action, const std::string& reason = {},
                       std::int64_t look_again_ns = 0) {
        events::Record record;
        record.kind = RecordKind::order;
        record.forced = true;
        record.xid = xid;
        events::OperatorNote note{actor, reason, "", action, "", 0};
        note.look_again_ns = look_again_ns;
        record.order = std::make_shared<events::OperatorNote>(tests::typed(note));
        s.append(node, std::move(record));
        const std::int64_t given = s.log.back().hlc;
        if (node == s.T) {
            late.push_back(s.log.back());
            late.back().durable = false;  // as when a log is replayed
            s.log.pop_back();
        } else {
            s.sync(node);
        }
        return given;
    }
    // As seen by a console that stayed open and drops duplicate events.
    view::Transaction seen() const {
        view::History history;
        for (const auto& event : s.log) history.append(event);
        for (const auto& event : late) history.append(event);
        for (const auto& event : s.log) history.append(event);
        return *history.now().find(xid);
    }
};

}  // namespace

class LateOrdersTest : public QObject {
    Q_OBJECT
  private slots:
    void the_latest_claim_wins() {
        DeliveredLate at;
        at.order(at.s.T, "ana", "claim");
        at.order(at.s.A, "ben", "claim", "taken over from ana:\u00a0she is at lunch");
        QCOMPARE(at.seen().claimed_by, std::string("ben"));
        QCOMPARE(at.seen().order->actor, std::string("ben"));
        at.order(at.s.A, "ben", "release claim");
        QCOMPARE(at.seen().claimed_by, std::string());
    }
    void a_note_that_came_later_is_no_claim() {
        DeliveredLate at;
        at.order(at.s.T, "ana", "claim");
        at.order(at.s.A, "ben", "note", "the shop called");
        QCOMPARE(at.seen().claimed_by, std::string("ana"));
        QCOMPARE(at.seen().order->actor, std::string("ben"));
    }
    void the_last_reminder_stays_until_it_is_handled() {
        DeliveredLate at;
        const std::int64_t early = at.s.now + an_hour, late = at.s.now + 3 * an_hour;
        at.order(at.s.T, "ana", "note", "", early);
        QCOMPARE(at.seen().look_again_ns, early);
        at.order(at.s.A, "ben", "note", "", late);
        QCOMPARE(at.seen().look_again_ns, late);
        at.s.wait_ns(4 * an_hour);
        at.order(at.s.A, "ben", "note", "done");
        QCOMPARE(at.seen().look_again_ns, std::int64_t{0});
        at.order(at.s.T, "ana", "note", "", at.s.now + an_hour);
        at.order(at.s.A, "ben", "note", "", events::OperatorNote::look_no_more);
        QCOMPARE(at.seen().look_again_ns, std::int64_t{0});
    }
    void a_payment_claimed_by_a_colleague_is_not_shown_as_handed_over() {
        DeliveredLate at;
        at.order(at.s.T, "ana", "claim");
        at.order(at.s.T, "ana", "release claim", "Ben takes it");
        const auto end = at.s;
        const auto commit = [&] {
            at.s.decide_commit(at.xid);
            for (const auto node : {at.s.A, at.s.B, at.s.C}) {
                at.s.take_commit(at.xid, at.s.payment("INV-2042"), node, at.s.send_decision(at.xid, node, MessageKind::commit));
                at.s.ack(at.xid, node);
            }
            at.s.end(at.xid);
        };
        commit();
        QVERIFY(!at.seen().open() && at.seen().look_again_ns == at.seen().ended_hlc);
        at.s = end;
        at.order(at.s.A, "ben", "claim");
        commit();
        QVERIFY(!at.seen().open() && at.seen().look_again_ns == 0);
        QCOMPARE(at.seen().claimed_by, std::string("ben"));
    }
    void the_latest_time_the_customer_was_informed_is_kept() {
        DeliveredLate at;
        const std::string received = events::request_reason(events::OrderKind::note, {}, {"We are looking into it."});
        at.order(at.s.T, "ana", "note", received);
        const std::int64_t last = at.order(at.s.A, "ben", "note", received);
        QCOMPARE(at.seen().informed_hlc, last);
    }
    void a_declined_request_does_not_become_pending_again() {
        DeliveredLate at;
        at.order(at.s.T, "ana", "ask to force ROLLBACK at A");
        QVERIFY(at.seen().request);
        at.order(at.s.A, "ben", std::string(events::word(events::OrderKind::decline_request)));
        QVERIFY(at.seen().request->end == view::ForceRequest::End::declined);
        at.order(at.s.A, "ben", "ask to force ROLLBACK at B");
        QVERIFY(at.seen().request->branch == at.s.B);
    }
};

INDOUBT_TEST(LateOrdersTest);
#include "late_orders_test.moc"
