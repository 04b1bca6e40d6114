// SPDX-License-Identifier: GPL-3.0-or-later
// A claimed payment stays with its operator after it finishes, until they have informed the customer.
#include "events/notes.h"
#include "support/test_main.h"
#include "support/typed_note.h"
#include "view/filter/filter.h"
#include "view/script.h"

using namespace indoubt;
using namespace indoubt::tests;

namespace {

// One payment, folded as its events come.
struct Claimed {
    Script s;
    base::Xid xid = s.xid(1);
    events::PaymentPtr payment = s.payment("INV-2042");
    view::View view;

    Claimed() { s.all_yes(xid, payment); }
    void order(const std::string& actor, const char* action, const std::string& reason = {}, std::int64_t look_again_ns = 0) {
        events::Record record;
        record.kind = RecordKind::order;
        record.forced = true;
        record.xid = xid;
        events::OperatorNote note{actor, reason, "", action, "", 0};
        note.look_again_ns = look_again_ns;
        record.order = std::make_shared<events::OperatorNote>(tests::typed(note));
        s.append(s.T, std::move(record));
        s.sync(s.T);
    }
    void commit() {
        s.decide_commit(xid);
        for (const auto node : {s.A, s.B, s.C}) {
            s.take_commit(xid, payment, node, s.send_decision(xid, node, MessageKind::commit));
            s.ack(xid, node);
        }
        s.end(xid);
    }
    std::vector<base::Xid> to_tell() {
        fold();
        return view.find(xid)->to_tell() ? std::vector{xid} : std::vector<base::Xid>();
    }
    std::vector<base::Xid> to_look_at() {
        fold();
        return !view.find(xid)->open() && view.find(xid)->look_again_ns != 0 ? std::vector{xid} : std::vector<base::Xid>();
    }
    bool matches(const char* filter, const char* actor) const {
        const auto parsed = view::Filter::parse(filter);
        view::FilterContext context;
        context.actor = actor;
        context.now_hlc = s.now;
        const auto known = view.find(xid);
        return parsed.ok() && known && parsed->matches(*known, context);
    }
    void fold() {
        for (const auto& event : s.log) view.fold(event);
        s.log.clear();
    }
};

const std::string informed = events::request_reason(events::OrderKind::note, {}, {"Your payment went through."});

}  // namespace

class CustomersToInformTest : public QObject {
    Q_OBJECT
  private slots:
    void a_claimed_payment_waits_after_its_end_until_the_customer_is_informed() {
        Claimed at;
        at.order("ana", "claim");
        at.order("ana", "note", informed);  // at this point the Desk's text says that the payment is still pending
        QVERIFY(at.to_tell().empty());
        at.commit();
        at.order("ana", "note", "the shop called");
        QCOMPARE(at.to_tell(), std::vector{at.xid});
        QVERIFY(!at.view.find(at.xid)->open());
        QVERIFY(at.view.causes(at.s.now).empty());  // it raises no cause
        const auto filter = view::Filter::parse("claimed:me is:to-tell");
        QVERIFY(filter.ok());
        view::FilterContext context;
        context.actor = "ana";
        QVERIFY(filter->matches(*at.view.find(at.xid), context));
        QVERIFY(at.matches("is:reminder is:reminder-due not is:look-again", "ana"));
        at.order("ben", "claim");  // a takeover does not inform the customer
        QCOMPARE(at.to_tell(), std::vector{at.xid});
        at.order("ben", "note", informed);
        QVERIFY(at.to_tell().empty());
        QVERIFY(!at.view.find(at.xid) || !at.view.find(at.xid)->to_tell());
    }
    void releasing_the_claim_ends_the_duty_to_inform() {
        Claimed at;
        at.order("ana", "claim");
        at.commit();
        QCOMPARE(at.to_tell(), std::vector{at.xid});
        at.order("ana", "release claim", "her bank calls her");
        QVERIFY(at.to_tell().empty());
    }
    void a_handed_over_payment_waits_after_its_end_for_a_new_owner() {
        Claimed at;
        at.order("ana", "claim");
        at.order("ana", "release claim", "Ben takes it, her customer waits for a call");
        at.order("zoe", "retry", "asked again");  // others may act on it meanwhile
        QVERIFY(at.to_look_at().empty());
        at.commit();
        QCOMPARE(at.to_look_at(), std::vector{at.xid});
        QVERIFY(at.view.causes(at.s.now).empty() && at.to_tell().empty());
        QVERIFY(at.matches("is:reminder-due", "ben"));
        QVERIFY(at.matches("claimed:none is:look-again", "ben") && !at.matches("claimed:me is:look-again", "ben"));
        at.order("ben", "claim");
        QCOMPARE(at.to_look_at(), std::vector{at.xid});
        QCOMPARE(at.to_tell(), std::vector{at.xid});
        QVERIFY(at.matches("claimed:me is:look-again", "ben"));
        at.order("ben", "release claim", "she knows");  // done, because he held the claim after the payment finished
        QVERIFY(at.to_look_at().empty() && at.to_tell().empty());
    }
    void a_note_after_the_end_clears_the_handover() {
        Claimed at;
        at.order("ana", "claim");
        at.order("ana", "release claim", "Ben takes it");
        at.order("zoe", "note", "the shop called");  // the payment is still open
        at.commit();
        QCOMPARE(at.to_look_at(), std::vector{at.xid});
        at.order("ben", "note", informed);
        QVERIFY(at.to_look_at().empty());
    }
    void a_claim_before_the_end_completes_the_handover() {
        Claimed at;
        at.order("ana", "claim");
        at.order("ana", "release claim", "Ben takes it");
        at.order("ben", "claim");
        at.commit();
        QVERIFY(at.to_look_at().empty());
        QCOMPARE(at.to_tell(), std::vector{at.xid});
    }
    void a_release_without_a_remark_hands_nothing_over() {
        Claimed at;
        at.order("ana", "claim");
        at.order("ana", "release claim");
        at.commit();
        QVERIFY(at.to_look_at().empty());
    }
    // A note can set its own reminder, or clear it.
    void an_explicit_reminder_takes_precedence() {
        for (const std::int64_t again : {std::int64_t{3'600'000'000'000}, events::OperatorNote::look_no_more}) {
            Claimed at;
            at.order("ana", "claim");
            const std::int64_t when = again > 0 ? at.s.now + again : again;
            at.order("ana", "release claim", "Ben takes it", when);
            at.commit();
            QCOMPARE(at.to_look_at().size(), std::size_t(again > 0 ? 1 : 0));
            if (again > 0) QCOMPARE(at.view.find(at.xid)->look_again_ns, when);
            QVERIFY(!at.matches("is:look-again", "ben"));  // the reminder is not due yet
            QVERIFY(!at.matches("is:reminder-due", "ben"));
        }
    }
    // The log of a node that was down may deliver operators' notes after all events of the other nodes.
    void the_arrival_order_of_actions_does_not_matter() {
        for (const bool taken : {false, true}) {
            Claimed at;
            const std::size_t first = at.s.log.size();
            at.order("ana", "claim");
            at.order("ana", "release claim", "Ben takes it");
            if (taken) at.order("ben", "claim");
            const std::vector<events::Event> orders(at.s.log.begin() + static_cast<std::ptrdiff_t>(first), at.s.log.end());
            at.s.log.resize(first);
            at.commit();
            at.s.log.insert(at.s.log.end(), orders.begin(), orders.end());
            QCOMPARE(at.to_look_at().size(), std::size_t(taken ? 0 : 1));
            QCOMPARE(at.to_tell().size(), std::size_t(taken ? 1 : 0));
        }
    }
    // A customer who was told "Please do not pay again until we confirm" waits for that confirmation, whoever holds the claim.
    void a_customer_who_was_informed_before_the_end_waits_for_the_outcome_data() {
        QTest::addColumn<QStringList>("claims");
        QTest::newRow("never claimed") << QStringList();
        QTest::newRow("released without a remark") << QStringList{"claim", "release claim"};
    }
    void a_customer_who_was_informed_before_the_end_waits_for_the_outcome() {
        QFETCH(QStringList, claims);
        Claimed at;
        at.order("ana", "note", events::request_reason(events::OrderKind::note, {}, {"Please do not pay again until we confirm."}));
        for (const QString& action : claims) at.order("ana", qPrintable(action));
        QVERIFY(at.to_tell().empty());
        at.commit();
        QCOMPARE(at.to_tell(), std::vector{at.xid});
        QVERIFY(at.matches("claimed:none is:to-tell", "ben"));
        at.order("ben", "claim");
        at.order("ben", "release claim");  // he has not informed the customer
        QCOMPARE(at.to_tell(), std::vector{at.xid});
        at.order("ben", "note", informed);
        QVERIFY(at.to_tell().empty());
    }
    // While the coordinator is down, a participant logs the notes.
    void a_note_on_an_evicted_payment_does_not_reopen_it() {
        using events::NoteKind;
        Claimed at;
        at.commit();
        at.fold();
        at.view.set_retained_max(0);
        QVERIFY(!at.view.find(at.xid));
        for (const NoteKind kind : {NoteKind::claim, NoteKind::release, NoteKind::remark, NoteKind::rejection}) {
            auto note = std::make_shared<events::OperatorNote>();
            note->facts.kind = kind;
            events::Note observed;
            observed.order = note;
            at.s.note(EventKind::order, at.s.A, at.xid, observed);
            events::Record record;
            record.kind = RecordKind::order;
            record.forced = true;
            record.xid = at.xid;
            record.order = note;
            at.s.append(at.s.A, std::move(record));
            at.s.sync(at.s.A);
            at.fold();
            QVERIFY(!at.view.find(at.xid));
        }
    }
    void an_unclaimed_payment_needs_nothing_after_its_end() {
        Claimed at;
        at.order("ana", "note", "the shop called");
        at.commit();
        QVERIFY(at.to_tell().empty());
    }
};

INDOUBT_TEST(CustomersToInformTest);
#include "customers_to_inform_test.moc"
