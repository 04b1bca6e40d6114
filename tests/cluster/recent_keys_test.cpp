// SPDX-License-Identifier: GPL-3.0-or-later
// A payment that is retried within a minute counts once, at any rate.
#include "cluster/control/recent_keys.h"

#include "cluster/control/rejections.h"
#include "support/test_main.h"
#include "view/fold/causes/rejections.h"

using namespace indoubt;
using namespace std::chrono_literals;
using cluster::RecentKeys;

class RecentKeysTest : public QObject {
    Q_OBJECT
  private slots:
    void thousands_of_keys_per_second_are_remembered_for_a_minute() {
        constexpr int a_second = 4000, seconds = 150;  // plus as many retries
        RecentKeys keys;
        const RecentKeys::Time begin = RecentKeys::Time() + 1h;
        const auto key = [](int second, int i) { return std::to_string(second) + "/" + std::to_string(i); };
        int twice = 0, missed = 0;
        for (int second = 0; second < seconds; ++second)
            for (int i = 0; i < a_second; ++i) {
                missed += keys.add(key(second, i), begin + second * 1s) ? 0 : 1;
                if (second >= 59) twice += keys.add(key(second - 59, i), begin + second * 1s) ? 1 : 0;
            }
        QCOMPARE(missed, 0);
        QCOMPARE(twice, 0);
    }

    void a_key_eventually_expires() {
        RecentKeys keys;
        const RecentKeys::Time begin = RecentKeys::Time() + 1h;
        QVERIFY(keys.add("one", begin) && !keys.add("one", begin + 59s));
        QVERIFY(keys.add("one", begin + 10min));
        keys.forget_old(begin + 11min);
        QVERIFY(!keys.empty());
        keys.forget_old(begin + 12min);
        QVERIFY(keys.empty());
    }

    void each_of_many_payments_counts_once() {
        constexpr int payments = 100'000;
        cluster::HostClock clock;
        operators::Hub hub([&] { return clock.host_ns(); });
        cluster::Rejections turned_away(hub, clock);
        hub.start();
        for (int again = 0; again < 2; ++again)
            for (int i = 0; i < payments; ++i) {
                auto payment = std::make_shared<events::Payment>();
                payment->idempotency_key = "payment-" + std::to_string(i);
                turned_away.add(base::NodeId::of("T"), "T was down", std::move(payment), {});
            }
        turned_away.stop();
        hub.stop();
        std::uint64_t counted = 0;
        for (const auto& event : hub.take_rejected()) counted += view::turned_away(event);
        QCOMPARE(counted, std::uint64_t{payments});
    }
};

INDOUBT_TEST(RecentKeysTest);
#include "recent_keys_test.moc"
