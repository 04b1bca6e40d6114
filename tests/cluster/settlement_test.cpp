// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// Banks that owe each other, in a live cluster: what is counted, closed and paid, a bank that cannot pay, a cap, and a restart between.
#include "client/api/settlement_calls.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using client::SettleAction;

class SettlementTest : public QObject {
    Q_OBJECT
    static constexpr base::NodeId a = base::NodeId::of("A"), b = base::NodeId::of("B"), c = base::NodeId::of("C");
    static constexpr base::Currency eur = base::Currency::of("EUR");

    static base::Result<client::SettleResult> order(tests::LiveCluster& live, SettleAction action, base::NodeId bank = {},
                                                    std::int64_t minor = 0) {
        client::SettleOrder order{
            action, bank, {minor, action == SettleAction::fund || action == SettleAction::cap ? eur : base::Currency()}, "ana", {}, {}};
        return client::settle(live.client(), order);
    }
    static client::CurrencyPositions euros(tests::LiveCluster& live) {
        const auto list = client::positions(live.client());
        if (list)
            for (const auto& one : list->currencies)
                if (one.currency == eur) return one;
        return {};
    }
    static std::string owed(tests::LiveCluster& live) {  // "A 12000 B -11940 C -60"
        std::string text;
        for (const auto& bank : euros(live).banks)
            text += (text.empty() ? "" : " ") + bank.bank.name() + " " + std::to_string(bank.owes_minor);
        return text;
    }
    static events::Outcome pay(tests::LiveCluster& live, const std::string& key, std::int64_t minor = 12'000) {
        const auto reply = live.client().submit(tests::story_payment(key, minor), {}, client::Wait::applied);
        return reply ? reply->outcome : events::Outcome::none;
    }

  private slots:
    void what_is_owed_is_counted_closed_and_paid() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        QCOMPARE(pay(live, "before"), events::Outcome::commit);
        QVERIFY(client::positions(live.client())->agent.empty());
        QVERIFY(!order(live, SettleAction::close_window).ok());
        const auto agent = order(live, SettleAction::agent, c);
        QVERIFY2(agent.ok(), agent ? "" : agent.error().message.c_str());
        QCOMPARE(owed(live), std::string("A 0 B 0 C 0"));
        QCOMPARE(pay(live, "one"), events::Outcome::commit);
        QCOMPARE(owed(live), std::string("A 12000 B -11940 C -60"));
        QCOMPARE(euros(live).flows.size(), std::size_t{2});
        QCOMPARE(euros(live).state, std::string("open"));

        const auto closed = order(live, SettleAction::close_window);
        QVERIFY2(closed.ok(), closed ? "" : closed.error().message.c_str());
        QCOMPARE(closed->payments.size(), std::size_t{1});
        QCOMPARE(closed->payments.front().outcome, events::Outcome::commit);
        QCOMPARE(closed->payments.front().amount.minor, std::int64_t{12'000});
        QCOMPARE(euros(live).state, std::string("short"));  // no settlement account is funded yet
        QVERIFY(order(live, SettleAction::close_window)->payments.empty());

        const auto refused = order(live, SettleAction::settle);
        QVERIFY(refused.ok());
        QCOMPARE(refused->payments.front().outcome, events::Outcome::abort);
        QCOMPARE(refused->payments.front().lacking.size(), std::size_t{1});
        QCOMPARE(refused->payments.front().lacking.front().bank, a);
        QCOMPARE(owed(live), std::string("A 12000 B -11940 C -60"));

        live.stop();  // all of it is on disk
        QVERIFY(live.start().ok());
        QCOMPARE(owed(live), std::string("A 12000 B -11940 C -60"));
        QCOMPARE(euros(live).windows.size(), std::size_t{1});
        QCOMPARE(pay(live, "two", 5'000), events::Outcome::commit);  // belongs to the next window
        QCOMPARE(order(live, SettleAction::fund, a, 5'000'000)->payments.front().outcome, events::Outcome::commit);
        const auto settled = order(live, SettleAction::settle);
        QVERIFY2(settled.ok(), settled ? "" : settled.error().message.c_str());
        QCOMPARE(settled->payments.front().outcome, events::Outcome::commit);
        QCOMPARE(owed(live), std::string("A 5000 B -4940 C -60"));
        QVERIFY(euros(live).windows.front().settled_hlc != 0);
        QCOMPARE(live.posted("C/for-A"), std::int64_t{5'000'000 - 12'000});
        QCOMPARE(live.posted("A/at-C"), std::int64_t{-5'000'000 + 12'000});
        QVERIFY(order(live, SettleAction::settle)->payments.empty());
    }

    void a_payment_beyond_the_cap_is_refused() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        QVERIFY(order(live, SettleAction::agent, c).ok());
        const auto cap = order(live, SettleAction::cap, a, 20'000);
        QVERIFY2(cap.ok(), cap ? "" : cap.error().message.c_str());
        QCOMPARE(euros(live).banks.front().cap_minor, std::int64_t{20'000});
        QCOMPARE(pay(live, "one"), events::Outcome::commit);
        const auto beyond = live.client().submit(tests::story_payment("two"), {}, client::Wait::applied);
        QVERIFY(beyond.ok());
        QCOMPARE(beyond->outcome, events::Outcome::abort);
        QCOMPARE(beyond->refusal, events::Refusal::over_cap);
        QVERIFY(order(live, SettleAction::close_window).ok());
        QVERIFY(order(live, SettleAction::fund, a, 12'000).ok());
        QCOMPARE(order(live, SettleAction::settle)->payments.front().outcome, events::Outcome::commit);
        QCOMPARE(pay(live, "two"), events::Outcome::commit);  // it owes nothing any more
    }

    void a_payment_that_is_sent_again_is_the_same_after_settlement_was_set_up() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        QCOMPARE(pay(live, "one"), events::Outcome::commit);
        QVERIFY(order(live, SettleAction::agent, c).ok());
        const auto again = live.client().submit(tests::story_payment("one"), {}, client::Wait::applied);
        QVERIFY2(again.ok(), again ? "" : again.error().message.c_str());
        QVERIFY(again->duplicate);
        QCOMPARE(owed(live), std::string("A 0 B 0 C 0"));
    }
};
INDOUBT_TEST(SettlementTest);
#include "settlement_test.moc"
