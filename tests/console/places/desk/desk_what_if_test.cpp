// SPDX-License-Identifier: GPL-3.0-or-later
// What the Desk previews and says where sums alone would deceive.
#include <QtTest>

#include "view/advice/customer.h"
#include "console/places/desk/desk_cases.h"
#include "places/desk/advice_words.h"
#include "places/desk/case_facts.h"
#include "feed/text/cause_words.h"
#include "support/test_main.h"

namespace indoubt::tests {

using namespace console;
using events::Outcome;

namespace {

struct Weighed {
    explicit Weighed(DeskCase& from) { more(from); }
    void more(DeskCase& from) {
        for (const auto& event : from.takeEvents()) view.fold(event);
        payment = view.find(from.xid());
    }
    desk::AdviceWords words() const { return desk::wordsOf(view, *payment, advice::advise(view, *payment), true); }
    view::View view;
    view::TransactionPtr payment;
};

}  // namespace

class DeskWhatIfTest : public QObject {
    Q_OBJECT
  private slots:
    void sums_that_agree_are_no_comfort_where_branches_did_what_was_not_decided() {
        auto made = undetermined();
        for (const char* node : {"A", "C"}) made->order(node, DeskCase::Order::ForceCommit);
        const Weighed read(*made);
        const desk::Force force{base::NodeId::of("B"), Outcome::commit};
        const auto what = desk::whatIf(read.view, *read.payment, force);
        QVERIFY(what.ifCommit.differs.empty() && what.ifRollback.differs.empty());
        QVERIFY(what.agrees(Outcome::commit));
        QVERIFY(!what.agrees(Outcome::abort));
        const auto total = desk::whatIfRows(what).last();
        QCOMPARE(total.cells[2].text, QStringLiteral("balanced, 0.00"));
        QCOMPARE(total.cells[3].text, QStringLiteral("damage at 3 branches"));
        QCOMPARE(total.cells[3].glyph, theme::Glyph::Damage);
        const QString words = desk::consequenceText(read.view, *read.payment, force, Outcome::abort);
        QVERIFY2(words.contains(QStringLiteral("committed against the decision")) && words.contains(QStringLiteral("damage")), qPrintable(words));
    }

    void money_says_what_was_booked_and_of_an_aborted_payment_that_nothing_moved() {
        auto made = undetermined();
        Weighed read(*made);
        const auto rows = [&] { return desk::moneyRows(read.view, *read.payment, feed::Session()); };
        QVERIFY(rows().size() == 4 && rows().first().cells[2].amount);  // it may still come to that
        made->restart("T");
        made->passMs(3000);
        read.more(*made);
        QCOMPARE(read.payment->state, view::PaymentState::aborted);
        for (const auto& row : rows().first(3)) QCOMPARE(row.cells[2].text, QStringLiteral("not posted"));
        QCOMPARE(rows().last().cells[0].text, QStringLiteral("No funds moved"));
        QCOMPARE(rows().last().cells[2].amount->minor, qint64{0});

        // Committed, and rolled back by force at one branch: there nothing moved.
        damageAt(*made, "B", "INV-2043");
        read.more(*made);
        for (const auto& row : rows().first(3)) QCOMPARE(row.cells[2].amount.has_value(), row.cells[0].tail != feed::nodeTitle(read.view, base::NodeId::of("B")));
        QCOMPARE(rows().last().cells[0].text, QStringLiteral("Sum of legs"));
        QVERIFY(rows().last().cells[2].amount->minor != 0);
    }

    // Payer and payee at one branch: rolled back there, only the fee would be missing from the sums. The other money is as wrong.
    void an_account_stands_there_once_and_sums_do_not_hide_what_is_at_stake() {
        auto made = undetermined();
        const Weighed read(*made);
        auto other = *read.payment;
        auto payment = *other.payment;
        const auto debit = std::find_if(payment.legs.begin(), payment.legs.end(), [](const auto& leg) { return leg.kind == events::LegKind::debit; });
        for (auto& leg : payment.legs)
            if (leg.kind == events::LegKind::credit) leg.node = debit->node, leg.account = debit->account;
        const desk::Force force{debit->node, Outcome::abort};
        other.payment = std::make_shared<const events::Payment>(payment);
        const auto waiting = desk::whatIf(read.view, other, std::nullopt);
        QCOMPARE(waiting.lines.size(), std::size_t{2});
        QCOMPARE(waiting.lines[0].commit, waiting.lines[0].now - 60);
        QCOMPARE(waiting.lines[0].rollback, waiting.lines[0].now);
        const auto what = desk::whatIf(read.view, other, force);
        QCOMPARE(what.lines[0].commit, what.lines[0].now);
        QCOMPARE(eur(what.ifCommit), 60);
        QCOMPARE(desk::whatIfRows(what).last().cells[2].text, QStringLiteral("120.00 EUR at risk"));
        QVERIFY(desk::consequenceText(read.view, other, force, Outcome::commit).contains(QStringLiteral("120.00 EUR at risk")));
    }

    // An account with 25.00 EUR would have stood at -214.16, and "all agree".
    void a_commit_that_a_branch_can_still_refuse_or_has_to_says_so() {
        auto made = oneNeverAsked();
        const Weighed read(*made);
        const auto commits = [](const desk::WhatIf& what) { return desk::whatIfRows(what).last().cells[2]; };
        const auto open = desk::whatIf(read.view, *read.payment, std::nullopt);
        QCOMPARE(commits(open).text, QStringLiteral("needs YES from C"));
        QVERIFY2(desk::toVoteText(read.view, open).contains(QStringLiteral("A NO vote means ROLLBACK")), qPrintable(desk::toVoteText(read.view, open)));
        auto poor = *read.payment;
        auto payment = *poor.payment;
        std::erase_if(payment.legs, [](const events::Leg& leg) { return leg.node == base::NodeId::of("A"); });
        for (auto& leg : payment.legs) {
            leg.kind = leg.node == base::NodeId::of("C") ? events::LegKind::debit : events::LegKind::credit;
            leg.amount.minor = 1'000'000'000'000;
        }
        poor.payment = std::make_shared<const events::Payment>(payment);
        const auto unable = desk::whatIf(read.view, poor, std::nullopt);
        QCOMPARE(commits(unable).text, QStringLiteral("C cannot vote YES"));
        QVERIFY2(desk::toVoteText(read.view, unable).contains(QStringLiteral("funds are insufficient")), qPrintable(desk::toVoteText(read.view, unable)));
        auto all = undetermined();
        const Weighed voted(*all);
        const auto sure = desk::whatIf(voted.view, *voted.payment, std::nullopt);
        QCOMPARE(commits(sure).text, QStringLiteral("balanced, 0.00"));
        QCOMPARE(desk::toVoteText(voted.view, sure), QString());
    }

    void what_was_forgotten_is_not_to_be_forgotten_again() {
        auto made = decidedNotTold();
        made->order("A", DeskCase::Order::ForceCommit);
        made->restart("T");
        made->passMs(3000);
        Weighed read(*made);
        QVERIFY2(read.words().reason.plain().contains(QStringLiteral("closes by itself")), qPrintable(read.words().reason.plain()));
        made->order("A", DeskCase::Order::Forget);
        read.more(*made);
        QVERIFY2(read.words().reason.plain().contains(QStringLiteral("no damage")), qPrintable(read.words().reason.plain()));
        QVERIFY2(!read.words().reason.plain().contains(QStringLiteral("Close the case")), qPrintable(read.words().reason.plain()));
    }

    // A pays 100 EUR to B, which pays 16,000 JPY to C for them.
    void sums_and_words_of_two_currencies_stay_apart() {
        const auto money = [](std::int64_t minor, const char* currency) { return base::Amount{minor, base::Currency::parse(currency).value()}; };
        auto made = undetermined();
        const Weighed read(*made);
        auto other = *read.payment;
        auto payment = *other.payment;
        const auto leg = [](const char* node, events::LegKind kind, const char* account, base::Amount amount) { return events::Leg{base::NodeId::of(node), kind, account, amount}; };
        payment.debtor.account = "DE1";
        payment.legs = {leg("A", events::LegKind::debit, "DE1", money(10000, "EUR")), leg("B", events::LegKind::credit, "X-EUR", money(10000, "EUR")),
                        leg("B", events::LegKind::debit, "X-JPY", money(16000, "JPY")), leg("C", events::LegKind::credit, "JP1", money(16000, "JPY"))};
        other.payment = std::make_shared<const events::Payment>(payment);
        const auto wrong = [&](const char* node) {
            const auto currency = payment.legs.front().amount.currency;
            return desk::wrongText(advice::wrong_after(other, Outcome::abort, {Outcome::commit, {base::NodeId::of(node)}}), currency);
        };
        QCOMPARE(wrong("C"), QStringLiteral("16,000 JPY too much"));
        QCOMPARE(wrong("B"), QStringLiteral("100.00 EUR too much, 16,000 JPY too little"));

        // What the exchange has on hold is none of the payer's money.
        for (auto& branch : other.branches) branch.locked = branch.node == base::NodeId::of("B");
        const auto words = advice::customer_words(read.view, other);
        QVERIFY2(words.front().find("No amount is reserved") != std::string::npos, words.front().c_str());
    }

    void an_account_of_another_currency_is_shown_in_its_own_and_bars_a_commit() {
        auto made = undetermined();
        const Weighed read(*made);
        auto other = *read.payment;
        auto payment = *other.payment;
        for (auto& leg : payment.legs)
            if (leg.kind == events::LegKind::credit) leg.amount.currency = base::Currency::of("JPY");
        payment.amount.currency = base::Currency::of("JPY");
        other.payment = std::make_shared<const events::Payment>(payment);
        const auto what = desk::whatIf(read.view, other, std::nullopt);
        QVERIFY(!what.committable);
        const auto rows = desk::whatIfRows(what);
        bool seen = false;
        for (std::size_t i = 0; i < what.lines.size(); ++i) {
            QVERIFY2(rows[static_cast<int>(i)].cells[1].text.endsWith(QStringLiteral(" EUR")), qPrintable(rows[static_cast<int>(i)].cells[1].text));
            if (what.lines[i].leg.kind != events::LegKind::credit) continue;
            seen = true;
            QCOMPARE(what.lines[i].commit, what.lines[i].now);
        }
        QVERIFY(seen);
    }

    void a_damage_case_does_not_say_that_all_agree_and_once_forgotten_nobody_claims_that_it_is_corrected() {
        auto made = decidedNotTold();
        made->order("A", DeskCase::Order::ForceRollback);
        made->restart("T");
        made->passMs(3000);
        Weighed read(*made);
        QVERIFY(read.payment->damage_open());
        QVERIFY2(!read.words().rule.contains(QStringLiteral("agree")), qPrintable(read.words().rule));
        QVERIFY(read.words().customer.contains(QStringLiteral("and are correcting it")));
        made->order("A", DeskCase::Order::Forget);
        read.more(*made);
        QVERIFY(!read.payment->damage_open());
        QVERIFY2(read.words().customer.contains(QStringLiteral("posted part of this payment incorrectly")) && !read.words().customer.contains(QStringLiteral("have corrected")), qPrintable(read.words().customer));
        QVERIFY2(read.words().reason.plain().contains(QStringLiteral("can no longer be compensated here")) && read.words().reason.plain().contains(QStringLiteral("By Ana: customer waits.")), qPrintable(read.words().reason.plain()));
    }

    void a_cut_link_is_named_and_healing_it_is_what_is_advised() {
        auto made = std::make_unique<DeskCase>();
        made->pay("INV-2040");
        const Weighed read(*made);
        view::Cause cause;
        cause.kind = view::Cause::Kind::cut_link;
        cause.node = base::NodeId::of("T");
        cause.peer = base::NodeId::of("B");
        cause.bidirectional = true;
        cause.payments = {made->xid()};
        const auto words = feed::wordsOf(read.view, cause, read.view.last_hlc(), feed::Session());
        QVERIFY2(words.title.startsWith(QStringLiteral("Link T - B cut since")), qPrintable(words.title));
        QCOMPARE(words.size, QStringLiteral("1 payment waiting"));
        QCOMPARE(words.steps[0].command, QStringLiteral("fault.clear"));
        QVERIFY(!words.best.contains(QStringLiteral("ask")));
    }
};

}  // namespace indoubt::tests

using indoubt::tests::DeskWhatIfTest;
INDOUBT_TEST(DeskWhatIfTest);
#include "desk_what_if_test.moc"
