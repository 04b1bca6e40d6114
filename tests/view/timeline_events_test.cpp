// SPDX-License-Identifier: GPL-3.0-or-later
// Which events make up a payment's diagram, and what it shows for events from before a cluster restart.
#include "support/test_main.h"
#include "view/script.h"
#include "view/store/event_store.h"
#include "view/timeline/timeline_model.h"

using namespace indoubt;
using namespace indoubt::tests;

class TimelineEventsTest : public QObject {
    Q_OBJECT

    static view::TimelineModel model_of(const std::vector<Event>& log, const base::Xid& xid) {
        view::EventStore store;
        for (const Event& event : log) store.append(event);
        return view::make_timeline(xid, view::timeline_events(store.rows(), xid), {});
    }

  private slots:
    void node_events_after_an_abort_are_not_in_the_timeline() {
        Script s;
        const auto xid = s.xid(1);
        const auto pay = s.payment("INV-1");
        s.all_yes(xid, pay);
        s.decide_abort(xid, pay, events::Refusal::none, "ordered");
        for (auto node : {s.A, s.B, s.C}) s.take_abort(xid, pay, node, s.send_decision(xid, node, MessageKind::abort));
        const std::size_t before = model_of(s.log, xid).events.size();
        s.wait_ns(5'000'000'000);
        s.crash(s.T);
        s.restart(s.T);
        QCOMPARE(model_of(s.log, xid).events.size(), before);
    }

    void a_later_note_adds_no_restarts_to_a_finished_payment() {
        Script s;
        const auto xid = s.xid(1);
        s.commit(xid, s.payment("INV-1"));
        const std::size_t before = model_of(s.log, xid).events.size();
        s.crash(s.A);
        s.restart(s.A);
        auto remark = std::make_shared<events::OperatorNote>();
        remark->facts.kind = events::NoteKind::remark;
        events::Note note;
        note.order = remark;
        s.note(EventKind::order, s.T, xid, note);
        const auto model = model_of(s.log, xid);
        QCOMPARE(model.events.size(), before + 1);
        QVERIFY(model.events.back().kind == EventKind::order);
    }

    void a_standby_that_stores_a_note_gets_no_lane() {
        Script s;
        const auto xid = s.xid(1);
        s.commit(xid, s.payment("INV-1"));
        const std::size_t lanes = model_of(s.log, xid).lanes.size();
        auto remark = std::make_shared<events::OperatorNote>();
        remark->facts.kind = events::NoteKind::remark;
        events::Note note;
        note.order = remark;
        s.note(EventKind::order, base::NodeId::of("T2"), xid, note);
        QCOMPARE(model_of(s.log, xid).lanes.size(), lanes);
    }

    // From before a cluster restart only the records remain, and the events of their replay.
    void a_lock_is_held_since_its_record_and_not_since_a_restart_read_it() {
        Script s;
        const auto xid = s.xid(1);
        s.all_yes(xid, s.payment("INV-1"));
        s.wait_ns(3'600'000'000'000);
        for (auto node : {s.A, s.B, s.C}) s.restart(node);
        std::erase_if(s.log, [](const Event& event) { return event.kind != EventKind::append && event.kind != EventKind::restart; });
        const auto model = model_of(s.log, xid);
        QCOMPARE(model.locks.size(), std::size_t(3));
        for (const auto& lock : model.locks) QVERIFY(model.events[static_cast<std::size_t>(lock.begin)].kind == EventKind::append);
    }
};

INDOUBT_TEST(TimelineEventsTest);
#include "timeline_events_test.moc"
