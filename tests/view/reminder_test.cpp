// SPDX-License-Identifier: GPL-3.0-or-later
// When a payment next needs attention: at the reminder set in a note or a claim, or else at its own due time.
#include "support/test_main.h"
#include "support/typed_note.h"
#include "view/filter/order_filter.h"
#include "view/script.h"
#include "wire/codec.h"

using namespace indoubt;
using namespace indoubt::tests;

namespace {

constexpr std::int64_t minute = 60'000'000'000;

struct Remarked {
    Script s;
    base::Xid xid = s.xid(1);

    Remarked() { s.all_yes(xid, s.payment("INV-2042")); }
    void remark(const std::string& actor, const char* action, std::int64_t look_again_ns) {
        events::Record record;
        record.kind = RecordKind::order;
        record.forced = true;
        record.xid = xid;
        events::OperatorNote note{actor, "the bank calls back", "", action, "", 0};
        note.look_again_ns = look_again_ns;
        record.order = std::make_shared<events::OperatorNote>(tests::typed(note));
        s.append(s.T, std::move(record));
        s.sync(s.T);
    }
    view::Transaction now() const {
        view::View view;
        for (const auto& event : s.log) view.fold(event);
        return *view.find(xid);
    }
};

}  // namespace

class ReminderTest : public QObject {
    Q_OBJECT
  private slots:
    void a_reminder_stays_until_it_is_changed() {
        Remarked at;
        QCOMPARE(at.now().look_again_ns, std::int64_t{0});
        const std::int64_t two = at.s.now + 120 * minute, three = at.s.now + 180 * minute;
        at.remark("ana", "claim", two);
        QCOMPARE(at.now().next_due_ns(), two);
        at.remark("ana", "note", 0);
        at.remark("ana", "release claim", 0);
        at.remark("ben", "claim", 0);  // the next owner sees it
        QCOMPARE(at.now().claimed_by, std::string("ben"));
        QCOMPARE(at.now().next_due_ns(), two);
        at.remark("ben", "note", three);
        QCOMPARE(at.now().next_due_ns(), three);
        at.remark("ben", "note", events::OperatorNote::look_no_more);
        QCOMPARE(at.now().look_again_ns, std::int64_t{0});
    }
    // "Call her back once it is settled": the reminder outlasts the payment.
    void a_reminder_outlasts_the_payment_until_it_is_handled() {
        Remarked at;
        view::View view;
        const auto fold = [&] {
            for (const auto& event : at.s.log) view.fold(event);
            at.s.log.clear();
        };
        const std::int64_t again = at.s.now + 10 * minute;
        at.remark("ana", "note", again);
        fold();
        QVERIFY(!view::waits_for_a_person(*view.find(at.xid)));  // it is still open, and listed as open
        const auto payment = at.s.payment("INV-2042");
        at.s.decide_commit(at.xid);
        for (const auto node : {at.s.A, at.s.B, at.s.C}) {
            at.s.take_commit(at.xid, payment, node, at.s.send_decision(at.xid, node, MessageKind::commit));
            at.s.ack(at.xid, node);
        }
        at.s.end(at.xid);
        at.remark("ana", "note", 0);  // a note before the due time keeps the reminder
        fold();
        QVERIFY(!view.find(at.xid)->open());
        QCOMPARE(view.find(at.xid)->look_again_ns, again);
        QVERIFY(view::waits_for_a_person(*view.find(at.xid)));
        QVERIFY(view.causes(at.s.now).empty());  // it raises no cause
        at.s.wait_ns(20 * minute);
        at.remark("ben", "claim", 0);  // a claim does not clear the reminder
        fold();
        QCOMPARE(view.find(at.xid)->look_again_ns, again);
        at.remark("ben", "note", 0);
        fold();
        QCOMPARE(view.find(at.xid)->look_again_ns, std::int64_t{0});
    }
    void without_a_reminder_the_payments_own_due_time_applies() {
        view::Transaction t;
        QCOMPARE(t.next_due_ns(), std::int64_t{0});
        auto payment = std::make_shared<events::Payment>();
        payment->due_at_ns = 7;
        t.payment = payment;
        QCOMPARE(t.next_due_ns(), std::int64_t{7});
        t.look_again_ns = 5;
        QCOMPARE(t.next_due_ns(), std::int64_t{5});
        t.look_again_ns = 9;  // a reminder does not postpone a payment that is due earlier
        QCOMPARE(t.next_due_ns(), std::int64_t{7});
    }
    void the_reminder_is_logged_and_shown_in_the_audit_log() {
        Remarked at;
        const std::int64_t two = at.s.now + 120 * minute;
        at.remark("ana", "note", two);
        const auto note =
            std::find_if(at.s.log.begin(), at.s.log.end(), [](const Event& event) { return view::given_order(event).has_value(); });
        QVERIFY(note != at.s.log.end());
        const auto read = wire::decode_event(wire::encode_event(*note));
        QVERIFY(read.ok());
        QCOMPARE(read->record()->order->look_again_ns, two);
        QCOMPARE(view::given_order(*read)->look_again_ns, two);
    }
    // Each operator action includes the hash of the previous one, so the hashes of earlier versions must not change.
    void a_note_without_a_reminder_keeps_its_hash() {
        events::Record record;
        record.kind = RecordKind::order;
        const auto hash_with = [&](std::int64_t look_again_ns) {
            events::OperatorNote note{"ana", "why", "CASE-7", "note", "key", 0};
            note.look_again_ns = look_again_ns;
            record.order = std::make_shared<events::OperatorNote>(tests::typed(note));
            return events::hash_value(record);
        };
        QCOMPARE(hash_with(0), std::uint64_t{4372378295213503204u});
        QVERIFY(hash_with(1) != hash_with(0));
    }
};

INDOUBT_TEST(ReminderTest);
#include "reminder_test.moc"
