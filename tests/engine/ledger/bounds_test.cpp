// SPDX-License-Identifier: GPL-3.0-or-later
// The limits of an account (overdraft limit, maximum balance and daily limit), and its states from open to closed.
#include <random>

#include "engine/ledger/ledger.h"
#include "support/test_main.h"

using namespace indoubt::ledger;
using indoubt::base::NodeId;
using indoubt::events::AccountKind;
using indoubt::events::AccountState;
using indoubt::events::LegKind;

class BoundsTest : public QObject {
    Q_OBJECT
    static constexpr indoubt::events::Day monday = 20'000;
    static Xid xid(std::uint64_t counter) { return {NodeId::of("T"), 1, counter}; }
    static PaymentPtr branch(LegKind kind, std::int64_t minor, const std::string& account = "it") {
        Payment payment;
        payment.legs = {{NodeId::of("A"), kind, account, {minor, Currency::of("EUR")}}};
        return std::make_shared<const Payment>(std::move(payment));
    }
    static AccountLine line(std::int64_t minor) { return {"it", "It", Currency::of("EUR"), minor, -1}; }
    static Ledger with(const AccountLine& line) {
        Ledger ledger;
        INDOUBT_CHECK(ledger.open({line, {"other", "Other", Currency::of("EUR"), 1'000'000, -1}}).ok(), "two accounts");
        ledger.begin_day(monday);
        return ledger;
    }

    std::vector<Touch> m_touched;
    std::vector<Granted> m_granted;
    std::uint64_t m_next = 0;
    Verdict ask(Ledger& ledger, LegKind kind, std::int64_t minor) { return ledger.prepare(xid(++m_next), branch(kind, minor), m_touched); }
    Verdict out(Ledger& ledger, std::int64_t minor) { return ask(ledger, LegKind::debit, minor); }
    Verdict in(Ledger& ledger, std::int64_t minor) { return ask(ledger, LegKind::credit, minor); }
    void commit(Ledger& ledger, std::uint64_t number) { ledger.apply(xid(number), m_granted); }
    void change(Ledger& ledger, AccountState state) {
        AccountLine after = *ledger.line("it");
        after.state = state;
        ledger.set("it", after, m_granted);
    }
    static bool may(const Ledger& ledger, AccountState state) {
        AccountLine after = *ledger.line("it");
        after.state = state;
        return ledger.may_set("it", after).ok();
    }

  private slots:
    void init() {
        m_touched.clear();
        m_granted.clear();
        m_next = 0;
    }

    void only_an_overpayment_leaves_the_account_of_a_loan() {
        AccountLine loan = line(100);
        loan.account = "A/loan-CAR";
        loan.kind = AccountKind::loan;
        loan.floor_minor = -1000;
        Ledger ledger = with(loan);
        const auto debit = [&](std::int64_t minor) {
            return ledger.prepare(xid(++m_next), branch(LegKind::debit, minor, loan.account), m_touched);
        };
        QCOMPARE(debit(100).vote, Vote::yes);
        QCOMPARE(debit(100).vote, Vote::none);
        QCOMPARE(debit(1).vote, Vote::none);
        QCOMPARE(debit(101).refusal, Refusal::insufficient_funds);
        ledger.undo(xid(1), m_granted);
        QCOMPARE(m_granted.size(), std::size_t{1});
        QCOMPARE(m_granted.at(0).verdict.vote, Vote::yes);
        commit(ledger, 2);
        QCOMPARE(m_granted.at(1).verdict.refusal, Refusal::insufficient_funds);
        QCOMPARE(ledger.hold_owed(xid(9), branch(LegKind::debit, 1000, loan.account)).vote, Vote::yes);  // a compensation
    }
    void a_payoff_excludes_other_repayments() {
        AccountLine loan = line(-1000);
        loan.account = "A/loan-CAR";
        loan.kind = AccountKind::loan;
        Ledger ledger = with(line(5000));
        ledger.restore_accounts({loan});
        const auto repay = [&](std::int64_t minor, bool payoff) {
            auto payment = std::make_shared<Payment>(*branch(LegKind::debit, minor));
            payment->legs.push_back(branch(LegKind::credit, minor, loan.account)->legs[0]);
            payment->legs[0].exempt = payoff;
            if (payoff)
                payment->type = "loan-pay-off";
            else
                payment->recurrence = std::make_shared<indoubt::events::Recurrence>(
                    indoubt::events::Recurrence{.number = 1, .loan = {.principal_minor = 1000}});
            return ledger.prepare(xid(++m_next), payment, m_touched);
        };
        QCOMPARE(repay(1000, true).vote, Vote::yes);
        QCOMPARE(repay(1000, true).vote, Vote::no);
        QCOMPARE(repay(100, false).refusal, Refusal::lock_timeout);  // The schedule retries it.
        ledger.undo(xid(1), m_granted);
        QCOMPARE(repay(100, false).vote, Vote::yes);
        QCOMPARE(repay(1000, true).vote, Vote::no);
        commit(ledger, 4);
        QCOMPARE(repay(1000, true).vote, Vote::no);
        QCOMPARE(repay(900, true).vote, Vote::yes);
    }
    void an_instalment_counts_only_if_an_earlier_version_prepared_it() {
        AccountLine limited = line(1000);
        limited.day_limit_minor = limited.limit_minor = 100;
        Ledger ledger = with(limited);
        const auto instalment = [](std::int64_t minor) {
            auto payment = std::make_shared<Payment>(*branch(LegKind::debit, minor));
            payment->recurrence =
                std::make_shared<indoubt::events::Recurrence>(indoubt::events::Recurrence{.number = 1, .loan = {.principal_minor = 900}});
            return payment;
        };
        ledger.restore(xid(++m_next), instalment(30), monday);
        QCOMPARE(ledger.prepare(xid(++m_next), instalment(300), m_touched).vote, Vote::yes);
        QCOMPARE(out(ledger, 60).vote, Vote::yes);
        for (std::uint64_t number = 1; number <= 3; ++number) commit(ledger, number);
        QCOMPARE(ledger.find("it")->spent_on(monday), std::int64_t{90});
    }
    void a_credit_line_can_be_used_but_not_exceeded() {
        AccountLine card = line(100);
        card.floor_minor = -500;
        Ledger ledger = with(card);
        const Verdict refused = out(ledger, 601);
        QCOMPARE(refused.refusal, Refusal::insufficient_funds);
        QCOMPARE(refused.text, std::string("account it has 6.00 EUR available, 6.01 EUR requested"));
        QCOMPARE(out(ledger, 600).vote, Vote::yes);
        commit(ledger, 2);
        QCOMPARE(ledger.find("it")->posted_minor, std::int64_t{-500});
        QCOMPARE(out(ledger, 1).vote, Vote::no);
    }
    void a_debit_waits_if_holds_decide_whether_the_credit_line_suffices() {
        AccountLine card = line(0);
        card.floor_minor = -500;
        Ledger ledger = with(card);
        QCOMPARE(out(ledger, 400).vote, Vote::yes);
        QCOMPARE(out(ledger, 200).vote, Vote::none);
        ledger.undo(xid(1), m_granted);
        QCOMPARE(m_granted.size(), std::size_t{1});
        QCOMPARE(m_granted[0].verdict.vote, Vote::yes);
    }
    void an_exceeded_credit_line_rejects_debits_and_accepts_credits() {
        AccountLine card = line(0);
        card.floor_minor = -500;
        Ledger ledger = with(card);
        QCOMPARE(out(ledger, 400).vote, Vote::yes);
        QCOMPARE(out(ledger, 200).vote, Vote::none);
        AccountLine after = *ledger.line("it");
        after.floor_minor = -100;
        ledger.set("it", after, m_granted);
        QCOMPARE(m_granted.at(0).verdict.refusal, Refusal::insufficient_funds);  // it need not wait, because the answer is certain
        commit(ledger, 1);
        QCOMPARE(ledger.find("it")->posted_minor, std::int64_t{-400});
        QCOMPARE(out(ledger, 1).vote, Vote::no);
        QCOMPARE(in(ledger, 350).vote, Vote::yes);
    }
    void funds_from_outside_are_unlimited() {
        AccountLine world = line(0);
        world.kind = AccountKind::outside;
        Ledger ledger = with(world);
        for (int i = 0; i < 3; ++i) QCOMPARE(out(ledger, std::int64_t{1} << 58).vote, Vote::yes);
        for (std::uint64_t i = 1; i <= 3; ++i) commit(ledger, i);
        QVERIFY(ledger.find("it")->posted_minor < 0);
        QCOMPARE(out(ledger, std::int64_t{1} << 61).vote, Vote::no);  // more money than there is
    }
    void the_maximum_balance_counts_prepared_credits() {
        AccountLine wallet = line(500);
        wallet.ceiling_minor = 1000;
        Ledger ledger = with(wallet);
        QCOMPARE(in(ledger, 400).vote, Vote::yes);
        QCOMPARE(out(ledger, 500).vote, Vote::yes);  // the debit may abort, so it frees no room for credits
        const Verdict refused = in(ledger, 101);
        QCOMPARE(refused.refusal, Refusal::over_ceiling);
        QCOMPARE(refused.text,
                 std::string("account it has a maximum balance of 10.00 EUR; 9.00 EUR is posted or pending, 1.01 EUR requested"));
        QCOMPARE(in(ledger, 100).vote, Vote::yes);
        ledger.undo(xid(1), m_granted);
        commit(ledger, 2);
        QCOMPARE(in(ledger, 900).vote, Vote::yes);
    }
    void the_daily_limit_counts_debits_prepared_on_that_day() {
        AccountLine limited = line(100'000);
        limited.day_limit_minor = 1000;
        Ledger ledger = with(limited);
        QCOMPARE(out(ledger, 600).vote, Vote::yes);
        QCOMPARE(ledger.counts_on(xid(1)), monday);
        QCOMPARE(out(ledger, 300).vote, Vote::yes);
        const Verdict refused = out(ledger, 101);
        QCOMPARE(refused.refusal, Refusal::over_day_limit);
        QCOMPARE(refused.text, std::string("account it has a daily limit of 10.00 EUR; 9.00 EUR is spent or on hold, 1.01 EUR requested"));
        ledger.undo(xid(2), m_granted);
        commit(ledger, 1);
        QCOMPARE(out(ledger, 401).vote, Vote::no);
        QCOMPARE(out(ledger, 400).vote, Vote::yes);
        ledger.begin_day(monday + 1);
        QCOMPARE(out(ledger, 1000).vote, Vote::yes);  // existing holds count toward yesterday
        commit(ledger, 5);
        QCOMPARE(out(ledger, 1).vote, Vote::no);
        commit(ledger, 6);
        QCOMPARE(out(ledger, 1).vote, Vote::no);
    }
    void daily_spending_is_stored_and_holds_are_restored_with_their_day() {
        AccountLine limited = line(100'000);
        limited.day_limit_minor = 1000;
        Ledger ledger = with(limited);
        QCOMPARE(out(ledger, 600).vote, Vote::yes);
        commit(ledger, 1);
        QCOMPARE(out(ledger, 300).vote, Vote::yes);
        Ledger again;
        again.restore_accounts(ledger.lines());
        again.restore(xid(2), branch(LegKind::debit, 300), ledger.counts_on(xid(2)));
        QVERIFY(again == ledger && again.hash() == ledger.hash());
        QCOMPARE(out(again, 101).vote, Vote::no);  // also before the current day is set
        QCOMPARE(out(again, 100).vote, Vote::yes);
    }
    void a_frozen_account_completes_only_prepared_payments() {
        Ledger ledger = with(line(1000));
        QCOMPARE(out(ledger, 700).vote, Vote::yes);
        QCOMPARE(out(ledger, 400).vote, Vote::none);
        change(ledger, AccountState::frozen);
        QCOMPARE(m_granted.at(0).verdict.refusal, Refusal::account_frozen);
        QCOMPARE(out(ledger, 1).refusal, Refusal::account_frozen);
        QCOMPARE(in(ledger, 1).refusal, Refusal::account_frozen);
        QCOMPARE(ask(ledger, LegKind::check, 1).refusal, Refusal::account_frozen);
        commit(ledger, 1);
        QCOMPARE(ledger.find("it")->posted_minor, std::int64_t{300});
        change(ledger, AccountState::no_payments_out);
        QCOMPARE(out(ledger, 1).refusal, Refusal::account_frozen);
        QCOMPARE(in(ledger, 1).vote, Vote::yes);
        change(ledger, AccountState::open);
        QCOMPARE(out(ledger, 1).vote, Vote::yes);
    }
    void a_closing_account_allows_only_a_debit_of_its_whole_balance() {
        Ledger ledger = with(line(1000));
        QCOMPARE(out(ledger, 700).vote, Vote::yes);
        QCOMPARE(in(ledger, 50).vote, Vote::yes);
        change(ledger, AccountState::closing);
        QCOMPARE(in(ledger, 1).refusal, Refusal::account_closed);
        QCOMPARE(out(ledger, 300).refusal, Refusal::account_closed);
        commit(ledger, 1);
        QCOMPARE(out(ledger, 300).refusal, Refusal::account_closed);  // 0.50 may still come
        QVERIFY(!may(ledger, AccountState::closed));
        commit(ledger, 2);
        QCOMPARE(out(ledger, 300).refusal, Refusal::account_closed);
        QVERIFY(!may(ledger, AccountState::closed));
        QCOMPARE(out(ledger, 350).vote, Vote::yes);
        QCOMPARE(out(ledger, 350).vote, Vote::no);
        QVERIFY(!may(ledger, AccountState::closed));
        commit(ledger, m_next - 1);
        QVERIFY(may(ledger, AccountState::closed));
        change(ledger, AccountState::closed);
        QCOMPARE(in(ledger, 1).refusal, Refusal::account_closed);
        QVERIFY(!may(ledger, AccountState::open) && !may(ledger, AccountState::closing));
    }
    void an_overdrawn_account_cannot_be_closed() {
        AccountLine card = line(0);
        card.floor_minor = -500;
        Ledger ledger = with(card);
        QCOMPARE(out(ledger, 400).vote, Vote::yes);
        commit(ledger, 1);
        QVERIFY(!may(ledger, AccountState::closing) && may(ledger, AccountState::frozen));
    }
    void a_compensation_is_limited_only_by_funds() {
        AccountLine frozen = line(1000);
        frozen.ceiling_minor = 1000;
        frozen.day_limit_minor = 1;
        frozen.state = AccountState::frozen;
        Ledger ledger = with(frozen);
        QCOMPARE(ledger.hold_owed(xid(1), branch(LegKind::debit, 900)).vote, Vote::yes);
        QCOMPARE(ledger.hold_owed(xid(2), branch(LegKind::credit, 900)).vote, Vote::yes);
        QCOMPARE(ledger.hold_owed(xid(3), branch(LegKind::debit, 1900)).vote, Vote::no);
    }

    // For any order of commits, rollbacks and changes, no YES vote violates the limits that applied at that vote.
    void no_yes_vote_violates_a_limit() {
        std::mt19937_64 prng(7);
        const auto below = [&](std::uint64_t n) { return static_cast<std::int64_t>(prng() % n); };
        for (int life = 0; life < 300; ++life) {
            AccountLine account = line(below(1000));
            account.floor_minor = -below(600);
            account.ceiling_minor = 1000 + below(500);
            account.day_limit_minor = 1 + below(1500);
            Ledger ledger = with(account);
            std::vector<std::uint64_t> open;
            m_next = 0;
            std::int64_t spent = 0;
            for (int step = 0; step < 200; ++step) {
                m_granted.clear();
                if (open.empty() || below(3) != 0) {
                    const bool takes = below(2) == 0;
                    const Verdict verdict = ask(ledger, takes ? LegKind::debit : LegKind::credit, 1 + below(400));
                    if (verdict.vote != Vote::no) open.push_back(m_next);
                } else {
                    const std::size_t at = static_cast<std::size_t>(below(open.size()));
                    const bool post = below(4) != 0;
                    for (const Touch& touch : post ? ledger.apply(xid(open[at]), m_granted) : ledger.undo(xid(open[at]), m_granted))
                        if (post && touch.leg == LegKind::debit) spent -= touch.amount.minor;
                    open.erase(open.begin() + static_cast<std::ptrdiff_t>(at));
                }
                for (const Granted& granted : m_granted)
                    if (granted.verdict.vote == Vote::no) std::erase(open, granted.xid.counter);
                const Account& now = *ledger.find("it");
                QVERIFY(now.posted_minor - now.held_minor >= account.floor_minor);
                QVERIFY(now.posted_minor + now.expected_minor <= account.ceiling_minor);
                QVERIFY(spent <= account.day_limit_minor && now.spent_minor == spent);
            }
        }
    }
};

INDOUBT_TEST(BoundsTest);
#include "bounds_test.moc"
