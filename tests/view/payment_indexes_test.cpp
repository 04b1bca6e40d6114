// SPDX-License-Identifier: GPL-3.0-or-later
// Compares each index of the view with a search of all its payments, during the lives of simulated clusters.
#include <algorithm>
#include <functional>
#include <set>
#include <string>

#include "support/test_main.h"
#include "verify/simulation/seed.h"
#include "view/fold/view.h"
#include "view/queries/same_payer.h"

using namespace indoubt;

namespace payment_indexes_test {

using Payments = std::vector<view::TransactionPtr>;

Payments scanned(const view::View& view, const std::function<bool(const view::Transaction&)>& fits) {
    Payments found;
    for (std::size_t i = 0; i < view.size(); ++i)
        if (fits(view.at(i))) found.push_back(view.find(view.at(i).xid));
    return found;
}

// The simulator's payments have few keys and follow nothing, so this gives each a key that some others share, or follow.
events::Event with_keys(events::Event event) {
    const auto keyed = [&](const events::PaymentPtr& payment) {
        auto copy = std::make_shared<events::Payment>(*payment);
        copy->idempotency_key = "key-" + std::to_string(event.xid.counter % 7);
        copy->follows = event.xid.counter % 3 == 0 ? "key-" + std::to_string(event.xid.counter % 5) : "";
        copy->amount.minor = static_cast<std::int64_t>(event.xid.counter % 2);
        return copy;
    };
    if (event.record() && event.record()->payment && !event.xid.empty()) {
        auto record = std::make_shared<events::Record>(*event.record());
        record->payment = keyed(record->payment);
        event.payload = events::RecordPtr(std::move(record));
    }
    return event;
}

struct Seen {
    std::size_t by_key = 0, alike = 0, unchanged = 0, without_begin = 0;
};

void compare(const view::View& view, std::int64_t since_hlc, Seen& seen) {
    for (int number = 0; number < 8; ++number) {
        const std::string key = "key-" + std::to_string(number);
        const Payments expected = scanned(view, [&](const view::Transaction& one) {
            return one.payment && (one.payment->idempotency_key == key || one.payment->follows == key);
        });
        QVERIFY(view.with_key(key) == expected);
        seen.by_key += expected.size();
    }
    const Payments changed = scanned(view, [&](const view::Transaction& one) {
        return one.changed_hlc() > since_hlc || one.open() || !view.seen_records(one.xid).begin;
    });
    QVERIFY(view.changed_since(since_hlc) == changed);
    seen.unchanged += view.size() - changed.size();
    seen.without_begin += scanned(view, [&](const auto& one) { return !one.open() && !view.seen_records(one.xid).begin; }).size();
    for (const view::TransactionPtr& payment : scanned(view, [](const view::Transaction& one) { return one.payment != nullptr; })) {
        const Payments like = view.like(*payment->payment);
        for (const view::TransactionPtr& other : scanned(view, std::bind_front(view::repeats, std::cref(*payment)))) {
            QVERIFY(std::ranges::contains(like, other));
            seen.alike += other != payment ? 1 : 0;
        }
    }
}

}  // namespace payment_indexes_test

class PaymentIndexesTest : public QObject {
    Q_OBJECT
  private slots:
    void each_index_equals_a_search_of_all_payments() {
        using namespace payment_indexes_test;
        Seen seen;
        std::uint64_t evicted = 0;
        view::View view;  // The lives follow each other in it, so that it fills several chunks.
        std::int64_t shift_ns = 0;
        for (std::uint64_t seed = 1; seed <= 60 && !QTest::currentTestFailed(); ++seed) {
            simulation::SeedOptions options;
            options.keep_trace = true;
            options.protocol = "2pc-pa";
            const std::vector<events::Event> trace = simulation::run_seed(seed, options).trace;
            view.set_retained_max(seed % 30 == 0 ? 3 : 400);
            const view::View before = view;
            // As after a restart, every third life lacks its beginning.
            for (std::size_t i = seed % 3 == 0 ? trace.size() / 3 : 0; i < trace.size(); ++i) {
                events::Event event = trace[i];
                event.hlc += shift_ns;
                if (!event.xid.empty()) event.xid.counter += 1000 * seed;
                if (event.record() && !event.xid.empty()) {
                    auto record = std::make_shared<events::Record>(*event.record());
                    record->xid = event.xid;
                    event.payload = events::RecordPtr(std::move(record));
                }
                view.fold(with_keys(std::move(event)));
                if (i % 997 == 0) compare(view, trace[i / 2].hlc + shift_ns, seen);
            }
            compare(before, 0, seen);
            shift_ns = view.last_hlc() - trace.front().hlc + 1;
            evicted = view.dropped();
        }
        QVERIFY(seen.by_key > 0 && seen.alike > 0 && seen.unchanged > 0 && seen.without_begin > 0 && evicted > 0);
    }
};

INDOUBT_TEST(PaymentIndexesTest);
#include "payment_indexes_test.moc"
