// SPDX-License-Identifier: GPL-3.0-or-later
// The order of causes: first those that stop payments, then cases to review, then other alerts. Also what a cause says about its
// payments: what else they wait for, how they will end, and whether a node is silent.
#include "events/notes.h"
#include "support/test_main.h"
#include "view/fold/causes/cause_text.h"
#include "view/fold/causes/obstacles.h"
#include "view/script.h"

using namespace indoubt;
using namespace indoubt::tests;
using view::Cause;

class CauseOrderTest : public QObject {
    Q_OBJECT

    static void fire_alert(Script& s) {
        events::Record record;
        record.kind = RecordKind::order;
        record.order = std::make_shared<const events::OperatorNote>(
            events::note_of(events::Alert{"many refusals", s.now, true, "25 % of 40 payments were refused", ""}));
        s.append(s.T, record);
        s.sync(s.T);
    }
    static QStringList order_of(const Script& s) {
        QStringList places;
        for (const Cause& cause : fold(s.log).causes(s.now)) places << QString::fromStdString(cause.place());
        return places;
    }

    static events::Note cut() {
        events::Note rule;
        rule.text = "cut T and B";
        rule.count = 7;
        return rule;
    }
    static void vote_at_A_only(Script& s, std::uint64_t number) {
        const auto pay = s.payment("INV-" + std::to_string(number));
        s.begin(s.xid(number), pay);
        s.prepare_all(s.xid(number), pay);
        s.vote_yes(s.xid(number), pay, s.A);
    }
    // C is down, and one payment waits for it alone; then the link T to B is cut, and three wait for that and for C.
    static Script two_causes_at_once() {
        Script s;
        const auto decided = s.payment("INV-1");
        s.all_yes(s.xid(1), decided);
        s.decide_commit(s.xid(1));
        for (const auto node : {s.A, s.B}) s.take_commit(s.xid(1), decided, node, s.send_decision(s.xid(1), node, MessageKind::commit));
        s.crash(s.C);
        s.wait_ns(3'000'000'000);
        s.note(EventKind::fault_on, s.T, {}, cut());
        for (const std::uint64_t open : {2, 3, 4}) vote_at_A_only(s, open);
        s.wait_ns(3'000'000'000);
        return s;
    }
    static Script rolled_back_everywhere() {
        Script s;
        const auto pay = s.payment("OLD-1");
        s.all_yes(s.xid(1), pay);
        s.decide_commit(s.xid(1));
        for (const auto node : {s.A, s.B, s.C}) {
            s.force(s.xid(1), pay, node, events::Outcome::abort);
            s.damage(s.xid(1), node, events::Outcome::commit);
            s.ack(s.xid(1), node, events::Heuristic::rollback);
        }
        s.end(s.xid(1));
        return s;
    }
    static Cause cause_at(const Script& s, const std::string& place) {
        for (const Cause& cause : fold(s.log).causes(s.now))
            if (cause.place() == place) return cause;
        return {};
    }

  private slots:
    void the_cause_that_delays_most_payments_is_first() {
        QCOMPARE(order_of(two_causes_at_once()), (QStringList{QStringLiteral("cut-link.T.B"), QStringLiteral("node-down.C")}));
    }

    void payments_that_wait_for_two_causes_say_so() {
        const Script s = two_causes_at_once();
        const Cause link = cause_at(s, "cut-link.T.B"), down = cause_at(s, "node-down.C");
        QCOMPARE(link.payments.size(), std::size_t(3));
        const auto others = view::waits_besides(fold(s.log), link);
        QCOMPARE(others.payments, std::size_t(3));
        QCOMPARE(others.names, std::vector<std::string>{"C"});
        QCOMPARE(down.payments.size(), std::size_t(1));
        QCOMPARE(view::waits_besides(fold(s.log), down).payments, std::size_t(0));
    }

    // The link's card names C, and a query for C's cause also leads to the link's.
    void payments_are_found_from_the_second_cause_that_they_wait_for() {
        const Script s = two_causes_at_once();
        const auto also = view::also_wait(fold(s.log), "node-down.C", s.now);
        QCOMPARE(also.payments, std::size_t(4));
        QCOMPARE(also.listed, (std::vector<std::string>{"cut-link.T.B", "node-down.C"}));
        QCOMPARE(view::also_wait(fold(s.log), "node-down.T", s.now).payments, std::size_t(0));
        QCOMPARE(view::also_wait(fold(s.log), "cut-link.T.B", s.now).listed.front(), std::string("cut-link.T.B"));
    }

    // Old heuristic damage waits for no node; the advisor's evidence shows it.
    void a_finished_payment_does_not_wait_for_a_node_that_is_down() {
        Script s;
        const auto pay = s.payment("INV-1");
        s.all_yes(s.xid(1), pay);
        s.force(s.xid(1), pay, s.A, events::Outcome::commit);
        s.decide_abort(s.xid(1), pay, events::Refusal::operator_order, "an operator");
        for (const auto node : {s.A, s.B, s.C}) s.take_abort(s.xid(1), pay, node, s.send_decision(s.xid(1), node, MessageKind::abort));
        QVERIFY(!fold(s.log).find(s.xid(1))->open());
        QVERIFY(!fold(s.log).causes(s.now).empty());
        s.crash(s.T);
        s.wait_ns(3'000'000'000);
        QCOMPARE(view::also_wait(fold(s.log), "node-down.T", s.now).payments, std::size_t(0));
    }

    // B lacks a COMMIT. Removing a fault that drops other messages would not help it.
    void a_fault_explains_a_cause_if_it_drops_the_missing_message() {
        const auto is_behind = [](const char* fault) {
            Script s;
            const auto pay = s.payment("INV-1");
            s.all_yes(s.xid(1), pay);
            s.decide_commit(s.xid(1));
            for (const auto node : {s.A, s.C}) s.take_commit(s.xid(1), pay, node, s.send_decision(s.xid(1), node, MessageKind::commit));
            events::Note rule;
            rule.text = fault;
            rule.count = 7;
            s.note(EventKind::fault_on, s.T, {}, rule);
            s.wait_ns(3'000'000'000);
            const auto view = fold(s.log);
            const auto causes = view.causes(s.now);
            return std::any_of(causes.begin(), causes.end(), [&](const Cause& cause) { return !view::faults_behind(view, cause).empty(); });
        };
        QVERIFY(is_behind("drop COMMIT from T to B always"));
        QVERIFY(is_behind("delay 5000ms any to B"));
        QVERIFY(!is_behind("delay 200ms PREPARE"));
        QVERIFY(!is_behind("drop YES always"));
        QVERIFY(!is_behind("drop COMMIT from T to A always"));
    }

    // T restarts and aborts them, so they no longer wait for C, which never voted.
    void a_missing_vote_is_not_awaited_after_the_coordinator_restarts() {
        Script s;
        s.crash(s.C);
        vote_at_A_only(s, 1);
        s.crash(s.T);
        s.wait_ns(3'000'000'000);
        const Cause down = cause_at(s, "node-down.T");
        QCOMPARE(down.payments.size(), std::size_t(1));
        QCOMPARE(view::waits_besides(fold(s.log), down).payments, std::size_t(0));
    }

    // PREPARE and votes are sent only once. One payment was decided earlier, and its decision is resent to B.
    void a_healed_link_does_not_bring_back_a_lost_vote() {
        Script s;
        s.note(EventKind::fault_on, s.T, {}, cut());
        s.all_yes(s.xid(1), s.payment("INV-1"));
        s.decide_commit(s.xid(1));
        for (const std::uint64_t open : {2, 3}) vote_at_A_only(s, open);
        s.wait_ns(3'000'000'000);
        s.note(EventKind::fault_off, s.T, {}, cut());
        s.wait_ns(100'000'000);
        const Cause link = cause_at(s, "cut-link.T.B");
        QVERIFY(link.repaired_hlc != 0);
        QCOMPARE(link.payments.size(), std::size_t(3));
        QCOMPARE(view::still_collected(fold(s.log), link), std::size_t(2));
    }

    void one_lost_vote_does_not_make_a_responding_node_silent() {
        Script s;
        const auto pay = s.payment("INV-1");
        s.begin(s.xid(1), pay);
        s.prepare_all(s.xid(1), pay);
        for (const auto node : {s.B, s.C}) s.vote_yes(s.xid(1), pay, node);
        s.vote_yes(s.xid(1), pay, s.A, false);
        Script silent = s;
        silent.wait_ns(3'000'000'000);
        QCOMPARE(cause_at(silent, "no-answer.A").kind, Cause::Kind::no_answer);
        s.commit(s.xid(2), s.payment("INV-2"));
        s.wait_ns(3'000'000'000);
        const auto causes = fold(s.log).causes(s.now);
        QCOMPARE(causes.size(), std::size_t(1));
        QCOMPARE(causes[0].kind, Cause::Kind::not_delivered);
        QCOMPARE(QString::fromStdString(view::text(fold(s.log), causes[0])),
                 QStringLiteral("a vote from Hafenbank was lost; it is responding to other payments"));
    }

    void a_no_that_overtakes_a_slow_yes_does_not_prove_that_it_was_lost() {
        Script s;
        const auto slow = s.payment("INV-1"), refused = s.payment("INV-2");
        s.begin(s.xid(1), slow);
        s.prepare_all(s.xid(1), slow);
        for (const auto node : {s.B, s.C}) s.vote_yes(s.xid(1), slow, node);
        s.vote_yes(s.xid(1), slow, s.A, false);
        s.begin(s.xid(2), refused);
        s.prepare_all(s.xid(2), refused);
        s.vote_no(s.xid(2), s.A, events::Refusal::insufficient_funds, "too little money");
        s.decide_abort(s.xid(2), refused, events::Refusal::insufficient_funds, "too little money");
        s.wait_ns(3'000'000'000);
        QCOMPARE(cause_at(s, "no-answer.A").kind, Cause::Kind::no_answer);
    }

    // B got no request for three minutes. When a payment next waits for it, it is reported as slow, as before, and not as silent.
    void a_slow_node_is_still_slow_after_a_coordinator_outage() {
        Script s;
        const auto late_at_B = [&s](const base::Xid& xid) {
            const auto pay = s.payment("INV-" + std::to_string(xid.counter));
            s.begin(xid, pay);
            s.prepare_all(xid, pay);
            for (const auto node : {s.A, s.C}) s.vote_yes(xid, pay, node);
            s.wait_ns(3'000'000'000);
            return pay;
        };
        for (const std::uint64_t number : {1, 2}) {
            const auto pay = late_at_B(s.xid(number));
            s.vote_yes(s.xid(number), pay, s.B);
            s.decide_commit(s.xid(number));
            s.all_committed(s.xid(number), pay, false);
        }
        s.crash(s.T);
        s.wait_ns(180'000'000'000);
        s.restart(s.T);
        QVERIFY(fold(s.log).causes(s.now).empty());
        late_at_B({s.T, 2, 3});
        const Cause slow = cause_at(s, "no-answer.B");
        QCOMPARE(slow.payments.size(), std::size_t(1));
        QVERIFY2(slow.late, view::text(fold(s.log), slow).c_str());
    }

    // The next payment with C will fail, although none waits for it yet.
    void a_bank_that_is_down_ranks_before_an_alert() {
        Script s;
        fire_alert(s);
        s.crash(s.C);
        QCOMPARE(order_of(s), (QStringList{"node-down.C", "rule.many refusals"}));
    }

    void old_damage_does_not_displace_an_outage() {
        Script s = rolled_back_everywhere();
        s.crash(s.B);
        QCOMPARE(order_of(s), (QStringList{"node-down.B", "damage.A"}));
        vote_at_A_only(s, 2);
        s.wait_ns(3'000'000'000);
        QCOMPARE(order_of(s), (QStringList{"node-down.B", "damage.A"}));
        s.crash(s.T);
        QCOMPARE(order_of(s), (QStringList{"node-down.T", "node-down.B", "damage.A"}));
    }

    void a_rollback_at_three_banks_names_all_three() {
        const Script s = rolled_back_everywhere();
        const Cause damage = cause_at(s, "damage.A");
        QCOMPARE(view::nodes_of(fold(s.log), damage), (std::vector{s.A, s.B, s.C}));
        QCOMPARE(view::text(fold(s.log), damage).english(),
                 std::string("the outcomes at Hafenbank, Banque du Lac and Kestrel Pay contradict the decision"));
    }

    void a_disk_fault_is_named_and_is_behind_its_cause() {
        for (const std::string rule : {"full disk at B", "slow disk 3s at B", "slow disk 1ms at B", "full disk at C"}) {
            Script s;
            events::Note note = cut();
            note.text = rule;
            s.note(EventKind::fault_on, s.T, {}, note);
            const auto pay = s.payment("INV-1");
            s.begin(s.xid(1), pay);
            s.prepare_all(s.xid(1), pay);
            for (const auto node : {s.A, s.C}) s.vote_yes(s.xid(1), pay, node);
            if (rule.starts_with("full")) s.crash(s.B);
            s.wait_ns(3'000'000'000);
            const view::View view = fold(s.log);
            const Cause cause = view.causes(s.now).at(0);
            const bool explains = rule == "full disk at B" || rule == "slow disk 3s at B";
            QCOMPARE(view::faults_behind(view, cause).size(), std::size_t{explains});
            QCOMPARE(view::text(view, cause).english().find("disk") != std::string::npos, explains);
        }
    }

    // C and T are down. The payments whose decision C still needs are listed under T, which alone knows the outcome.
    void a_node_awaited_together_with_another_is_not_called_harmless() {
        Script s;
        const auto pay = s.payment("INV-1");
        s.all_yes(s.xid(1), pay);
        s.crash(s.C);
        const auto besides = [&](const char* place) {
            const view::View view = fold(s.log);
            for (const Cause& cause : view.causes(s.now))
                if (cause.place() == place) return view::waited_for_besides(view, cause, s.now);
            return false;
        };
        s.wait_ns(3'000'000'000);
        QVERIFY(!besides("node-down.C"));  // C's own cause lists the payment
        s.crash(s.T);
        s.wait_ns(3'000'000'000);
        QVERIFY(besides("node-down.C"));
        QVERIFY(!besides("node-down.T"));
    }

    // The least urgent cause that keeps funds on hold, compared with an alert that has been firing for longer.
    void a_forced_outcome_ranks_before_an_alert() {
        Script s;
        fire_alert(s);
        const auto pay = s.payment("INV-1");
        s.all_yes(s.xid(1), pay);
        s.force(s.xid(1), pay, s.A, events::Outcome::commit);
        const QStringList order = order_of(s);
        QVERIFY2(order.size() == 2 && order[0].startsWith(QStringLiteral("heuristic")), qPrintable(order.join(u' ')));
    }
};

INDOUBT_TEST(CauseOrderTest);
#include "cause_order_test.moc"
