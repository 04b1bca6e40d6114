// SPDX-License-Identifier: GPL-3.0-or-later
// A cut link is named as the cause and dated by the cut; what the charts and the list keep does not change with hindsight.
#include <algorithm>

#include "support/test_main.h"
#include "view/script.h"
#include "view/fold/history_gaps.h"
#include "view/fold/view.h"

using namespace indoubt;
using namespace indoubt::tests;
using events::Refusal;
using view::Cause;
using view::View;

namespace {

events::Note rule(const std::string& text, std::uint64_t id) {
    events::Note note;
    note.text = text;
    note.count = id;
    return note;
}

constexpr std::int64_t one_second = 1'000'000'000;

}  // namespace

class LinkAndFlowTest : public QObject {
    Q_OBJECT
  private slots:
    void a_cut_between_the_coordinator_and_a_branch_is_the_cause_and_begins_with_the_cut() {
        for (const std::string text : {"cut T and B", "cut B to T", "cut T to B once"}) {
            Script s;
            s.note(EventKind::fault_on, s.T, {}, rule(text, 7));
            const std::int64_t cut = s.log.back().hlc;
            s.wait_ns(4 * one_second);
            const auto pay = s.payment("INV-1");
            s.begin(s.xid(1), pay);
            s.prepare_all(s.xid(1), pay);
            s.vote_yes(s.xid(1), pay, s.A);
            s.vote_yes(s.xid(1), pay, s.C);
            s.wait_ns(3 * one_second);
            const auto causes = fold(s.log).causes(s.now);
            QCOMPARE(causes.size(), std::size_t{1});
            QCOMPARE(causes[0].kind, Cause::Kind::cut_link);
            QVERIFY((causes[0].node == s.T && causes[0].peer == s.B) || (causes[0].node == s.B && causes[0].peer == s.T));
            QCOMPARE(causes[0].since_hlc, cut);
            QCOMPARE(causes[0].payments.size(), std::size_t{1});
            s.note(EventKind::fault_off, s.T, {}, rule(text, 7));
            Cause left = fold(s.log).causes(s.now)[0];
            QCOMPARE(left.id(), causes[0].id());  // what it left behind is its own until it has been tried again
            QCOMPARE(left.repaired_hlc, s.log.back().hlc);
            s.wait_ns(13 * one_second);
            left = fold(s.log).causes(s.now)[0];
            QCOMPARE(left.kind, Cause::Kind::no_answer);
            QCOMPARE(left.node, s.B);  // whose vote is missing, not the coordinator that waits for it
        }
    }

    void a_cut_that_concerns_other_nodes_or_another_payment_is_not_blamed() {
        for (const std::string& text :
             {std::string("cut A and C"), std::string("cut T and Z"), "cut T and B for " + Script().xid(9).text()}) {
            Script s;
            s.note(EventKind::fault_on, s.T, {}, rule(text, 7));
            const auto pay = s.payment("INV-1");
            s.begin(s.xid(1), pay);
            s.prepare_all(s.xid(1), pay);
            s.vote_yes(s.xid(1), pay, s.A);
            s.wait_ns(3 * one_second);
            const auto causes = fold(s.log).causes(s.now);
            QCOMPARE(causes.size(), std::size_t{1});
            QCOMPARE(causes[0].kind, Cause::Kind::no_answer);
        }
    }

    void nobody_is_blamed_for_silence_where_no_record_tells_who_was_up() {
        Script s;
        const auto pay = s.payment("INV-1");
        s.begin(s.xid(1), pay);
        s.prepare_all(s.xid(1), pay);
        s.vote_yes(s.xid(1), pay, s.A);
        s.wait_ns(3 * one_second);
        QCOMPARE(fold(s.log).causes(s.now)[0].kind, Cause::Kind::no_answer);
        for (const base::NodeId node : {s.T, s.A, s.B}) {
            std::vector<Event> log = s.log;
            log.push_back(view::gap_from(node, s.now));
            const View then = fold(log);
            QCOMPARE(then.node(node)->state, view::NodeState::unknown);
            const auto causes = then.causes(s.now + one_second);
            QCOMPARE(causes.size(), std::size_t{1});
            QCOMPARE(causes[0].kind, Cause::Kind::not_known);
            QCOMPARE(causes[0].payments, (std::vector<base::Xid>{s.xid(1)}));
            Script again = s;  // records alone do not tell it either, a start does
            again.log = log;
            again.sync(node);
            QCOMPARE(fold(again.log).node(node)->state, view::NodeState::unknown);
            again.restart(node);
            QCOMPARE(fold(again.log).node(node)->state, view::NodeState::up);
        }
    }

    // Only B answers late, time and again: T decides as soon as it can.
    void a_coordinator_is_not_blamed_for_votes_that_come_late() {
        Script s;
        bool b_was_blamed = false;
        for (std::uint64_t i = 1; i <= 4; ++i) {
            const auto pay = s.payment("INV-" + std::to_string(i));
            s.begin(s.xid(i), pay);
            s.prepare_all(s.xid(i), pay);
            s.vote_yes(s.xid(i), pay, s.A);
            s.vote_yes(s.xid(i), pay, s.C);
            s.wait_ns(3 * one_second);
            s.vote_yes(s.xid(i), pay, s.B);
            s.append_decision(s.xid(i));
            for (const Cause& cause : fold(s.log).causes(s.now)) QVERIFY2(cause.node != s.T, "while it writes its decision");
            s.decision_durable(s.xid(i));
            s.all_committed(s.xid(i), pay, false);
            for (const Cause& cause : fold(s.log).causes(s.now)) {
                QVERIFY2(cause.node != s.T, "afterwards");
                b_was_blamed = b_was_blamed || cause.node == s.B;
            }
        }
        QVERIFY(b_was_blamed);
    }

    // No event tells that a daemon has ended. A node that an operator restarts goes down first, and the cut stays.
    void a_cut_ends_with_the_process_that_ran_the_cluster() {
        for (const bool all : {false, true}) {
            Script s;
            s.restart(s.T);
            s.restart(s.B);
            s.note(EventKind::fault_on, s.T, {}, rule("cut T to B", 7));
            const auto pay = s.payment("INV-1");
            s.begin(s.xid(1), pay);
            s.prepare_all(s.xid(1), pay);
            s.vote_yes(s.xid(1), pay, s.A);
            s.wait_ns(3 * one_second);
            s.ask(s.xid(1), s.A);
            QCOMPARE(fold(s.log).cuts().size(), std::size_t{1});
            if (!all) s.crash(s.B);
            s.restart(s.B);
            const View view = fold(s.log);
            QCOMPARE(view.cuts().empty(), all);
            QCOMPARE(view.faults().back().active, !all);
        }
    }

    // Nor that nobody was there until the next one began. What was left in doubt waited for that, and not for an answer since yesterday.
    void who_waited_while_no_daemon_ran_blames_nobody_for_silence() {
        Script s;
        s.commit(s.xid(1), s.payment("INV-1"));
        s.all_yes(s.xid(2), s.payment("INV-2"));
        s.wait_ns(3600 * one_second);
        const std::int64_t started = s.now;
        for (const auto node : {s.T, s.A, s.B, s.C}) s.restart(node);
        s.wait_ns(one_second);
        const auto causes = fold(s.log).causes(s.now);
        QCOMPARE(causes.size(), std::size_t{1});
        QCOMPARE(view::word(causes[0].kind), std::string_view("node-down"));
        QCOMPARE(causes[0].node, s.T);
        QVERIFY(causes[0].since_hlc < started && causes[0].repaired_hlc >= started);
    }

    // Between two events of a branch that asks now and then lie seconds without any: it was in doubt in each of them.
    void who_was_in_doubt_through_quiet_seconds_was_so_also_afterwards() {
        Script s;
        const auto pay = s.payment("INV-1");
        s.begin(s.xid(1), pay);
        s.prepare_all(s.xid(1), pay);
        s.vote_yes(s.xid(1), pay, s.A);
        const std::int64_t since = s.now / one_second;
        s.wait_ns(10 * one_second);
        s.ask(s.xid(1), s.A);
        const auto flow = fold(s.log).flow(since + 1);
        QVERIFY(flow.size() >= 9);
        for (std::size_t i = 0; i + 1 < flow.size(); ++i) {
            QCOMPARE(flow[i].second, since + 1 + static_cast<std::int64_t>(i));
            QVERIFY(flow[i].oldest_in_doubt_ns > static_cast<std::int64_t>(i) * one_second);
        }
    }

    void how_long_an_abort_took_is_not_how_quick_commits_are() {
        Script s;
        s.commit(s.xid(1), s.payment("INV-1"));
        const auto pay = s.payment("INV-2");
        s.begin(s.xid(2), pay);
        s.prepare_all(s.xid(2), pay);
        s.vote_no(s.xid(2), s.A, Refusal::insufficient_funds, "0.00 available");
        s.decide_abort(s.xid(2), pay, Refusal::insufficient_funds, "0.00 available");
        const View view = fold(s.log);
        std::size_t commits = 0, aborts = 0;
        for (const auto& bucket : view.flow()) {
            commits += bucket.latency.us.size();
            aborts += bucket.abort_latency.us.size();
        }
        QCOMPARE(commits, std::size_t{1});
        QCOMPARE(aborts, std::size_t{1});
        QVERIFY(view.last_commit_hlc() != 0 && view.last_commit_hlc() < s.now);
    }

    void a_vote_that_comes_after_the_abort_is_not_its_last_word() {
        Script s;
        const auto pay = s.payment("INV-2");
        s.begin(s.xid(2), pay);
        s.prepare_all(s.xid(2), pay);
        s.vote_yes(s.xid(2), pay, s.A);
        const auto sent = s.vote_yes(s.xid(2), pay, s.C, false);
        s.wait_ns(10 * one_second);
        s.decide_abort(s.xid(2), pay, Refusal::timeout, "no vote from B, C within 10000 ms");
        const std::string last = fold(s.log).find(s.xid(2))->last_event;
        events::Message yes;
        yes.kind = MessageKind::vote_yes;
        yes.xid = s.xid(2);
        yes.from = s.C;
        yes.to = s.T;
        s.message(EventKind::receive, s.T, s.C, yes, {sent});
        QCOMPARE(fold(s.log).find(s.xid(2))->last_event, last);
    }

    // Also when only the records are told again, and when a branch asked in between.
    void an_aborted_payment_keeps_who_refused_as_its_last_word() {
        Script s;
        const auto pay = s.payment("INV-2");
        s.begin(s.xid(2), pay);
        s.prepare_all(s.xid(2), pay);
        s.vote_yes(s.xid(2), pay, s.C, false);
        s.vote_no(s.xid(2), s.A, Refusal::insufficient_funds, "0.00 available");
        s.decide_abort(s.xid(2), pay, Refusal::insufficient_funds, "0.00 available");
        s.ask(s.xid(2), s.C);
        const auto sent = s.send_decision(s.xid(2), s.C, MessageKind::abort);
        s.take_abort(s.xid(2), pay, s.C, sent);
        QCOMPARE(fold(s.log).find(s.xid(2))->last_event, std::string("A voted NO: insufficient funds"));
        std::vector<Event> records;
        for (const Event& event : s.log)
            if (event.kind == EventKind::append || event.kind == EventKind::sync || event.kind == EventKind::restart)
                records.push_back(event);
        QCOMPARE(fold(records).find(s.xid(2))->last_event, std::string("A voted NO: insufficient funds"));
    }
};

INDOUBT_TEST(LinkAndFlowTest);
#include "link_and_flow_test.moc"
