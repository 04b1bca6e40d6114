// SPDX-License-Identifier: GPL-3.0-or-later
// A debit waits only if its vote depends on funds that are on hold. The rules are at the top of ledger.h.
#include <map>
#include <random>

#include "base/limits.h"
#include "engine/ledger/ledger.h"
#include "support/test_main.h"

using namespace indoubt::ledger;
using indoubt::base::NodeId;
using indoubt::events::LegKind;

class EscrowTest : public QObject {
    Q_OBJECT
    static Xid xid(std::uint64_t counter) { return {NodeId::of("T"), 1, counter}; }
    static Leg leg(LegKind kind, std::int64_t minor, const std::string& account = "payer") {
        return {NodeId::of("A"), kind, account, {minor, Currency::of("EUR")}};
    }
    static PaymentPtr branch(std::vector<Leg> legs) {
        Payment payment;
        payment.legs = std::move(legs);
        return std::make_shared<const Payment>(std::move(payment));
    }
    static PaymentPtr debit(std::int64_t minor, const std::string& account = "payer") {
        return branch({leg(LegKind::debit, minor, account)});
    }
    static Ledger with(std::int64_t minor, bool alone = false) {
        AccountLine payer{"payer", "Payroll", Currency::of("EUR"), minor, -1}, other{"other", "Other", Currency::of("EUR"), 1000, -1};
        payer.alone = alone;
        Ledger ledger;
        INDOUBT_CHECK(ledger.open({payer, other}).ok(), "two accounts");
        return ledger;
    }

    std::vector<Touch> m_touched;
    std::vector<Granted> m_granted;
    Vote ask(Ledger& ledger, std::uint64_t number, std::int64_t minor) { return ledger.prepare(xid(number), debit(minor), m_touched).vote; }
    std::string granted_text() const {  // "3:yes 2:no"
        std::string text;
        for (const Granted& one : m_granted)
            text += (text.empty() ? "" : " ") + std::to_string(one.xid.counter) +
                    (one.verdict.vote == Vote::yes  ? ":yes"
                     : one.verdict.vote == Vote::no ? ":no"
                                                    : ":waits");
        return text;
    }

  private slots:
    void init() {
        m_touched.clear();
        m_granted.clear();
    }

    void debits_that_are_all_covered_prepare_at_the_same_time() {
        Ledger ledger = with(1000);
        for (std::uint64_t i = 1; i <= 10; ++i) QCOMPARE(ask(ledger, i, 100), Vote::yes);
        QCOMPARE(ledger.find("payer")->held_minor, std::int64_t{1000});
        for (std::uint64_t i = 1; i <= 10; ++i) ledger.apply(xid(i), m_granted);
        QCOMPARE(ledger.find("payer")->posted_minor, std::int64_t{0});
        QVERIFY(m_granted.empty());
        QVERIFY2(ledger == with(0) && ledger.hash() == with(0).hash(), "nothing is left of them");
    }
    void a_debit_that_depends_on_another_is_answered_when_that_one_ends() {
        for (const bool commits : {true, false}) {
            m_granted.clear();
            Ledger ledger = with(1000);
            QCOMPARE(ask(ledger, 1, 700), Vote::yes);
            const Verdict second = ledger.prepare(xid(2), debit(400), m_touched);
            QCOMPARE(second.vote, Vote::none);
            QCOMPARE(second.account, std::string("payer"));
            QVERIFY(second.blockers == std::vector<Xid>{xid(1)});
            commits ? ledger.apply(xid(1), m_granted) : ledger.undo(xid(1), m_granted);
            QCOMPARE(granted_text(), std::string(commits ? "2:no" : "2:yes"));
            if (commits) QCOMPARE(m_granted[0].verdict.text, std::string("account payer has 3.00 EUR available, 4.00 EUR requested"));
        }
    }
    void a_debit_that_no_outcome_could_cover_is_rejected_at_once() {
        Ledger ledger = with(1000);
        QCOMPARE(ask(ledger, 1, 700), Vote::yes);
        const Verdict verdict = ledger.prepare(xid(2), debit(1001), m_touched);
        QCOMPARE(verdict.refusal, Refusal::insufficient_funds);
        QVERIFY(!ledger.holds(xid(2)));
    }
    // A debit that waited for a prepared credit could deadlock.
    void an_incoming_credit_counts_only_once_it_is_booked() {
        Ledger ledger = with(100);
        QCOMPARE(ledger.prepare(xid(1), branch({leg(LegKind::credit, 500)}), m_touched).vote, Vote::yes);
        QCOMPARE(ask(ledger, 2, 200), Vote::no);
        ledger.apply(xid(1), m_granted);
        QCOMPARE(ask(ledger, 3, 200), Vote::yes);
    }
    void a_credit_that_is_booked_lets_a_waiter_go_on() {
        Ledger ledger = with(1000);
        ask(ledger, 1, 700);
        QCOMPARE(ledger.prepare(xid(2), branch({leg(LegKind::credit, 100)}), m_touched).vote, Vote::yes);
        QCOMPARE(ask(ledger, 3, 400), Vote::none);
        ledger.apply(xid(2), m_granted);
        QCOMPARE(granted_text(), std::string("3:yes"));
    }
    void a_wait_names_all_payments_that_hold_the_funds() {
        Ledger ledger = with(1000);
        for (std::uint64_t i = 1; i <= 3; ++i) ask(ledger, i, 300);
        const Verdict verdict = ledger.prepare(xid(4), debit(200), m_touched);
        QVERIFY((verdict.blockers == std::vector<Xid>{xid(1), xid(2), xid(3)}));
        QCOMPARE(verdict.blocking, std::size_t{3});
        Ledger many = with(1000);
        for (std::uint64_t i = 1; i <= 500; ++i) ask(many, i, 2);
        const Verdict late = many.prepare(xid(501), debit(1), m_touched);
        QCOMPARE(late.blockers.size(), blockers_max);
        QCOMPARE(late.blocking, std::size_t{500});
    }

    // 300 of 1000 are on hold, so a debit of 800 waits. That leaves 200 for later debits.
    void a_debit_passes_a_waiter_only_where_there_is_enough_for_both() {
        Ledger ledger = with(1000);
        ask(ledger, 1, 300);
        QCOMPARE(ask(ledger, 2, 800), Vote::none);
        QCOMPARE(ask(ledger, 3, 150), Vote::yes);
        const Verdict late = ledger.prepare(xid(4), debit(51), m_touched);
        QCOMPARE(late.vote, Vote::none);
        QVERIFY2(late.blockers == std::vector<Xid>{xid(2)}, "it waits for the one that came first");
        QCOMPARE(ask(ledger, 5, 50), Vote::yes);
        QCOMPARE(ask(ledger, 6, 1), Vote::none);
        ledger.undo(xid(1), m_granted);
        QCOMPARE(granted_text(), std::string("2:yes"));
    }
    // Small debits keep arriving, and so do the funds for them.
    void a_large_debit_does_not_starve_behind_small_ones() {
        Ledger ledger = with(1000);
        ask(ledger, 1, 100);
        ask(ledger, 2, 200);
        QCOMPARE(ask(ledger, 3, 800), Vote::none);
        std::vector<std::uint64_t> passed;
        std::uint64_t next = 10;
        for (int i = 0; i < 10; ++i, ++next)
            if (ask(ledger, next, 50) == Vote::yes) passed.push_back(next);
        QCOMPARE(passed.size(), std::size_t{4});
        ledger.apply(xid(1), m_granted);
        ledger.undo(xid(2), m_granted);  // the earlier holds are decided: the balance is 900, and the debits that overtook it hold 200
        QCOMPARE(granted_text(), std::string());
        for (const std::uint64_t one : passed) {
            if (!m_granted.empty()) break;
            QCOMPARE(ask(ledger, next++, 50), Vote::none);
            ledger.apply(xid(one), m_granted);
            ledger.prepare(xid(next), branch({leg(LegKind::credit, 50)}), m_touched);
            ledger.apply(xid(next++), m_granted);
        }
        QVERIFY(!m_granted.empty() && m_granted[0].xid == xid(3));
        QCOMPARE(m_granted[0].verdict.vote, Vote::yes);
    }
    void a_debit_queued_behind_a_waiter_proceeds_when_that_waiter_leaves() {
        Ledger ledger = with(1000);
        ask(ledger, 1, 300);
        ask(ledger, 2, 900);
        QCOMPARE(ask(ledger, 3, 200), Vote::none);
        QCOMPARE(ask(ledger, 4, 700), Vote::none);
        ledger.cancel_wait(xid(2), m_granted);
        QCOMPARE(granted_text(), std::string("3:yes"));
        QCOMPARE(ledger.waiting("payer"), std::size_t{1});
        m_granted.clear();
        ledger.apply(xid(1), m_granted);
        QCOMPARE(granted_text(), std::string());  // it needs all 700, and 200 are on hold
        ledger.undo(xid(3), m_granted);
        QCOMPARE(granted_text(), std::string("4:yes"));
    }
    void a_timeout_says_what_the_debit_waited_for() {
        Ledger ledger = with(1000);
        ask(ledger, 1, 300);
        QCOMPARE(ask(ledger, 2, 900), Vote::none);
        QCOMPARE(ask(ledger, 3, 200), Vote::none);  // the funds suffice for it alone, but not together with the earlier waiter
        QCOMPARE(ledger.waited(xid(2), 1000).text, std::string("account payer has 7.00 EUR available, 9.00 EUR requested; 3.00 EUR is on "
                                                               "hold for payments that were not decided within 1000 ms"));
        QCOMPARE(ledger.waited(xid(3), 1000).text,
                 std::string("an earlier payment is waiting for funds on hold in account payer, which were not released within 1000 ms"));
        Ledger alone = with(1000, true);
        ask(alone, 1, 100);
        QCOMPARE(ask(alone, 2, 100), Vote::none);
        QCOMPARE(alone.waited(xid(2), 1000).text, std::string("lock not acquired within 1000 ms"));
        for (const Verdict& verdict : {ledger.waited(xid(2), 1000), ledger.waited(xid(3), 1000), alone.waited(xid(2), 1000)})
            QVERIFY(verdict.vote == Vote::no && verdict.refusal == Refusal::lock_timeout);  // a bulk submitter retries these
    }
    void several_legs_of_one_payment_count_together() {
        Ledger ledger = with(1000);
        ask(ledger, 1, 300);
        QCOMPARE(ledger.prepare(xid(2), branch({leg(LegKind::debit, 400), leg(LegKind::debit, 400)}), m_touched).vote, Vote::none);
        QCOMPARE(ledger.prepare(xid(3), branch({leg(LegKind::debit, 600), leg(LegKind::debit, 401)}), m_touched).refusal,
                 Refusal::insufficient_funds);
        ledger.undo(xid(1), m_granted);
        QCOMPARE(granted_text(), std::string("2:yes"));
        QCOMPARE(m_granted[0].locked.size(), std::size_t{2});
        QCOMPARE(ledger.find("payer")->held_minor, std::int64_t{800});
        ledger.apply(xid(2), m_granted);
        QCOMPARE(ledger.find("payer")->posted_minor, std::int64_t{200});
    }
    void a_refusal_at_one_account_does_not_wait_for_another() {
        Ledger ledger = with(1000);
        ask(ledger, 1, 300);
        QCOMPARE(ledger.prepare(xid(2), branch({leg(LegKind::debit, 800), leg(LegKind::debit, 1001, "other")}), m_touched).refusal,
                 Refusal::insufficient_funds);
    }
    void a_check_neither_waits_nor_blocks_others() {
        Ledger ledger = with(1000);
        ask(ledger, 1, 1000);
        QCOMPARE(ledger.prepare(xid(2), branch({leg(LegKind::check, 5000)}), m_touched).vote, Vote::read_only);
        ledger.undo(xid(1), m_granted);
        QCOMPARE(ask(ledger, 3, 1000), Vote::yes);
    }

    void one_at_a_time_can_be_switched_on_and_off_while_payments_are_under_way() {
        Ledger ledger = with(1000);
        ask(ledger, 1, 100);
        ask(ledger, 2, 100);
        AccountLine line = *ledger.line("payer");
        line.alone = true;
        ledger.set("payer", line, m_granted);
        const Verdict third = ledger.prepare(xid(3), debit(100), m_touched);
        QVERIFY((third.blockers == std::vector<Xid>{xid(1), xid(2)}));
        ask(ledger, 4, 100);
        ledger.apply(xid(1), m_granted);
        QCOMPARE(granted_text(), std::string());
        ledger.apply(xid(2), m_granted);
        QCOMPARE(granted_text(), std::string("3:yes"));
        m_granted.clear();
        ask(ledger, 5, 100);
        line.alone = false;
        ledger.set("payer", line, m_granted);
        QCOMPARE(granted_text(), std::string("4:yes 5:yes"));
        QCOMPARE(ledger.find("payer")->posted_minor, std::int64_t{800});
    }
    void a_compensation_follows_the_same_rule_and_never_queues() {
        Ledger ledger = with(1000);
        ask(ledger, 1, 700);
        QCOMPARE(ledger.hold_owed(xid(2), debit(300)).vote, Vote::yes);
        const Verdict waits = ledger.hold_owed(xid(3), debit(1));
        QVERIFY(waits.vote == Vote::none && waits.account == "payer" && waits.blocking == 2);
        QVERIFY(!ledger.holds(xid(3)));
        QCOMPARE(ledger.hold_owed(xid(3), debit(1001)).refusal, Refusal::insufficient_funds);
    }
    void records_restore_the_same_holds_in_any_order() {
        Ledger forth = with(1000), back = with(1000), prepared = with(1000);
        for (std::uint64_t i = 1; i <= 5; ++i) {
            forth.restore(xid(i), debit(static_cast<std::int64_t>(i) * 10));
            back.restore(xid(6 - i), debit(static_cast<std::int64_t>(6 - i) * 10));
            ask(prepared, i, static_cast<std::int64_t>(i) * 10);
        }
        QVERIFY(forth == back && forth == prepared);
        QCOMPARE(forth.hash(), back.hash());
    }

    // Random runs on two accounts, checked against the rule: no debit gets funds that others may still take, none waits needlessly, and
    // every waiter gets an answer.
    void random_runs_keep_the_rule_data() {
        QTest::addColumn<bool>("alone");
        QTest::newRow("escrow") << false;
        QTest::newRow("alone") << true;
    }
    void random_runs_keep_the_rule() {
        QFETCH(bool, alone);
        std::mt19937_64 random(17);
        const auto roll = [&](std::int64_t from, std::int64_t to) { return std::uniform_int_distribution<std::int64_t>(from, to)(random); };
        for (int life = 0; life < 300; ++life) {
            Ledger ledger = with(1000, alone);
            std::map<Xid, std::int64_t> holds, waits;
            std::uint64_t next = 1;
            const auto take = [&] {
                for (const Granted& one : m_granted) {
                    if (one.verdict.vote == Vote::yes) holds[one.xid] = waits.at(one.xid);
                    waits.erase(one.xid);
                }
                m_granted.clear();
            };
            for (int step = 0; step < 60; ++step) {
                const std::int64_t posted = ledger.find("payer")->posted_minor, held = ledger.find("payer")->held_minor;
                const bool free = waits.empty() && (!alone || holds.empty());
                if (roll(0, 1) == 0) {
                    const std::int64_t minor = roll(1, 700);
                    const Xid id = xid(next++);
                    const Vote vote = ledger.prepare(id, debit(minor), m_touched).vote;
                    if (vote == Vote::yes) QVERIFY(minor <= posted - held);
                    if (vote == Vote::no) QVERIFY(minor > posted);
                    if (vote == Vote::none) QVERIFY(!(free && (minor <= posted - held || minor > posted)));
                    if (vote == Vote::yes) holds[id] = minor;
                    if (vote == Vote::none) waits[id] = minor;
                } else if (!holds.empty()) {
                    auto one = std::next(holds.begin(), roll(0, static_cast<std::int64_t>(holds.size()) - 1));
                    roll(0, 1) == 0 ? ledger.apply(one->first, m_granted) : ledger.undo(one->first, m_granted);
                    holds.erase(one);
                    take();
                } else {
                    ledger.prepare(xid(next), branch({leg(LegKind::credit, 300)}), m_touched);
                    ledger.apply(xid(next++), m_granted);
                    take();
                }
                std::int64_t sum = 0;
                for (const auto& [id, minor] : holds) sum += minor;
                const Account& account = *ledger.find("payer");
                QCOMPARE(account.held_minor, sum);
                QVERIFY(sum <= account.posted_minor && (!alone || holds.size() <= 1));
                QCOMPARE(ledger.waiting("payer"), waits.size());
                QVERIFY2(waits.empty() || !holds.empty(), "somebody waits for nobody");
            }
            while (!holds.empty()) {
                ledger.undo(holds.begin()->first, m_granted);
                holds.erase(holds.begin());
                take();
            }
            QVERIFY(waits.empty());
        }
    }
};
INDOUBT_TEST(EscrowTest);
#include "escrow_test.moc"
