// SPDX-License-Identifier: GPL-3.0-or-later
#include <QtTest>

#include "view/advice/remedy.h"
#include "console/places/desk/desk_read.h"
#include "places/desk/case_facts.h"
#include "places/desk/queue_model.h"
#include "feed/text/cause_words.h"
#include "shell/startup/parts.h"
#include "support/test_main.h"

namespace indoubt::tests {

using namespace console;
using client::Action;
using commit::Verdict;
using desk::Act;
using events::Outcome;

class DeskAdviceTest : public QObject {
    Q_OBJECT
  private slots:
    void three_yes_and_a_dead_coordinator_are_undetermined_and_say_what_would_settle_it() {
        auto made = undetermined();
        const DeskRead read(*made);
        QCOMPARE(read.advice().verdict, Verdict::undetermined);
        const auto words = read.words();
        QCOMPARE(words.verdict, QStringLiteral("Outcome unknown"));
        QCOMPARE(words.title, QStringLiteral("Restart the coordinator"));
        QVERIFY(words.reason.plain().contains(QStringLiteral("Elapsed time is not evidence.")));
        QCOMPARE(words.settles, QStringLiteral("a response from T."));
        QCOMPARE(words.actions.first().act, Act::Restart);
        QCOMPARE(desk::wordsOf(read.view, *read.payment, read.advice(), false).actions.first().act, Act::TellMe);  // T answers nobody
        QVERIFY(has(words, Act::TellMe));
        QVERIFY(words.customer.contains(QStringLiteral("do not pay again")));
        QVERIFY(!has(words, Act::Deliver));
    }

    // The Desk, the command line and reports say the same sentence. A YES of C would settle nothing.
    void of_a_branch_that_is_away_only_a_refusal_would_settle_it() {
        const auto T = base::NodeId::of("T"), A = base::NodeId::of("A"), C = base::NodeId::of("C");
        const std::vector<commit::Reading> readings{{.node = T, .coordinator = true, .reached = false, .fact = commit::Fact::unknown}, {.node = A, .reached = true, .fact = commit::Fact::prepared}, {.node = C, .reached = false, .fact = commit::Fact::unknown}};
        const auto advised = commit::advise(readings);
        QCOMPARE(advice::settled_by(advised), std::string("a response from T, or a NO vote from C"));
        const DeskRead read(*undetermined());
        QCOMPARE(desk::wordsOf(read.view, *read.payment, advised, true).settles, QStringLiteral("a response from T, or a NO vote from C."));
    }

    void in_production_restarting_a_node_is_not_offered() {
        auto made = undetermined();
        const DeskRead read(*made);
        QVERIFY(has(read.words(), Act::Restart));
        QVERIFY(!has(desk::wordsOf(read.view, *read.payment, read.advice(), false), Act::Restart));
    }

    // T comes back and decides the same: what was forced stays what it was, and when.
    void a_forced_outcome_keeps_its_record_and_its_time_when_the_decision_comes() {
        auto made = decidedNotTold();
        made->order("A", DeskCase::Order::ForceCommit);
        DeskRead read(*made);
        const auto* before = read.payment->branch(base::NodeId::of("A"));
        const feed::Session session;
        const auto lsn = before->decided_lsn;
        const auto since = before->decided_hlc;
        const QString record = desk::evidenceRows(read.view, *read.payment, since, session)[1].cells[3].text;
        QVERIFY2(record.startsWith(QStringLiteral("HEURISTIC")), qPrintable(record));
        made->passMs(5000);
        made->restart("T");
        read.more(*made);
        const auto* after = read.payment->branch(base::NodeId::of("A"));
        QVERIFY2(after->heard, "or this shows nothing");
        QCOMPARE(after->decided_lsn, lsn);
        QCOMPARE(after->decided_hlc, since);
        QCOMPARE(desk::evidenceRows(read.view, *read.payment, since, session)[1].cells[3].text, record);
        const auto causes = read.view.causes(read.view.last_hlc());
        QCOMPARE(causes.size(), std::size_t(1));
        QCOMPARE(causes[0].since_hlc, since);
    }

    void damage_that_was_forgotten_leaves_the_queue_and_each_payment_is_counted_once() {
        using desk::Queue;
        auto made = decidedNotTold();
        made->order("A", DeskCase::Order::ForceRollback);
        made->restart("T");
        shell::Parts parts;
        parts.feed.inject(made->takeEvents());
        QTRY_VERIFY(parts.feed.view().find(made->xid()) && parts.feed.view().find(made->xid())->damage);
        desk::QueueModel queues(parts.context, nullptr);
        queues.setQueue(Queue::Damage);
        const auto agree = [&](int heuristic, int damage) {
            queues.refresh();
            const auto counters = parts.feed.view().counters(parts.feed.nowHlc());
            QCOMPARE(queues.count(Queue::Heuristic), heuristic);
            QCOMPARE(queues.count(Queue::Damage), damage);
            QCOMPARE(int(counters.heuristic), heuristic);
            QCOMPARE(int(counters.damage), damage);
        };
        agree(0, 1);
        QCOMPARE(queues.rowCount(), 1);
        made->order("A", DeskCase::Order::Forget);
        parts.feed.inject(made->takeEvents());
        QTRY_COMPARE(parts.feed.view().find(made->xid())->branch(base::NodeId::of("A"))->phase, view::BranchPhase::forgotten);
        QVERIFY(parts.feed.view().find(made->xid())->damage);
        agree(0, 0);
        QCOMPARE(queues.rowCount(), 0);
        // Only looked at while something forced stands: another payment's must not bring the forgotten one back.
        made->fault("T", "crash after force COMMIT at T");
        made->pay("INV-2043");
        made->order("A", DeskCase::Order::ForceRollback);
        made->restart("T");
        parts.feed.inject(made->takeEvents());
        QTRY_VERIFY(parts.feed.view().find(made->xid()) && parts.feed.view().find(made->xid())->damage);
        agree(0, 1);
        QCOMPARE(queues.xidAt(0), made->xid());
    }

    void a_decision_on_disk_is_safe_to_deliver_and_names_its_record() {
        auto made = decidedNotTold();
        const DeskRead read(*made);
        QCOMPARE(read.advice().verdict, Verdict::safe_to_commit);
        const auto words = read.words();
        QCOMPARE(words.verdict, QStringLiteral("Safe to commit"));
        QCOMPARE(words.title, QStringLiteral("Deliver COMMIT"));
        QVERIFY(words.reason.plain().contains(QStringLiteral("record %1").arg(read.payment->decision_lsn)));
        QCOMPARE(words.actions.first().act, Act::Deliver);
        QCOMPARE(words.actions.first().label, QStringLiteral("Deliver COMMIT to 3 branches"));
    }

    void while_the_coordinator_collects_an_abort_there_is_one_step() {
        auto made = collecting();
        const DeskRead read(*made);
        QCOMPARE(read.advice().ground, commit::Ground::abort_at_coordinator);
        QCOMPARE(read.words().actions.first().act, Act::AbortAtCoordinator);
        QCOMPARE(read.words().title, QStringLiteral("Safe after one step"));
    }

    void a_branch_that_has_not_voted_can_be_asked_to_refuse_and_then_nothing_can_commit() {
        auto made = oneNeverAsked();
        DeskRead read(*made);
        QCOMPARE(read.advice().ground, commit::Ground::ask_to_refuse);
        const auto words = read.words();
        QCOMPARE(words.actions.first().act, Act::AskToRefuse);
        QCOMPARE(words.actions.first().node, base::NodeId::of("C"));
        made->order("C", DeskCase::Order::Refuse);
        read.more(*made);
        QCOMPARE(read.advice().verdict, Verdict::safe_to_roll_back);
        const auto checked = read.checked(Action::refuse, "C");
        QVERIFY2(checked.final && checked.good, qPrintable(checked.text));
        made->restart("T");
        made->passMs(5000);
        read.more(*made);
        QCOMPARE(read.checked(Action::deliver).text,  // who has refused did not roll back
                 QStringLiteral("Verified: nothing was posted, hold released, legs balanced."));
    }

    // A refusal there would make the forced COMMIT damage.
    void after_a_forced_commit_no_button_asks_for_a_refusal() {
        auto made = oneNeverAsked();
        made->order("A", DeskCase::Order::ForceCommit);
        const DeskRead read(*made);
        const auto words = read.words();
        QCOMPARE(words.verdict, QStringLiteral("Outcome unknown"));
        QVERIFY2(words.reason.plain().contains(QStringLiteral("the outcome forced at A would then cause heuristic damage")), qPrintable(words.reason.plain()));
        QVERIFY2(words.reason.plain().contains(QStringLiteral("120.00 EUR at risk")), qPrintable(words.reason.plain()));
        QVERIFY(!has(words, Act::AskToRefuse) && !has(words, Act::AskCoordinator));
        QCOMPARE(words.actions.first().act, Act::TellMe);
        QCOMPARE(advice::next_command(read.view, *read.payment, read.advice()), std::string());
        QVERIFY2(words.settles != QStringLiteral("."), "nothing safe settles it, so nothing is said of that");
    }

    void a_refusal_is_evidence_only_once_it_is_on_disk() {
        const base::NodeId T = base::NodeId::of("T"), A = base::NodeId::of("A"), B = base::NodeId::of("B");
        const base::Xid xid{T, 1, 1};
        std::int64_t hlc = 0;
        view::View view;
        const auto put = [&](events::EventKind kind, base::NodeId node, std::uint64_t lsn, events::RecordKind record_kind = {}) {
            events::Event event;
            event.kind = kind;
            event.node = node;
            event.incarnation = 1;
            event.lsn = lsn;
            event.hlc = ++hlc;
            event.seq = static_cast<std::uint64_t>(hlc);
            if (kind == events::EventKind::append) {
                auto record = std::make_shared<events::Record>();
                record->kind = record_kind;
                record->xid = event.xid = xid;
                record->enrolled = {{A, true, 1}, {B, true, 1}};
                record->forced = event.durable = record_kind == events::RecordKind::prepared;
                event.payload = events::RecordPtr(std::move(record));
            }
            view.fold(event);
        };
        put(events::EventKind::append, A, 1, events::RecordKind::prepared);
        put(events::EventKind::sync, A, 1);
        put(events::EventKind::append, B, 1, events::RecordKind::refused);
        put(events::EventKind::crash, T, 0);
        const auto early = advice::advise(view, *view.find(xid));
        QCOMPARE(early.verdict, Verdict::undetermined);
        QVERIFY(std::count(early.would_settle.begin(), early.would_settle.end(), B) == 1);
        put(events::EventKind::sync, B, 1);
        const auto then = advice::advise(view, *view.find(xid));
        QCOMPARE(then.verdict, Verdict::safe_to_roll_back);
        QCOMPARE(then.ground, commit::Ground::forced_refusal);
    }

    void watch_and_desk_say_the_same_of_every_case() {
        const std::pair<std::unique_ptr<DeskCase>, feed::Advice> cases[] = {{undetermined(), feed::Advice::Undetermined},
                                                                           {decidedNotTold(), feed::Advice::SafeToCommit},
                                                                           {collecting(), feed::Advice::SafeAfterOneStep},
                                                                           {oneNeverAsked(), feed::Advice::SafeAfterOneStep}};
        for (const auto& [made, expected] : cases) {
            const DeskRead read(*made);
            QCOMPARE(feed::adviceOf(read.view, *read.payment), expected);
        }
    }

    void a_coordinator_that_comes_back_without_a_decision_presumes_abort() {
        auto made = undetermined();
        DeskRead read(*made);
        made->restart("T");
        made->passMs(3000);
        read.more(*made);
        QVERIFY(!read.payment->open());
        QCOMPARE(read.words().title, QStringLiteral("Failed"));
        QCOMPARE(read.words().glyph, theme::Glyph::Aborted);
        const auto checked = read.checked(Action::retry);
        QVERIFY(checked.final && checked.good);
        QCOMPARE(checked.text, QStringLiteral("Verified: 3 of 3 branches rolled back, hold released, legs balanced."));
    }

    void evidence_is_one_durable_fact_per_node() {
        auto made = undetermined();
        const DeskRead read(*made);
        const auto rows = desk::evidenceRows(read.view, *read.payment, read.view.last_hlc(), feed::Session());
        QCOMPARE(rows.size(), 4);
        QCOMPARE(rows[0].cells[2].text, QStringLiteral("not responding"));
        for (int i = 1; i < 4; ++i) {
            QCOMPARE(rows[i].cells[2].text, QStringLiteral("in doubt"));
            QVERIFY(rows[i].cells[3].text.startsWith(QStringLiteral("PREPARED, record ")));
            QCOMPARE(rows[i].cells[4].text, QStringLiteral("cannot decide alone"));
        }
    }

    void a_delivery_is_checked_at_every_branch() {
        auto made = decidedNotTold();
        DeskRead read(*made);
        QVERIFY(!read.checked(Action::deliver, nullptr, 0).final);
        made->restart("T");
        made->passMs(3000);
        read.more(*made);
        const auto checked = read.checked(Action::deliver);
        QVERIFY(checked.final && checked.good);
        QCOMPARE(checked.text, QStringLiteral("Verified: 3 of 3 branches committed, hold released, legs balanced."));
    }

    void a_branch_that_does_not_answer_keeps_the_case_open() {
        auto made = std::make_unique<DeskCase>();
        made->fault("B", "crash before receive COMMIT at B");
        made->pay("INV-2042");
        made->passMs(3000);
        const DeskRead read(*made);
        const auto checked = read.checked(Action::deliver);
        QVERIFY(!checked.final);
        QCOMPARE(checked.text, QStringLiteral("2 of 3 branches verified. No response from B; the payment stays open."));
    }

    void a_node_down_with_nothing_waiting_is_a_cause_that_offers_its_restart() {
        auto made = std::make_unique<DeskCase>();
        made->pay("INV-2042");
        view::Cause cause;
        cause.kind = view::Cause::Kind::node_down;
        cause.node = base::NodeId::of("T");
        const DeskRead read(*made);
        const auto words = feed::wordsOf(read.view, cause, read.view.last_hlc(), feed::Session());
        QCOMPARE(words.size, QStringLiteral("no payments waiting"));
        QCOMPARE(words.steps.size(), 1);
        QCOMPARE(words.steps[0].command, QStringLiteral("node.restart.T"));
    }

    void damage_is_at_stake_and_not_on_hold() {
        auto made = decidedNotTold();
        made->order("A", DeskCase::Order::ForceRollback);
        made->restart("T");
        made->passMs(3000);
        const DeskRead read(*made);
        const auto causes = read.view.causes(read.view.last_hlc());
        QVERIFY(!causes.empty());
        QCOMPARE(causes[0].kind, view::Cause::Kind::damage);
        QCOMPARE(feed::wordsOf(read.view, causes[0], read.view.last_hlc(), feed::Session()).size, QStringLiteral("1 payment, 120.00 EUR at risk"));
    }

    void asking_a_dead_coordinator_changes_nothing_and_says_so() {
        auto made = undetermined();
        const DeskRead read(*made);
        QVERIFY(!read.checked(Action::retry, nullptr, 0).final);
        const auto checked = read.checked(Action::retry);
        QVERIFY(checked.final && !checked.good);
        QCOMPARE(checked.text, QStringLiteral("T did not respond. Nothing changed."));
    }
};

}  // namespace indoubt::tests

using indoubt::tests::DeskAdviceTest;
INDOUBT_TEST(DeskAdviceTest);
#include "desk_advice_test.moc"
