// SPDX-License-Identifier: GPL-3.0-or-later
// Interbank obligations before and after netting: the worked example, and its settlement as one payment.
#include "payments/clearing/netting.h"

#include "events/clearing_leg.h"
#include "payments/clearing/payments.h"
#include "support/test_main.h"

using namespace indoubt;
using clearing::Flow;
using clearing::Positions;
using events::LegKind;

class NettingTest : public QObject {
    Q_OBJECT
    static constexpr base::Currency eur = base::Currency::of("EUR");
    static constexpr base::NodeId a = base::NodeId::of("A"), b = base::NodeId::of("B"), c = base::NodeId::of("C"),
                                  d = base::NodeId::of("D");

    static events::Payment transfer(base::NodeId from, base::NodeId to, std::int64_t minor) {
        events::Payment payment;
        payment.idempotency_key = from.name() + to.name();
        payment.amount = {minor, eur};
        payment.legs = {{from, LegKind::debit, "payer", {minor, eur}}, {to, LegKind::credit, "payee", {minor, eur}}};
        return payment;
    }
    static std::vector<Flow> example() {
        return {{a, b, 90'000}, {a, c, 30'000}, {b, a, 40'000}, {b, c, 70'000}, {c, a, 50'000}, {c, b, 10'000}};
    }
    // The balances that a payment changes, by account.
    static std::map<std::string, std::int64_t> changes(const events::Payment& payment) {
        std::map<std::string, std::int64_t> sums;
        for (const auto& leg : payment.legs) sums[leg.account] += leg.signed_minor();
        return sums;
    }

  private slots:
    void six_flows_of_2900_become_400() {
        std::vector<Flow> flows;
        for (const Flow& flow : example()) clearing::add(flows, clearing::flows_of(transfer(flow.from, flow.to, flow.minor), eur));
        QVERIFY(flows == example());
        QCOMPARE(clearing::total(flows), std::int64_t{290'000});
        const Positions positions = clearing::net(flows);
        QVERIFY((positions == Positions{{a, 30'000}, {b, 10'000}, {c, -40'000}}));
        QCOMPARE(clearing::to_pay(positions), std::int64_t{40'000});
    }

    void a_position_is_minus_the_sum_of_the_legs() {
        events::Payment mara = transfer(a, c, 11'940);
        mara.amount.minor = mara.legs[0].amount.minor = 12'000;
        mara.legs.push_back({b, LegKind::fee, "fees", {60, eur}});
        QVERIFY((clearing::positions_of(mara, eur) == Positions{{a, 12'000}, {b, -60}, {c, -11'940}}));
        QVERIFY((clearing::flows_of(mara, eur) == std::vector<Flow>{{a, b, 60}, {a, c, 11'940}}));
        QVERIFY(clearing::positions_of(transfer(a, a, 500), eur).empty());
    }

    void every_bank_has_a_leg_that_makes_its_own_sum_zero() {
        const auto payment = clearing::with_positions(std::make_shared<const events::Payment>(transfer(a, c, 12'000)), {eur});
        QCOMPARE(payment->legs.size(), std::size_t{4});
        QVERIFY(events::validate(*payment).ok());
        QVERIFY((changes(*payment) == std::map<std::string, std::int64_t>{
                                          {"payer", -12'000}, {"payee", 12'000}, {"A/clearing", 12'000}, {"C/clearing", -12'000}}));
        QVERIFY(clearing::with_positions(payment, {eur}) == payment);  // idempotent
        const auto other = std::make_shared<const events::Payment>(transfer(a, c, 12'000));
        QVERIFY(clearing::with_positions(other, {base::Currency::of("USD")}) == other);
        QVERIFY(*clearing::with_positions(payment, {}) == *other);
    }

    void a_window_and_its_settlement_bring_all_positions_to_zero() {
        const Positions due{{a, 30'000}, {b, 10'000}, {c, -40'000}};
        constexpr std::int64_t cut = 1'766'224'800'000'000'017;
        const std::string number = clearing::window_number("2026-12-20", 1);
        QCOMPARE(number, std::string("2026122001"));
        const auto cleared = [](events::Payment&& payment) {
            return clearing::with_positions(std::make_shared<const events::Payment>(std::move(payment)), {eur});
        };
        const auto window = cleared(clearing::close_window(d, eur, number, due, cut));
        QVERIFY(events::validate(*window).ok());
        QCOMPARE(events::cut_of(*window), cut);
        QVERIFY((changes(*window) == std::map<std::string, std::int64_t>{{"D/due-A", 30'000}, {"D/due-B", 10'000}, {"D/due-C", -40'000}}));
        const auto paid = cleared(clearing::settle(d, eur, number, due));
        if (const auto valid = events::validate(*paid); !valid) QFAIL(valid.error().message.c_str());
        QCOMPARE(paid->amount.minor, std::int64_t{40'000});
        QVERIFY((changes(*paid) == std::map<std::string, std::int64_t>{{"D/for-A", -30'000},
                                                                       {"D/for-B", -10'000},
                                                                       {"D/for-C", 40'000},
                                                                       {"D/due-A", -30'000},
                                                                       {"D/due-B", -10'000},
                                                                       {"D/due-C", 40'000},
                                                                       {"A/at-D", 30'000},
                                                                       {"B/at-D", 10'000},
                                                                       {"C/at-D", -40'000},
                                                                       {"A/clearing", -30'000},
                                                                       {"B/clearing", -10'000},
                                                                       {"C/clearing", 40'000}}));
    }

    void the_agent_may_be_a_debtor() {
        const auto paid = clearing::with_positions(
            std::make_shared<const events::Payment>(clearing::settle(c, eur, "2026122001", {{a, 30'000}, {c, -30'000}})), {eur});
        QVERIFY(events::validate(*paid).ok());
        QCOMPARE(changes(*paid)["C/clearing"], std::int64_t{30'000});
        QCOMPARE(changes(*paid)["A/clearing"], std::int64_t{-30'000});
    }

    void money_from_outside_changes_no_position() {
        const auto paid = clearing::with_positions(
            std::make_shared<const events::Payment>(clearing::fund(d, a, {5'000'000, eur}, {"D/outside", "A/outside"}, "fund-1")), {eur});
        QVERIFY(events::validate(*paid).ok());
        QVERIFY(
            (changes(*paid) == std::map<std::string, std::int64_t>{
                                   {"D/outside", -5'000'000}, {"D/for-A", 5'000'000}, {"A/at-D", -5'000'000}, {"A/outside", 5'000'000}}));
    }
};
INDOUBT_TEST(NettingTest);
#include "netting_test.moc"
