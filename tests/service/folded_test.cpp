// SPDX-License-Identifier: GPL-3.0-or-later
// For stuck payments the hub keeps only a few retries and their total count, however long they stay stuck.
#include "service/hub/folded.h"

#include <algorithm>

#include "support/test_main.h"
#include "support/typed_note.h"
#include "view/fold/retries.h"
#include "view/script.h"

using namespace indoubt;
using namespace indoubt::tests;
using operators::Folded;

namespace {

constexpr std::uint64_t folded_payments = 60;
constexpr std::size_t events_each_most = 160;  // for a payment among three banks, including retries

// The payment commits but B never learns it: the coordinator keeps resending COMMIT, and B's inquiries go unanswered.
void stuck_at_b(Script& s, std::uint64_t number) {
    const auto pay = s.payment("INV-" + std::to_string(number), 1000);
    s.all_yes(s.xid(number), pay);
    s.decide_commit(s.xid(number));
    for (const auto node : {s.A, s.C}) s.take_commit(s.xid(number), pay, node, s.send_decision(s.xid(number), node, MessageKind::commit));
}

void try_again(Script& s, std::uint64_t number) {
    s.wait_ns(8'000'000'000);
    s.drop(s.xid(number), s.T, MessageKind::commit, s.B, s.send_decision(s.xid(number), s.B, MessageKind::commit, true));
    s.drop(s.xid(number), s.B, MessageKind::inquiry, s.T, s.ask(s.xid(number), s.B));
}

void fold_into(Folded& folded, Script& s) {
    for (auto& event : s.log) folded.fold(std::move(event));
    s.log.clear();
}

}  // namespace

class FoldedTest : public QObject {
    Q_OBJECT

  private slots:
    void retries_of_stuck_payments_use_bounded_memory() {
        Script s;
        Folded folded;
        for (std::uint64_t i = 1; i <= folded_payments; ++i) stuck_at_b(s, i);
        for (int round = 0; round < 400; ++round) {
            for (std::uint64_t i = 1; i <= folded_payments; ++i) try_again(s, i);
            fold_into(folded, s);
            if (round > 50)
                QVERIFY2(folded.state().open().count() <= folded_payments * events_each_most,
                         qPrintable(QString::number(folded.state().open().count())));
        }
        QVERIFY(folded.state().open().count() > folded_payments * 20);  // they are all still there
        QVERIFY2(folded.state().open().bytes() <= folded_payments * events_each_most * 200,
                 qPrintable(QString::number(folded.state().open().bytes())));
    }

    void a_late_subscriber_gets_the_retry_count_and_the_last_retry_time() {
        constexpr std::uint32_t rounds = 600;
        Script s;
        Folded folded;
        view::View whole;
        for (std::uint64_t i = 1; i <= folded_payments; ++i) stuck_at_b(s, i);
        for (std::uint32_t round = 0; round < rounds; ++round)
            for (std::uint64_t i = 1; i <= folded_payments; i += round < 20 ? 1 : 20) try_again(s, i);
        for (const auto& event : s.log) whole.fold(event);
        fold_into(folded, s);

        view::View late;
        for (const auto& event : folded.restate()) late.fold(event);
        for (std::uint64_t i = 1; i <= folded_payments; i += 20) {
            const auto received = late.find(s.xid(i)), known = whole.find(s.xid(i));
            QVERIFY(received && known);
            QCOMPARE(received->state, known->state);
            QCOMPARE(received->messages, known->messages);
            QCOMPARE(received->repeats, known->repeats);
            QCOMPARE(received->repeats, rounds);
            QCOMPARE(received->branch(s.B)->asks, rounds);
            QCOMPARE(received->begun_hlc, known->begun_hlc);
            QCOMPARE(received->last_hlc, known->last_hlc);
            QCOMPARE(received->last_event, known->last_event);
            QCOMPARE(received->held_minor(), known->held_minor());
        }
        QCOMPARE(late.gaps(), std::uint64_t{0});  // nothing is missing from the state
        const auto events = folded.state().open().of(s.xid(1));
        QVERIFY(events.size() <= events_each_most);
        QCOMPARE(events.back().hlc, whole.find(s.xid(1))->last_hlc);
        const auto gap =
            std::find_if(events.begin(), events.end(), [](const Event& event) { return view::tried_again(event) == "COMMIT"; });
        QVERIFY(gap != events.end() && gap->note()->count > rounds / 2 && gap->note()->duration_ns > std::int64_t{rounds} * 4'000'000'000);
        QVERIFY(view::gap_label(*gap).ends_with(" more attempts: COMMIT to B"));
    }

    void an_abort_that_one_branch_never_receives_is_reported_with_its_holds() {
        Script s;
        Folded folded;
        const auto pay = s.payment("INV-1", 1000);
        s.all_yes(s.xid(1), pay);
        s.decide_abort(s.xid(1), pay, events::Refusal::timeout, "no vote in time");
        s.end(s.xid(1));
        for (int round = 0; round < 100; ++round) s.ask(s.xid(1), s.A);
        fold_into(folded, s);
        view::View late;
        for (const auto& event : folded.restate()) late.fold(event);
        QVERIFY(late.find(s.xid(1)) && late.find(s.xid(1))->open());
        QCOMPARE(late.find(s.xid(1))->held_minor(), std::int64_t{1000});
    }

    // A coordinator that crashed immediately has no record of the payment. A report on a later time must still show the heuristic damage.
    void damage_is_kept_even_if_the_coordinator_has_no_record_of_the_payment() {
        Script s;
        Folded folded;
        const auto pay = s.payment("INV-1", 1000);
        s.all_yes(s.xid(1), pay);
        s.force(s.xid(1), pay, s.A, events::Outcome::commit);
        s.damage(s.xid(1), s.A, events::Outcome::abort);
        s.take_abort(s.xid(1), pay, s.B, s.send_decision(s.xid(1), s.B, MessageKind::abort));
        s.sync(s.B);
        for (const auto& event : s.log) {
            const bool others = !event.xid.empty() && event.node != s.A && event.node != s.B;
            if (!others && (event.kind == EventKind::append || event.kind == EventKind::sync)) folded.fold(Event(event));
        }
        view::View then;
        for (const auto& event : folded.restate()) then.fold(event);
        const auto payment = then.find(s.xid(1));
        QVERIFY(payment && payment->damage_open());
        const auto causes = then.causes(then.last_hlc());
        QVERIFY(
            std::any_of(causes.begin(), causes.end(), [](const view::Cause& cause) { return cause.kind == view::Cause::Kind::damage; }));
    }

    void events_of_a_payment_after_its_end_are_not_kept() {
        Script s;
        Folded folded;
        std::vector<Event> late;
        for (std::uint64_t i = 1; i <= folded_payments; ++i) {
            const std::size_t from = s.log.size();
            s.commit(s.xid(i), s.payment("INV-" + std::to_string(i), 100));
            for (std::size_t at = from; at < s.log.size(); ++at)
                if (s.log[at].kind == EventKind::receive) late.push_back(s.log[at]);  // as a node does when its messages are requested
        }
        fold_into(folded, s);
        for (auto& event : late) folded.fold(std::move(event));
        for (int i = 0; i < 40'000; ++i) s.sync(s.T);
        fold_into(folded, s);
        QCOMPARE(folded.state().open().count(), std::size_t{0});
        view::View restated;
        for (const auto& event : folded.restate()) restated.fold(event);
        QCOMPARE(restated.size(), std::size_t{0});
    }
};

INDOUBT_TEST(FoldedTest);
#include "folded_test.moc"
